// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <optional>
#include <string_view>

namespace tfpp::detail {

/// Restores the text of YAML's numbers where a type asks for a string. A conversion
/// would turn the version `1.30` into `"1.3"`. It also turns `yes` and `no` into bools where a type
/// asks for one.
class YamlScalars {
 public:
  /// Returns nothing if `value` needs no change. Takes linear time.
  /// @param is_declared false if `type` comes from `value`, and so cannot confirm a number
  static std::optional<Value> restored(ValueRef value, const EvaluatedType& type,
                                       bool is_declared) {
    YamlScalars copy;
    copy.is_declared_ = is_declared;
    copy.append(value, type);
    if (!copy.is_changed_) return std::nullopt;
    return Value(Stored{copy.tape_.cursor<ValueRef>()});
  }

 private:
  static EvaluatedType element_type(const EvaluatedType& type, std::size_t index) {
    if (type.is(EvaluatedKind::number)) return type;
    if (type.is_collection()) return type.element();
    return index < type.elements().size() ? type.elements()[index] : EvaluatedType();
  }

  static EvaluatedType member_type(const EvaluatedType& type, std::string_view name) {
    if (type.is_collection()) return type.element();
    if (!type.is(EvaluatedKind::object))
      return type.is(EvaluatedKind::number) ? type : EvaluatedType();
    // The names in a type are normalized.
    const std::size_t index = type.find(EvaluatedValue::string(name).as_string());
    // The conversion discards any other member, so the spelling of its numbers does not matter.
    return index < type.attributes().size() ? type.attributes()[index].type
                                            : EvaluatedType::number();
  }

  void append(ValueRef value, const EvaluatedType& type) {
    TapeBuilder builder(tape_);
    if (type.is(EvaluatedKind::string) && value.yaml_note() == YamlNote::may_be_string) {
      is_changed_ = true;
      return builder.text(value.yaml_spelling());
    }
    if (is_declared_ && type.is(EvaluatedKind::number) && value.yaml_place() != 0) {
      is_changed_ = true;
      return tape_.append(node_of(Value(number(value.text()))));
    }
    const bool may_be_true = value.yaml_note() == YamlNote::may_be_true;
    if (type.is(EvaluatedKind::boolean) &&
        (may_be_true || value.yaml_note() == YamlNote::may_be_false)) {
      is_changed_ = true;
      return tape_.append(node_of(Value(may_be_true)));
    }
    if (!value.is_compound() || type.is_dynamic()) return tape_.append(value);
    const std::size_t at = builder.open_like(value);
    std::size_t index = 0;
    for (const ValueRef element : value.elements()) append(element, element_type(type, index++));
    for (const auto [key, member] : value.members()) {
      tape_.append(key);
      append(member, member_type(type, key.text()));
    }
    builder.close_value(at);
  }

  Tape tape_{};
  bool is_declared_ = false;
  bool is_changed_ = false;
};

}  // namespace tfpp::detail
