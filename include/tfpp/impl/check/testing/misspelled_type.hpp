// SPDX-License-Identifier: BSL-1.0
#pragma once

// Keeps a misspelled type from making `none` pass.
//
// Without schemas, a type that is absent cannot be told from one that does not exist. So only a
// slip of the hand against a type that is present counts. The rules and their exceptions are chosen
// so that they take no two types of the large providers for each other.

#include <tfpp/error.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/schema/schemas.hpp>
#include <tfpp/testing/verdict.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The type that a selector names: in full, or by its start and a `*`.
class NamedType {
 public:
  /// Returns nothing if `pattern` has any other wildcard, which is how a user vouches for it.
  static std::optional<NamedType> from(SchemaKind kind, std::string_view pattern) {
    const std::string_view start = pattern.substr(0, pattern.find_last_not_of('*') + 1);
    if (start.empty() || start.find_first_of("*?") != std::string_view::npos) return std::nullopt;
    return NamedType(kind, pattern, start);
  }

  [[nodiscard]] bool selects(std::string_view type) const noexcept {
    return is_open() ? type.starts_with(start_) : type == start_;
  }

  /// Returns whether this looks like a misspelling of `type`, which it does not select.
  [[nodiscard]] bool misspells(std::string_view type) const {
    if (!is_open() && letters_of(start_) == letters_of(type)) return true;
    std::vector<std::string_view> mine = words_of(start_);
    const std::vector<std::string_view> theirs = words_of(type);
    if (is_open() && mine.back().empty()) mine.pop_back();
    if (is_open() ? mine.size() > theirs.size() : mine.size() != theirs.size()) return false;
    const auto [word, other] = std::mismatch(mine.begin(), mine.end(), theirs.begin());
    if (word == mine.end() || !std::equal(word + 1, mine.end(), other + 1)) return false;
    const bool is_mine_plural = is_plural_of(*word, *other);
    if (!is_mine_plural && !is_plural_of(*other, *word))
      return is_slip(*word, *other, word == mine.begin() && mine.size() > 1);
    // Hundreds of data sources exist in both forms.
    if (kind_ == SchemaKind::data_source) return false;
    if (!is_open()) return !is_real_plural(is_mine_plural ? start_ : type);
    const std::string_view stem = start_.substr(0, start_.find_last_not_of('_') + 1);
    return is_mine_plural && mine.size() == theirs.size() && !is_real_plural(stem) &&
           !starts_real_type(stem);
  }

  /// Returns `passed`, or "cannot tell" if the type seems to be misspelled.
  /// @param present the types of this kind in the subject
  /// @param schemas decide for the providers that they describe; may be null
  [[nodiscard]] testing::Verdict confirm(testing::Verdict passed,
                                         const std::vector<std::string_view>& present,
                                         const Schemas* schemas) const {
    for (const std::string_view type : present)
      if (selects(type)) return passed;
    if (schemas != nullptr) {
      const ProviderSchema* owner = nullptr;
      for (const ProviderSchema& provider : schemas->providers()) {
        for (const SchemaItem item : provider.all(kind_))
          if (selects(item.name())) return passed;
        if (start_.starts_with(joined({provider.name(), "_"}))) owner = &provider;
      }
      if (owner != nullptr)
        return doubt(
            joined({"the provider ", owner->source(), " has no such ", row_of(kind_).noun}),
            nearest_in(*owner));
    }
    for (const std::string_view type : present)
      if (misspells(type)) return doubt("the type looks misspelled", type);
    return passed;
  }

 private:
  NamedType(SchemaKind kind, std::string_view pattern, std::string_view start) noexcept
      : kind_(kind), pattern_(pattern), start_(start) {}

  [[nodiscard]] bool is_open() const noexcept { return start_.size() != pattern_.size(); }

  [[nodiscard]] testing::Verdict doubt(std::string_view cause, std::string_view meant) const {
    const std::string shown = text::printable(pattern_);
    const std::string suggestion =
        meant.empty() ? "" : joined({"; did you mean ", text::printable(meant), "?"});
    return testing::Verdict::cannot_tell(
        joined({"cannot tell whether \"", shown, "\" is absent, because ", cause, suggestion,
                "\n  if the type is right, put a * before it: \"*", shown, "\""}));
  }

  [[nodiscard]] std::string_view nearest_in(const ProviderSchema& provider) const {
    SimilarNames similar(start_);
    for (const SchemaItem item : provider.all(kind_)) {
      if (misspells(item.name())) return item.name();
      similar.consider(item.name());
    }
    return similar.best();
  }

  static std::vector<std::string_view> words_of(std::string_view type) {
    std::vector<std::string_view> words;
    for (std::size_t end = type.find('_'); end != std::string_view::npos; end = type.find('_')) {
      words.push_back(type.substr(0, end));
      type.remove_prefix(end + 1);
    }
    words.push_back(type);
    return words;
  }

  /// Returns `type` in lower case and without separators.
  static std::string letters_of(std::string_view type) {
    std::string out;
    for (const char c : type) {
      if (c == '_' || c == '-' || c == ' ') continue;
      out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return out;
  }

  static bool is_plural_of(std::string_view plural, std::string_view singular) {
    if (singular.size() < 2 || singular == "http") return false;
    if (singular.ends_with('y') && plural.ends_with("ies"))
      return plural.substr(0, plural.size() - 3) == singular.substr(0, singular.size() - 1);
    if (!plural.starts_with(singular)) return false;
    return plural.substr(singular.size()) == "s" || plural.substr(singular.size()) == "es";
  }

  /// Returns whether two words differ by swapped neighbors, or by one letter. Numbers are versions,
  /// and short words are acronyms (`ecs`, `eks`) unless they name the provider.
  static bool is_slip(std::string_view a, std::string_view b, bool is_provider) {
    if (a.size() > b.size()) std::swap(a, b);
    if (are_real_words(a, b) || are_real_words(b, a)) return false;
    std::size_t i = 0;
    while (i < a.size() && a[i] == b[i]) ++i;
    const bool is_same_size = a.size() == b.size();
    if (is_same_size && i + 1 < a.size() && a[i] == b[i + 1] && a[i + 1] == b[i])
      return a.substr(i + 2) == b.substr(i + 2);
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    if (is_digit(b[i]) || (is_same_size && is_digit(a[i]))) return false;
    return b.size() >= (is_provider ? 3U : 4U) &&
           a.substr(is_same_size ? i + 1 : i) == b.substr(i + 1);
  }

  static bool are_real_words(std::string_view a, std::string_view b) noexcept {
    constexpr std::string_view pairs[][2] = {
        {"apihub", "apphub"}, {"cache", "cached"},        {"data", "odata"},   {"drs", "rds"},
        {"http", "https"},    {"filestore", "firestore"}, {"lans", "wans"},    {"link", "sink"},
        {"links", "sinks"},   {"mssql", "mysql"},         {"route", "router"}, {"scope", "scoped"}};
    for (const auto& pair : pairs)
      if (a == pair[0] && b == pair[1]) return true;
    return false;
  }

  /// Returns whether `type` is one of the few resource types that exist beside their singular.
  static bool is_real_plural(std::string_view type) noexcept {
    for (const std::string_view end :
         {"_access_levels", "_collaborators", "_installation_repositories", "_issue_labels",
          "_lf_tags", "_network_endpoints", "_query_exports", "_service_perimeters", "_snippets"})
      if (type.ends_with(end)) return true;
    return false;
  }

  /// Returns whether longer types start with this plural: `aws_iam_role_policies_exclusive`.
  static bool starts_real_type(std::string_view stem) noexcept {
    for (const std::string_view end :
         {"_access_grants", "_assessments", "_policies", "_policy_attachments", "_route53_records",
          "_workers", "valuestore_keys"})
      if (stem.ends_with(end)) return true;
    return false;
  }

  SchemaKind kind_;
  std::string_view pattern_;
  /// The pattern without the stars at its end.
  std::string_view start_;
};

/// Returns the type in the address of a block, whatever precedes it: `aws_vpc` for
/// `module.net.aws_vpc.main`.
inline std::string_view type_in_address(std::string_view address) noexcept {
  address = address.substr(0, address.rfind('.'));
  return address.substr(address.find_last_of(". /:") + 1);
}

/// Returns the part of a plan's pattern that stands for a managed resource's type, or an empty
/// string: `aws_vpc` for `module.net["a.b"].aws_vpc.*`.
inline std::string_view type_in_pattern(std::string_view pattern) noexcept {
  const auto take = [&pattern] {
    std::size_t end = 0;
    for (bool is_quoted = false; end < pattern.size() && (is_quoted || pattern[end] != '.');
         ++end) {
      if (pattern[end] == '"') is_quoted = !is_quoted;
      if (pattern[end] == '\\') ++end;
    }
    const std::string_view part = pattern.substr(0, end);
    pattern.remove_prefix(std::min(end + 1, pattern.size()));
    return part;
  };
  for (;;) {
    const std::string_view part = take();
    if (part == "module") {
      take();
    } else if (part != "*" || pattern.find('.') == std::string_view::npos) {
      return part == "data" ? std::string_view() : part;
    }
  }
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
