// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/fill.hpp>

#include <iostream>
#include <optional>
#include <string>

namespace rendered_templates_program {

using namespace tfpp;

Document load_template(const std::string& name) {
  return load_file("../../inputs/templates/" + name).value();
}

bool is_refused(const Document& model, const ValueView& values) {
  try {
    static_cast<void>(render_template(model, values));
  } catch (const Error&) {
    return true;
  }
  return false;
}

int run() {
  const Document queue = load_template("queue.tf");
  const Document plain =
      render_template(queue, {{"name", "jobs"}, {"retries", std::optional<int>()}});
  plain.save("plain.tf");
  plain.save("plain.tf.json");

  const List readers{Object{{"name", "web"}}, Object{{"name", "mail"}, {"batch", 1}}};
  render_template(queue, {{"name", "orders"},
                          {"fifo", true},
                          {"retries", 3},
                          {"region", var("region")},
                          {"readers", readers}})
      .save("full.tf", {.write = {.layout = Layout::as_loaded}});

  const Document worker = load_template("worker.tf.json");
  const Resource hub("terraform_data", "worker");
  Document doc;
  doc.add(hub);
  Scope shop(doc, "shop");
  shop.add(
      render_template(worker, {{"queue", shop.outer(hub.attr("id"))}, {"zones", List{"b", "a"}}}));
  doc.save("scoped.tf.json");

  Document backend = load_template("backend.tf");
  fill_variables(backend, {{"env", "prod"}});
  backend.save("backend.tf.json");

  std::cout << is_refused(queue, Object{}) << '\n'
            << is_refused(queue, {{"name", "a"}}) << '\n'
            << is_refused(queue, {{"name", "jobs"}, {"token", "literal"}}) << '\n'
            << is_refused(worker, {{"queue", hub.attr("id")}}) << '\n';
  return 0;
}

}  // namespace rendered_templates_program
