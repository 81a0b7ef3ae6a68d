// SPDX-License-Identifier: BSL-1.0
// The program that debugger.test.sh stops and inspects.
#include <tfpp/access.hpp>
#include <tfpp/built_in.hpp>
#include <tfpp/debug.hpp>
#include <tfpp/tfpp.hpp>

#include <vector>

namespace {

int inspect(const tfpp::Document& given) { return given.at("var.env") ? 0 : 1; }

}  // namespace

int main() {  // NOLINT(bugprone-exception-escape): the debugger shows an exception.
  using namespace tfpp;
  const Expr name = tmpl("web-{}", var("env"));
  const Value tags = {{"Team", "Zoë"}};
  const auto typed = built_in::Data("typed").input(name);
  const std::vector<Resource> all{Resource("a_vm", "web").set("tags", tags)};
  Document doc;
  doc.add(Variable("env"), all, Output("unfinished"));
  const BlockView view = doc.at("a_vm.web");
  const ValueReader team = view.get("tags")["Team"];
  return inspect(doc) + (team && typed.get("input") ? 0 : 1);
}
