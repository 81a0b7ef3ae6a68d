// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/expr.hpp>
#include <tfpp/text/key_text.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {

/// Receives a value piece by piece. A user-defined type becomes a value through a function found by
/// argument-dependent lookup:
///
///     void emit_value(tfpp::ValueSink& sink, const Rule& rule) {
///       sink.begin_object();
///       sink.key("port");
///       sink.value(rule.port);
///       sink.end_object();
///     }
class ValueSink {
 public:
  ValueSink(const ValueSink&) = delete;
  ValueSink& operator=(const ValueSink&) = delete;

  virtual void null() = 0;
  virtual void boolean(bool value) = 0;
  /// `digits` is a number as JSON writes it.
  virtual void number(std::string_view digits) = 0;
  /// Text; when `verbatim`, template markers in it are live wherever they stand (see `raw`).
  virtual void text(std::string_view value, bool verbatim) = 0;
  virtual void expression(ExprView value) = 0;
  virtual void begin_list() = 0;
  virtual void end_list() = 0;
  virtual void begin_object() = 0;
  virtual void key(std::string_view name, bool verbatim) = 0;
  /// A key of which more is known; a store makes use of it.
  virtual void key(const detail::text::KeyText& name) { key(name.view(), false); }
  virtual void key(ExprView name) = 0;
  virtual void end_object() = 0;
  /// A short cut between a stored value and a store: copies a finished node when this sink is a
  /// store.
  virtual bool stored_node(const char* /*node*/) { return false; }

  void key(std::string_view name) { key(name, false); }
  void key(const char* name) { key(std::string_view(name), false); }
  /// Emits anything that converts to a value.
  inline void value(const ValueView& value);

 protected:
  ValueSink() = default;
  ~ValueSink() = default;
};

namespace detail {

/// A sink that ignores everything; derive from it to handle only some pieces.
class IgnoringSink : public ValueSink {
 public:
  void null() override {}
  void boolean(bool /*value*/) override {}
  void number(std::string_view /*digits*/) override {}
  void text(std::string_view /*value*/, bool /*verbatim*/) override {}
  void expression(ExprView /*value*/) override {}
  void begin_list() override {}
  void end_list() override {}
  void begin_object() override {}
  using ValueSink::key;
  void key(std::string_view /*name*/, bool /*verbatim*/) override {}
  void key(ExprView /*name*/) override {}
  void end_object() override {}

 protected:
  ~IgnoringSink() = default;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
