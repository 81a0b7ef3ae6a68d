// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/language/grammar/type_keywords.hpp>
#include <tfpp/impl/language/syntax/token_stream.hpp>
#include <tfpp/impl/language/syntax/type_default.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Returns whether the node is a bare keyword, such as `string`.
inline bool is_type_word(const SyntaxNode& at) noexcept {
  const SyntaxKind kind = at.kind();
  return !Access::has(at, enclosed) && ((kind == SyntaxKind::reference && at.empty()) ||
                                        kind == SyntaxKind::boolean || kind == SyntaxKind::null);
}
/// Returns whether `root` is a bare `list` or `map`. These mean `list(any)` and `map(any)`, but
/// only at the top level of a type.
inline bool is_legacy_type(const SyntaxNode& root) noexcept {
  const TypeKeyword word = type_keyword(root.text());
  return is_type_word(root) && (word == TypeKeyword::list || word == TypeKeyword::map);
}

/// Checks that an expression is a valid type constraint, and reports errors with Terraform's
/// summaries. Recurses no deeper than the parser did.
/// @see https://github.com/hashicorp/hcl/tree/main/ext/typeexpr
class TypeCheck {
 public:
  /// @param source the source of `tree`, which must have no syntax errors
  TypeCheck(const SyntaxTree& tree, std::string_view source, std::vector<SyntaxProblem>& problems)
      : tree_(tree), source_(source), problems_(problems) {}

  void check() {
    const SyntaxNode root = tree_.root();
    if (!is_legacy_type(root)) type(root);
    sort_and_locate(problems_, source_);
  }

 private:
  static constexpr std::string_view invalid_type = "Invalid type specification";

  void note(const SyntaxNode& at, std::string_view summary, std::string_view detail) {
    if (problems_.size() >= TokenStream::max_problems) return;
    problems_.push_back(
        {at.begin_offset(), 1, 1, at.end_offset() - at.begin_offset(), summary, detail});
  }
  void fail(const SyntaxNode& at, std::string_view detail) { note(at, invalid_type, detail); }

  static bool is_call(const SyntaxNode& at) noexcept {
    return at.kind() == SyntaxKind::call && !Access::has(at, enclosed);
  }

  struct Name {
    std::string_view text{};
    SyntaxIndex node = no_node;
  };

  void type(const SyntaxNode& at) {
    if (is_type_word(at)) return keyword(at);
    if (is_call(at)) return constructor(at);
    fail(at,
         "expected string, number, bool, any, list(...), set(...), map(...), tuple(...) or "
         "object(...), without enclosing quotes or parentheses");
  }

  void keyword(const SyntaxNode& at) {
    const TypeKeyword word = type_keyword(at.text());
    if (is_complete_type(word)) return;
    if (is_collection(word)) {
      fail(at, "a list, set or map needs an element type, as in list(string)");
    } else if (word == TypeKeyword::object) {
      fail(at, "an object needs attribute types, as in object({ name = string })");
    } else if (word == TypeKeyword::tuple) {
      fail(at, "a tuple needs element types, as in tuple([string, number])");
    } else {
      fail(at,
           "unknown type; expected string, number, bool, any, list(...), set(...), map(...), "
           "tuple(...) or object(...)");
    }
  }

  void constructor(const SyntaxNode& at) {
    const TypeKeyword word = type_keyword(at.text());
    if (is_complete_type(word)) return fail(at, "this type takes no arguments");
    if (word == TypeKeyword::optional)
      return fail(at, "optional is allowed only for the attributes of an object type");
    if (!is_collection(word) && word != TypeKeyword::object && word != TypeKeyword::tuple) {
      return fail(at, "unknown type constructor; expected list, set, map, tuple or object");
    }
    if (at.empty()) return fail(at, missing_argument(word));
    SyntaxNode::Iterator argument = at.begin();
    const SyntaxNode inner = *argument;
    if (++argument != at.end()) return fail(*argument, missing_argument(word));
    if (is_collection(word)) {
      type(inner);
    } else if (word == TypeKeyword::tuple) {
      tuple(inner);
    } else {
      object(inner);
    }
  }
  static std::string_view missing_argument(TypeKeyword word) noexcept {
    if (word == TypeKeyword::object) return "object takes one argument: its attributes in braces";
    if (word == TypeKeyword::tuple)
      return "tuple takes one argument: its element types in brackets";
    return "list, set and map take one argument: the element type";
  }

  void tuple(const SyntaxNode& elements) {
    if (elements.kind() != SyntaxKind::tuple || Access::has(elements, enclosed))
      return fail(elements, "expected the element types in brackets, as in tuple([string])");
    for (const SyntaxNode element : elements) type(element);
  }

  void object(const SyntaxNode& attributes) {
    if (attributes.kind() != SyntaxKind::object || Access::has(attributes, enclosed)) {
      return fail(attributes, "expected the attributes in braces, as in object({ name = string })");
    }
    PlainArray<Name> names;
    for (SyntaxNode::Iterator item = attributes.begin(); item != attributes.end(); ++item) {
      const SyntaxNode name = *item;
      const SyntaxNode value = *++item;
      if (!is_bare_name(name)) {
        fail(name, "an attribute name must be an identifier, without quotes or parentheses");
        continue;
      }
      names.push_back({name.text(), name.index()});
      attribute(value);
    }
    sort(names, [](const Name& a, const Name& b) { return a.text < b.text; });
    for (std::size_t i = 1; i < names.size(); ++i) {
      if (names[i].text == names[i - 1].text)
        fail({tree_, names[i].node}, "the object type already has an attribute with this name");
    }
  }
  [[nodiscard]] bool is_bare_name(const SyntaxNode& name) const noexcept {
    return name.kind() == SyntaxKind::text && !Access::has(name, enclosed) &&
           source_.substr(name.begin_offset(), name.text().size()) == name.text();
  }

  void attribute(const SyntaxNode& value) {
    if (!is_optional_call(value) || Access::has(value, enclosed)) return type(value);
    if (value.empty()) {
      return fail(value,
                  "optional takes one or two arguments: the attribute's type and its default");
    }
    const std::size_t before = problems_.size();
    SyntaxNode::Iterator argument = value.begin();
    const SyntaxNode inner = *argument;
    type(inner);
    if (++argument == value.end()) return;
    const SyntaxNode default_value = *argument;
    if (++argument != value.end()) {
      return fail(value,
                  "optional takes one or two arguments: the attribute's type and its default");
    }
    constant(default_value);
    if (problems_.size() != before || DefaultFit(tree_).fits(inner, default_value)) return;
    note(default_value, "Invalid default value for optional attribute",
         "the default does not convert to the type of the attribute");
  }

  // ---- Defaults

  struct Task {
    enum class Job : std::uint8_t { inspect, enter, leave };
    Job job = Job::inspect;
    SyntaxIndex node = no_node;
    std::size_t names = 0;
  };

  /// Checks that a default calls no functions and uses no variables except its own `for` variables.
  void constant(const SyntaxNode& value) {
    PlainArray<Task> tasks(1, {Task::Job::inspect, value.index(), 0});
    PlainArray<Name> names;
    while (!tasks.empty()) {
      const Task task = tasks.back();
      tasks.pop_back();
      const SyntaxNode at(tree_, task.node);
      if (task.job == Task::Job::inspect) {
        inspect(at, tasks, names);
      } else if (task.job == Task::Job::leave) {
        names.truncate(task.names);
      } else {
        for (const SyntaxNode child : at) {
          if (child.kind() == SyntaxKind::name) names.push_back({child.text(), child.index()});
        }
      }
    }
  }

  static bool has_name(const PlainArray<Name>& names, std::string_view text) noexcept {
    for (const Name& name : names) {
      if (name.text == text) return true;
    }
    return false;
  }

  void inspect(const SyntaxNode& at, PlainArray<Task>& tasks, const PlainArray<Name>& names) {
    const SyntaxKind kind = at.kind();
    if (kind == SyntaxKind::call)
      return note(at, "Function calls not allowed",
                  "the default of an optional attribute must be a constant");
    if (kind == SyntaxKind::reference && !has_name(names, at.text())) {
      return note(at, "Variables not allowed",
                  "the default of an optional attribute must be a constant");
    }
    const bool has_names = kind == SyntaxKind::for_tuple || kind == SyntaxKind::for_object ||
                           kind == SyntaxKind::template_for;
    if (!has_names) {
      for (const SyntaxNode child : at) tasks.push_back({Task::Job::inspect, child.index(), 0});
      return;
    }
    // The collection is outside the variables' scope. It is pushed last so that it is visited
    // first.
    SyntaxNode::Iterator child = at.begin();
    while ((*child).kind() == SyntaxKind::name) ++child;
    const SyntaxIndex collection = (*child).index();
    tasks.push_back({Task::Job::leave, at.index(), names.size()});
    while (++child != at.end()) tasks.push_back({Task::Job::inspect, (*child).index(), 0});
    tasks.push_back({Task::Job::enter, at.index(), 0});
    tasks.push_back({Task::Job::inspect, collection, 0});
  }

  const SyntaxTree& tree_;
  std::string_view source_;
  std::vector<SyntaxProblem>& problems_;
};

}  // namespace tfpp::detail
