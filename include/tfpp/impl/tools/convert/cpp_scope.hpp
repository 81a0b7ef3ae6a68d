// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/write/suspect_syntax.hpp>
#include <tfpp/impl/tools/convert/cpp_text.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail::cpp {

/// Returns whether a variable of this name would hide one that the code needs, or draw a warning.
inline bool hides_a_name(const std::string& name) {
  // The library's names, and the global variables of the C library.
  constexpr std::string_view visible =
      "as_is call cond data declared doc entry ephemeral expand expr for_list for_map grouped "
      "local "
      "module "
      "number opentofu raw resource self template_expr terraform tmpl to_expr type var where "
      "daylight environ optarg opterr optind optopt signgam timezone tzname";
  const std::string stem = name.substr(0, name.find_last_not_of("0123456789") + 1);
  return is_reserved(name) || grammar::has_word(visible, name) ||
         grammar::has_word("body it k v", stem);
}

/// The C++ that refers to a block of the module: a variable, or a call such as `var("env")`.
struct CodeObject {
  std::string code{};
  /// Whether it is a block, as opposed to a reference.
  bool is_block = false;
  /// The schema of its typed class, if it has one.
  SchemaItem schema{};
  BlockRef block{};
};

/// The C++ names that the code for one top-level block can use: the program's objects, and the
/// parameters of the enclosing lambdas. It records their uses, because an unused parameter draws a
/// warning and a used name must be captured.
class CodeScope {
 public:
  /// Returns the object for an address, if the module declares it.
  using FindObject = std::function<std::optional<CodeObject>(const std::string&)>;

  /// The iterator of a dynamic block, or a variable of a `for` expression.
  struct Binding {
    std::string name{};
    /// Empty for an iterator that no lambda receives.
    std::string parameter{};
    bool is_iterator = false;
    /// Whether native syntax in a string names it.
    bool is_in_text = false;
  };

  /// @param is_declared must outlive the scope
  /// @param parameters receives the names of iterators; must outlive the scope
  CodeScope(FindObject find, IsTerraform is_declared, NameSet& parameters)
      : find_(std::move(find)), is_declared_(is_declared), parameters_(&parameters) {}

  /// Sets the top-level block that is being translated.
  void enter(BlockRef block) noexcept { block_ = block; }

  /// Returns whether writing might take a string or expression for a mistake, if C++ builds it.
  [[nodiscard]] bool looks_like_mistake(ValueRef value, grammar::Reading reading) const {
    if (!takes_data(reading)) return false;
    // The program may save the document alone or in a project, so both rules count.
    const auto is_meant = [&](const LeadingNames& start) {
      return is_declared_(start) || root_kind(start.names[0]) == AddressKind::local ||
             is_built_in(start) || binding(start.names[0]) != nullptr ||
             root_kind(start.names[0]) == AddressKind::self_ ||
             has_shape_of_reference(start, [](std::string_view /*provider*/) { return true; });
    };
    if (!expression_in_text_of(value, is_meant).empty()) return true;
    if (value.is_text() || !block_) return false;
    bool is_found = false;
    if (const ParsedSyntax parsed = syntax_of(value); parsed.ok()) {
      for_each_node(parsed.tree(), [&](const SyntaxNode& node) {
        is_found = is_found || compares_string_key(node, block_) ||
                   (node.kind() == SyntaxKind::reference && hides_iterator(node.text()));
      });
    }
    return is_found;
  }

  [[nodiscard]] std::optional<CodeObject> object(std::string_view address) {
    std::optional<CodeObject> found = find_(std::string(address));
    if (found && found->code.starts_with(char{object_start})) uses_.push_back(0);
    return found;
  }

  /// Returns the innermost binding of `name`, or null.
  [[nodiscard]] const Binding* binding(std::string_view name) const noexcept {
    for (std::size_t i = bindings_.size(); i-- != 0;)
      if (bindings_[i].name == name) return &bindings_[i];
    return nullptr;
  }
  [[nodiscard]] std::vector<Binding>& bindings() noexcept { return bindings_; }

  /// Returns the code for a binding.
  std::string use(const Binding& own) {
    if (own.parameter.empty()) return called("Iterator", {literal(own.name)});
    uses_.push_back(static_cast<std::size_t>(&own - bindings_.data()) + 1);
    return own.parameter;
  }

  /// Returns the number of uses so far. `forget` drops later ones, whose code is discarded.
  [[nodiscard]] std::size_t mark() const noexcept { return uses_.size(); }
  void forget(std::size_t since) { uses_.resize(since); }

  /// Returns whether the binding at `index` was used after the mark `since`.
  [[nodiscard]] bool is_used(std::size_t index, std::size_t since) const {
    return std::find(after(since), uses_.end(), index + 1) != uses_.end();
  }

  /// Ends a lambda whose parameters are the bindings from `first` on, and returns its captures.
  std::string_view end_lambda(std::size_t first, std::size_t since) {
    std::set<std::size_t> outer(after(since), uses_.cend());
    outer.erase(outer.upper_bound(first), outer.end());
    forget(since);
    uses_.insert(uses_.end(), outer.begin(), outer.end());
    return outer.empty() ? "[]" : "[&]";
  }

  /// Returns a name for an iterator's parameter that hides no other name.
  [[nodiscard]] std::string parameter_for(std::string_view iterator) {
    const std::string name = snake_case(iterator);
    std::string out = hides_a_name(name) ? name + '_' : name;
    for (int number = 2; std::ranges::contains(bindings_, out, &Binding::parameter); ++number)
      out = joined({name, "_", std::to_string(number)});
    parameters_->insert(out);
    return out;
  }

 private:
  [[nodiscard]] bool hides_iterator(std::string_view name) const {
    int count = name == "each" && block_.items().argument("for_each") ? 1 : 0;
    for (const Binding& one : bindings_) count += one.is_iterator && one.name == name ? 1 : 0;
    return count > 1;
  }

  [[nodiscard]] std::vector<std::size_t>::const_iterator after(std::size_t since) const {
    return uses_.begin() + static_cast<std::ptrdiff_t>(since);
  }

  FindObject find_;
  IsTerraform is_declared_;
  BlockRef block_{};
  NameSet* parameters_;
  std::vector<Binding> bindings_{};
  /// 0 for an object, and 1 more than its index for a binding.
  std::vector<std::size_t> uses_{};
};

/// Returns `name` for the first level of nesting, then `name2` and so on.
inline std::string numbered(std::string_view name, std::size_t level) {
  return joined({name, level == 1 ? "" : std::to_string(level)});
}

/// Returns a lambda with one statement.
inline std::string lambda(std::string_view captures, const Pieces& parameters,
                          std::string_view statement) {
  const std::string body =
      char{space_or_break} + std::string(statement) + ';' + char{closing_break};
  return joined({captures, "(", separated(parameters, ", "), ") {", group_of(body), "}"});
}

}  // namespace tfpp::detail::cpp
