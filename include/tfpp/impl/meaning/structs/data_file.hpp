// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A parsed settings file, which collects the problems that `StructReader` finds in it. The load
/// layer implements it, so that `structs.hpp` needs no parser.
class DataFile {
 public:
  using Names = std::vector<std::string_view>;

  [[nodiscard]] virtual ValueRef root() const = 0;
  /// Returns whether further problems would not be shown.
  [[nodiscard]] virtual bool is_full() const = 0;
  /// Records a problem of a value or key. The file adds its line and path.
  virtual void report(ValueRef node, std::string_view problem) = 0;
  /// Reports the keys of `object` that are not among the `members` of its struct.
  virtual void check_keys(ValueRef object, const Names& members) = 0;
  /// Returns the message for when `found` is not in `names`. The message does not quote `found`.
  [[nodiscard]] virtual std::string expected_one_of(const Names& names,
                                                    std::string_view found) const = 0;

 protected:
  ~DataFile() = default;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
