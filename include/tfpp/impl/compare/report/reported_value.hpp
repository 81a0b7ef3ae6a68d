// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// A value as a report sees it, whether the document has it as data, as an expression or as JSON
/// inside a string. It holds no secret, except in `unscreened_text` and `copies`, which are never
/// printed.
struct ReportedValue {
  enum class Kind : std::uint8_t {
    hidden,
    /// A string or a template.
    text,
    object,
    list,
    call,
    /// A conditional, whose parts are the condition and the two results.
    conditional,
    /// A `for` expression, or an expression with steps, such as `f(x)[0]`.
    composite,
    /// Anything else. It has no parts.
    single,
    /// A line of a comment among the members of an object.
    comment,
  };

  Kind kind = Kind::single;
  /// Equal values have the same hash. Hiding a value does not change it.
  std::uint64_t hash = 0;
  /// For a member, its key as HCL spells it, and the step that leads to it: `Name` or `["a.b"]`.
  std::string key{};
  std::string step{};
  /// The value on one line. It is empty for an object, a list and a call.
  std::string hcl{};
  /// A text without quotes, the name of a function, or what a composite has besides its parts.
  std::string text{};
  /// For a text that has a password, all its lines. `text` lacks the secret ones.
  std::string unscreened_text{};
  /// For such a text, the secrets of its block. It may be null.
  const SecretFilter* copies = nullptr;
  LeanVector<ReportedValue> parts{};
  /// Whether this is a call whose last argument is followed by `...`.
  bool expands = false;
  /// Whether this is a string of JSON, which a report shows as a call of `jsonencode`.
  bool is_json_text = false;
  /// Whether this is all that a string of such JSON holds, as `var.a` is in `{"a": "${var.a}"}`.
  bool is_in_json_string = false;
  /// Whether a key "//" of this object is an ordinary key, as it is in an expression.
  bool is_data = false;
  /// For a value without parts, how many of its references yield a secret.
  std::uint32_t own_secret_reads = 0;
  /// Only a folded collection has this function. To save memory, it has no `parts`, but its JSON in
  /// `text`. It has a literal, and neither a secret nor several lines.
  ReportedValue (*read_folded)(const ReportedValue&) = nullptr;

  [[nodiscard]] bool is_folded() const noexcept { return read_folded != nullptr; }
  /// Returns a copy that has its parts.
  [[nodiscard]] ReportedValue unfolded() const { return is_folded() ? read_folded(*this) : *this; }

  /// Returns whether this is a text with several lines.
  [[nodiscard]] bool is_script() const noexcept {
    return kind == Kind::text && text::without_newline(text).contains('\n');
  }
  [[nodiscard]] bool is_collection() const noexcept {
    return kind == Kind::object || kind == Kind::list;
  }

  /// Returns whether `test` accepts this value or a part of it at any depth.
  [[nodiscard]] bool has(bool (*test)(const ReportedValue&)) const {
    for (const ReportedValue& part : parts)
      if (part.has(test)) return true;
    return test(*this);
  }
  [[nodiscard]] bool has_secret() const {
    return has([](const ReportedValue& one) {
      return one.kind == Kind::hidden || !one.unscreened_text.empty();
    });
  }
  [[nodiscard]] std::size_t secret_reads() const noexcept {
    std::size_t count = own_secret_reads;
    for (const ReportedValue& part : parts) count += part.secret_reads();
    return count;
  }
  /// Returns whether a string or a number is written in it.
  [[nodiscard]] bool has_literal() const {
    return has([](const ReportedValue& one) {
      return one.kind == Kind::text || one.is_folded() || one.hcl.find_first_of("-0123456789") == 0;
    });
  }
  /// Returns whether there are members, elements or lines that can be compared one by one.
  [[nodiscard]] bool has_structure() const {
    return has([](const ReportedValue& one) { return one.is_collection() || one.is_script(); });
  }
  [[nodiscard]] bool needs_several_lines() const {
    return has(
        [](const ReportedValue& one) { return one.kind == Kind::comment || one.is_script(); });
  }

  void hide() {
    kind = Kind::hidden;
    hcl = hidden_text;
    text.clear();
    unscreened_text.clear();
    parts.clear();
    is_json_text = false;
    read_folded = nullptr;
  }

  /// Returns the value as HCL, on one line.
  [[nodiscard]] std::string one_line() const {
    std::string out;
    append_to(out);
    return out;
  }

 private:
  void append_to(std::string& out) const {
    if (is_folded()) {
      unfolded().append_to(out);
    } else if (kind == Kind::list) {
      append_parts(out, "[", "]");
    } else if (kind == Kind::call) {
      append_parts(out += text, "(", expands ? "...)" : ")");
    } else if (kind != Kind::object) {
      out += hcl;
    } else if (parts.empty()) {
      out += "{}";
    } else {
      append_parts(out, "{ ", " }");
    }
  }

  void append_parts(std::string& out, std::string_view opening, std::string_view closing) const {
    out += opening;
    for (const ReportedValue& part : parts) {
      if (&part != parts.data()) out += ", ";
      if (kind == Kind::object) (out += part.key) += " = ";
      part.append_to(out);
    }
    out += closing;
  }
};

/// Sets the hash of a value from its `text` and its parts. The order of members does not count.
inline void hash_parts(ReportedValue& value) noexcept {
  const auto mixed = [](std::uint64_t a, std::uint64_t b) {
    const std::uint64_t product = (a * 31 + b) * 0x9E3779B97F4A7C15U;
    return product ^ (product >> 29U);
  };
  value.hash = mixed(fnv1a(value.text),
                     2 * static_cast<std::uint64_t>(value.kind) + (value.expands ? 1 : 0));
  for (const ReportedValue& part : value.parts) {
    if (value.kind == ReportedValue::Kind::object) {
      value.hash += mixed(fnv1a(part.key), part.hash);
    } else {
      value.hash = mixed(value.hash, part.hash);
    }
  }
}

/// Returns a value that is printed as it is.
inline ReportedValue reported_word(std::string_view word) {
  return {.hash = fnv1a(word), .hcl = std::string(word)};
}

}  // namespace tfpp::detail
