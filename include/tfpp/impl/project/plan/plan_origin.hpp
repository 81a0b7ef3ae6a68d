// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/memo.hpp>
#include <tfpp/load/json_value.hpp>

#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// What an offline plan was made from. A verdict that shows values searches it for secrets.
struct PlanOrigin {
  /// The files of the root module and of the modules that it calls.
  std::vector<Document> files{};
  /// The values in the options.
  JsonValue variables{};
  /// The result of that search.
  Memo memo{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
