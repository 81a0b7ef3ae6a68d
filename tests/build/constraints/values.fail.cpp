// SPDX-License-Identifier: BSL-1.0
// Unsupported types never convert to a value by accident, and the first error says what to write.
#include <tfpp/tfpp.hpp>

#include <boost/uuid/uuid.hpp>

#include <chrono>
#include <iostream>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

using namespace tfpp;

enum class Colour { red };
enum Old { old_red };
struct Plain {
  int a = 0;
};
void set(const ValueView& value) { static_cast<void>(Resource("a", "b").set("c", value)); }
const Provider aws("aws");

// clang-format off
#ifdef CASE_char
// expect-first-error: a character is neither a string nor a number: write
void f() { set('c'); }
#elif defined(CASE_uuid)
// expect-first-error: can be iterated, but is not a list: convert it to a string
void f() { set(boost::uuids::uuid()); }
#elif defined(CASE_range_of_itself)
// expect-first-error: can be iterated, but is not a list
struct Path { const Path* begin() const; const Path* end() const; };
void f() { set(Path()); }
#elif defined(CASE_wide_string)
// expect-first-error: strings must be UTF-8 char strings
void f() { set(std::wstring()); }
#elif defined(CASE_more_than_a_pair)
// expect-first-error: this type is not a value
struct Three { std::string first, second, third; };
void f() { set(std::vector<Three>()); }
#elif defined(CASE_wide_char)
// expect-first-error: a character is neither a string nor a number
void f() { set(U'c'); }
#elif defined(CASE_wide_text)
// expect-first-error: strings must be UTF-8 char strings: convert wchar_t
void f() { set(L"text"); }
#elif defined(CASE_utf8_text)
// expect-first-error: strings must be UTF-8 char strings: convert wchar_t, char8_t
void f() { set(u8"text"); }
#elif defined(CASE_pointer)
// expect-first-error: a pointer is not a value: write [*]pointer
void f() { set(static_cast<const int*>(nullptr)); }
#elif defined(CASE_void_pointer)
// expect-first-error: a pointer is not a value
void f() { set(static_cast<void*>(nullptr)); }
#elif defined(CASE_unique_pointer)
// expect-first-error: a pointer is not a value: write [*]pointer
void f() { set(std::make_unique<int>(1)); }
#elif defined(CASE_shared_pointer)
// expect-first-error: a pointer is not a value: write [*]pointer
void f() { set(std::make_shared<int>(1)); }
#elif defined(CASE_scoped_enumeration)
// expect-first-error: an enum is not a value: include <tfpp/structs.hpp>
void f() { set(Colour::red); }
#elif defined(CASE_enumeration)
// expect-first-error: an enum is not a value
void f() { set(old_red); }
#elif defined(CASE_duration)
// expect-first-error: a std::chrono duration has no standard format in Terraform: pass d.count
void f() { set(std::chrono::seconds(3)); }
#elif defined(CASE_time_point)
// expect-first-error: a std::chrono time point has no standard format in Terraform
void f() { set(std::chrono::system_clock::now()); }
#elif defined(CASE_pair)
// expect-first-error: a pair or tuple is not a value: for a list, write List
void f() { set(std::pair(1, "a")); }
#elif defined(CASE_tuple)
// expect-first-error: a pair or tuple is not a value: for a list, write List
void f() { set(std::tuple(1, "a", 2)); }
#elif defined(CASE_pairs_with_integers)
// expect-first-error: a pair or tuple is not a value
void f() { set(std::vector<std::pair<int, int>>()); }
#elif defined(CASE_structure)
// expect-first-error: this type is not a value: define emit_value
void f() { set(Plain()); }
#elif defined(CASE_structures_in_a_range)
// expect-first-error: this type is not a value: define emit_value
void f() { set(std::vector<Plain>()); }
#elif defined(CASE_structures_in_a_map)
// expect-first-error: this type is not a value: define emit_value
void f() { set(std::map<std::string, Plain>()); }
#elif defined(CASE_structure_in_an_object)
// expect-first-error: this type is not a value: define emit_value
void f() { set({{"a", Plain()}}); }
#elif defined(CASE_structure_in_a_list)
// expect-first-error: this type is not a value: define emit_value
void f() { set(List{Plain()}); }
#elif defined(CASE_structure_in_an_optional)
// expect-first-error: this type is not a value: define emit_value
void f() { set(std::optional<Plain>()); }
#elif defined(CASE_structure_in_a_variant)
// expect-first-error: this type is not a value: define emit_value
void f() { set(std::variant<int, Plain>()); }
#elif defined(CASE_nothing_in_a_variant)
// expect-first-error: this type is not a value
void f() { set(std::variant<std::monostate, int>()); }
#elif defined(CASE_function)
// expect-first-error: a function is not a value: call it
void f() { set(&set); }
#elif defined(CASE_lambda)
// expect-first-error: a function is not a value: call it
void f() { set([] { return 1; }); }
#elif defined(CASE_body)
// expect-first-error: a body or a block without a reference is not a value: add it with .block
void f() { set(Body()); }
#elif defined(CASE_provider)
// expect-first-error: a body or a block without a reference is not a value
void f() { set(aws); }
#elif defined(CASE_lifecycle)
// expect-first-error: a body or a block without a reference is not a value
void f() { set(Lifecycle()); }
#elif defined(CASE_type)
// expect-first-error: a type constraint is not a value: pass it to .type
void f() { set(types::string); }
#elif defined(CASE_owned_type)
// expect-first-error: a type constraint is not a value: pass it to .type
void f() { set(Type(types::string)); }
#elif defined(CASE_type_from_text)
// expect-first-error: a string is not a type: write types::list[(]types::string[)], or type
void f() { Variable("x").type("list(string)"); }
#elif defined(CASE_element_type_from_text)
// expect-first-error: a string is not a type: write types::list
void f() { static_cast<void>(types::list(std::string("string"))); }
#elif defined(CASE_attribute_type_from_text)
// expect-first-error: a string is not a type: write types::list
void f() { static_cast<void>(types::object({{"a", "string"}})); }
#elif defined(CASE_characters)
// expect-first-error: ranges of characters, to std::string
void f() { set(std::vector<char>{'a'}); }
#elif defined(CASE_pointers_in_a_range)
// expect-first-error: a pointer is not a value
void f() { set(std::vector<int*>{nullptr}); }
#elif defined(CASE_pointers_in_a_map)
// expect-first-error: a pointer is not a value
void f() { set(std::map<std::string, int*>{{"a", nullptr}}); }
#elif defined(CASE_structure_in_an_owned_value)
// expect-first-error: this type is not a value: define emit_value
void f() { static_cast<void>(Value(Plain())); }
#elif defined(CASE_enumeration_in_a_template)
// expect-first-error: an enum is not a value
void f() { static_cast<void>(tmpl("{}", Colour::red)); }
#elif defined(CASE_expression_as_a_literal)
// expect-first-error: Terraform reads this literally: expressions
void f() { Variable("x").default_(var("y")); }
#elif defined(CASE_expression_within_a_literal)
// expect-first-error: Terraform reads this literally: expressions
void f() { Variable("x").default_({{"a", List{1}}, {"b", {{"c", var("y")}}}}); }
#elif defined(CASE_expression_as_a_key_of_a_literal)
// expect-first-error: Terraform reads this literally: expressions
void f() { Variable("x").default_({{var("y"), 1}}); }
#elif defined(CASE_block_as_a_literal)
// expect-first-error: Terraform reads this literally: expressions and block references
void f() { Variable("x").default_(Variable("y")); }
#elif defined(CASE_expressions_as_an_owned_literal)
// expect-first-error: Terraform reads this literally: expressions
void f() { static_cast<void>(Literal(std::vector<Expr>())); }
#elif defined(CASE_printed_expression)
// expect-first-error: include <tfpp/ostream.hpp> to print
void f() { std::cout << var("x"); }
#elif defined(CASE_printed_block)
// expect-first-error: include <tfpp/ostream.hpp> to print
void f() { std::cout << aws; }
#elif defined(CASE_printed_value)
// expect-first-error: include <tfpp/ostream.hpp> to print
void f() { std::cout << Value(1); }
#elif defined(CASE_printed_document)
// expect-first-error: include <tfpp/ostream.hpp> to print
void f() { std::cout << Document(); }
#elif defined(CASE_braces_with_one_text)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({"sg-1"}); }
#elif defined(CASE_braces_with_one_number)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({80}); }
#elif defined(CASE_braces_with_one_truth_value)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({true}); }
#elif defined(CASE_braces_with_null)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({nullptr}); }
#elif defined(CASE_braces_with_one_string)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({std::string("a")}); }
#elif defined(CASE_braces_with_one_expression)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({var("x")}); }
#elif defined(CASE_braces_with_one_list)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({List{1}}); }
#elif defined(CASE_braces_with_one_value)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({Value(1)}); }
#elif defined(CASE_braces_with_one_range)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({std::vector<int>{1}}); }
#elif defined(CASE_braces_with_texts)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({"a", "b"}); }
#elif defined(CASE_braces_with_numbers)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({1, 2, 3}); }
#elif defined(CASE_braces_with_a_mixture)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({1, "a", {"b", 2}}); }
#elif defined(CASE_braces_with_one_text_in_a_member)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({{"k", {"v"}}}); }
#elif defined(CASE_braces_with_numbers_in_a_member)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({{"k", {1, 2}}}); }
#elif defined(CASE_braces_with_one_text_deep_within)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({{"a", {{"b", {{"c", {"v"}}}}}}}); }
#elif defined(CASE_braces_with_an_object_in_braces)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({{{"a", 1}}}); }
#elif defined(CASE_braces_with_nothing_in_braces)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({{}}); }
#elif defined(CASE_braces_with_a_text_after_a_member)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({{"a", 1}, "b"}); }
#elif defined(CASE_braces_with_keys_that_are_numbers)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { set({{1, 2}}); }
#elif defined(CASE_braces_with_a_default)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Variable("x").default_({"a"}); }
#elif defined(CASE_braces_with_two_defaults)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Variable("x").default_({"a", "b"}); }
#elif defined(CASE_braces_with_a_text_in_a_default)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Variable("x").default_({{"k", {"v"}}}); }
#elif defined(CASE_braces_with_an_owned_value)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(Value{"a"}); }
#elif defined(CASE_braces_with_an_owned_literal)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(Literal{"a"}); }
#elif defined(CASE_braces_with_an_owned_object)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(Object{"a"}); }
#elif defined(CASE_braces_with_an_owned_objects_member)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(Object{{"k", {"v"}}}); }
#elif defined(CASE_braces_with_an_objects_setter)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Object().set("k", {"v"}); }
#elif defined(CASE_braces_with_texts_in_a_list)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(List{{"a", "b"}}); }
#elif defined(CASE_braces_with_pairs_in_a_list)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(List{{"a", "b"}, {"c", "d"}}); }
#elif defined(CASE_braces_with_a_text_and_an_expression_in_a_list)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(List{{"k", var("x")}}); }
#elif defined(CASE_braces_with_one_text_in_a_list)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(List{{"a"}}); }
#elif defined(CASE_braces_with_an_added_element)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { List().add({"a"}); }
#elif defined(CASE_braces_with_for_each)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Resource("a", "b").for_each({"a"}); }
#elif defined(CASE_braces_with_count)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Resource("a", "b").count({1}); }
#elif defined(CASE_braces_with_an_output)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Output("x").value({"a"}); }
#elif defined(CASE_braces_with_an_argument_of_a_function)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(fn::length({"a"})); }
#elif defined(CASE_braces_with_a_typed_argument_of_a_function)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(fn::upper({"a"})); }
#elif defined(CASE_braces_with_a_result)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(cond(true, {"a"}, {"b"})); }
#elif defined(CASE_braces_with_raw)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { static_cast<void>(raw({"a"})); }
#elif defined(CASE_braces_with_an_argument_of_a_block)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Resource("a", "b").block("c", {{"k", {"v"}}}); }
#elif defined(CASE_braces_with_an_argument_of_a_body)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Body{{"k", {"v"}}}; }
#elif defined(CASE_braces_with_a_local_value)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Locals{{"k", {"v"}}}; }
#elif defined(CASE_braces_with_a_member_without_a_value)
// expect-first-error: an object member needs a key and a value.*for a list, write List[{]"a", "b"[}]|an_object_member_needs_a_key_and_a_value
void f() { set({{"a"}}); }
#elif defined(CASE_braces_with_a_second_member_without_a_value)
// expect-first-error: an object member needs a key and a value.*for a list, write List[{]"a", "b"[}]|an_object_member_needs_a_key_and_a_value
void f() { set({{"a", 1}, {"b"}}); }
#elif defined(CASE_braces_with_a_member_of_a_literal_without_a_value)
// expect-first-error: an object member needs a key and a value.*for a list, write List[{]"a", "b"[}]|an_object_member_needs_a_key_and_a_value
void f() { Variable("x").default_({{"a"}}); }
#elif defined(CASE_braces_with_a_argument_without_a_value)
// expect-first-error: an object member needs a key and a value.*for a list, write List[{]"a", "b"[}]|an_object_member_needs_a_key_and_a_value
void f() { Resource("a", "b").block("c", {{"a"}}); }
#elif defined(CASE_braces_with_a_member_without_a_value_in_a_file_about_type_traits)
// expect-first-error: an object member needs a key and a value.*for a list, write List[{]"a", "b"[}]|an_object_member_needs_a_key_and_a_value
#line 1 "type_traits/my_type_traits.cpp"
void f() { set({{"a"}}); }
#elif defined(CASE_braces_with_a_text_as_a_body)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Body{"a"}; }
#elif defined(CASE_braces_with_a_text_as_a_block)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Resource("a", "b").block("c", {"a"}); }
#elif defined(CASE_braces_with_texts_as_a_block)
// expect-first-error: braces always create an object.*for a list, write List[{]"a", "b"[}]
void f() { Resource("a", "b").block("c", {"a", "b"}); }
#elif defined(CASE_designator_with_text)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.name = "x"}); }
#elif defined(CASE_designator_with_number)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.a = 1}); }
#elif defined(CASE_designator_with_null)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.a = nullptr}); }
#elif defined(CASE_designator_with_nothing)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.a = std::nullopt}); }
#elif defined(CASE_designator_with_expression)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.a = var("x")}); }
#elif defined(CASE_designator_with_member)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({{"k", {.a = 1}}}); }
#elif defined(CASE_designator_with_designator)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.a = {.b = 1}}); }
#elif defined(CASE_designator_with_list)
// expect-first-error: deduction failed|non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { static_cast<void>(List{{.a = 1}}); }
#elif defined(CASE_designator_with_value)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { const Value value = {.a = 1}; }
#elif defined(CASE_designator_with_literal)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { const Literal value = {.a = 1}; }
#elif defined(CASE_designator_with_output)
// expect-first-error: expected value|non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { Output("x").value({.a = true}); }
#elif defined(CASE_designator_with_default)
// expect-first-error: expected default_|non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { Variable("x").default_({.a = "x"}); }
#elif defined(CASE_designator_with_block)
// expect-first-error: expected block|non-aggregate|no viable
void f() { Resource("a", "b").block("b", {.x = 1}); }
#elif defined(CASE_designator_with_function)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { static_cast<void>(fn::upper({.a = "x"})); }
#elif defined(CASE_designator_with_reference)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.a = fn::upper("x")}); }
#elif defined(CASE_designator_with_elements)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.a = List{1}}); }
#elif defined(CASE_designator_with_string)
// expect-first-error: non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { set({.a = std::string("x")}); }
#elif defined(CASE_designator_with_an_object_in_a_block)
// expect-first-error: expected set|non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { Resource("a", "b").set("a", {.b = {{"c", 1}}}); }
#elif defined(CASE_designator_with_an_object_in_an_object)
// expect-first-error: expected set|non-aggregate|invalid initialization|no matching|no viable|cannot convert|could not convert
void f() { Object().set("a", {.b = {{"c", 1}}}); }
#elif defined(CASE_comment_in_an_object)
// expect-error: has no member named .comment.|no member named .comment.
void f() { Object().comment("text"); }
#elif defined(CASE_key_that_is_not_utf8)
// expect-error: this_literal_is_not_valid_utf8
void f() { set({{"\xFF", 1}}); }
#elif defined(CASE_number_that_is_none)
// expect-error: conversion from|no viable conversion|no match
Number one = "1";
#elif defined(CASE_lifecycle_in_braces)
// expect-first-error: write lifecycle\(Lifecycle\(\)
void f() { Resource("a_b", "c").lifecycle({{"prevent_destroy", true}}); }
#elif defined(CASE_empty_block)
// expect-first-error: for an empty block
void f() { Resource("a_b", "c").block("features"); }
#elif defined(CASE_address_of_a_resource)
// expect-first-error: is the address of the block
void f() { Resource("a_b", "c").address(); }
#elif defined(CASE_ignored_changes_without_braces)
// expect-first-error: put the attributes in braces
void f() { Lifecycle().ignore_changes("a", "b", "c"); }
#elif defined(CASE_list_push_back)
// expect-first-error: append to a List with add
void f() { List{1}.push_back(2); }
#elif defined(CASE_map_of_values)
// expect-error: insert_or_assign, and read it with at
void f(std::map<std::string, Value>& values) { values["a"] = 1; }
#elif defined(CASE_enum_key)
// expect-first-error: the key of a map must be a string or an integer
enum class Mode { casual };
void f(Body& body) { body.set("x", std::map<Mode, int>{{Mode::casual, 1}}); }
#elif defined(CASE_struct_with_mapping)
// expect-first-error: boost::json::value_from\(t\)
struct Server { int port; };
void f(Body& body) { body.set("x", Server{80}); }
#elif defined(CASE_document)
// expect-first-error: boost::json::value_from its tree
Value f(const Document& doc) { return doc; }
#endif
// clang-format on
