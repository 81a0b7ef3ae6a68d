// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/locals.hpp>
#include <tfpp/impl/features/edit/data_source_locals.hpp>
#include <tfpp/impl/features/templates/filled_variables.hpp>

#include <cstddef>
#include <source_location>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// The local values that a result has and its template lacks.
class AddedLocals {
 public:
  /// @param where the location of the values. With one, lint looks for ambiguous references in
  /// them.
  AddedLocals(const Document& model, FilledVariables& variables,
              const std::source_location& where = std::source_location::current())
      : model_(model), where_(where) {
    for (const FilledVariable* const variable : variables.all())
      for (const Reference& used : variable->uses) taken_.insert(used.address.text());
  }

  /// Returns `wish`, with a number if that name is taken. Call `set` for the result.
  std::string reserve(const std::string& wish) {
    while (true) {
      std::string name = wish;
      if (const std::size_t attempt = ++attempts_[wish]; attempt > 1)
        name += "_" + std::to_string(attempt);
      const std::string address = "local." + name;
      if (!model_.find(address) && taken_.insert(address).second) return name;
    }
  }

  void set(const std::string& name, const Value& value) { locals_.set(name, value, where_); }

  /// Like `set`, for a value that edit/data_source_locals.hpp keeps with its data source.
  void set_for_data_source(const std::string& name, const Value& value) {
    set(name, value);
    for_data_sources_.push_back("local." + name);
  }

  /// Returns a reference to `text`, because Terraform's `templatestring` takes nothing else.
  std::string pattern(const Value& text) {
    std::string& name = patterns_[to_native(text)];
    if (name.empty()) {
      name = reserve("pattern");
      set(name, text);
    }
    return "local." + name;
  }

  void add_to(Document& document) const {
    if (attempts_.empty()) return;
    document.add(
        typed_block<Locals>(with_more_notes(locals_, added_local_note, for_data_sources_)));
  }

 private:
  const Document& model_;
  std::source_location where_;
  Locals locals_{std::source_location()};
  std::vector<std::string> for_data_sources_{};
  /// The addresses that are reserved, or that the caller's values refer to.
  std::unordered_set<std::string> taken_{};
  std::unordered_map<std::string, std::size_t> attempts_{};
  /// The name of each pattern, by its text.
  std::unordered_map<std::string, std::string> patterns_{};
};

}  // namespace tfpp::detail
