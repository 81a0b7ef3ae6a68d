// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/setting_place.hpp>
#include <tfpp/document.hpp>

#include <cstddef>
#include <initializer_list>
#include <vector>

/// The parsers of settings. Only a file that includes both load.hpp and structs.hpp can call them,
/// so the later of the two includes this header.
namespace tfpp::detail {

class DataFile;
class LayeredData;
struct MemberNames;
struct SettingStep;

/// Owns a parsed settings file, or the layers of one.
class OpenData {
 public:
  /// @param layers the first of `count` files, of which later ones win
  /// @param columns the members of a row, if the file may be a table of structs
  /// @param is_struct whether the whole file is read into a struct or an `Object`
  /// @param is_map see `LayeredData`
  /// @throws Error if the syntax is invalid.
  OpenData(const Source* layers, std::size_t count, bool ignores_unknown_keys,
           const MemberNames* columns, bool is_struct, bool is_map);
  OpenData(const OpenData&) = delete;
  OpenData& operator=(const OpenData&) = delete;
  ~OpenData();

  [[nodiscard]] DataFile& file() const noexcept;
  /// @throws Error if any problem has been reported.
  void throw_problems() const;

 private:
  LayeredData* data_;
};

/// @param index keeps what the first search has found out about the `layers`
SettingPlace find_setting(const std::vector<Source>& layers, const Memo& index,
                          std::initializer_list<SettingStep> steps);

template <class... Steps>
struct SettingSearch {
  static constexpr auto find = &find_setting;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/data/open_data.ipp>
#endif
