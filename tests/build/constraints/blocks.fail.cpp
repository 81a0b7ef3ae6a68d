// SPDX-License-Identifier: BSL-1.0
// A block's class has no setter for anything that Terraform does not accept in that block.
#include <tfpp/edit.hpp>
#include <tfpp/tfpp.hpp>

#include <string>

using namespace tfpp;

const Resource web("aws_instance", "web");

/// Every way of taking the parameter by reference compiles.
struct Fill {
  void operator()(Body& body) const { body.set("x", 1); }
  void operator()(const Body&) const {}
};
void all_ways(Body& body, Document& document) {
  body.block("c", [](Body& b) { b.set("x", 1); })
      .block("c", [](auto& b) { b.set("x", 1); })
      .block("c", [](auto&& b) { b.set("x", 1); })
      .block("c", {"l"}, [](detail::BodyStore& b) { b.set("x", 1); })
      .block("c", Fill())
      .edit_blocks("c", [](auto& b) { b.set("x", 1); });
  Dynamic("d").content([](auto& b, const auto& it) { b.set("x", it.key); });
  const auto change = [](auto& r) { r.set("x", 1); };
  document.edit<Resource>("a.b", change).edit<Block>("a.b", [](Block& r) { r.set("x", 1); });
}

#ifdef CASE_name
// expect-error: this_name_is_not_an_identifier
void f() { Resource("a", "b").set("not an identifier", 1); }
#elif defined(CASE_name_with_a_dot)
// expect-error: this_name_is_not_an_identifier
void f() { Resource("a", "b").set("a.b", 1); }
#elif defined(CASE_empty_name)
// expect-error: this_name_is_not_an_identifier
void f() { Resource("a", "b").set("", 1); }
#elif defined(CASE_block_name)
// expect-error: this_name_is_not_an_identifier
void f() { Resource("a", "b").block("1", {{"a", 1}}); }
#elif defined(CASE_lifecycle_on_a_provider)
// expect-error: no member named .lifecycle.
void f() { Provider("aws").lifecycle(Lifecycle()); }
#elif defined(CASE_depends_on_on_a_provider)
// expect-error: no member named .depends_on.
void f() { Provider("aws").depends_on(web); }
#elif defined(CASE_count_on_a_provider)
// expect-error: no member named .count.
void f() { Provider("aws").count(2); }
#elif defined(CASE_provider_as_a_reference)
// expect-error: conversion from .*ProviderReference
Expr e = Provider("aws").ref();
#elif defined(CASE_resource_as_a_provider)
// expect-error: with a Provider or a ProviderReference
void f() { Resource("a", "b").provider(web); }
#elif defined(CASE_text_as_a_provider)
// expect-error: with a Provider or a ProviderReference
void f() { Resource("a", "b").provider("aws.west"); }
#elif defined(CASE_provider_in_depends_on)
// expect-first-error: a body or a block without a reference is not a value
void f() { Resource("a", "b").depends_on(Provider("aws")); }
#elif defined(CASE_provisioner_on_data)
// expect-error: no member named .provisioner.
void f() { Data("a", "b").provisioner(Provisioner("local-exec")); }
#elif defined(CASE_connection_on_data)
// expect-error: no member named .connection.
void f() { Data("a", "b").connection(Connection()); }
#elif defined(CASE_provisioner_on_ephemeral)
// expect-error: no member named .provisioner.
void f() { Ephemeral("a", "b").provisioner(Provisioner("local-exec")); }
#elif defined(CASE_count_on_an_output)
// expect-error: no member named .count.
void f() { Output("o").count(2); }
#elif defined(CASE_lifecycle_on_a_variable)
// expect-error: no member named .lifecycle.
void f() { Variable("v").lifecycle(Lifecycle()); }
#elif defined(CASE_value_of_a_variable)
// expect-error: no member named .value.
void f() { Variable("v").value(1); }
#elif defined(CASE_text_as_a_type)
// expect-first-error: a string is not a type
void f() { Variable("v").type("list(string)"); }
#elif defined(CASE_number_in_a_document)
// expect-first-error: expected a block, such as a Resource, or a range of blocks
void f() { Document().add(1); }
#elif defined(CASE_body_in_a_document)
// expect-first-error: expected a block.* to add a Body to a block
void f() { Document().add(Body()); }
#elif defined(CASE_texts_in_a_document)
// expect-first-error: expected a block, such as a Resource, or a range of blocks
void f() { Document().add(Document(), std::vector<std::string>()); }
#elif defined(CASE_no_block_in_a_document)
// expect-error: expected add.parts
void f() { Document().add(); }
#elif defined(CASE_body_by_value)
// expect-error: take the body by reference: ...Body& body.
void f() {
  Resource("a", "b").block("c", [](Body b) { b.set("x", 1); });
}
#elif defined(CASE_body_by_auto)
// expect-error: take the body by reference: ...Body& body.
void f() {
  Resource("a", "b").block("c", [](auto b) { b.set("x", 1); });
}
#elif defined(CASE_body_by_value_in_a_block_with_labels)
// expect-error: take the body by reference: ...Body& body.
void f() {
  Body().block("c", {"l"}, [](Body b) { b.set("x", 1); });
}
#elif defined(CASE_body_that_cannot_change)
// expect-error: take the body by reference: ...Body& body.
void f() {
  Body().block("c", [](const Body&) {});
}
#elif defined(CASE_body_by_value_of_a_function)
// expect-error: take the body by reference: ...Body& body.
void fill(Body body);
void f() { Body().block("c", fill); }
#elif defined(CASE_body_by_value_in_a_list)
// expect-error: take the body by reference: ...Body& body.
void f() {
  Body().block_in_list("c", [](Body) {});
}
#elif defined(CASE_content_by_value)
// expect-error: take the body by reference: ...Body& body, const Iterator& it.
void f() {
  Dynamic("d").content([](Body b, const Iterator& it) { b.set("x", it.key); });
}
#elif defined(CASE_content_by_auto)
// expect-error: take the body by reference: ...Body& body, const Iterator& it.
void f() {
  Dynamic("d").content([](auto b, const auto& it) { b.set("x", it.key); });
}
#elif defined(CASE_edited_blocks_by_value)
// expect-error: take the body by reference: ...Body& body.
void f() {
  Resource("a", "b").edit_blocks("c", [](Body b) { b.set("x", 1); });
}
#elif defined(CASE_edited_blocks_by_auto)
// expect-error: take the body by reference: ...Body& body.
void f() {
  Resource("a", "b").edit_blocks("c", [](auto b) { b.set("x", 1); });
}
#elif defined(CASE_edited_block_by_value)
// expect-error: take the block by reference: ...Resource& r.
void f() {
  Document().edit<Resource>("a.b", [](Resource r) { r.set("x", 1); });
}
#elif defined(CASE_edited_block_by_auto)
// expect-error: take the block by reference: ...Resource& r.
void f() {
  Document().edit<Resource>("a.b", [](auto r) { r.set("x", 1); });
}
#elif defined(CASE_body_by_pointer)
// expect-first-error: take the body by reference: ...Body& body.
void f() {
  Resource("a", "b").block("c", [](Body* b) { b->set("x", 1); });
}
#elif defined(CASE_function_without_a_body)
// expect-first-error: take the body by reference: ...Body& body.
void f() {
  Resource("a", "b").block("c", [] {});
}
#elif defined(CASE_text_as_a_nested_block)
// expect-first-error: expected the body of a nested block.* use .set.* for a single value
void f() { Resource("a", "b").block("c", "text"); }
#elif defined(CASE_number_as_a_nested_block)
// expect-first-error: expected the body of a nested block.* use .set.* for a single value
void f() { Resource("a", "b").block("c", {"label"}, 1); }
#elif defined(CASE_expression_as_a_nested_block)
// expect-first-error: expected the body of a nested block.* use .set.* for a single value
void f() { Resource("a", "b").block("c", var("x")); }
#elif defined(CASE_content_that_takes_no_body)
// expect-first-error: take the body by reference: ...Body& body, const Iterator& it.
void f() {
  Dynamic("d").content([](const Iterator&) {});
}
#elif defined(CASE_content_of_a_body_by_value)
// expect-first-error: take the body by reference: ...Body& body, const Iterator& it.
void f() {
  Dynamic("d").content([](Body b) { b.set("x", 1); });
}
#elif defined(CASE_import_with_an_id)
// expect-first-error: write Import\(to\).id\(id\)
void f() { Import(web, "i-1"); }
#elif defined(CASE_import_without_a_target)
// expect-first-error: write Import\(to\).id\(id\)
void f() { Import().id("i-1"); }
#elif defined(CASE_own_type_with_a_taken_name)
// expect-error: Write ::Template for a type of your own
struct Template {};
Template own;
#elif defined(CASE_resource_without_a_name)
// expect-first-error: fill a map with emplace
Resource unnamed;
#elif defined(CASE_id_as_a_member)
// expect-first-error: refer to an attribute with attr
void f() { web.id(); }
#elif defined(CASE_name_as_a_member)
// expect-first-error: is the name of the block
void f() { web.name(); }
#elif defined(CASE_output_as_a_member)
// expect-first-error: refer to an output with attr
void f() { Module("m").output("a"); }
#elif defined(CASE_inputs_at_once)
// expect-first-error: for each argument
void f() { Module("m").set({{"a", 1}}); }
#elif defined(CASE_values_of_a_call)
// expect-first-error: for each input
void f() { Module("m").values(Document()); }
#elif defined(CASE_members_of_a_value)
// expect-first-error: loop over the data
void f() { Value(1).members(); }
#elif defined(CASE_index_into_locals)
// expect-first-error: refer to a value with local
void f() { Locals()["a"]; }
#elif defined(CASE_erase_with_a_path)
// expect-error: this_name_is_not_an_identifier
void f() { Resource("a", "b").erase("tags.Name"); }
#elif defined(CASE_marker_as_a_new_name)
// expect-error: this_name_is_not_an_identifier
void f() { Resource("a", "b").set("@scope", 1); }
#elif defined(CASE_type_of_a_resource)
// expect-first-error: label\(0\) is the type of the block
void f(const Resource& web) { web.type(); }
#endif
