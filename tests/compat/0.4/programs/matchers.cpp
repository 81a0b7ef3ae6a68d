// SPDX-License-Identifier: BSL-1.0
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>

namespace matchers_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  Document doc;
  doc.add(Variable("env"), Resource("aws_instance", "web")
                               .set("port", 443)
                               .set("tier", "public")
                               .set("actions", List{"read", "write"})
                               .set("name", tmpl("web-{}", var("env"))));
  const auto print = [&](const char* name, const char* path, const auto& fits, const auto& other) {
    std::cout << name;
    for (const Verdict& verdict : {has_resource(doc, "aws_instance.web", with(path, fits)),
                                   has_resource(doc, "aws_instance.web", with(path, other))})
      std::cout << ' ' << static_cast<bool>(verdict) << ' ' << verdict.undecided();
    std::cout << '\n';
  };
  print("less_than", "port", less_than(444), less_than(443));
  print("at_most", "port", at_most(443), at_most(442));
  print("greater_than", "port", greater_than(442), greater_than(443));
  print("at_least", "port", at_least(443), at_least(444));
  print("one_of", "port", one_of(80, 443), one_of(22, 80));
  print("all_of", "port", all_of(at_least(1), not_(22)), all_of(at_least(1), at_most(80)));
  print("not_", "tier", not_("private"), not_("public"));
  print("substring", "tier", substring("pub"), substring("priv"));
  print("source_text", "name", source_text(substring("var.env")), source_text(substring("local.")));
  print("satisfies", "port", satisfies([](int n) { return n % 2 == 1; }),
        satisfies([](int n) { return n % 2 == 0; }));
  print("is_or_contains", "actions", is_or_contains("read"), is_or_contains("delete"));
  return 0;
}

}  // namespace matchers_program
