// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/compare.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/grammar/type_keywords.hpp>
#include <tfpp/impl/base/string_arena.hpp>
#include <tfpp/impl/base/text/version_constraint.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/meaning/compare/canonical_source.hpp>
#include <tfpp/impl/meaning/compare/canonical_version.hpp>
#include <tfpp/type.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

/// Decides which spellings of a value Terraform treats as the same.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// An object member together with the canonical name of its key.
struct KeyedMember {
  std::string_view name{};
  const char* key = nullptr;
  const char* value = nullptr;

  /// Returns whether the key is spelled exactly like its canonical name.
  [[nodiscard]] bool is_literal() const noexcept { return name.data() == text_of(key).data(); }
  /// Orders by name. Ties, such as between "x" and "${"x"}", are broken by spelling so that the
  /// result does not depend on the order of the members.
  friend bool operator<(const KeyedMember& a, const KeyedMember& b) noexcept {
    const int order = a.name.compare(b.name);
    return order != 0 ? order < 0 : text_of(a.key) < text_of(b.key);
  }
};

/// Encodes values as canonical bytes. Two values at the same position have the same bytes exactly
/// when Terraform treats them as the same. The bytes never appear in any output.
///
/// This is a template so that it is compiled only where something is compared.
template <class Tree = SyntaxTree>
class CanonicalForm {
 public:
  using Reading = grammar::Reading;

  /// Appends the canonical form of a value. Takes linear time apart from sorting, and recurses once
  /// per level of nesting.
  /// @param is_ordered whether the order of a list matters even if `reads_sets(reading)` is true
  static void append(std::string& out, const char* value, Reading reading,
                     bool is_ordered = false) {
    const Node node = read_node(value);
    if (node.tag == Tag::object) return append_object(out, value, reading);
    if (node.tag != Tag::list) return append_single(out, value, reading);
    if (reads_sets(reading) && !is_ordered) return append_set(out, value, element_reading(reading));
    out += '[';
    for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p))
      append(out, p, element_reading(reading));
    out += ']';
  }

  /// Returns whether two values are equal. Neither may be a list or an object.
  static bool same_single(const char* a, const char* b, Reading reading) {
    const Node x = read_node(a);
    const Node y = read_node(b);
    constexpr std::uint8_t kind = verbatim | is_template | is_true;
    const bool alike = x.tag == y.tag && (x.flags & kind) == (y.flags & kind);
    const bool has_text = x.tag != Tag::null && x.tag != Tag::boolean;
    if (alike && (!has_text || text_of(a, x) == text_of(b, y))) return true;
    if (x.tag == Tag::text && y.tag == Tag::text) {
      const bool plain = is_plain(text_of(a, x), x.flags) && is_plain(text_of(b, y), y.flags);
      const bool same_text = text_of(a, x) == text_of(b, y);
      // The target version is unknown here, so compare the strings character by character.
      if (is_gated(reading) && same_text) return true;
      if (reading == Reading::module_address || reading == Reading::backend_argument ||
          reading == Reading::mock_data || (plain && reading == Reading::expression))
        return same_text;
    }
    return same(a, b, reading);
  }

  /// Returns whether two values have the same canonical form, counting the order of all lists.
  static bool same(const char* a, const char* b, Reading reading) {
    std::string form_a;
    std::string form_b;
    append(form_a, a, reading, /*is_ordered=*/true);
    append(form_b, b, reading, /*is_ordered=*/true);
    return form_a == form_b;
  }

  /// Returns the members of an object, sorted by name.
  static PlainArray<KeyedMember> sorted_members(const char* object, Reading reading,
                                                StringArena& strings) {
    PlainArray<KeyedMember> members = members_of(object, reading, strings);
    sort(members, [](const KeyedMember& a, const KeyedMember& b) { return a < b; });
    return members;
  }
  /// Returns the members of an object in their stored order.
  static PlainArray<KeyedMember> members_of(const char* object, Reading reading,
                                            StringArena& strings) {
    PlainArray<KeyedMember> members;
    for (const char* key = object + sizeof(Node); key != after_value(object);) {
      const char* value = after_value(key);
      members.push_back({name_of(key, reading, strings), key, value});
      key = after_value(value);
    }
    return members;
  }

  /// Returns the canonical forms of a list's elements, sorted and without duplicates.
  static PlainArray<std::string_view> set_of(const char* list, Reading element,
                                             StringArena& strings) {
    PlainArray<std::string_view> forms;
    std::string form;
    for (const char* p = list + sizeof(Node); p != after_value(list); p = after_value(p)) {
      form.clear();
      append(form, p, element);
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
    const auto size = static_cast<std::uint32_t>(text.size());
    char bytes[sizeof size];
    std::memcpy(bytes, &size, sizeof size);
    out.append(bytes, sizeof size).append(text);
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

  static constexpr std::string_view trimmed(std::string_view text) noexcept {
    constexpr std::string_view whitespace = " \t\r\n";
    const std::size_t first = text.find_first_not_of(whitespace);
    if (first == std::string_view::npos) return {};
    return text.substr(first, text.find_last_not_of(whitespace) - first + 1);
  }

  /// Returns whether a string evaluates to itself when it is read as a template.
  static bool is_plain(std::string_view text, std::uint8_t flags) noexcept {
    return (flags & verbatim) == 0 ||
           (text.find('{') == std::string_view::npos && !text.starts_with(text::byte_order_mark));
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
    const std::int64_t point = number.point();
    char bytes[sizeof point];
    std::memcpy(bytes, &point, sizeof point);
    out.append(bytes, sizeof point);
  }

  static void append_single(std::string& out, const char* value, Reading reading) {
    const Node node = read_node(value);
    if (node.tag == Tag::null) {
      out += 'n';
      return;
    }
    if (is_gated(reading)) return append_gated(out, value, node, reading);
    if (reading == Reading::expression) return append_expression(out, value, node);
    if (node.tag == Tag::boolean || node.tag == Tag::number)
      return append_converted(out, value, node, reading);
    append_read_text(out, text_of(value, node), reading);
  }

  /// Appends a number or bool, converted to a string if Terraform expects a string.
  static void append_converted(std::string& out, const char* value, Node node, Reading reading) {
    const bool is_boolean = node.tag == Tag::boolean;
    const bool truth = (node.flags & is_true) != 0;
    std::string decimal;
    const bool converts =
        reading == Reading::literal_string || reading == Reading::version_constraint;
    if (converts && is_boolean) {
      append_read_text(out, truth ? "true" : "false", reading);
    } else if (converts && append_decimal(decimal, SignificantDigits(text_of(value, node)))) {
      append_read_text(out, decimal, reading);
    } else if (is_boolean) {
      out += truth ? "bt" : "bf";
    } else {
      append_number(out, text_of(value, node));
    }
  }

  /// Appends a string that no version reads as a template.
  static void append_read_text(std::string& out, std::string_view text, Reading reading) {
    switch (reading) {
      case Reading::literal_bool:
        if (grammar::converts_to_true(text)) {
          out += "bt";
        } else if (grammar::converts_to_false(text)) {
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

  static void append_expression(std::string& out, const char* value, Node node) {
    const std::string_view text = text_of(value, node);
    switch (node.tag) {
      case Tag::boolean:
        out += (node.flags & is_true) != 0 ? "bt" : "bf";
        return;
      case Tag::number:
        return append_number(out, text);
      case Tag::text:
        if (is_plain(text, node.flags)) return append_text(out, text);
        return append_parsed(out, text, Lexer::Start::template_text);
      default:
        return append_parsed(out, text,
                             (node.flags & is_template) != 0 ? Lexer::Start::template_text
                                                             : Lexer::Start::expression);
    }
  }

  static void append_gated(std::string& out, const char* value, Node node, Reading reading) {
    const bool is_text = node.tag == Tag::text;
    const std::string_view text = is_text ? text_of(value, node) : std::string_view();
    if (reading == Reading::lifecycle_bool && is_text && is_plain(text, node.flags))
      return append_read_text(out, text, Reading::literal_bool);
    if (reading == Reading::module_version && node.tag != Tag::expression &&
        (!is_text || text::is_version_constraint(text)))
      return append_single(out, value, Reading::version_constraint);
    append_expression(out, value, node);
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
    visit(root, [&](const SyntaxNode& node) {
      std::uint32_t children = 0;
      for (SyntaxNode::Iterator child = node.begin(); child != node.end(); ++child) ++children;
      out += static_cast<char>(node.kind());
      out += static_cast<char>(node.op());
      out += static_cast<char>(node.flags());
      out.append(reinterpret_cast<const char*>(&children), sizeof children);
      if (node.kind() == SyntaxKind::number) {
        append_number(out, node.text());
      } else {
        append_sized(out, node.text());
      }
    });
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

  static void append_set(std::string& out, const char* list, Reading element) {
    StringArena strings;
    out += '(';
    for (const std::string_view form : set_of(list, element, strings)) out += form;
    out += ')';
  }

  static void append_object(std::string& out, const char* object, Reading reading) {
    StringArena strings;
    out += '{';
    for (const KeyedMember& member : sorted_members(object, reading, strings)) {
      append_sized(out, member.name);
      if (is_provider_source(reading, member.name, member.value)) {
        append_text(out, canonical_source(text_of(member.value)));
      } else {
        append(out, member.value, member_reading(reading, member.name));
      }
    }
    out += '}';
  }

  /// Returns the canonical name of a key. For an expression, this is its canonical form prefixed
  /// with a byte that cannot occur in UTF-8.
  static std::string_view name_of(const char* key, Reading reading, StringArena& strings) {
    const Node node = read_node(key);
    const std::string_view text = text_of(key, node);
    const bool native = reading == Reading::provider_references && !text::is_identifier(text);
    const bool live = reading == Reading::expression || is_gated(reading);
    const bool plain = node.tag == Tag::text && is_plain(text, node.flags);
    if (!native && (!live || plain)) return text;
    std::string form(1, '\xff');
    if (native) {
      append_parsed(form, text, Lexer::Start::expression);
    } else {
      append_expression(form, key, node);
    }
    constexpr std::size_t text_start = 2 + sizeof(std::uint32_t);
    const std::string_view kept = strings.keep(form);
    return kept[1] == 't' ? kept.substr(text_start) : kept;
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
