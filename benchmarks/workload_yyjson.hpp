// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "workload_tree.hpp"

#include <yyjson.h>

#include <concepts>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <string_view>

/// The workload as yyjson's mutable tree. String literals are not copied.
namespace bench {

struct YyjsonNode {
  yyjson_mut_doc* document;
  yyjson_mut_val* value;

  template <class Key, class Value>
  void emplace(const Key& key, const Value& member) {
    yyjson_mut_obj_add(value, make(key), make(member));
  }
  template <class Value>
  void emplace_back(const Value& element) {
    yyjson_mut_arr_append(value, make(element));
  }

 private:
  yyjson_mut_val* make(const YyjsonNode& node) const { return node.value; }
  yyjson_mut_val* make(std::nullptr_t) const { return yyjson_mut_null(document); }
  yyjson_mut_val* make(const char* literal) const { return yyjson_mut_str(document, literal); }
  yyjson_mut_val* make(std::string_view text) const {
    return yyjson_mut_strncpy(document, text.data(), text.size());
  }
  template <std::integral T>
  yyjson_mut_val* make(T number) const {
    if constexpr (std::same_as<T, bool>) return yyjson_mut_bool(document, number);
    return yyjson_mut_int(document, static_cast<std::int64_t>(number));
  }
};

struct YyjsonContainers {
  using Object = YyjsonNode;
  using Array = YyjsonNode;

  Object object(std::size_t) const { return {document, yyjson_mut_obj(document)}; }
  Array array(std::size_t) const { return {document, yyjson_mut_arr(document)}; }

  yyjson_mut_doc* document;
};

/// yyjson's own buffer, so that the text is not copied.
struct YyjsonText {
  std::unique_ptr<char, decltype(&std::free)> data{nullptr, std::free};
  std::size_t size = 0;

  operator std::string_view() const { return {data.get(), size}; }
};

inline YyjsonText workload_yyjson(std::size_t n, Style style) {
  const std::unique_ptr<yyjson_mut_doc, decltype(&yyjson_mut_doc_free)> document(
      yyjson_mut_doc_new(nullptr), yyjson_mut_doc_free);
  yyjson_mut_doc_set_root(document.get(),
                          TreeBuilder(YyjsonContainers{document.get()}).build(n).value);
  const yyjson_write_flag flags =
      style == Style::pretty ? YYJSON_WRITE_PRETTY_TWO_SPACES | YYJSON_WRITE_NEWLINE_AT_END : 0;
  YyjsonText text;
  text.data.reset(yyjson_mut_write(document.get(), flags, &text.size));
  return text;
}

}  // namespace bench
