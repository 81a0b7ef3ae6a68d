// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/empty.hpp>
#include <tfpp/impl/base/glob.hpp>

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The types and names of the blocks of one kind, which a mistaken selector may mean.
class NameIndex {
 public:
  using Names = std::set<std::string, std::less<>>;

  /// @param type Empty for a block that has only a name, such as an output.
  void add(std::string_view type, std::string_view name) {
    by_type_[std::string(type)].emplace(name);
  }

  [[nodiscard]] const std::map<std::string, Names, std::less<>>& by_type() const noexcept {
    return by_type_;
  }

  [[nodiscard]] const Names& names_of(std::string_view type) const {
    const auto found = by_type_.find(type);
    return found == by_type_.end() ? lasting_empty<Names>() : found->second;
  }

  /// Returns the type of a block whose name matches `pattern`, or an empty view. Linear.
  [[nodiscard]] std::string_view type_of(std::string_view pattern) const {
    for (const auto& [type, names] : by_type_)
      for (const std::string& name : names)
        if (!type.empty() && matches_glob(pattern, name)) return type;
    return {};
  }

 private:
  std::map<std::string, Names, std::less<>> by_type_{};
};

}  // namespace tfpp::detail
