// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/compare.hpp>
#include <tfpp/impl/base/string_arena.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/compare/canonical_source.hpp>
#include <tfpp/impl/compare/canonical_version.hpp>
#include <tfpp/impl/compare/loop_variables.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>
#include <tfpp/type.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

/// Decides which spellings of a value Terraform treats as the same.
namespace tfpp::detail {

/// An object member together with the canonical name of its key.
struct KeyedMember {
  std::string_view name{};
  ValueRef key{};
  ValueRef value{};

  /// Returns whether the key is spelled exactly like its canonical name.
  [[nodiscard]] bool is_literal() const noexcept { return name.data() == key.text().data(); }
  /// Orders by name. Ties, such as between "x" and "${"x"}", are broken by spelling so that the
  /// result does not depend on the order of the members.
  friend bool operator<(const KeyedMember& a, const KeyedMember& b) noexcept {
    const int order = a.name.compare(b.name);
    return order != 0 ? order < 0 : a.key.text() < b.key.text();
  }
};

/// Encodes values as canonical bytes. Two values at the same position have the same bytes exactly
/// when Terraform treats them as the same. The bytes never appear in any output.
///
/// This is a template so that it is compiled only where something is compared.
/// @tparam ConvertsNumberKeys whether the key `80` has the form of the key `"80"`
template <class Tree = SyntaxTree, bool ConvertsNumberKeys = true>
class CanonicalForm {
 public:
  using Reading = grammar::Reading;

  /// Appends the canonical form of a value. Takes linear time apart from sorting, and recurses once
  /// per level of nesting.
  /// @param is_ordered whether the order of a list matters even if `reads_sets(reading)` is true
  static void append(std::string& out, ValueRef value, Reading reading, bool is_ordered = false) {
    if (value.is_object()) return append_object(out, value, reading);
    if (!value.is_list()) return append_single(out, value, reading);
    if (reads_sets(reading) && !is_ordered) return append_set(out, value, element_reading(reading));
    out += '[';
    for (const ValueRef element : value.elements()) append(out, element, element_reading(reading));
    out += ']';
  }

  /// Appends the canonical form of an expression, or of a part of one.
  static void append(std::string& out, const SyntaxNode& node) { append_tree(out, node); }

  /// Returns whether two values are equal. Neither may be a list or an object.
  static bool same_single(ValueRef a, ValueRef b, Reading reading) {
    if (a.has_form_of(b) && (a.tag() == Tag::boolean ? a.is_true() == b.is_true()
                                                     : a.is_null() || a.text() == b.text()))
      return true;
    if (a.is_text() && b.is_text()) {
      const bool plain = is_plain(a) && is_plain(b);
      const bool same_text = a.text() == b.text();
      // The target version is unknown here, so compare the strings character by character.
      if (is_gated(reading) && same_text) return true;
      if (reading == Reading::module_address || reading == Reading::backend_argument ||
          reading == Reading::mock_data || (plain && reading == Reading::expression))
        return same_text;
    }
    return same(a, b, reading);
  }

  /// Returns whether two values have the same canonical form, counting the order of all lists.
  static bool same(ValueRef a, ValueRef b, Reading reading) {
    std::string form_a;
    std::string form_b;
    append(form_a, a, reading, /*is_ordered=*/true);
    append(form_b, b, reading, /*is_ordered=*/true);
    return form_a == form_b;
  }

  /// Returns the members of an object in their stored order.
  static PlainArray<KeyedMember> members_of(ValueRef object, Reading reading,
                                            StringArena& strings) {
    PlainArray<KeyedMember> members;
    for (const auto [key, value] : object.members())
      members.push_back({name_of(key, reading, strings), key, value});
    return members;
  }

  /// Returns the canonical forms of a list's elements, sorted and without duplicates.
  static PlainArray<std::string_view> set_of(ValueRef list, Reading element, StringArena& strings) {
    PlainArray<std::string_view> forms;
    std::string form;
    for (const ValueRef each : list.elements()) {
      form.clear();
      append(form, each, element);
      forms.push_back(strings.keep(form));
    }
    sort(forms, [](std::string_view a, std::string_view b) { return a < b; });
    std::size_t kept = 0;
    for (const std::string_view& each : forms) {
      if (kept == 0 || forms[kept - 1] != each) forms[kept++] = each;
    }
    forms.truncate(kept);
    return forms;
  }

  static void append_sized(std::string& out, std::string_view text) {
    append_bytes(out, static_cast<std::uint32_t>(text.size()));
    out += text;
  }

  /// Returns a native expression in canonical form, or the trimmed text if it does not parse.
  static std::string native_text(std::string_view text) {
    if (text.size() < largest_parsed) {
      const ParsedSyntax parsed = parse_expression(text);
      if (parsed.ok()) return std::string(to_expr(parsed.tree(), false).view().text);
    }
    return std::string(trimmed(text));
  }

 private:
  /// The parser accepts only text shorter than this.
  static constexpr std::size_t largest_parsed = 0x40000000U;

  /// Returns whether a value is a string that evaluates to itself when it is read as a template.
  static bool is_plain(ValueRef value) noexcept {
    return value.is_text() &&
           (!value.is_verbatim() || (value.text().find('{') == std::string_view::npos &&
                                     !value.text().starts_with(text::byte_order_mark)));
  }

  template <class Number>
  static void append_bytes(std::string& out, Number number) {
    out.append(reinterpret_cast<const char*>(&number), sizeof number);
  }

  static void append_text(std::string& out, std::string_view text) {
    out += 't';
    append_sized(out, text);
  }
  static void append_number(std::string& out, std::string_view digits, bool negated = false) {
    const SignificantDigits number(digits);
    const bool is_zero = number.digits().empty();
    out += number.is_negative() != negated && !is_zero ? '-' : '+';
    append_sized(out, number.digits());
    append_bytes<std::int64_t>(out, number.point());
  }

  static void append_single(std::string& out, ValueRef value, Reading reading) {
    if (value.is_null()) {
      out += 'n';
      return;
    }
    if (is_gated(reading)) return append_gated(out, value, reading);
    if (reading == Reading::expression) return append_expression(out, value);
    if (value.tag() == Tag::boolean || value.tag() == Tag::number)
      return append_converted(out, value, reading);
    append_read_text(out, value.text(), reading);
  }

  /// Appends a number or bool, converted to a string if Terraform expects a string.
  static void append_converted(std::string& out, ValueRef value, Reading reading) {
    const bool is_boolean = value.tag() == Tag::boolean;
    const bool truth = value.is_true();
    std::string decimal;
    const bool converts =
        reading == Reading::literal_string || reading == Reading::version_constraint;
    if (converts && is_boolean) {
      append_read_text(out, truth ? "true" : "false", reading);
    } else if (converts && append_decimal(decimal, SignificantDigits(value.text()))) {
      append_read_text(out, decimal, reading);
    } else if (is_boolean) {
      out += truth ? "bt" : "bf";
    } else {
      append_number(out, value.text());
    }
  }

  /// Appends a string that no version reads as a template.
  static void append_read_text(std::string& out, std::string_view text, Reading reading) {
    switch (reading) {
      case Reading::literal_bool:
        if (converts_to_true(text)) {
          out += "bt";
        } else if (converts_to_false(text)) {
          out += "bf";
        } else {
          append_text(out, text);
        }
        return;
      case Reading::version_constraint:
      case Reading::provider_requirement: {
        CanonicalVersion versions;
        versions.add(text);
        return versions.append_to(out);
      }
      case Reading::keyword:
      case Reading::keyword_list:
        return append_text(out, trimmed(text));
      case Reading::traversal:
      case Reading::traversal_list:
      case Reading::all_or_relative_traversals:
      case Reading::native_expression:
      case Reading::native_expression_list:
      case Reading::provider_reference:
      case Reading::provider_references:
        return append_parsed(out, text, Lexer::Start::expression);
      case Reading::type_expression:
        return append_type(out, text);
      default:
        return append_text(out, text);
    }
  }

  static void append_type(std::string& out, std::string_view text) {
    if (text.size() < largest_parsed) {
      const ParsedType parsed = parse_type(text);
      if (parsed.ok()) {
        out += 'y';
        return append_sized(out, sorted_type(parsed.type().text()).view());
      }
    }
    append_text(out, trimmed(text));
  }

  static void append_expression(std::string& out, ValueRef value) {
    if (value.tag() == Tag::boolean || value.tag() == Tag::number)
      return append_converted(out, value, Reading::expression);
    if (is_plain(value)) return append_text(out, value.text());
    const bool is_native = !value.is_text() && !value.is_template();
    append_parsed(out, value.text(),
                  is_native ? Lexer::Start::expression : Lexer::Start::template_text);
  }

  static void append_gated(std::string& out, ValueRef value, Reading reading) {
    if (reading == Reading::lifecycle_bool && is_plain(value))
      return append_read_text(out, value.text(), Reading::literal_bool);
    if (reading == Reading::module_version && !value.is_expression() &&
        (!value.is_text() || is_version_constraint(value.text())))
      return append_single(out, value, Reading::version_constraint);
    append_expression(out, value);
  }

  /// Parses and appends `text`. Text with a syntax error is equal only to itself.
  static void append_parsed(std::string& out, std::string_view text, Lexer::Start start) {
    if (text.size() < largest_parsed) {
      const ParsedSyntax parsed = parse(text, start);
      if (parsed.ok()) return append_tree(out, parsed.tree().root());
    }
    out += 'u';
    const bool is_native = start == Lexer::Start::expression;
    append_sized(out, is_native ? joined({"${", trimmed(text), "}"}) : text);
  }

  /// Appends a syntax tree. `${1}` and `${[a]}` get the same forms as `1` and `["${a}"]`.
  static void append_tree(std::string& out, const SyntaxNode& root) {
    switch (root.kind()) {
      case SyntaxKind::tuple:
        out += '[';
        for (const SyntaxNode element : root) append_tree(out, element);
        out += ']';
        return;
      case SyntaxKind::object:
        return append_object_tree(out, root);
      case SyntaxKind::null:
        out += 'n';
        return;
      case SyntaxKind::boolean:
        out += root.text() == "true" ? "bt" : "bf";
        return;
      case SyntaxKind::number:
        return append_number(out, root.text());
      case SyntaxKind::text:
        return append_text(out, root.text());
      case SyntaxKind::unary:
        if (root.op() == SyntaxOperator::negate && (*root.begin()).kind() == SyntaxKind::number)
          return append_number(out, (*root.begin()).text(), true);
        break;
      default:
        break;
    }
    out += 'x';
    LoopVariables variables;
    visit(root, [&](const SyntaxNode& node) {
      std::uint32_t children = 0;
      for (SyntaxNode::Iterator child = node.begin(); child != node.end(); ++child) ++children;
      out += static_cast<char>(node.kind());
      out += static_cast<char>(node.op());
      out += static_cast<char>(node.flags());
      append_bytes(out, children);
      if (node.kind() == SyntaxKind::number) {
        append_number(out, node.text());
      } else if (const std::uint32_t number = variables.pass(node)) {
        append_bytes(out.append(sizeof number, '\xff'), number);
      } else {
        append_sized(out, node.text());
      }
    });
  }

  /// Returns the string that Terraform makes of a number as a key, or nothing for any other key.
  static std::string number_key(const SyntaxNode& key) {
    if (!ConvertsNumberKeys || key.kind() != SyntaxKind::number) return {};
    return number_as_string(key.text());
  }

  static void append_object_tree(std::string& out, const SyntaxNode& object) {
    struct Member {
      std::string_view name;
      SyntaxNode::Iterator value;
    };
    StringArena strings;
    PlainArray<Member> members;
    for (SyntaxNode::Iterator child = object.begin(); child != object.end(); ++child) {
      std::string form(1, '\xff');
      append_tree(form, *child);
      if (std::string number = number_key(*child); !number.empty()) form = std::move(number);
      const std::string_view name =
          (*child).kind() == SyntaxKind::text ? (*child).text() : strings.keep(form);
      members.push_back({name, ++child});
    }
    sort(members, [](const Member& a, const Member& b) { return a.name < b.name; });
    out += '{';
    for (const Member& member : members) {
      append_sized(out, member.name);
      append_tree(out, *member.value);
    }
    out += '}';
  }

  static void append_set(std::string& out, ValueRef list, Reading element) {
    StringArena strings;
    out += '(';
    for (const std::string_view form : set_of(list, element, strings)) out += form;
    out += ')';
  }

  static void append_object(std::string& out, ValueRef object, Reading reading) {
    StringArena strings;
    PlainArray<KeyedMember> members = members_of(object, reading, strings);
    sort(members, [](const KeyedMember& a, const KeyedMember& b) { return a < b; });
    out += '{';
    for (const KeyedMember& member : members) {
      append_sized(out, member.name);
      if (is_provider_source(reading, member.name, member.value)) {
        append_text(out, canonical_source(member.value.text()));
      } else {
        append(out, member.value, member_reading(reading, member.name));
      }
    }
    out += '}';
  }

  /// Returns the canonical name of a key. For an expression, this is its canonical form prefixed
  /// with a byte that cannot occur in UTF-8.
  static std::string_view name_of(ValueRef key, Reading reading, StringArena& strings) {
    const std::string_view text = key.text();
    const bool native = reading == Reading::provider_references && !text::is_identifier(text);
    const bool live = reading == Reading::expression || is_gated(reading);
    if (!native && (!live || is_plain(key))) return text;
    std::string form(1, '\xff');
    if (native) {
      append_parsed(form, text, Lexer::Start::expression);
    } else {
      append_expression(form, key);
    }
    if (!native && form[1] == '+') {
      const ParsedSyntax parsed =
          key.is_text() || key.is_template() ? parse_template(text) : parse_expression(text);
      if (const std::string name = number_key(parsed.tree().root()); !name.empty())
        return strings.keep(name);
    }
    constexpr std::size_t text_start = 2 + sizeof(std::uint32_t);
    const std::string_view kept = strings.keep(form);
    return kept[1] == 't' ? kept.substr(text_start) : kept;
  }
};

}  // namespace tfpp::detail
