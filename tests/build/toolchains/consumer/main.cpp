// SPDX-License-Identifier: BSL-1.0
// Builds a configuration, saves it in the current directory, loads it back and verifies it.
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>

#include <iostream>

int main() {
  using namespace tfpp;
  const auto env = Variable("env").type(types::string).default_("dev");
  const auto web = Resource("terraform_data", "web")
                       .comment("Holds a name.")
                       .set("input", {{"name", tmpl("web-{}", env)}, {"note", "a ${literal}"}});
  Document doc;
  doc.add(env, web, Output("id").value(web.attr("id")));
  doc.save("main.tf.json");

  const auto loaded = load_file("main.tf.json");
  const auto verified = verify(doc);
  std::cerr << loaded.diagnostics() << verified.text();
  return loaded && verified && to_json(*loaded) == to_json(doc) ? 0 : 1;
}
