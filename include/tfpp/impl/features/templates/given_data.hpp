// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/document/tape/data_keys.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.hpp>
#include <tfpp/impl/load/data/typed_data.hpp>
#include <tfpp/value.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns whether a default is null, `""`, `[]` or `{}`. An object type adds nulls to the last.
/// @param inner the defaults that the type would put into it, or null
inline bool is_empty_default(const EvaluatedValue& value, const TypeDefaults* inner) {
  const auto is_empty = [&](const auto& attribute) {
    return is_empty_default(attribute.second, inner->find(true, attribute.first));
  };
  if (inner != nullptr && !value.is_null() && !std::ranges::all_of(inner->values, is_empty))
    return false;
  if (!value.has_content()) return value.is_null();
  if (value.kind() == EvaluatedKind::string) return value.as_string().empty();
  if (value.kind() == EvaluatedKind::object)
    return std::ranges::all_of(value.elements(), &EvaluatedValue::is_null);
  return !value.type().is_primitive() && value.size() == 0;
}

/// What a variable says about a part of its value.
struct ExpectedData {
  EvaluatedType declared{};
  const TypeDefaults* defaults = nullptr;
  /// The type of the same part of a default. It counts where `declared` is `any`.
  EvaluatedType sample{};
};

/// Copies the value for a variable, and settles what a YAML file or a table has left open: the
/// types of scalars, the keys that hold anchors, and the keys without a value.
class GivenData {
 public:
  /// Takes linear time.
  /// @param drops_unknown_keys whether to leave out the members that an object type lacks
  GivenData(ValueRef value, const ExpectedData& expected, bool drops_unknown_keys)
      : drops_unknown_keys_(drops_unknown_keys) {
    append(value, expected);
  }

  /// Returns a copy of `value` in which the YAML numbers are strings where `type` has strings.
  static Value with_strings(ValueRef value, const EvaluatedType& type) {
    GivenData copy;
    copy.append(value, {.sample = type});
    return copy.value();
  }

  [[nodiscard]] Value value() const { return Stored{tape_.cursor<ValueRef>()}; }
  [[nodiscard]] const std::vector<ConversionProblem>& problems() const noexcept {
    return problems_;
  }

 private:
  GivenData() : is_for_strings_(true) {}

  static EvaluatedType element_of(const EvaluatedType& type, std::size_t index) {
    if (type.is_collection()) return type.element();
    return index < type.elements().size() ? type.elements()[index] : EvaluatedType();
  }

  static const EvaluatedType* member_of(const EvaluatedType& type, const std::string& name) {
    if (type.is_collection()) return &type.element();
    const std::size_t index = type.find(name);
    return index < type.attributes().size() ? &type.attributes()[index].type : nullptr;
  }

  static const TypeDefaults* defaults_in(const ExpectedData& outer, const std::string& name) {
    return outer.defaults == nullptr ? nullptr
                                     : outer.defaults->find(!outer.declared.is_collection(), name);
  }

  void report(std::string problem) {
    if (!problem.empty()) problems_.push_back({std::move(problem), path_});
  }

  void append(ValueRef value, const ExpectedData& expected) {
    if (!value.is_compound()) return append_scalar(value, expected);
    const std::size_t at = TapeBuilder(tape_).open_like(value);
    const std::size_t path_size = path_.size();
    const EvaluatedType shared = value.is_list() && expected.sample.is_sequence()
                                     ? expected.sample.shared_element()
                                     : EvaluatedType();
    std::size_t count = 0;
    for (const ValueRef element : value.elements()) {
      const std::string index = std::to_string(count);
      path_.append("[").append(index).append("]");
      append(element, {element_of(expected.declared, count), defaults_in(expected, index),
                       is_for_strings_ ? element_of(expected.sample, count) : shared});
      path_.resize(path_size);
      ++count;
    }
    for (const MemberRef member : value.members()) {
      path_.append(".").append(member.key.text());
      append_member(member, expected);
      path_.resize(path_size);
    }
    TapeBuilder(tape_).close_value(at);
  }

  void append_scalar(ValueRef scalar, const ExpectedData& expected) {
    // The note on a null must not reach the result.
    if (scalar.is_null()) return TapeBuilder(tape_).null();
    const bool is_declared = !expected.declared.is_dynamic();
    const EvaluatedKind wanted = (is_declared ? expected.declared : expected.sample).kind();
    if (is_for_strings_ && (wanted != EvaluatedKind::string || scalar.tag() != Tag::number))
      return tape_.append(scalar);
    try {
      append_typed_scalar(tape_, scalar, wanted, is_declared);
    } catch (const Error& error) {
      report(error.what());
      tape_.append(scalar);
    }
  }

  void append_member(MemberRef member, const ExpectedData& outer) {
    // The names in a type are normalized.
    const std::string name = EvaluatedValue::string(member.key.text()).as_string();
    const EvaluatedType* const declared = member_of(outer.declared, name);
    const bool is_attribute = outer.declared.is(EvaluatedKind::object) && member.key.is_text();
    if (is_attribute && declared == nullptr && skips_unknown(member.key)) return;
    if (is_attribute && is_holder(member.key)) {
      TapeBuilder(tape_).text(member.key.text());
    } else {
      tape_.append(member.key);
    }
    ExpectedData expected{.defaults = defaults_in(outer, name)};
    if (declared != nullptr) expected.declared = *declared;
    if (const EvaluatedValue* const fallback = default_of(outer, name)) {
      expected.sample = fallback->type();
      if (is_blank_key(member.value))
        report(problem_of_blank(is_empty_default(*fallback, expected.defaults)
                                    ? BlankEffect::empty
                                    : BlankEffect::takes_default));
    }
    // A default has types for its own keys only, because a version may follow a ratio.
    if (const EvaluatedType* const sample = member_of(outer.sample, name);
        sample != nullptr && !sample->is_dynamic() &&
        (is_for_strings_ || !outer.sample.is_collection()))
      expected.sample = *sample;
    append(member.value, expected);
  }

  static const EvaluatedValue* default_of(const ExpectedData& object, const std::string& name) {
    if (object.defaults == nullptr) return nullptr;
    const auto found = object.defaults->values.find(name);
    return found == object.defaults->values.end() ? nullptr : &found->second;
  }

  bool skips_unknown(ValueRef key) {
    const KeyFate fate = fate_of(key, KeyTarget::unknown_name);
    if (fate == KeyFate::rejected) report(holder_in_layers(key.text()));
    return fate != KeyFate::ordinary || drops_unknown_keys_ || key.text() == "//";
  }

  Tape tape_{};
  std::string path_{};
  std::vector<ConversionProblem> problems_{};
  bool drops_unknown_keys_ = false;
  bool is_for_strings_ = false;
};

}  // namespace tfpp::detail
