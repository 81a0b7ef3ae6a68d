// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/check/testing/candidate.hpp>
#include <tfpp/impl/check/testing/logic_matchers.hpp>
#include <tfpp/impl/check/testing/name_index.hpp>
#include <tfpp/impl/check/testing/samples.hpp>
#include <tfpp/impl/check/testing/shape.hpp>
#include <tfpp/impl/check/testing/slips.hpp>
#include <tfpp/schema/schemas.hpp>
#include <tfpp/testing/expectation.hpp>
#include <tfpp/testing/verdict.hpp>

#include <algorithm>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the mistakes in a guard that would keep it from ever failing.
struct GuardCheck {
  /// The kind of the selected objects, if providers define them.
  std::optional<SchemaKind> kind{};
  /// The patterns for their type and name. The type is empty for blocks that have only a name.
  std::string type = "*";
  std::string name = "*";
  /// Null if the subject has none.
  const Schemas* schemas = nullptr;
  /// What each selected object allows, whatever its schema.
  Shape body{};

  /// Returns why an expectation fits none of the types that can be selected, or an empty string.
  [[nodiscard]] std::string misfit(const std::vector<testing::Expectation>& expected,
                                   const std::vector<Candidate>& candidates) const {
    if (expected.empty()) return {};
    if (std::string problem = contradiction(expected); !problem.empty()) return problem;
    Types selected;
    for (const Candidate& candidate : candidates)
      selected.emplace(candidate.type, candidate.place.type());
    for (const testing::Expectation& expectation : expected) {
      const std::optional<Unfit> own = misfit(expectation, selected);
      if (!own) continue;
      Types others = selectable();
      // Without schemas, a wildcard can select types that allow anything.
      if (others.empty() && (selected.empty() || (has_wildcards(type) && own->meant.empty())))
        others.emplace("", SchemaType());
      const std::optional<Unfit> other = misfit(expectation, others);
      if (!other) continue;
      return "cannot tell, because an expectation can never apply: " +
             (!*own || is_better(*other, *own) ? other : own)->text();
    }
    return {};
  }

  /// Returns a verdict that has `passed`, unless an expectation fits none of the selected module
  /// calls. A test that a module has lost a variable is right, so only a slip cannot tell.
  /// @param called the modules that they call
  static testing::Verdict with_inputs_checked(testing::Verdict passed,
                                              std::initializer_list<testing::Expectation> expected,
                                              const std::set<const Document*>& called) {
    const grammar::BlockType& row = grammar::module_block;
    for (const testing::Expectation& expectation : expected) {
      if (expectation.steps_.empty()) continue;
      const std::string_view name = expectation.steps_.front().name;
      if (grammar::find_block(row, name) != nullptr) continue;
      SimilarNames similar(name);
      for (const grammar::Argument& argument : row.arguments) similar.consider(argument.name);
      for (const Document* module : called)
        for (const BlockView& variable : module->variables()) similar.consider(variable.label(0));
      if (similar.best() == name || grammar::find_argument(row, name) != nullptr) continue;
      const Unfit unknown{joined({"no selected module has the variable \"", name, "\""}),
                          std::string(similar.best())};
      if (!unknown.meant.empty() && is_slip_of(name, unknown.meant))
        return testing::Verdict::cannot_tell("cannot tell, because " +
                                             text::printable(unknown.text()));
      passed = {true, passed.message() + warning(unknown)};
    }
    return passed;
  }

  /// Returns why selecting nothing proves nothing, or an empty string.
  /// @param present the objects of this kind in the subject
  /// @param presumes_object whether the guard makes sense only if the named object exists
  [[nodiscard]] std::string doubt_about_absence(const std::vector<const NameIndex*>& present,
                                                bool presumes_object) const {
    if (!kind) return doubt_about_label(present, presumes_object);
    if (!can_be_type(type)) return doubt(type, "no type can have that name", {}, false);
    std::vector<std::string_view> types;
    for (const NameIndex* index : present) {
      if (type == "*" && index->types().contains(name))
        return doubt("*." + name, "that is a type, not a name", name);
      if (index->types().contains(plain_type())) return doubt_about_name(present, presumes_object);
      types.insert(types.end(), index->types().begin(), index->types().end());
    }
    if (std::ranges::any_of(types, [&](std::string_view one) { return matches_glob(type, one); }) ||
        !selectable().empty())
      return {};
    if (type.ends_with('_') &&
        std::ranges::any_of(types, [&](std::string_view one) { return one.starts_with(type); }))
      return doubt(type, "no type can have that name", type + '*', false);
    // A test that a plural is absent may be right, but its arguments are hardly tested then.
    const bool skips_star = schemas != nullptr && type.starts_with('*');
    for (const std::string_view other : types) {
      if ((presumes_object || skips_star) && kind == SchemaKind::resource &&
          is_plural_of(std::string_view(type).substr(skips_star ? 1 : 0), other))
        return doubt(type, "the type looks misspelled", other, schemas == nullptr);
    }
    if (kind == SchemaKind::resource && schemas != nullptr &&
        schemas->find(SchemaKind::data_source, type))
      return doubt(type, "that is a data source; in a configuration, use data_sources", {});
    // A block's name can look like a type, as `random_suffix` does.
    const std::string provider = type.substr(0, type.find('_')) + '_';
    const bool may_be_name = presumes_object && !type.starts_with('*') && name == "*" &&
                             std::ranges::none_of(types, [&](std::string_view one) {
                               return one.starts_with(provider);
                             });
    for (const NameIndex* index : present) {
      const NameIndex::Entry* named =
          may_be_name && has_wildcards(type) ? index->named_like(type) : nullptr;
      for (const NameIndex::Entry* entry : index->resembling({}, type))
        if (entry->second == type && (may_be_name || type.find('_') == std::string::npos))
          named = entry;
      if (named != nullptr)
        return doubt(type, "that is a name, not a type", joined({named->first, ".", type}));
    }
    return doubt_about_type(types, presumes_object);
  }

  /// Names a present object or type that a guard which selects nothing may mean, although it may be
  /// right.
  [[nodiscard]] std::string warning_about_absence(
      const std::vector<const NameIndex*>& present) const {
    for (const NameIndex* index : present) {
      if (has_wildcards(name) || name.empty() || index->has(type, name)) break;
      for (const NameIndex::Entry* entry : index->resembling(type, name))
        if (entry->first == type && is_slip_of(name, entry->second))
          return warning({joined({"there is no ", address_of(name)}), address_of(entry->second)});
    }
    if (!kind || type == "*" || !selectable().empty() ||
        grammar::find_built_in_resource(
            *kind == SchemaKind::resource ? grammar::resource_block : grammar::data_block, type) !=
            nullptr)
      return {};
    std::string_view meant;
    for (const NameIndex* index : present) {
      for (const std::string_view other : index->types()) {
        if (matches_glob(type, other) || other == plain_type()) return {};
        if (is_plural_of(type, other) || is_incomplete(other)) meant = other;
      }
    }
    if (meant.empty() && schemas == nullptr) return {};
    return warning({joined({"no known type matches \"", type, "\""}), std::string(meant)});
  }

  /// Returns a doubt if `name` is not among `present`, but a name is that it may mean.
  [[nodiscard]] std::string doubt_about_name(const std::vector<const NameIndex*>& present,
                                             bool presumes_object) const {
    const std::string_view plain = plain_type();
    for (const NameIndex* index : present) {
      const NameIndex::Entry* other =
          has_wildcards(name) && !name.starts_with('*') && presumes_object
              ? index->named_in_other_case(plain, name)
              : nullptr;
      if (other != nullptr)
        return doubt(address_of(name), "case counts", address_of(other->second), false);
    }
    if (has_wildcards(name) || (schemas == nullptr && !presumes_object) ||
        std::ranges::any_of(present, [&](const NameIndex* one) { return one->has(plain, name); }))
      return {};
    for (const NameIndex* index : present) {
      for (const NameIndex::Entry* entry : index->resembling(plain, name)) {
        const std::string& other = entry->second;
        // Short names are often acronyms, but hardly differ by a dropped letter.
        const bool is_near = other.ends_with("_" + name) || is_plural_of(name, other) ||
                             is_plural_of(other, name) ||
                             (name.size() != other.size() && is_slip_in_word(name, other, 3));
        if (entry->first == plain && (is_slip_of(name, other) || (presumes_object && is_near)))
          return doubt(address_of(name), "the name looks mistaken", address_of(other), false) +
                 way_out(address_of('*' + name));
      }
    }
    return {};
  }

 private:
  using Types = std::map<std::string_view, SchemaType>;

  static std::string contradiction(const std::vector<testing::Expectation>& expected) {
    std::map<std::string_view, std::vector<testing::Matcher>> by_path;
    for (const testing::Expectation& one : expected) by_path[one.path_].push_back(one.matcher_);
    for (const auto& [path, matchers] : by_path) {
      if (const EveryRule every(matchers); matchers.size() > 1 && matches_nothing(every))
        return text::printable(joined({"cannot tell, because ", path, " can never be ",
                                       every.description(), "; did you mean one_of?"}));
    }
    return {};
  }

  [[nodiscard]] std::string address_of(std::string_view block_name) const {
    return joined({type, type.empty() ? "" : ".", block_name});
  }

  static bool has_wildcards(std::string_view pattern) noexcept {
    return pattern.find_first_of("*?") != std::string_view::npos;
  }

  /// A star in front vouches only for the spelling of the type.
  [[nodiscard]] std::string_view plain_type() const noexcept {
    return std::string_view(type).substr(type.starts_with('*') ? 1 : 0);
  }

  /// Returns whether the pattern would match `other` if it had a provider's name or a `*` more.
  [[nodiscard]] bool is_incomplete(std::string_view other) const {
    const std::string_view rest = other.substr(other.find('_') + 1);
    if (!type.starts_with('*')) return matches_glob(type, rest) || other.starts_with(type + '_');
    const std::string_view own = plain_type().substr(plain_type().starts_with('_') ? 1 : 0);
    return other.starts_with(joined({own, "_"})) || is_slip_of(own, rest) ||
           is_plural_of(own, rest);
  }

  static bool can_be_type(std::string_view pattern) noexcept {
    return pattern.find_first_of(" ^$:|,/()+") == std::string_view::npos;
  }

  [[nodiscard]] Types selectable() const {
    Types out;
    if (!kind || schemas == nullptr) return out;
    for (const ProviderSchema& provider : schemas->providers()) {
      if (const SchemaItem item = provider.find(*kind, type)) out.emplace(item.name(), item.type());
      if (!has_wildcards(type)) continue;
      for (const SchemaItem item : provider.all(*kind))
        if (matches_glob(type, item.name())) out.emplace(item.name(), item.type());
    }
    return out;
  }

  static bool is_better(const Unfit& problem, const Unfit& than) noexcept {
    return !than || (than.meant.empty() && !problem.meant.empty());
  }

  /// Returns nothing if one of `types` fits.
  [[nodiscard]] std::optional<Unfit> misfit(const testing::Expectation& expectation,
                                            const Types& types) const {
    Unfit best;
    for (const auto& [one, schema] : types) {
      Shape shape = body;
      shape.type = schema;
      Unfit problem = expectation.misfit(shape);
      if (!problem) return std::nullopt;
      if (!one.empty()) problem.cause.insert(0, joined({"in ", one, ", "}));
      if (is_better(problem, best)) best = std::move(problem);
    }
    return best;
  }

  /// A provider is filed by its name alone, and with that as the type of its alias.
  [[nodiscard]] std::string doubt_about_label(const std::vector<const NameIndex*>& present,
                                              bool presumes_object) const {
    for (const NameIndex* index : present) {
      const NameIndex::Entry* alias = type.empty() ? index->named_like(name) : nullptr;
      if (alias != nullptr && !name.starts_with('*'))
        return doubt(name, "that is an alias", joined({alias->first, ".", alias->second}));
    }
    return presumes_object ? doubt_about_name(present, true) : std::string();
  }

  [[nodiscard]] std::string doubt_about_type(const std::vector<std::string_view>& present,
                                             bool presumes_object) const {
    const bool has_star = type.starts_with('*');
    const bool is_vouched_for = has_star && (schemas == nullptr || !presumes_object);
    const std::string_view plain = plain_type();
    const std::string_view provider = plain.substr(0, plain.find('_'));
    const std::string no_such = joined({"the schemas have no such ", row_of(*kind).noun});
    for (const std::string_view other : present) {
      if (schemas == nullptr && !is_vouched_for && is_slip_of(plain, other))
        return doubt(type, "the type looks misspelled", other);
      // The name of the provider may be missing or short, as `azure` is for `azurerm`.
      const std::string_view rest = other.substr((std::min)(other.find('_'), other.size() - 1));
      const bool lacks_provider =
          rest.substr(1) == plain ||
          (other.starts_with(provider) && plain.substr(provider.size()) == rest);
      // It may also be another, as `gcp` is for `google`, if the rest is long enough to be unique.
      const std::string_view own = plain.substr(provider.size());
      const bool has_other_provider = !has_star && other[0] == plain[0] &&
                                      std::ranges::count(own, '_') > 1 && matches_glob(own, rest);
      // The schemas may have been cut down, and then lack `aws_vpc` beside `aws_vpc_endpoint`.
      const bool is_start = other.starts_with(joined({plain, "_"}));
      if (schemas != nullptr && (lacks_provider || has_other_provider || is_slip_of(plain, other) ||
                                 (is_start ? !is_vouched_for : is_incomplete(other))))
        return doubt(type, no_such, other, /*may_be_right=*/has_other_provider || is_start);
    }
    if (schemas == nullptr || is_vouched_for) return {};
    SimilarNames similar(plain);
    bool is_described = false;
    for (const ProviderSchema& each : schemas->providers()) {
      is_described = is_described || each.name() == provider;
      for (const SchemaItem item : each.all(*kind)) {
        if (is_slip_of(plain, item.name())) return doubt(type, no_such, item.name());
        similar.consider(item.name());
      }
    }
    // Only a provider that the schemas lack excuses a type, so the type has to name one.
    const bool names_provider = !provider.empty() && (provider != plain || has_wildcards(plain) ||
                                                      kind != SchemaKind::resource);
    if (!is_described && names_provider) return {};
    const std::string_view last = plain.substr((std::min)(plain.rfind('_'), plain.size()));
    const auto like = std::ranges::find_if(present, [&](std::string_view other) {
      return !provider.empty() && other.starts_with(provider) &&
             (other.ends_with(last) || plain.starts_with(other));
    });
    const bool is_plural = std::ranges::any_of(
        present, [&](std::string_view other) { return is_plural_of(plain, other); });
    return doubt(type, no_such, like != present.end() ? *like : similar.best(), !is_plural);
  }

  static std::string doubt(std::string_view given, std::string_view cause, std::string_view meant,
                           bool may_be_right = true) {
    return text::printable(
               joined({"cannot tell whether \"", given, "\" is absent, because ", cause,
                       meant.empty() ? "" : "; did you mean ", meant, meant.empty() ? "" : "?"})) +
           (given.starts_with('*') || !may_be_right ? "" : way_out(joined({"*", given})));
  }

  static std::string warning(const Unfit& problem) {
    return "\nwarning: " + text::printable(problem.text());
  }

  static std::string way_out(std::string_view pattern) {
    return joined({"\n  if it is right, put a * before it: \"", text::printable(pattern), "\""});
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
