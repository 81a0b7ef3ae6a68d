// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/references.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/features/testing/searched_modules.hpp>
#include <tfpp/impl/features/testing/used_objects.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
namespace detail {

/// Judges one call of `references`.
class ReferenceSearch {
 public:
  ReferenceSearch(const testing::Subject& subject, std::string_view from, std::string_view to)
      : from_(from), to_(to), modules_(std::in_place, subject, Reach::no_modules) {
    // As in a selector, `output.id` means the subject's own, although its modules have one too.
    if (reach_of(source_.type()) != Reach::no_modules || !modules_->declares(source_)) {
      modules_.emplace(subject, Reach::local_modules);
      source_ = pattern_for(from, source_types);
    }
    target_ = ReferenceTarget(pattern_for(to, target_types));
  }

  testing::Verdict judge() {
    using testing::Verdict;
    std::set<const Document*> searched;
    for (const SearchedModules::Module& module : modules_->all()) {
      if (!searched.insert(module.scope->document).second) continue;
      if (std::optional<std::string> found = search(module)) return {true, std::move(*found)};
    }
    if (!has_source_) {
      return Verdict::cannot_tell(
          joined({"there is no ", from_, " that could refer to ", to_, hint_for(from_)}));
    }
    if (doubt_.empty()) doubt_ = doubt_about_target();
    if (doubt_.empty()) doubt_ = doubt_about_modules();
    if (!doubt_.empty()) {
      return Verdict::cannot_tell(
          joined({"cannot tell whether ", from_, " reads ", to_, ", because ", doubt_}));
    }
    std::string message = joined({from_, " does not refer to ", to_, "; it refers to "});
    for (const std::string& other : others_)
      message.append(&other == &*others_.begin() ? "" : ", ").append(other);
    return {false, others_.empty() ? message + "nothing" : message};
  }

 private:
  using Match = ReferenceTarget::Match;

  /// The types of the objects whose prefix may be omitted.
  static constexpr std::string_view source_types = "variable local module provider output";
  static constexpr std::string_view target_types = "variable local module provider";

  [[nodiscard]] bool is_declared(const ObjectPattern& pattern) const {
    return std::ranges::any_of(modules_->all(), [&](const SearchedModules::Module& module) {
      return !BlockFinder(*module.scope->document).find_declared(pattern).empty();
    });
  }

  /// As in a selector, a name may lack its prefix, if only one kind of object has that name.
  [[nodiscard]] ObjectPattern pattern_for(std::string_view text, std::string_view types) const {
    ObjectPattern given = ObjectPattern::of_any_type(text);
    if (given.type() != grammar::resource_block.name || has_glob_wildcards(text) ||
        is_declared(given.without_attributes()))
      return given;
    std::vector<ObjectPattern> meant;
    while (!types.empty()) {
      ObjectPattern one(grammar::take_word(types), text);
      if (one.problem({}).empty() && is_declared(one)) meant.push_back(std::move(one));
    }
    return meant.size() == 1 ? meant.front() : given;
  }

  /// Returns the message for the first reference to the target.
  std::optional<std::string> search(const SearchedModules::Module& module) {
    UsedObjects used(*module.index);
    for (const NamedObject& source : BlockFinder(*module.scope->document).find_declared(source_)) {
      has_source_ = true;
      for (const UsedObjects::Found& found : used.of(source)) {
        const Match match = target_.match(found.use);
        const bool is_whole = match == Match::object || match == Match::other_object;
        const std::string shown = is_whole ? found.use.address : found.use.text();
        const auto located = [&] {
          return joined({module.prefix, source.address(), module.folder, " refers to ", shown,
                         " in ", found.path, found.through.empty() ? "" : ", through ",
                         found.through});
        };
        if (match == Match::object || match == Match::part) return located();
        if (match == Match::possible && doubt_.empty()) doubt_ = located();
        if (found.is_dead_end && doubt_.empty())
          doubt_ = located() + ", and that local value is not declared; test the whole module";
        has_target_ = has_target_ || match != Match::other_object;
        others_.insert(joined({module.prefix, shown, module.folder}));
      }
    }
    return std::nullopt;
  }

  /// A target that another file declares is known by the references to it.
  [[nodiscard]] std::string doubt_about_target() const {
    const ObjectPattern& pattern = target_.pattern();
    const grammar::BlockType* const row = find_top_level(pattern.type());
    if (row != nullptr && find_address_root(*row) == nullptr && row != grammar::provider_block)
      return joined({"references to ", row->name, " blocks are not searched for"});
    for (const SearchedModules::Module& module : modules_->all()) {
      if (!module.prefix.empty() && to_.starts_with(module.prefix) &&
          is_declared(ObjectPattern::of_any_type(to_.substr(module.prefix.size()))))
        return "that name has a module path; omit it";
    }
    if (has_target_ || is_declared(pattern.without_attributes()) || is_declared(pattern)) return {};
    for (const SearchedModules::Module& module : modules_->all()) {
      for (const BlockReference& one : module.scope->document->references())
        if (target_.match({one.to, AddressKind::resource}) != Match::other_object) return {};
    }
    const std::string object = pattern.without_attributes().text();
    const std::string hint = hint_for(object);
    return joined(
        {"there is no ", object,
         hint.empty() ? "; to test that a block is absent, call none(doc, selector)" : hint});
  }

  [[nodiscard]] std::string doubt_about_modules() const {
    const bool may_be_inside =
        source_.type().empty() || reach_of(source_.type()) != Reach::no_modules;
    if (!may_be_inside || modules_->left_out().empty() || modules_->declares(source_) ||
        modules_->declares(target_.pattern().without_attributes()))
      return {};
    return modules_->left_out() + "to test only the subject's own blocks, give an exact address";
  }

  [[nodiscard]] std::string hint_for(std::string_view given) const {
    if (const std::string problem = source_.problem("block"); !has_source_ && !problem.empty())
      return joined({": the name ", problem});
    std::string hint;
    SimilarNames similar(given);
    const BlockFinder finder(*modules_->all().front().scope->document);
    for (const NamedObject& one : finder.find_all(ObjectPattern::of_any_type("*"))) {
      const std::string address = one.address();
      const std::string_view whole = address;
      for (const std::string_view name :
           {whole, whole.substr(0, whole.rfind('.')), whole.substr(whole.find('.') + 1)})
        if (similar.consider(name)) hint = joined({"; did you mean ", address, "?"});
    }
    return hint;
  }

  std::string_view from_;
  std::string_view to_;
  std::optional<SearchedModules> modules_;
  ObjectPattern source_ = pattern_for(from_, source_types);
  ReferenceTarget target_{ObjectPattern::of_any_type(to_)};
  bool has_source_ = false;
  bool has_target_ = false;
  std::string doubt_{};
  std::set<std::string> others_{};
};

}  // namespace detail

TFPP_INLINE testing::Verdict testing::references(const Subject& subject, std::string_view from,
                                                 std::string_view to) {
  // `problem` is `noexcept`, so throw here if the document has been destroyed.
  static_cast<void>(detail::tree_of(subject.document()));
  if (!subject.problem().empty()) return Verdict::cannot_tell(subject.problem());
  return detail::ReferenceSearch(subject, from, to).judge();
}

}  // namespace tfpp
