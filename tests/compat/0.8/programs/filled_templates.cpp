// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/fill.hpp>

#include <iostream>
#include <map>
#include <string>

namespace filled_templates_program {

using namespace tfpp;

Document load_template(const std::string& name) {
  return load_file("../../inputs/templates/" + name).value();
}

void save_filled(const std::string& name, const ValueView& values) {
  Document doc = load_template(name);
  fill_variables(doc, values);
  const std::string stem = name.substr(0, name.find('.'));
  doc.save(stem + ".tf");
  doc.save(stem + ".tf.json");
}

bool is_refused(const std::string& name, const ValueView& values) {
  Document doc = load_template(name);
  try {
    fill_variables(doc, values);
  } catch (const Error&) {
    return doc == load_template(name);
  }
  return false;
}

int run() {
  save_filled("service.tf", {{"env", "prod"},
                             {"zones", List{"a", "b"}},
                             {"replicas", 2},
                             {"public", true},
                             {"greeting", "Hello, ${name}"}});
  save_filled("types.tf", {{"names", List{"a", "b"}},
                           {"none", List{}},
                           {"sizes", Object{{"web", 2}}},
                           {"absent", nullptr},
                           {"port", "80"},
                           {"listener", Object{{"port", 443}}},
                           {"untyped", List{1, "a"}},
                           {"tier", nullptr}});
  save_filled("references.tf.json",
              {{"size", local("size")},
               {"network", resource("terraform_data", "network").attr("output")},
               {"token", local("token")},
               {"tier", local("tier")}});

  Document partial = load_template("service.tf");
  fill_variables(partial, std::map<std::string, std::string>{{"env", "dev"}});
  std::cout << to_hcl(partial, {.layout = Layout::as_loaded});

  std::cout << is_refused("service.tf", {{"env", "dev"}, {"unknown", 1}}) << '\n'
            << is_refused("service.tf", {{"replicas", "many"}}) << '\n'
            << is_refused("service.tf", {{"env", "test"}}) << '\n'
            << is_refused("references.tf.json", {{"token", "literal"}}) << '\n';
  return 0;
}

}  // namespace filled_templates_program
