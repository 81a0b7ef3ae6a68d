// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/expectation.hpp>
#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>
#include <tfpp/impl/features/testing/candidate.hpp>
#include <tfpp/impl/features/testing/judgment.hpp>
#include <tfpp/impl/features/testing/logic_matchers.hpp>
#include <tfpp/impl/features/testing/name_index.hpp>
#include <tfpp/impl/features/testing/samples.hpp>
#include <tfpp/impl/features/testing/shape.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Ends a verdict that suspects a spelling. The ways to confirm one would also silence a real
/// mistake, so the verdict leaves them to a page that explains the risk.
inline constexpr const char* if_guard_is_right =
    "\n  if the spelling is right, see \"Confirm a spelling\" in docs/troubleshooting.md";

/// Finds the mistakes in a guard that would keep it from ever failing.
struct GuardCheck {
  /// The kind of the selected objects, if providers define them.
  std::optional<SchemaKind> kind{};
  /// The patterns for their type and name. The type is empty for blocks that have only a name.
  std::string type = "*";
  std::string name = "*";
  /// Whether the selector has a pattern for the name, even if that is only `*`.
  bool has_name = true;
  /// The schemas of the subject, or null.
  const Schemas* schemas = nullptr;
  /// What each selected object allows, whatever its schema.
  Shape body{};
  /// What `having` requires of their types, or an empty string.
  std::string attribute{};

  /// Returns why an expectation fits none of the types that can be selected, or an empty string.
  [[nodiscard]] std::string misfit(const std::vector<testing::Expectation>& expected,
                                   const std::vector<Candidate>& candidates) const {
    if (candidates.empty() && !attribute.empty()) {
      const std::optional<Unfit> lack = misfit(testing::with(attribute), selectable());
      if (lack && *lack) return "cannot tell, because having selects no type: " + lack->text();
      if (!text::is_identifier(attribute))
        return "cannot tell, because having takes the name of an attribute, not a path";
    }
    if (expected.empty()) return {};
    if (std::string problem = contradiction(expected); !problem.empty()) return problem;
    Types selected;
    for (const Candidate& candidate : candidates)
      selected.emplace(candidate.type, candidate.place.type());
    for (const testing::Expectation& expectation : expected) {
      std::set<const void*> fitting;
      const std::optional<Unfit> own = misfit(expectation, selected, &fitting);
      if (!own) continue;
      Types others = selectable();
      // Without schemas, a wildcard can select types that allow anything.
      if (others.empty() && (selected.empty() || (has_glob_wildcards(type) && own->meant.empty())))
        others.emplace("", SchemaType());
      const std::optional<Unfit> other = misfit(expectation, others, &fitting);
      if (!other) continue;
      return "cannot tell, because an expectation can never apply: " +
             (!*own || is_better(*other, *own) ? other : own)->text();
    }
    return {};
  }

  /// Returns the judgment that has `passed`, unless an expectation fits none of the selected module
  /// calls. A test that a module has lost a variable is right, so only a slip cannot tell.
  /// @param called the modules that they call
  static Judgment with_inputs_checked(Judgment passed,
                                      const std::vector<testing::Expectation>& expected,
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
      if (!unknown.meant.empty() && misspells(name, unknown.meant))
        return Judgment::cannot_tell("cannot tell, because " + text::printable(unknown.text()));
      passed.warnings.push_back(unknown.text());
    }
    return passed;
  }

  /// Returns the judgment of a guard that has `passed` because it has selected nothing, unless that
  /// proves nothing.
  /// @param present the objects of this kind in the subject
  /// @param presumes_object whether the guard makes sense only if the named object exists
  /// @param is_data_source whether the subject has the type only as a data source
  [[nodiscard]] Judgment conclude_empty(Judgment passed,
                                        const std::vector<const NameIndex*>& present,
                                        bool presumes_object, bool is_data_source = false) const {
    if (std::string doubt = doubt_about_absence(present, presumes_object); !doubt.empty())
      return Judgment::cannot_tell(std::move(doubt));
    // Only a leading `*`, as in `*_bukcet`, lets a guard pass whose type is unknown.
    if (kind && schemas != nullptr && type.starts_with('*') && selectable().empty())
      passed.warnings.push_back(joined({"no known type matches \"", type, "\""}));
    if (is_data_source && kind == SchemaKind::resource && selectable().empty())
      passed.warnings.push_back(type + " is only a data source here; use data_sources to test it");
    return passed;
  }

  /// Returns a doubt if `name` is not among `present`, but a name is that it may mean.
  [[nodiscard]] std::string doubt_about_name(const std::vector<const NameIndex*>& present,
                                             bool presumes_object) const {
    const std::string_view plain = plain_type();
    if (has_glob_wildcards(name) || (schemas == nullptr && !presumes_object) ||
        std::ranges::any_of(
            present, [&](const NameIndex* one) { return one->names_of(plain).contains(name); }))
      return {};
    for (const NameIndex* index : present) {
      for (const std::string& other : index->names_of(plain)) {
        if (misspells(name, other) || (presumes_object && is_near_name(other)))
          return doubt(address_of(name), "the name looks mistaken", address_of(other));
      }
    }
    return {};
  }

 private:
  using Types = std::map<std::string_view, SchemaType>;

  /// Returns why selecting nothing proves nothing, or an empty string.
  [[nodiscard]] std::string doubt_about_absence(const std::vector<const NameIndex*>& present,
                                                bool presumes_object) const {
    if (!kind) return doubt_about_label(present, presumes_object);
    if (!can_be_type(type)) return doubt(type, "no type can have that name", {}, false);
    std::vector<std::string_view> types;
    for (const NameIndex* index : present) {
      if (type == "*" && index->by_type().contains(name))
        return doubt("*." + name, "that is a type, not a name", name, false);
      if (index->by_type().contains(plain_type()))
        return doubt_about_name(present, presumes_object);
      for (const auto& [one, names] : index->by_type()) types.push_back(one);
    }
    if (std::ranges::any_of(types, [&](std::string_view one) { return matches_glob(type, one); }))
      return {};
    // Unlike `aws_*` or `*_bucket`, a pattern such as `*legacy*` has nothing of a type's form.
    const bool is_word = has_glob_wildcards(type) &&
                         (!type.contains('_') || (type.starts_with('*') && type.ends_with('*')));
    for (const NameIndex* index : present) {
      if (!is_word || has_name || index->type_of(type).empty()) continue;
      return joined({doubt(type, "that is a pattern for types, and only a name matches it",
                           "*." + type, false),
                     "\n  if you do mean types, write ", text::printable(type), ".*"});
    }
    if (!selectable().empty()) return {};
    if (kind == SchemaKind::resource && schemas != nullptr &&
        schemas->find(SchemaKind::data_source, type))
      return doubt(type, "that is a data source; use data_sources", {}, false);
    // A block's name can look like a type, as `random_suffix` does.
    const std::string provider = type.substr(0, type.find('_')) + '_';
    const bool may_be_name = presumes_object && !type.starts_with('*') && name == "*" &&
                             std::ranges::none_of(types, [&](std::string_view one) {
                               return one.starts_with(provider);
                             });
    for (const NameIndex* index : present) {
      const std::string_view owner =
          may_be_name || type.find_first_of("_*?") == std::string::npos ? index->type_of(type) : "";
      if (!owner.empty())
        return doubt(type, "that is a name, not a type", joined({owner, ".", type}));
    }
    return doubt_about_type(types, presumes_object);
  }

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

  /// Returns whether `name` is `other` without its scope, as `web` is for `blue_web`, or differs by
  /// a plural or a dropped letter. Short names are often acronyms, but hardly differ in that way.
  [[nodiscard]] bool is_near_name(const std::string& other) const {
    return other.ends_with("_" + name) || is_plural_of(name, other) || is_plural_of(other, name) ||
           (name.size() != other.size() && is_slip_in_word(name, other, 3));
  }

  /// Returns the type without a leading `*`. That star, as in `*aws_vpc`, turns off the spelling
  /// check of the type, but not of the name.
  [[nodiscard]] std::string_view plain_type() const noexcept {
    return std::string_view(type).substr(type.starts_with('*') ? 1 : 0);
  }

  static bool can_be_type(std::string_view pattern) noexcept {
    return pattern.find_first_of(" ^$:|,/()+") == std::string_view::npos;
  }

  [[nodiscard]] Types selectable() const {
    Types out;
    if (!kind || schemas == nullptr) return out;
    for (const ProviderSchema& provider : schemas->providers()) {
      if (const SchemaItem item = provider.find(*kind, type)) out.emplace(item.name(), item.type());
      if (!has_glob_wildcards(type)) continue;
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
                                            const Types& types,
                                            std::set<const void*>* fitting = nullptr) const {
    Unfit best;
    for (const auto& [one, schema] : types) {
      Shape shape = body;
      shape.type = schema;
      shape.fitting = fitting;
      Unfit problem = Access::misfit(expectation, shape);
      if (!problem) return std::nullopt;
      if (!one.empty()) problem.cause.insert(0, joined({"in ", one, ", "}));
      if (is_better(problem, best)) best = std::move(problem);
    }
    return best;
  }

  /// Returns the doubt for a block without a resource type, such as `providers("west")` where
  /// `west` is an alias of `aws`.
  [[nodiscard]] std::string doubt_about_label(const std::vector<const NameIndex*>& present,
                                              bool presumes_object) const {
    for (const NameIndex* index : present) {
      const std::string_view provider = type.empty() ? index->type_of(name) : "";
      if (!provider.empty() && !name.starts_with('*'))
        return doubt(name, "that is an alias", joined({provider, ".", name}));
    }
    return presumes_object ? doubt_about_name(present, true) : std::string();
  }

  /// Returns a doubt if `type` misspells one that is `present`, or if the schemas should have it.
  /// @pre Neither the subject nor the schemas have `type`.
  [[nodiscard]] std::string doubt_about_type(const std::vector<std::string_view>& present,
                                             bool presumes_object) const {
    const bool is_starred = type.starts_with('*');
    // In `*_vpc`, the star stands for the provider, so it does not confirm the rest.
    for (const std::string_view other : present) {
      if (schemas == nullptr || !type.starts_with("*_")) break;
      const std::string_view rest = other.substr(other.find('_') + 1);
      if (misspells(type.substr(2), rest) || is_plural_of(type.substr(2), rest))
        return doubt(type, "no known type matches it", other, false);
    }
    if (is_starred && (schemas == nullptr || !presumes_object)) return {};
    const std::string_view plain = plain_type();
    const std::string cause = schemas == nullptr
                                  ? "the type looks misspelled"
                                  : joined({"the schemas have no such ", row_of(*kind).noun});
    for (const std::string_view other : present) {
      const bool lacks_provider = schemas != nullptr && other.substr(other.find('_') + 1) == plain;
      const bool is_plural = kind == SchemaKind::resource && is_plural_of(type, other);
      const bool is_cut_off = type.ends_with('_') && other.starts_with(type);
      if (lacks_provider || is_plural || is_cut_off || misspells(plain, other))
        return doubt(type, cause, other, !is_starred);
    }
    if (schemas == nullptr) return {};
    const std::string_view provider = plain.substr(0, plain.find('_'));
    SimilarNames similar(plain);
    bool is_described = false;
    for (const ProviderSchema& each : schemas->providers()) {
      is_described = is_described || each.name() == provider;
      for (const SchemaItem item : each.all(*kind)) similar.consider(item.name());
    }
    // Only a provider that the schemas lack excuses a type, so the type has to name one.
    const bool names_provider =
        !provider.empty() &&
        (provider != plain || has_glob_wildcards(plain) || kind != SchemaKind::resource);
    if (!is_described && names_provider && !misspells(plain, similar.best())) return {};
    return doubt(type, cause, similar.best(), !is_starred);
  }

  static std::string doubt(std::string_view given, std::string_view cause, std::string_view meant,
                           bool may_be_right = true) {
    return text::printable(
               joined({"cannot tell whether \"", given, "\" is absent, because ", cause,
                       meant.empty() ? "" : "; did you mean ", meant, meant.empty() ? "" : "?"})) +
           (may_be_right ? if_guard_is_right : "");
  }
};

}  // namespace tfpp::detail
