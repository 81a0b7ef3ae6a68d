// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/load/reporter.hpp>

#include <string_view>

namespace tfpp::detail {

/// Recognizes Terraform's other JSON formats, such as a state or a plan, by their top-level
/// properties.
class ForeignDocument {
 public:
  /// Records a top-level property that a configuration cannot have.
  void add_unknown(std::string_view name, TokenIndex token) noexcept {
    if (first_unknown_ == no_token) first_unknown_ = token;
    root_members_ |= member_bit(name);
  }

  /// If the format is recognized, replaces the findings about its properties with a single one.
  TFPP_COLD void report(LoadReporter& reporter) const {
    const std::string_view format = description();
    if (format.empty()) return;
    reporter.findings().erase_if([](const LoadProblem& finding) {
      return finding.violates(rules::unknown_property) && finding.block == LoadProblem::no_offset;
    });
    reporter.add({rules::not_a_configuration, joined({"This is ", format, ", not a configuration"}),
                  joined({"The file looks like ", format,
                          " written by Terraform or OpenTofu. Give it a name that does not end in "
                          ".tf.json, and check the configuration that produced it instead."})},
                 first_unknown_);
  }

 private:
  static constexpr std::string_view known_members[] = {
      "format_version", "planned_values",   "resource_changes", "values",     "serial",
      "lineage",        "provider_schemas", "diagnostics",      "prior_state"};

  [[nodiscard]] static constexpr unsigned member_bit(std::string_view name) noexcept {
    unsigned bit = 1;
    for (const std::string_view known : known_members) {
      if (known == name) return bit;
      bit <<= 1U;
    }
    return 0;
  }

  /// Returns a name for the format, or an empty string if it is not recognized.
  [[nodiscard]] std::string_view description() const noexcept {
    const auto has = [&](std::string_view name) { return (root_members_ & member_bit(name)) != 0; };
    if (has("serial") && has("lineage")) return "a state";
    if (has("resource_changes") && has("planned_values")) return "a plan";
    if (!has("format_version")) return {};
    if (has("resource_changes") || has("planned_values") || has("prior_state")) return "a plan";
    if (has("values")) return "a state";
    if (has("provider_schemas")) return "a list of provider schemas";
    return has("diagnostics") ? "a validation report" : std::string_view();
  }

  /// One bit for each of the `known_members` that the file has.
  unsigned root_members_ = 0;
  TokenIndex first_unknown_ = no_token;
};

}  // namespace tfpp::detail
