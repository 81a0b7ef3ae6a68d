// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape_encoder.hpp>

#include <initializer_list>
#include <string_view>

/// Non-owning adapters that convert to `ValueView`. Each is valid for the duration of one call.
namespace tfpp::detail {

/// Flattens lists: forwards their elements to another sink and drops the brackets.
class FlatSink final : public IgnoringSink {
 public:
  FlatSink(ValueSink& target, void (*check)(std::string_view)) : target_(target), check_(check) {}
  void begin_object() override { throw Error("expected references, not an object"); }
  void null() override { target_.null(); }
  void boolean(bool value) override { target_.boolean(value); }
  void number(std::string_view digits) override { target_.number(digits); }
  void text(std::string_view value, bool is_verbatim) override {
    if (check_ != nullptr && !is_verbatim) check_(value);
    target_.text(value, is_verbatim);
  }
  void expression(ExprView value) override {
    if (check_ != nullptr) check_(value.text);
    target_.expression(value);
  }

 private:
  void take_comment(const ItemComment& comment) override { send_comment(target_, comment); }

  ValueSink& target_;
  void (*check_)(std::string_view);
};

/// A stored list followed by additional elements. Lists among the additions are flattened.
struct ExtendedList {
  /// The existing list, or a null cursor.
  ValueRef before;
  std::initializer_list<ValueView> more;
  /// If not null, validates the text of each added reference and throws to reject it.
  void (*check)(std::string_view);

  friend void emit_value(ValueSink& sink, const ExtendedList& list) {
    sink.begin_list();
    if (list.before)
      for (const ValueRef element : list.before.elements()) emit_value(sink, Stored{element});
    FlatSink flat(sink, list.check);
    for (const ValueView& element : list.more) element.send(flat);
    sink.end_list();
  }
};

}  // namespace tfpp::detail
