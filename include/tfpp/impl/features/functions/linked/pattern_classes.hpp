// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/linked/patterns.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

/// Translates Go's Unicode classes, such as `\p{Letter}`, for RE2. Only `src/functions/` uses it.
namespace tfpp::detail::with_re2 {

/// Returns a name without separators, and with only its first letter in upper case.
inline std::string loose_name(std::string_view name) {
  std::string out;
  for (const char c : name) {
    if (c == '_' || c == '-' || c == ' ') continue;
    const bool has_wrong_case = out.empty() ? c >= 'a' && c <= 'z' : c >= 'A' && c <= 'Z';
    out += has_wrong_case ? static_cast<char>(c ^ 0x20) : c;
  }
  return out;
}

/// Returns the short name of a general category, or `name` if that is not a long one.
/// @see https://www.unicode.org/reports/tr44/#General_Category_Values
inline std::string_view short_category(std::string_view name) {
  static constexpr std::string_view aliases[][2] = {
      // clang-format off
      {"Other", "C"}, {"Control", "Cc"}, {"Cntrl", "Cc"}, {"Format", "Cf"}, {"Unassigned", "Cn"},
      {"Privateuse", "Co"}, {"Surrogate", "Cs"},
      {"Letter", "L"}, {"Casedletter", "Lc"}, {"Lowercaseletter", "Ll"}, {"Modifierletter", "Lm"},
      {"Otherletter", "Lo"}, {"Titlecaseletter", "Lt"}, {"Uppercaseletter", "Lu"},
      {"Mark", "M"}, {"Combiningmark", "M"}, {"Spacingmark", "Mc"}, {"Enclosingmark", "Me"},
      {"Nonspacingmark", "Mn"},
      {"Number", "N"}, {"Decimalnumber", "Nd"}, {"Digit", "Nd"}, {"Letternumber", "Nl"},
      {"Othernumber", "No"},
      {"Punctuation", "P"}, {"Punct", "P"}, {"Connectorpunctuation", "Pc"},
      {"Dashpunctuation", "Pd"}, {"Closepunctuation", "Pe"}, {"Finalpunctuation", "Pf"},
      {"Initialpunctuation", "Pi"}, {"Otherpunctuation", "Po"}, {"Openpunctuation", "Ps"},
      {"Symbol", "S"}, {"Currencysymbol", "Sc"}, {"Modifiersymbol", "Sk"}, {"Mathsymbol", "Sm"},
      {"Othersymbol", "So"},
      {"Separator", "Z"}, {"Lineseparator", "Zl"}, {"Paragraphseparator", "Zp"},
      {"Spaceseparator", "Zs"},
      // clang-format on
  };
  for (const auto& alias : aliases)
    if (alias[0] == name) return alias[1];
  return name;
}

/// Returns true for the scripts of Unicode 16 and 17. Whether they exist depends on the versions of
/// both Go and RE2.
inline bool is_recent_script(std::string_view name) {
  static constexpr std::string_view scripts[] = {
      "Beriaerfe", "Garay", "Gurungkhema", "Kiratrai",   "Olonal",      "Sidetic",
      "Sunuwar",   "Taiyo", "Todhri",      "Tolongsiki", "Tulutigalari"};
  return std::ranges::contains(scripts, loose_name(name));
}

/// Returns what to write between brackets for a class, or nothing if it is unknown whether the
/// class exists. The result holds for the characters of Unicode 14.0.
inline std::optional<std::string> class_members(std::string_view written, bool is_negated,
                                                ClassNames names) {
  if (is_recent_script(written)) return std::nullopt;
  const bool is_loose = names == ClassNames::loose;
  std::string name(is_loose ? short_category(loose_name(written)) : written);
  if (is_loose && name == "Ascii") return is_negated ? "[:^ascii:]" : "[:ascii:]";
  if (is_loose && name == "Lc") return is_negated ? "\\PL\\p{Lm}\\p{Lo}" : "\\p{Lu}\\p{Ll}\\p{Lt}";
  const bool is_empty = name == "Kawi" || name == "Nag_Mundari" || (is_loose && name == "Cn");
  if (is_empty || (is_loose && name == "Assigned")) name = "Any";
  return (is_negated != is_empty ? "\\P{" : "\\p{") + name + "}";
}

}  // namespace tfpp::detail::with_re2
