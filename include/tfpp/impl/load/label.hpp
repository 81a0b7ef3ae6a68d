// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/name_check.hpp>
#include <tfpp/impl/load/reporter.hpp>
#include <tfpp/impl/load/summaries.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// A block label that has been read. In JSON, one label can apply to many blocks.
class LoadedLabel {
 public:
  /// Stores a label. Copies it unless `is_stable` says that `text` outlives this object.
  void assign(std::string_view text, bool is_stable, TokenIndex token) {
    if (is_stable) {
      view_ = text;
      copy_.clear();
    } else {
      view_ = {};
      copy_ = text;
    }
    token_ = token;
    is_known_valid_ = false;
  }

  [[nodiscard]] std::string_view text() const noexcept {
    return copy_.empty() ? view_ : std::string_view(copy_);
  }
  [[nodiscard]] TokenIndex token() const noexcept { return token_; }

  /// Validates this label as label number `index` of `row`. A valid label is checked only once.
  void check(const grammar::BlockType& row, std::size_t index, const LoadContext& context,
             LoadReporter& reporter) {
    if (is_known_valid_) return;
    const grammar::Label& label = row.labels[index];
    const std::string_view name = text();
    if (!is_valid_name(label.kind, name)) {
      reporter.add({rules::invalid_name, label_summary(row, index),
                    invalid_name_text(label.kind, name) + '.'},
                   token_);
    } else if (grammar::is_rejected(label, name, context.target_or_default())) {
      reporter.add({rules::reserved_name, reserved_label_summary(row, index, name),
                    joined({"Terraform reserves the name \"", name, "\" here."})},
                   token_);
    } else {
      is_known_valid_ = true;
    }
  }

 private:
  std::string_view view_{};
  std::string copy_{};
  TokenIndex token_ = no_token;
  bool is_known_valid_ = false;
};

}  // namespace tfpp::detail
