// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/base/memo.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What an offline plan was made from. A verdict that shows values searches it for secrets.
struct PlanOrigin {
  /// A file as its user knows it.
  struct Source {
    std::string path{};
    /// The program's version, if it has given one.
    std::optional<Document> built{};
  };
  /// What a block that the plan leaves out may stand for. An unknown key is `[*]`.
  struct Gap {
    std::vector<ResourceChange> objects{};
    /// False if there may be others, because a module cannot be read.
    bool is_whole = true;
  };

  /// The files of the root module and of the modules that it calls.
  std::vector<Document> files{};
  /// The values in the options.
  JsonValue variables{};
  /// In a project, the path of the root.
  std::string root{};
  /// One for each of the modules' files.
  std::vector<Source> sources{};
  /// The range of `files` for the address of each module instance.
  std::map<std::string, std::pair<std::size_t, std::size_t>, std::less<>> modules{};
  /// By the address of the block.
  std::map<std::string, Gap, std::less<>> gaps{};
  /// The result of the search for secrets.
  Memo memo{};
};

}  // namespace tfpp::detail
