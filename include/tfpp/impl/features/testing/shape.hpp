// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/item.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/document/model/path_step.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/features/testing/outcomes.hpp>

#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Why an expectation can never apply. It converts to false if it can.
struct Unfit {
  std::string cause{};
  /// What the guard may mean.
  std::string meant{};

  explicit operator bool() const noexcept { return !cause.empty(); }
  [[nodiscard]] std::string text() const {
    return meant.empty() ? cause : joined({cause, "; did you mean ", meant, "?"});
  }
};

/// What the grammar and the schemas allow at a path. By default, it allows anything.
struct Shape {
  using Kind = SchemaType::Kind;

  SchemaType type{};
  /// The attribute or block, if the path ends in its name.
  SchemaItem item{};
  /// The block, in a document. Plans have no meta-arguments.
  const grammar::BlockType* row = nullptr;
  bool is_in_plan = false;
  /// Whether the path is inside a `superset`.
  bool allows_more = false;
  /// Whether the schema says which members are required. The types of attributes do not.
  bool has_flags = true;
  std::string path{};
  /// Why nothing can be at this path.
  Unfit problem{};
  /// Collects the alternatives of `one_of` that fit any of the selected types, unless it is null.
  std::set<const void*>* fitting = nullptr;

  [[nodiscard]] static bool is_sequence(SchemaType type) noexcept {
    return type.kind() == Kind::list || type.kind() == Kind::set;
  }
  /// Returns the type in which the names of a block are looked up.
  [[nodiscard]] static SchemaType body_of(SchemaType type) noexcept {
    return is_sequence(type) && type.element().kind() == Kind::object ? type.element() : type;
  }

  [[nodiscard]] std::string_view name() const noexcept {
    return path.empty() ? std::string_view("the block") : path;
  }

  [[nodiscard]] Shape at(const PathStep& step) const {
    return step.is_index ? element(step.index) : member(step.name);
  }

  [[nodiscard]] Shape member(std::string_view name) const {
    Shape out{{}, {}, nullptr, is_in_plan, allows_more, false, path, problem, fitting};
    append_step(out.path, name);
    if (problem) return out;
    const StepMeaning step = row == nullptr ? StepMeaning() : resolve_step(*row, name);
    if (step.own_argument == nullptr && step.own_block != nullptr && step.own_block->labels.empty())
      out.row = step.own_block;
    if (!step.is_unlisted()) return out;
    const SchemaType body = body_of(type);
    if (path == grammar::provisioner_block.name && !is_in_plan && lacks_hyphen(std::string(name))) {
      out.problem.cause = joined({"there is no provisioner ", name, "; write it with a hyphen"});
    } else if (path == grammar::provisioner_block.name && !is_in_plan) {
      out.row = &grammar::provisioner_block_of(name);
    } else if (is_in_plan && row == nullptr && path.empty() && !body[name] &&
               !resolve_step(grammar::resource_block, name).is_unlisted()) {
      out.problem.cause = joined({"no plan has ", name, "; test the document"});
    } else if (body.kind() == Kind::map) {
      out.type = body.element();
    } else if (body.kind() == Kind::object ||
               (row != nullptr && row->content == grammar::Content::closed)) {
      out.item = body[name];
      out.type = out.item.type();
      out.has_flags = out.item.is_block() || out.item.is_nested_attribute();
      out.problem = out.item ? Unfit{out.hidden()} : missing(name);
    } else if (body.kind() != Kind::any) {
      out.problem = misfit(Wanted::object);
      if (!item && body.kind() == Kind::string)
        out.problem.cause += ", or write a key with dots as [\"a.b\"]";
    }
    return out;
  }

  [[nodiscard]] Shape element(std::size_t index = 0) const {
    Shape out = *this;
    out.item = {};
    out.path += joined({"[", std::to_string(index), "]"});
    if (is_sequence(type)) out.type = type.element();
    if (type.kind() == Kind::tuple) out.type = {};
    if (!out.problem && !item.is_block()) out.problem = misfit(Wanted::list);
    if (!out.problem && index != 0 &&
        (type.kind() == Kind::object || (item.max_items() != 0 && index >= item.max_items())))
      out.problem.cause = joined({path, " cannot have ", std::to_string(index + 1), " elements"});
    return out;
  }

  /// Returns the kind of the values here. A single block is also a list of one, and the reverse.
  [[nodiscard]] Found form(Wanted wanted) const noexcept {
    switch (type.kind()) {
      case Kind::boolean:
        return Found::boolean;
      case Kind::number:
        return Found::number;
      case Kind::string:
        return Found::text;
      case Kind::map:
        return wanted == Wanted::list && item.is_block() ? Found::list : Found::object;
      case Kind::any:
        if (row == nullptr || path.empty()) return Found::unknown;
        return wanted == Wanted::list ? Found::list : Found::object;
      default:
        if (body_of(type).kind() != Kind::object) return Found::list;
        return wanted == Wanted::list || (wanted != Wanted::object && is_sequence(type))
                   ? Found::list
                   : Found::object;
    }
  }

  /// Returns why a kind of matcher cannot apply here.
  [[nodiscard]] Unfit misfit(Wanted wanted) const {
    if (problem || outcome_of(wanted, form(wanted)) != Outcome::misfit) return problem;
    return {joined({this->name(), " is ", remedy_for(wanted, form(wanted))})};
  }

 private:
  static bool lacks_hyphen(std::string provisioner) {
    const std::size_t at = provisioner.find('_');
    return at != std::string::npos && grammar::provisioner_block_of(provisioner.replace(
                                          at, 1, "-")) != grammar::provisioner_block;
  }

  [[nodiscard]] std::string hidden() const {
    if (is_in_plan && item.is_write_only())
      return path + " is write-only, so no plan has it; test the document";
    if (!is_in_plan && item.is_read_only())
      return path + " is set only by the provider; test a plan";
    return {};
  }

  [[nodiscard]] Unfit missing(std::string_view name) const {
    SimilarNames similar(name);
    std::string below;
    for (const SchemaItem other : body_of(type).attributes()) {
      similar.consider(other.name());
      if (below.empty() && other[name]) below = joined({other.name(), ".", name});
    }
    std::string meant = below.empty() ? std::string(similar.best()) : below;
    if (meant.empty() && row != nullptr) meant = grammar::nearest_name(*row, name);
    if (is_sequence(type) && name.find_first_not_of("0123456789") == std::string_view::npos)
      meant = joined({path, "[", name, "]"});
    return {joined({this->name(), " has no \"", name, "\""}), std::move(meant)};
  }
};

}  // namespace tfpp::detail
