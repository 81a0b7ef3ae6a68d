// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/secrets/secret_nodes.hpp>

#include <functional>
#include <map>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// What the messages of a verdict must not show.
struct TestedSecrets : SecretNodes {
  /// For a secret expression, which of its strings and numbers are secret, in source order. They
  /// follow one element for each string that has a password in its text.
  std::map<NodeRef, std::vector<bool>> literals{};
  /// Returns whether a string or number of a plan is a copy of a secret. May be empty.
  std::function<bool(std::string_view)> is_copy{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
