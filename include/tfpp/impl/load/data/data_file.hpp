// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/impl/load/data/data_scalars.hpp>
#include <tfpp/impl/load/data/tables.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// A parsed settings file, which collects the problems that `StructReader` finds in it. The load
/// layer implements it, so that `structs.hpp` needs no parser.
class DataFile {
 public:
  [[nodiscard]] virtual ValueRef root() const = 0;
  /// Returns an object with the holders of anchors that `root` lacks, or a null cursor.
  [[nodiscard]] virtual ValueRef dropped_keys() const { return {}; }
  /// Reads a scalar again, in a format that leaves its type open. Returns nothing if it stays as it
  /// is.
  /// @throws Error if its meaning is ambiguous.
  [[nodiscard]] virtual std::optional<Value> reread(const ValueReader& scalar,
                                                    ScalarKind wanted) const = 0;
  /// Returns the value in `object` for the member `name` of a struct, or a null cursor. Its key may
  /// have hyphens for underscores. Reports an object that has two such keys.
  [[nodiscard]] virtual ValueRef member(ValueRef object, std::string_view name) = 0;
  /// If `key` is new in a later layer of `object`, returns a similar key of an earlier one, or else
  /// an empty string. Takes linear time.
  [[nodiscard]] virtual std::string earlier_key_like(ValueRef object, ValueRef key) const = 0;
  /// Returns whether further problems would not be shown.
  [[nodiscard]] virtual bool is_full() const = 0;
  /// Records a problem of a value or key. The file adds its line and path.
  /// @param member tells problems with the same words apart, and must outlive this object
  virtual void report(ValueRef node, std::string_view problem, std::string_view member) = 0;
  /// Reports that `object` lacks a required member.
  /// @param optional the `optional_list` of its struct, which is read when the problems are shown,
  ///   or null
  virtual void report_missing(ValueRef object, std::string_view name,
                              const std::string* optional) = 0;
  /// Returns the entries that the messages suggest for the `optional_members` of a struct. A struct
  /// can have only one such list, so all its messages share it.
  std::string& optional_list(MemberNames members) { return optional_lists_[members.first]; }
  /// Reports the keys of `object` that are not among the `members` of its struct.
  virtual void check_keys(ValueRef object, MemberNames members) = 0;
  /// Returns a question if one of `names` is similar to `found`. It does not quote `found`.
  [[nodiscard]] virtual std::string suggestion(MemberNames names, std::string_view found) const = 0;
  /// @throws Error with one line for each different problem, in the order of the text.
  virtual void throw_problems() = 0;

 protected:
  ~DataFile() = default;

 private:
  std::map<const std::string_view*, std::string> optional_lists_{};
};

/// Returns the names that are not empty, separated by commas.
inline std::string list_of_names(MemberNames names) {
  std::string out;
  for (const std::string_view name : names)
    if (!name.empty()) out.append(out.empty() ? "" : ", ").append(name);
  return out;
}

}  // namespace tfpp::detail
