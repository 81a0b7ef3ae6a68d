// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/expr.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/text/key_text.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp {

namespace detail {

/// Where a comment stands, relative to its value. The last two are just inside its brackets.
enum class CommentPlace : std::uint8_t { above, after, opening, closing };

struct CommentCode;
class NoSuspects;

/// A comment on its way into a sink. It precedes its value, or the closing bracket.
struct ItemComment {
  std::string_view text;
  CommentPlace place;
  const CommentCode* code;
};

}  // namespace detail

/// Receives a value as a sequence of events. To use your own type as a value, define `emit_value`
/// in its namespace:
///
///     void emit_value(tfpp::ValueSink& sink, const Rule& rule) {
///       sink.begin_object();
///       sink.key("port");
///       sink.value(rule.port);
///       sink.end_object();
///     }
///
///     .set("rule", Rule{443})   // "rule": {"port": 443}
///
/// `emit_value` must emit exactly one value, close every list and object, and follow each key with
/// a value. Otherwise the function that receives the value throws `Error`.
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
class ValueSink {
 public:
  ValueSink(const ValueSink&) = delete;
  ValueSink& operator=(const ValueSink&) = delete;

  /// Emits `null`.
  virtual void null() = 0;
  /// Emits `true` or `false`.
  virtual void boolean(bool value) = 0;
  /// Emits a number. `digits` must be a valid JSON number.
  virtual void number(std::string_view digits) = 0;
  /// Emits the string `value`. If `verbatim` is true, its template markers are not escaped (see
  /// `raw`).
  virtual void text(std::string_view value, bool verbatim) = 0;
  /// Emits an expression for Terraform to evaluate.
  virtual void expression(ExprView value) = 0;
  /// Opens a list. The values up to the matching `end_list` are its elements.
  virtual void begin_list() = 0;
  /// Closes the innermost list.
  virtual void end_list() = 0;
  /// Opens an object. Emit a `key` and a value for each member, and then call `end_object`.
  virtual void begin_object() = 0;
  /// Emits `name` as the key of the next member. `verbatim` is the same as for `text`.
  virtual void key(std::string_view name, bool verbatim) = 0;
  /// Emits a key whose hash and escaping are precomputed, which saves work for a tape.
  virtual void key(const detail::text::KeyText& name) { key(name.view(), false); }
  virtual void key(ExprView name) = 0;
  /// Closes the innermost object.
  virtual void end_object() = 0;
  /// Copies a complete tape node and returns true, if this sink writes to a tape.
  virtual bool stored_node(const char* /*node*/) { return false; }

  void key(std::string_view name) { key(name, false); }
  void key(const char* name) { key(detail::text::c_string(name), false); }
  /// Emits anything that converts to a value.
  void value(const ValueView& value);

 protected:
  ValueSink() = default;
  ~ValueSink() = default;

  /// @cond
  [[nodiscard]] bool finds_suspects() const noexcept { return finds_suspects_; }
  [[nodiscard]] detail::Suspects suspects_in(std::string_view value, bool verbatim) const noexcept {
    return verbatim || !finds_suspects_ ? detail::Suspects{0} : detail::suspects_in(value);
  }
  /// @endcond

 private:
  friend struct detail::Access;
  friend class detail::NoSuspects;
  friend void send_comment(ValueSink& sink, const detail::ItemComment& comment) {
    sink.take_comment(comment);
  }
  /// Says that the members of the objects at this `depth` set variables. At 0, the whole value
  /// does.
  virtual void expect_variables(std::size_t /*depth*/) noexcept {}
  /// Returns whether the value becomes a part of an expression, and so loses its YAML notes.
  [[nodiscard]] virtual bool builds_expression() const noexcept { return false; }
  virtual void take_comment(const detail::ItemComment& /*comment*/) {}

  bool finds_suspects_ = true;
};

namespace detail {

[[noreturn]] inline void fail_repeated_key(std::string_view name) {
  fail({"the object key \"", name, "\" appears twice; keys must be unique"});
}

/// While this lives, the strings that `sink` receives do not become suspect.
class NoSuspects {
 public:
  explicit NoSuspects(ValueSink& sink, bool applies = true) noexcept
      : sink_(sink), before_(sink.finds_suspects_) {
    sink.finds_suspects_ = before_ && !applies;
  }
  NoSuspects(const NoSuspects&) = delete;
  NoSuspects& operator=(const NoSuspects&) = delete;
  ~NoSuspects() { sink_.finds_suspects_ = before_; }

 private:
  ValueSink& sink_;
  bool before_;
};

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
}  // namespace tfpp
