// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/loaded_value.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/memo_mutex.hpp>
#include <tfpp/impl/load/data/data_parser.hpp>
#include <tfpp/impl/load/data/layered_data.hpp>
#include <tfpp/impl/load/data/open_data.hpp>
#include <tfpp/impl/load/data/setting_lines.hpp>
#include <tfpp/impl/load/data/table_data.hpp>
#include <tfpp/impl/load/data/yaml_data.hpp>

#include <memory>
#include <mutex>
#include <utility>

namespace tfpp::detail {

inline std::unique_ptr<DataText> parsed_data(const Source& source, bool ignores_unknown_keys,
                                             const MemberNames* columns, bool is_struct) {
  const auto open = [&](DataFormat format) {
    return std::make_unique<DataText>(source.name, source.text, format, ignores_unknown_keys);
  };
  const DataFormat format = data_format_of(source.name);
  std::unique_ptr<DataText> file = open(format == DataFormat::yaml ? format : DataFormat::typed);
  if (source.syntax == Syntax::native) {
    DataParser(*file).parse_native();
    return file;
  }
  // JSON is read as JSON under any name.
  DataParser(*file).parse_json();
  if (file->has_value() || format == DataFormat::typed) return file;
  std::unique_ptr<DataText> other = open(format);
  if (!other->check_encoding()) return other;
  if (format == DataFormat::yaml) {
    YamlData(*other).parse(is_struct);
  } else {
    TableData(*other, columns != nullptr ? *columns : MemberNames()).parse();
  }
  const bool is_broken_json = format == DataFormat::table && file->starts_like_json();
  return is_broken_json && !other->has_value() ? std::move(file) : std::move(other);
}

inline void reject_moved_from(std::size_t layers) {
  if (layers == 0)
    fail({"this LoadedValue has been moved from; use the object that it was moved to"});
}

TFPP_INLINE OpenData::OpenData(const Source* layers, std::size_t count, bool ignores_unknown_keys,
                               const MemberNames* columns, bool is_struct, bool is_map) {
  reject_moved_from(count);
  std::vector<std::unique_ptr<DataText>> files(count);
  // A layer of comments alone is an empty object, which changes nothing.
  for (std::size_t i = 0; i < count; ++i)
    files[i] = parsed_data(layers[i], ignores_unknown_keys, columns, is_struct || count > 1);
  data_ = std::make_unique<LayeredData>(std::move(files), is_map).release();
}

TFPP_INLINE OpenData::~OpenData() { delete data_; }  // NOLINT(cppcoreguidelines-owning-memory)

TFPP_INLINE DataFile& OpenData::file() const noexcept { return data_->file(); }

TFPP_INLINE void OpenData::throw_problems() const { data_->throw_problems(); }

TFPP_INLINE SettingPlace find_setting(const std::vector<Source>& layers, const Memo& index,
                                      std::initializer_list<SettingStep> steps) {
  reject_moved_from(layers.size());
  const std::scoped_lock lock(memo_mutex());
  if (index.content.empty()) {
    SettingLines lines;
    for (const Source& layer : layers) {
      const std::unique_ptr<DataText> file =
          parsed_data(layer, /*ignores_unknown_keys=*/true, nullptr, /*is_struct=*/true);
      if (!file->has_value()) file->throw_problems();
      lines.add_layer(*file);
    }
    index.content.ensure<SettingLines>() = std::move(lines);
  }
  SettingLines::Search search(*index.content.get<SettingLines>());
  for (const SettingStep& step : steps)
    step.is_index ? search.enter(step.index) : search.enter(step.key);
  return search.place();
}

}  // namespace tfpp::detail
