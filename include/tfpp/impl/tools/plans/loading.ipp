// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/loading.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/tools/plans/reader.hpp>

#include <utility>

namespace tfpp {

TFPP_INLINE Plan load_plan(const PathText& path) {
  Diagnostics problems;
  const JsonValue json = detail::load_json_object(path, problems);
  return detail::checked_plan(json, path, std::move(problems));
}

TFPP_INLINE Plan parse_plan(std::string_view text) {
  Diagnostics problems;
  const JsonValue json = detail::parse_json_object(text, {}, problems);
  return detail::checked_plan(json, {}, std::move(problems));
}

TFPP_INLINE State load_state(const PathText& path) {
  Diagnostics problems;
  const JsonValue json = detail::load_json_object(path, problems);
  return detail::checked_state(json, path, std::move(problems));
}

TFPP_INLINE State parse_state(std::string_view text) {
  Diagnostics problems;
  const JsonValue json = detail::parse_json_object(text, {}, problems);
  return detail::checked_state(json, {}, std::move(problems));
}

TFPP_INLINE State parse_outputs(std::string_view text) {
  Diagnostics problems;
  const JsonValue json = detail::parse_json_object(text, {}, problems);
  return detail::checked_outputs(json, std::move(problems));
}

}  // namespace tfpp
