// SPDX-License-Identifier: BSL-1.0
#include "parts.hpp"

#include <tfpp/access.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/scope.hpp>

namespace parts {

using namespace tfpp;

Document network() {
  return Document().add(Variable("cidr").default_("10.0.0.0/16"),
                        Resource("aws_vpc", "main").set("cidr_block", var("cidr")));
}

Resource server() { return Resource("aws_instance", "web").block("disk", {{"size", 8}}); }

Expr pairs_with(const Expr& outer) {
  return for_list(var("ys"), [&](const Expr& y) { return List{outer, y}; });
}

Dynamic rules_with(const Expr& outer) {
  return Dynamic("rule").for_each(var("ys")).content(
      [&](Body& body, const Iterator& rule) { body.set("outer", outer).set("inner", rule.value); });
}

void fill(Dynamic& rules, const Expr& outer) {
  rules.content(
      [&](Body& body, const Iterator& rule) { body.set("outer", outer).set("inner", rule.value); });
}

void add_as_value(Body& body, const Expr& outer, int way) {
  const Dynamic rules = rules_with(outer);
  if (way != 0) body.set("match", {{"port", 1}});
  if (way == 0) body.block_in_list("match", Body().dynamic(rules));
  if (way == 1) body.block("match", Body().dynamic(rules));
  if (way == 2) body.edit_blocks("match", [&](Body& match) { match.dynamic(rules); });
}

Body body_with_value(const Expr& outer, int way) {
  Body body;
  add_as_value(body, outer, way);
  body.block_in_list("match", {{"port", 2}});
  return body;
}

Document with_stray_mark() {
  Document doc;
  const Scope scope(doc, "blue");
  doc.add(Output("o").value(scope.inner(var("name"))));
  return doc;
}

Expr stray_variable() {
  Expr kept = var("none");
  static_cast<void>(for_list(var("xs"), [&](const Expr& x) { return kept = x; }));
  return kept;
}

bool accepts(const ValueView& value) {
  try {
    static_cast<void>(Body().set("a", value));
  } catch (const Error&) {
    return false;
  }
  return true;
}

void rename(Document& document) { document.rename("var.cidr", "var.range"); }

Resource around(Resource resource) {
  resource.block("rule", {{"port", 1}}).dynamic(rules_with(var("y")));
  return resource;
}

void extend(Document& document) {
  document.add(Output("resources").value(document.resources().size()));
  // This throws.
  document.add(Output("resources").value(0));
}

}  // namespace parts
