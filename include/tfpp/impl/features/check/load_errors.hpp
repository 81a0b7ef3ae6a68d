// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/options.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/error.hpp>
#include <tfpp/rules.hpp>

#include <string>
#include <unordered_set>

namespace tfpp::detail {

/// Decides how much of a module can still be checked after load errors.
class LoadErrors {
 public:
  explicit LoadErrors(const Diagnostics& loaded) {
    for (const Diagnostic& one : loaded) {
      if (one.severity != Severity::error) continue;
      if (is_fatal(one)) is_fatal_ = true;
      if (one.address.empty()) may_lack_blocks_ = true;
      blocks_.insert(joined({one.range.file, "\n", one.address}));
    }
  }

  /// Returns whether too little was loaded to check anything.
  [[nodiscard]] bool are_fatal() const noexcept { return is_fatal_; }
  /// Returns whether the loader may have skipped entire blocks.
  [[nodiscard]] bool may_lack_blocks() const noexcept { return may_lack_blocks_; }

  /// Disables the `unused-*` rules after load errors, because a skipped part may contain the use.
  [[nodiscard]] CheckOptions adapted(CheckOptions options) const {
    if (!blocks_.empty()) {
      for (const Rule& rule : {rules::unused_data, rules::unused_local, rules::unused_variable})
        options.disabled.emplace_back(rule.id);
    }
    return options;
  }

  /// Drops the diagnostics for blocks that have load errors.
  [[nodiscard]] Diagnostics elsewhere(Diagnostics found) const {
    if (blocks_.empty()) return found;
    Diagnostics out;
    for (const Diagnostic& one : found.with_notes()) {
      if (!blocks_.contains(joined({one.range.file, "\n", one.address}))) out.add(one);
    }
    return out;
  }

 private:
  static bool is_fatal(const Diagnostic& error) noexcept {
    return error.violates(rules::json_limit, rules::json_syntax, rules::native_syntax,
                          rules::not_a_configuration, rules::root_not_object, rules::too_deep,
                          rules::too_many_problems, rules::unreadable_file,
                          rules::unreadable_folder);
  }

  bool is_fatal_ = false;
  bool may_lack_blocks_ = false;
  /// The blocks that have errors, by file and address.
  std::unordered_set<std::string> blocks_{};
};

}  // namespace tfpp::detail
