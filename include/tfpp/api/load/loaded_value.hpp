// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/base/memo.hpp>
#include <tfpp/save.hpp>

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace tfpp {

/// Options for reading a settings file into C++ types.
///
///     load_value("teams.json").as<Settings>({.ignore_unknown_keys = true})
struct StructOptions {
  /// Whether to skip a key that names no member of its struct. By default, it is an error.
  bool ignore_unknown_keys = false;
};

namespace detail {

/// Reads a `T` from a `DataFile`. Defined by structs.hpp.
template <class T>
struct DataTarget;

/// A key or an index in the arguments of `LoadedValue::at`.
struct SettingStep {
  template <class T>
  explicit SettingStep(const T& step) {
    if constexpr (std::is_integral_v<T>) {
      index = static_cast<std::size_t>(step);
      is_index = true;
    } else {
      key = step;
    }
  }

  std::string_view key{};
  std::size_t index = 0;
  bool is_index = false;
};

/// Finds the places of `LoadedValue::at`. Defined by open_data.hpp.
template <class... Steps>
struct SettingSearch;

/// Returns the text that a document was loaded from. Throws `Error` if it could not be read.
const Source& loaded_source(const Document& document, const Diagnostics& diagnostics);

template <class T>
T read_data_as(const Source* layers, std::size_t count, const StructOptions& options) {
  const typename DataTarget<T>::File data(layers, count, options.ignore_unknown_keys,
                                          DataTarget<T>::columns(), DataTarget<T>::is_struct,
                                          DataTarget<T>::is_map);
  T value = DataTarget<T>::read(data.file());
  data.throw_problems();
  return value;
}

}  // namespace detail

/// The contents of a settings file from `load_value`, or of several from `load_layers`.
class LoadedValue {
 public:
  /// @private Keeps the text in `source`.
  explicit LoadedValue(detail::Source source) { layers_.push_back(std::move(source)); }

  /// Converts the file to a struct, container, enum or scalar, in linear time. It needs
  /// `tfpp/structs.hpp`. Strings stay literal, and `options` can allow unknown keys.
  ///
  ///     load_value("teams.json").as<std::vector<Team>>()
  ///
  /// @throws Error with a line for each of up to 100 different problems, such as
  ///   `teams.json:12: teams[1].port: expected a number, but found a string`. Its `diagnostics`
  ///   have the rule `invalid-setting`. It also throws if this object has been moved from.
  template <class T, detail::Included = detail::StructsHeader>
  [[nodiscard]] T as(const StructOptions& options = {}) const {
    return detail::read_data_as<T>(layers_.data(), layers_.size(), options);
  }

  /// Returns the `SettingPlace` of an entry: its files and lines. Each of the `steps` is a key or
  /// an index. The first may be a path such as `teams[1].port`. For an entry that no file has, such
  /// as a member with a default, the lines are those of the nearest entry around it. It needs
  /// `tfpp/structs.hpp`. The first call takes linear time, and later ones logarithmic time.
  ///
  ///     files.at("services", name, "port").lines[0].start.line
  ///
  /// @throws Error if the syntax of a file is invalid, or if this object has been moved from.
  template <detail::Included = detail::StructsHeader, class... Steps>
  [[nodiscard]] auto at(const Steps&... steps) const {
    return detail::SettingSearch<Steps...>::find(layers_, places_, {detail::SettingStep(steps)...});
  }

 private:
  friend struct detail::Access;
  /// Reads the files from `first` to `end`.
  LoadedValue(const PathText* first, const PathText* end);

  std::vector<detail::Source> layers_;
  detail::Memo places_{};
};

/// Reads the settings file at `path`, in UTF-8 or UTF-16. Its name selects the format: native
/// syntax as for `prod.tfvars`, YAML for `.yaml` and `.yml`, a table for `.csv`, `.tsv` and `.txt`,
/// and otherwise JSON, which may have comments and trailing commas. YAML needs `tfpp::functions`.
///
///     const auto settings = load_value("teams.json").as<Settings>();
///
/// @throws Error if the file cannot be read. `LoadedValue::as` reports mistakes in the text.
[[nodiscard]] LoadedValue load_value(const PathText& path);

/// Like `load_value`, for settings that are in memory, such as the body of a request. The `name`
/// selects the format, and is shown in messages.
///
///     const auto request = load_value_text(body, "request.json").as<Request>();
[[nodiscard]] inline LoadedValue load_value_text(std::string_view text,
                                                 std::string_view name = {}) {
  return LoadedValue(
      {.name = std::string(name), .text = std::string(text), .syntax = file_syntax(name)});
}

/// Reads the settings files at `paths` like `load_value`, each in its own format, and merges them
/// in that order. Objects merge at any depth. Any other value, null too, replaces the earlier one.
///
///     const auto settings = load_layers({"base.yaml", "prod.yaml"}).as<Settings>();
///
/// @throws Error if there is no path, or if a file cannot be read. `LoadedValue::as` reports each
///   mistake with the file and line of its layer.
[[nodiscard]] inline LoadedValue load_layers(std::initializer_list<PathText> paths) {
  return detail::Access::make<LoadedValue>(paths.begin(), paths.end());
}
/// Like the overload above, for a range of strings or paths.
template <detail::Range Paths>
  requires std::is_convertible_v<const detail::ElementOf<Paths>&, PathText>
[[nodiscard]] LoadedValue load_layers(const Paths& paths) {
  std::vector<PathText> all;
  for (const auto& path : detail::to_iterate(paths)) all.push_back(path);
  return detail::Access::make<LoadedValue>(all.data(), all.data() + all.size());
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/data/loaded_value.ipp>
#endif

#define TFPP_HAS_LOADED_VALUE
#ifdef TFPP_HAS_STRUCTS
#include <tfpp/impl/load/data/open_data.hpp>
#endif
