// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/value_view.hpp>

#include <cstddef>

namespace tfpp::detail {

/// A value for variables, whose structs must not lose an optional that the program has emptied.
template <class View>
struct ForVariables {
  const View& value;
  /// 1 if each member of `value` sets a variable, and 0 if all of it sets one.
  std::size_t depth = 0;
  friend void emit_value(ValueSink& sink, const ForVariables& given) {
    Access::expect_variables(sink, given.depth);
    emit_view(sink, given.value);
  }
};

}  // namespace tfpp::detail
