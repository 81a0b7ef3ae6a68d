// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/fill/render/term.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// What a name stands for.
struct Meaning {
  Term term{};
  /// Whether `term` takes the place of the name. If not, it only says what is known of the name.
  bool replaces_name = false;
  /// See `Term::binder`.
  const void* binder = nullptr;
};

/// The meanings of the names in a template.
class TemplateScope {
 public:
  /// Declares the variables of a loop, or the iterator of a block, for its own lifetime.
  class Iterators {
   public:
    explicit Iterators(TemplateScope& scope) : scope_(scope), size_(scope.iterators_.size()) {}
    Iterators(const Iterators&) = delete;
    Iterators& operator=(const Iterators&) = delete;
    ~Iterators() { scope_.iterators_.resize(size_); }

    /// Adds a name of a loop that is written out.
    void replace(std::string_view name, const Term& term) {
      scope_.iterators_.push_back({name, {term, true}});
    }
    /// Adds a name of a loop that stays.
    void keep(std::string_view name, const EvaluatedValue& value, const void* binder) {
      scope_.iterators_.push_back({name, {{TermForm::reference, value}, false, binder}});
    }

   private:
    TemplateScope& scope_;
    std::size_t size_;
  };

  /// @param steps the work that one argument may take
  /// @param hides_values whether messages must quote no values
  TemplateScope(std::size_t steps, bool hides_values)
      : steps_(steps), hides_values_(hides_values) {}

  /// @param address such as `var.a`, `local.b` or that of a block without instances
  void define(const std::string& address, Meaning meaning) { names_[address] = std::move(meaning); }

  [[nodiscard]] const Meaning* find(const std::string& address) const {
    const auto found = names_.find(address);
    return found == names_.end() ? nullptr : &found->second;
  }

  /// Notes how many instances the values give a block that stays.
  void set_instances(const std::string& address, std::size_t count) { instances_[address] = count; }

  [[nodiscard]] std::optional<std::size_t> instances_of(const std::string& address) const {
    const auto found = instances_.find(address);
    if (found == instances_.end()) return std::nullopt;
    return found->second;
  }

  [[nodiscard]] const Meaning* find_iterator(std::string_view name) const {
    for (std::size_t i = iterators_.size(); i != 0; --i)
      if (iterators_[i - 1].name == name) return &iterators_[i - 1].meaning;
    return nullptr;
  }

  /// Returns whether two iterators share a name, or one has the name of that of the top-level
  /// block.
  [[nodiscard]] bool hides_iterator(std::string_view top_level_name, const void* top_level) const {
    for (const NamedMeaning& iterator : iterators_) {
      if (find_iterator(iterator.name) != &iterator.meaning) return true;
      if (iterator.name == top_level_name && iterator.meaning.binder != top_level) return true;
    }
    return false;
  }

  [[nodiscard]] std::size_t steps() const noexcept { return steps_; }
  [[nodiscard]] bool hides_values() const noexcept { return hides_values_; }

 private:
  struct NamedMeaning {
    std::string_view name;
    Meaning meaning;
  };

  std::size_t steps_;
  bool hides_values_;
  std::unordered_map<std::string, Meaning> names_{};
  std::unordered_map<std::string, std::size_t> instances_{};
  std::vector<NamedMeaning> iterators_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
