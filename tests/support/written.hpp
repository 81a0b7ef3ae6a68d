// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/write.hpp>

#include <boost/test/tools/assertion_result.hpp>

#include <initializer_list>
#include <source_location>
#include <string>
#include <string_view>

/// Helpers for testing the JSON of blocks and the errors they throw.
namespace tfpp_test {

/// Returns the compact JSON of a document with these blocks, which may be incomplete.
template <class... Blocks>
[[nodiscard]] std::string written(const Blocks&... blocks) {
  tfpp::Document document;
  document.add(blocks...);
  return tfpp::to_json(document, {.layout = tfpp::Layout::compact, .override_file = true});
}

/// The message of the `tfpp::Error` that the call throws.
template <class F>
[[nodiscard]] std::string rejection(const F& call) {
  try {
    static_cast<void>(call());
  } catch (const tfpp::Error& error) {
    return error.what();
  }
  return "(nothing was rejected)";
}

/// Checks that a string contains these parts in order.
[[nodiscard]] inline boost::test_tools::assertion_result says(
    std::string_view text, std::initializer_list<std::string_view> parts) {
  boost::test_tools::assertion_result result(true);
  std::size_t at = 0;
  for (const std::string_view part : parts) {
    at = text.find(part, at);
    if (at != std::string_view::npos) {
      at += part.size();
      continue;
    }
    result = false;
    result.message() << '`' << text << "` does not contain `" << part << "` in the expected order";
    return result;
  }
  return result;
}

/// Checks that the call throws a `tfpp::Error` whose message contains these parts in order.
template <class F>
[[nodiscard]] boost::test_tools::assertion_result rejects(
    const F& call, std::initializer_list<std::string_view> parts) {
  return says(rejection(call), parts);
}

/// Returns the C++ location of a block as messages print it: `body.test.cpp:12`.
[[nodiscard]] inline std::string line_of(const tfpp::detail::BodyStore& block) {
  return tfpp::detail::to_text(block.where());
}

/// Returns the location prefix for the calling file: `body.test.cpp:`.
[[nodiscard]] inline std::string this_file(
    const std::source_location& where = std::source_location::current()) {
  const std::string line = tfpp::detail::to_text(where);
  return line.substr(0, line.find(':') + 1);
}

}  // namespace tfpp_test
