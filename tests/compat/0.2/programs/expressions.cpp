// SPDX-License-Identifier: BSL-1.0
// The guides take the variables of a loop by value, so that must keep compiling.
// NOLINTBEGIN(performance-unnecessary-value-param)
#include <tfpp/tfpp.hpp>

namespace expressions_program {

using namespace tfpp;

int run() {
  const auto names = var<types::list(types::string)>("names");
  const auto hosts = for_map(names, [](Expr name) {
    return entry(name, tmpl("{}.example.com", fn::lower(name)));
  });
  Document doc;
  doc.add(
      Variable("names").type(types::list(types::string)),
      Output("hosts").value(hosts),
      Output("two").value(
          "length(var.names) >= 2 ? slice(var.names, 0, 2) : []"_tf),
      Output("text").value(tmpl("hosts:{}", template_for(names, [](Expr name) {
                                  return tmpl(" {}", name);
                                }))));
  doc.save("main.tf.json");
  return 0;
}

}  // namespace expressions_program
// NOLINTEND(performance-unnecessary-value-param)
