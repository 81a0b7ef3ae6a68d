// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/evaluate/linked/decimal_digits.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Finds equal values, and orders the elements of a set.
///
/// Terraform orders scalars by value, and other elements by a text that spells them. It also hashes
/// that text, but the hash decides nothing: equal texts share a hash and keep the order of
/// insertion.
/// @see https://github.com/zclconf/go-cty/blob/main/cty/set_internals.go
namespace tfpp {
namespace detail {

/// Spells values as texts that can be sorted.
class ValueSpeller {
 public:
  /// With `equality` and `membership`, only equal values have the same text.
  enum class Purpose : std::uint8_t { equality, membership, order };

  explicit ValueSpeller(Purpose purpose) noexcept : purpose_(purpose) {}

  /// Spells the values, and returns their indexes in the order of the texts. Ties keep their order.
  PlainArray<std::size_t> sorted(const std::vector<EvaluatedValue>& values) {
    PlainArray<std::size_t> order;
    for (const EvaluatedValue& value : values) {
      order.push_back(starts_.size() - 1);
      add(value);
      starts_.push_back(all_.size());
    }
    sort(order, [this](std::size_t a, std::size_t b) { return text(a) < text(b); });
    return order;
  }

  [[nodiscard]] std::string_view text(std::size_t index) const {
    return std::string_view(all_).substr(starts_[index], starts_[index + 1] - starts_[index]);
  }

  /// Returns true if Terraform certainly puts the two values in the order of their texts.
  [[nodiscard]] bool is_sure(std::size_t first, std::size_t second) const {
    const std::string_view a = text(first);
    const std::string_view b = text(second);
    std::size_t at = 0;
    while (at < a.size() && at < b.size() && a[at] == b[at]) ++at;
    if (at == a.size() || at == b.size()) return is_exact_;
    while ((static_cast<unsigned char>(a[at]) & 0xC0U) == 0x80U) --at;
    return is_exact_ && is_surely_printable(a.substr(at)) && is_surely_printable(b.substr(at));
  }

 private:
  /// Terraform escapes the characters that Go cannot print. Listing them all would take a large
  /// table that depends on the version.
  static bool is_surely_printable(std::string_view rest) noexcept {
    // After ASCII: U+00A1 to 0377, 03A3 to 052F, 2010 to 2027, 20A0 to 20BF, 3041 to 3096, 30A0 to
    // 30FF, 4E00 to 9FEF, AC00 to D7A3, and 1F300 to 1F6D4.
    constexpr std::string_view ranges[][2] = {{" ", "~"},
                                              {"\xC2\xA1", "\xCD\xB7"},
                                              {"\xCE\xA3", "\xD4\xAF"},
                                              {"\xE2\x80\x90", "\xE2\x80\xA7"},
                                              {"\xE2\x82\xA0", "\xE2\x82\xBF"},
                                              {"\xE3\x81\x81", "\xE3\x82\x96"},
                                              {"\xE3\x82\xA0", "\xE3\x83\xBF"},
                                              {"\xE4\xB8\x80", "\xE9\xBF\xAF"},
                                              {"\xEA\xB0\x80", "\xED\x9E\xA3"},
                                              {"\xF0\x9F\x8C\x80", "\xF0\x9F\x9B\x94"}};
    for (const auto& range : ranges) {
      const std::string_view character = rest.substr(0, range[0].size());
      if (character >= range[0] && character <= range[1]) return true;
    }
    return false;
  }

  void add(const EvaluatedValue& value) {
    if (!value.has_content()) {
      all_ += value.is_null() ? '~' : '?';
    } else if (value.kind() == EvaluatedKind::boolean) {
      all_ += value.as_bool() ? 'T' : 'F';
    } else if (value.kind() == EvaluatedKind::string) {
      add_quoted(value.as_string());
    } else if (value.kind() != EvaluatedKind::number) {
      add_parts(value);
    } else if (purpose_ == Purpose::order) {
      add_rounded(value.as_number());
    } else if (purpose_ == Purpose::equality && value.as_number().is_zero()) {
      all_ += '0';
    } else {
      all_ += value.as_number().text();
    }
  }

  void add_parts(const EvaluatedValue& value) {
    const bool is_map = value.kind() == EvaluatedKind::map;
    std::string_view brackets = value.type().is_collection() ? "[]" : "<>";
    if (is_map) brackets = "{}";
    is_exact_ = is_exact_ && value.has_known_order();
    all_ += brackets.front();
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (is_map) {
        add_quoted(value.key(i));
        all_ += ':';
      }
      add(value.elements()[i]);
      all_ += ';';
    }
    all_ += brackets.back();
  }

  /// Appends a string as Go's `%q` writes it.
  void add_quoted(std::string_view content) {
    constexpr std::string_view special = "\"\\\a\b\f\n\r\t\v";
    constexpr std::string_view letters = "\"\\abfnrtv";
    all_ += '"';
    for (std::size_t i = 0; i < content.size(); ++i) {
      const auto byte = static_cast<unsigned char>(content[i]);
      const auto next = static_cast<unsigned char>(i + 1 < content.size() ? content[i + 1] : '\0');
      if (byte == 0xC2 && (next <= 0xA0 || next == 0xAD)) {
        all_ += "\\u00" + text::to_hex(std::string(1, static_cast<char>(next)));
        ++i;
      } else if (byte >= ' ' && byte != '"' && byte != '\\' && byte != 0x7F) {
        all_ += content[i];
      } else if (const std::size_t at = special.find(content[i]); at != std::string_view::npos) {
        (all_ += '\\') += letters[at];
      } else {
        all_ += "\\x" + text::to_hex(content.substr(i, 1));
      }
    }
    all_ += '"';
  }

  /// Appends a number as `%.10g` writes it.
  void add_rounded(const EvaluatedNumber& number) {
    constexpr int precision = 10;
    if (const std::string plain = number.text();
        plain.size() <= std::size_t{precision} && !plain.contains("0.0000")) {
      all_ += plain;
      return;
    }
    if (number.is_negative()) all_ += '-';
    DecimalDigits digits = Numbers::shortest_digits(number);
    // The binary value of a fraction may be on either side of the tie.
    if (digits.is_tie_after(precision) && digits.point < digits.size()) is_exact_ = false;
    digits.round(precision);
    const int exponent = digits.point - 1;
    const bool is_plain = exponent >= -4 && exponent < precision;
    if (!is_plain) digits.point = 1;
    all_ += digits.fixed();
    if (is_plain) return;
    const int places = exponent < 0 ? -exponent : exponent;
    all_.append(exponent < 0 ? "e-" : "e+").append(places < 10 ? "0" : "");
    all_ += std::to_string(places);
  }

  Purpose purpose_;
  std::string all_{};
  std::vector<std::size_t> starts_{0};
  bool is_exact_ = true;
};

TFPP_INLINE std::vector<std::size_t> first_equals(const std::vector<EvaluatedValue>& values,
                                                  Zeros zeros) {
  ValueSpeller speller(zeros == Zeros::differ ? ValueSpeller::Purpose::membership
                                              : ValueSpeller::Purpose::equality);
  const PlainArray<std::size_t> order = speller.sorted(values);
  std::vector<std::size_t> firsts(values.size());
  for (std::size_t i = 0; i < order.size(); ++i) {
    const bool repeats = i > 0 && values[order[i]].is_wholly_known() &&
                         speller.text(order[i]) == speller.text(order[i - 1]);
    firsts[order[i]] = repeats ? firsts[order[i - 1]] : order[i];
  }
  return firsts;
}

/// Orders scalars of one type.
inline bool is_scalar_before(const EvaluatedValue& a, const EvaluatedValue& b) {
  if (a.kind() == EvaluatedKind::boolean) return !a.as_bool() && b.as_bool();
  if (a.kind() == EvaluatedKind::string) return a.as_string() < b.as_string();
  // The order of the two zeros is that of their hashes.
  if (a.as_number().is_zero() && b.as_number().is_zero())
    return a.as_number().text().size() > b.as_number().text().size();
  return a.as_number() < b.as_number();
}

/// Returns the indexes of known elements in Terraform's order, and clears `is_sure` if in doubt.
inline PlainArray<std::size_t> set_order(const std::vector<EvaluatedValue>& values,
                                         bool are_scalars, bool& is_sure) {
  if (are_scalars) {
    PlainArray<std::size_t> order;
    for (std::size_t i = 0; i < values.size(); ++i) order.push_back(i);
    sort(order,
         [&](std::size_t a, std::size_t b) { return is_scalar_before(values[a], values[b]); });
    return order;
  }
  ValueSpeller speller(ValueSpeller::Purpose::order);
  PlainArray<std::size_t> order = speller.sorted(values);
  for (std::size_t i = 1; i < order.size(); ++i)
    is_sure = is_sure && speller.is_sure(order[i - 1], order[i]);
  return order;
}

}  // namespace detail

TFPP_INLINE EvaluatedValue EvaluatedValue::set(EvaluatedType element,
                                               std::vector<EvaluatedValue> elements) {
  detail::EvaluatedMarks marks = detail::EvaluatedMarks::none;
  std::size_t total = 0;
  bool are_alike = true;
  for (const EvaluatedValue& value : elements) {
    marks = marks | detail::deep_marks_of(value);
    total += total > max_weight ? 0 : value.own_weight();
    are_alike = are_alike && (!element.has_dynamic() || value.type() == element);
  }
  EvaluatedType type = EvaluatedType::set(std::move(element));
  // The order of mixed elements depends on the type that they will all have.
  if (total > max_weight || !are_alike) return detail::with_marks(unknown(std::move(type)), marks);
  const std::vector<std::size_t> firsts = detail::first_equals(elements, detail::Zeros::differ);
  std::vector<EvaluatedValue> known;
  for (std::size_t i = 0; i < elements.size(); ++i) {
    if (firsts[i] == i && elements[i].has_content())
      known.push_back(detail::deeply_unmarked(elements[i]));
  }
  Items items;
  for (const std::size_t i :
       detail::set_order(known, type.element().is_primitive(), items.has_known_order))
    items.values.push_back(std::move(known[i]));
  for (const State last : {State::unknown, State::null}) {
    for (std::size_t i = 0; i < elements.size(); ++i)
      if (firsts[i] == i && elements[i].state_ == last)
        items.values.push_back(detail::unmarked(elements[i]));
  }
  return detail::with_marks(with_items(std::move(type), std::move(items)), marks);
}

}  // namespace tfpp
