// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/language/grammar/provider_habits.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Entries of `ignore_changes` that name the key of a map with a dot, which Terraform skips.
namespace tfpp::detail {

/// Returns the step that is such a key, or 0.
///
/// Without a schema, `tags` and `labels` are taken for maps if they are arguments of the resource
/// or of a nested block, as in `metadata[0].labels`. Elsewhere they may be objects.
inline std::size_t likely_dotted_key(const ReferenceSteps& steps) {
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const bool is_argument = steps.is_name(i) && (i == 0 || steps.is_key(i - 1));
    if (is_argument && names_tags_or_labels(steps[i]) && steps.is_name(i + 1)) return i + 1;
  }
  return 0;
}

/// Says how to write the entry `text`, whose step `key` is such a key.
inline std::string dotted_key_advice(std::string_view text, const ReferenceSteps& steps,
                                     std::size_t key) {
  const std::size_t begin = steps.node().begin_offset();
  const std::string_view map = text.substr(begin, steps.end(key - 1) - begin);
  const std::string_view rest =
      text.substr(steps.end(key), steps.end(steps.size()) - steps.end(key));
  return joined({map, " is a map, so Terraform skips this entry and still plans the change. Write ",
                 map, "[\"", steps[key], "\"]", rest, "."});
}

}  // namespace tfpp::detail
