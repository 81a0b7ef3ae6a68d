// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/term.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What a name stands for.
struct NameBinding {
  Term term{};
  /// Whether `term` takes the place of the name. If not, it only says what is known of the name.
  bool replaces_name = false;
  /// See `Term::iterator_owner`.
  const void* iterator_owner = nullptr;
};

/// Binds the variables, local values and iterators of a template to terms.
class RenderScope {
 public:
  /// Declares the variables of a loop, or the iterator of a block, for its own lifetime.
  class Iterators {
   public:
    explicit Iterators(RenderScope& scope) : scope_(scope), size_(scope.iterators_.size()) {}
    Iterators(const Iterators&) = delete;
    Iterators& operator=(const Iterators&) = delete;
    ~Iterators() { scope_.iterators_.resize(size_); }

    /// Binds a variable of an unrolled loop to one element.
    void replace(std::string_view name, const Term& term) {
      scope_.iterators_.push_back({name, {term, true}});
    }
    /// Declares a variable of a loop that is kept in the output.
    void keep(std::string_view name, const EvaluatedValue& value, const void* iterator_owner) {
      scope_.iterators_.push_back({name, {{TermForm::reference, value}, false, iterator_owner}});
    }

   private:
    RenderScope& scope_;
    std::size_t size_;
  };

  /// @param steps the work that one argument may take
  explicit RenderScope(std::size_t steps) : steps_(steps) {}

  /// @param address such as `var.a`, `local.b` or that of a block without instances
  void define(const std::string& address, NameBinding binding) {
    names_[address] = std::move(binding);
  }

  [[nodiscard]] const NameBinding* find(const std::string& address) const {
    const auto found = names_.find(address);
    return found == names_.end() ? nullptr : &found->second;
  }

  /// Notes how many instances the values give a block that is kept.
  void set_instances(const std::string& address, std::size_t count) { instances_[address] = count; }

  [[nodiscard]] std::optional<std::size_t> instances_of(const std::string& address) const {
    const auto found = instances_.find(address);
    if (found == instances_.end()) return std::nullopt;
    return found->second;
  }

  [[nodiscard]] const NameBinding* find_iterator(std::string_view name) const {
    for (std::size_t i = iterators_.size(); i != 0; --i)
      if (iterators_[i - 1].name == name) return &iterators_[i - 1].binding;
    return nullptr;
  }

  /// Returns whether two iterators share a name, or one has the name of that of the top-level
  /// block.
  [[nodiscard]] bool hides_iterator(std::string_view top_level_name, const void* top_level) const {
    for (const IteratorBinding& iterator : iterators_) {
      if (find_iterator(iterator.name) != &iterator.binding) return true;
      if (iterator.name == top_level_name && iterator.binding.iterator_owner != top_level)
        return true;
    }
    return false;
  }

  [[nodiscard]] std::size_t steps() const noexcept { return steps_; }

 private:
  struct IteratorBinding {
    std::string_view name;
    NameBinding binding;
  };

  std::size_t steps_;
  std::unordered_map<std::string, NameBinding> names_{};
  std::unordered_map<std::string, std::size_t> instances_{};
  std::vector<IteratorBinding> iterators_{};
};

}  // namespace tfpp::detail
