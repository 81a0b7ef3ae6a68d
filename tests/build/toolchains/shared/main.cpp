// SPDX-License-Identifier: BSL-1.0
// Uses what another binary has built, and prints results that must not depend on that.
#include "parts.hpp"
#include <tfpp/access.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
#include <string>
#include <utility>

using namespace tfpp;

namespace {

void print_document() {
  Document doc = parts::network();
  doc.add(parts::server().count(2).depends_on(resource("aws_vpc", "main")), Output("o").value(1));
  doc.for_each<Resource>("*", [](Resource& one) { one.set("owner", "me"); });
  try {
    parts::extend(doc);
  } catch (const Error&) {
    std::cout << "a second output is refused\n";
  }
  parts::rename(doc);
  std::cout << doc.resources().size() << " resources\n" << to_json(doc) << to_hcl(doc);
}

void print_moved_from() {
  Value value = List{1};
  const Value other = std::move(value);
  // NOLINTNEXTLINE(bugprone-use-after-move,clang-analyzer-cplusplus.Move)
  std::cout << parts::accepts(other) << parts::accepts(value) << " of two values can be used\n";
}

void print_order() {
  std::cout << to_json(
      Document().add(parts::around(Resource("a_b", "c").dynamic(parts::rules_with(var("x"))))));
}

void print_stray_mark(const Document& doc) {
  try {
    std::cout << to_json(doc);
  } catch (const Error&) {
    std::cout << "a name outside its scope is refused\n";
  }
}

/// The names of the variables may differ, but the inner loop must not capture the outer one.
void print_loops() {
  const std::string text = to_native(for_list(var("xs"), parts::pairs_with));
  const bool is_right = text == "[for v in var.xs : [for v2 in var.ys : [v, v2]]]" ||
                        text == "[for v2 in var.xs : [for v in var.ys : [v2, v]]]";
  std::cout << (is_right ? "the loops keep their variables" : text) << '\n';
}

/// Each puts a block of the other binary into the content of an outer one.
using Nesting = void (*)(Body&, const Expr&);

template <int way>
void as_value(Body& body, const Expr& outer) {
  parts::add_as_value(body, outer, way);
}
void directly(Body& body, const Expr& outer) { body.dynamic(parts::rules_with(outer)); }
void in_generated_block(Body& body, const Expr& outer) {
  body.dynamic(
      Dynamic("match").for_each(var("ms")).content(Body().dynamic(parts::rules_with(outer))));
}
void in_list(Body& body, const Expr& outer) {
  body.block_in_list("match", Body().dynamic(parts::rules_with(outer)));
}
template <int way>
void as_finished_value(Body& body, const Expr& outer) {
  body.block("group", parts::body_with_value(outer, way));
}
void as_copied_value(Body& body, const Expr& outer) {
  body.set("match", parts::body_with_value(outer, 0).get("match"));
}
void as_edited_value(Body& body, const Expr& outer) {
  body = parts::body_with_value(outer, 0);
  body.set_in("match[1].port", 3).edit_blocks("match", [](Body& match) {
    match.edit_blocks("rule", [](Body& rule) { rule.set("note", "edited"); });
  });
}
void as_changed_value(Body& body, const Expr& outer) {
  body = parts::body_with_value(outer, 0);
  body.set_in("match[0].dynamic.rule.content.note", "changed");
}
void as_merged_value(Body& body, const Expr& outer) {
  body.set("match", {{"dynamic", {{"rule", {{"content", {{"port", 1}}}}}}}});
  body.merge("match", parts::body_with_value(outer, 0).get("match")[0]);
}
void as_raw_value(Body& body, const Expr& outer) {
  body.set("match", raw(parts::body_with_value(outer, 0).get("match")));
}
void through_a_document(Body& body, const Expr& outer) {
  Document doc;
  doc.add(Variable("ys"), Resource("a_b", "c").block("group", parts::body_with_value(outer, 0)));
  doc.rename("var.ys", "var.zs");
  body = doc.at("a_b.c").block("group").copy<Body>();
}
void filled(Body& body, const Expr& outer) {
  Dynamic rules = Dynamic("rule").for_each(var("ys"));
  parts::fill(rules, outer);
  body.dynamic(rules);
}
/// One binary refuses this too.
void named_alike(Body& body, const Expr& outer) {
  Dynamic rules = Dynamic("rule").iterator("rule").for_each(var("ys"));
  parts::fill(rules, outer);
  body.dynamic(rules);
}

void print_dynamic_blocks(Nesting nest) {
  try {
    const Dynamic outer = Dynamic("rule").for_each(var("xs")).content(
        [&](Body& body, const Iterator& rule) { nest(body, rule.value); });
    const std::string text = to_json(Document().add(Resource("a_b", "c").dynamic(outer)));
    std::cout << (text.contains("rule2.value") ? "renamed" : text) << '\n';
  } catch (const Error& error) {
    const bool has_remedy = std::string(error.what()).contains("name");
    std::cout << (has_remedy ? "refused" : error.what()) << '\n';
  }
}

/// A namesake that was finished earlier keeps its iterator, which `as_is` confirms.
void print_earlier_namesake() {
  const Dynamic earlier = Dynamic("rule").for_each(var("ys")).content(
      [](Body& body, const Iterator& rule) { body.set("inner", as_is(rule.value)); });
  const Body in_value = Body().block_in_list("match", Body().dynamic(earlier));
  const Dynamic outer = Dynamic("rule").for_each(var("xs")).content(
      [&](Body& body) { body.dynamic(earlier).block("group", in_value); });
  Resource both = Resource("a_b", "c")
                      .dynamic(outer)
                      .dynamic(Dynamic("rule").for_each(var("xs")).content(
                          Body().dynamic(parts::rules_with(var("x")))));
  both.edit_blocks("rule", [](Body& rule) { rule.set("note", "edited"); });
  std::cout << to_json(Document().add(both));
}

}  // namespace

int main() {
  try {
    print_document();
    print_order();
    print_moved_from();
    print_stray_mark(parts::with_stray_mark());
    print_stray_mark(Document().add(Output("o").value(parts::stray_variable())));
    print_loops();
    print_earlier_namesake();
    for (const Nesting nest :
         {named_alike, directly, in_generated_block, in_list, as_value<0>, as_value<1>, as_value<2>,
          as_finished_value<0>, as_finished_value<1>, as_finished_value<2>, as_copied_value,
          as_edited_value, as_changed_value, as_merged_value, as_raw_value, through_a_document,
          filled})
      print_dynamic_blocks(nest);
  } catch (...) {
    return 1;
  }
}
