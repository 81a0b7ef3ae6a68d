// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/compare/difference_recorder.hpp>
#include <tfpp/impl/compare/secret_reads.hpp>
#include <tfpp/impl/language/credentials/secret_lines.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace tfpp::detail {

TFPP_INLINE void DifferenceRecorder::found(Change change, const Fragment* before,
                                           const Fragment* after) {
  const auto record = [&](std::string old_value, std::string new_value) {
    change.before = std::move(old_value);
    change.after = std::move(new_value);
    found_complete(std::move(change));
  };
  const auto is_secret = [&](const Fragment* one) {
    if (one == nullptr) return false;
    if (one->kind != Fragment::Kind::comments) return secret_.are_in(one->at);
    for (const CommentLines::Line& line : one->comments->lines())
      if (secret_.hides(line)) return true;
    return false;
  };
  const auto json_of = [](const Fragment* one) {
    return one == nullptr ? std::string() : CompactText::of(*one);
  };
  if (!is_secret(before) && !is_secret(after)) {
    std::pair values(json_of(before), json_of(after));
    if (before != nullptr && after != nullptr && before->at.as_value() && after->at.as_value()) {
      const std::uint32_t old_reads = secret_reads_in(before->at.as_value(), secret_);
      const std::uint32_t new_reads = secret_reads_in(after->at.as_value(), secret_);
      if (old_reads != new_reads)
        (old_reads < new_reads ? values.first : values.second) = hidden_text;
    }
    return record(std::move(values.first), std::move(values.second));
  }

  bool has_lines = true;
  const auto text_of = [&](const Fragment* one) {
    if (one == nullptr) return std::string();
    const bool is_text = one->kind == Fragment::Kind::value && !one->at.as_value().is_compound() &&
                         !secret_.is_wholly_secret(one->at);
    const std::string json = is_text ? json_of(one) : "";
    has_lines = has_lines && json.starts_with('"');
    return has_lines ? decode_json_string(json) : std::string();
  };
  const std::pair texts(text_of(before), text_of(after));
  const auto lines = has_lines ? without_secret_lines(texts.first, texts.second,
                                                      {is_secret(before), is_secret(after)})
                               : std::nullopt;
  const auto shown = [&](const Fragment* one, bool is_after) {
    if (one == nullptr) return std::string();
    return lines ? CompactText::quoted(is_after ? lines->second : lines->first)
                 : std::string(hidden_text);
  };
  record(shown(before, false), shown(after, true));
}

}  // namespace tfpp::detail
