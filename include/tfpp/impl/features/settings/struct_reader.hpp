// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/impl/load/data/tables.hpp>

#include <cstddef>
#include <cstdint>
#include <exception>
#include <initializer_list>
#include <string>
#include <string_view>

namespace tfpp::detail {

class DataFile;
enum class BlankEffect : std::uint8_t;

/// Reads the parts of a value for `read_as`. It throws the first problem with its path. For a
/// `DataFile`, it reports all problems to the file instead, and quotes no values.
class StructReader {
 public:
  using ReadMember = void (*)(StructReader& reader, const ValueReader& value, void* member);
  static constexpr std::size_t any_size = static_cast<std::size_t>(-1);

  /// Follows the rules of a file if `read_own` has passed on `value`, or something around it.
  explicit StructReader(const ValueReader& value);
  explicit StructReader(DataFile& file);
  StructReader(const StructReader&) = delete;
  StructReader& operator=(const StructReader&) = delete;
  ~StructReader();

  /// @pre There is a file.
  [[nodiscard]] ValueReader root() const;
  /// Throws the problems of the file, after `error` has ended the reading of its root.
  [[noreturn]] void fail_root(const std::exception& error) const;

  [[nodiscard]] bool read_bool(const ValueReader& value) const;
  [[nodiscard]] std::string read_string(const ValueReader& value) const;
  [[nodiscard]] Number read_number(const ValueReader& value) const;
  [[nodiscard]] long long read_integer(const ValueReader& value, long long low,
                                       long long high) const;
  [[nodiscard]] unsigned long long read_integer(const ValueReader& value, unsigned long long low,
                                                unsigned long long high) const;
  [[nodiscard]] double read_real(const ValueReader& value, bool is_float) const;
  [[nodiscard]] unsigned long long read_enum(const ValueReader& value,
                                             const Enumerators& all) const;
  /// Lets `read` call a function of the program, perhaps several times.
  void read_own(const ValueReader& value, FunctionRef<void(const ValueReader&)> read) const;
  /// Reads into the object whose `members` these are.
  /// @param initialize computes the defaults anew, from the member with this index on
  void read_struct(const ValueReader& object, const InitialMembers& members,
                   const ReadMember* readers, FunctionRef<void(std::size_t)> initialize);
  void read_list(const ValueReader& list, std::size_t size,
                 FunctionRef<void(const ValueReader&, std::size_t)> add);
  /// @param add takes a key and a value, and returns false if the map has that key already
  void read_map(const ValueReader& object,
                FunctionRef<bool(const ValueReader&, const ValueReader&)> add);

  /// Lets a template find the keys that `whole`, a copy of the root, lacks.
  void keep_dropped_keys(StoredValue& whole) const;

  /// Reports a null that leaves out a struct, if it is likely to be a slip.
  void check_left_out(const ValueReader& value) const;

  /// Returns a reader whose errors name the current path.
  [[nodiscard]] ValueReader placed(const ValueReader& value) const noexcept;
  [[noreturn]] void fail_at(std::initializer_list<std::string_view> problem) const;

 private:
  class Scalar;

  template <class T>
  T integer(const ValueReader& value, T low, T high) const;
  template <class Step>
  void within(Step step, const ValueReader& value, FunctionRef<void()> f);
  void require(ValueKind kind, const ValueReader& value) const;
  /// Throws if `value` belongs to a key without a value.
  void check_blank(const ValueReader& value, BlankEffect effect) const;
  /// Likewise reports that the default of the member `name` would replace `value`.
  void report_blank(const ValueReader& value, std::string_view name) const;
  void report_missing(const ValueReader& object, const InitialMembers& members,
                      std::size_t index) const;

  /// Reports once that `value` is that of a new entry in a map, if its key looks misspelled.
  void report_misspelled_entry(const ValueReader& value) const;

  /// The entry of a map that is being read.
  struct Entry {
    ValueRef map{};
    ValueRef key{};
    ValueRef value{};
  };

  /// The innermost member of a struct that is being read.
  std::string_view member_{};
  mutable Entry entry_{};
  /// Each takes linear time.
  mutable std::size_t searches_left_ = 1000;
  ValuePlace place_;
  ValuePath path_{};
  DataFile* file_ = nullptr;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/settings/struct_reader.ipp>
#endif
