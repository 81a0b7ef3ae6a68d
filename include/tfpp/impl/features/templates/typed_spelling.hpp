// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/call.hpp>
#include <tfpp/api/document/expr/operators.hpp>
#include <tfpp/impl/features/edit/marked_keys.hpp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Spells a value so that it has the type that a variable would give it: `[1]` as a `set(string)`
/// is `toset(["1"])`. The value must be convertible. Members keep their order.
class TypedSpelling {
 public:
  /// @param fallback what replaces null, if anything does
  explicit TypedSpelling(EvaluatedType type, const TypeDefaults* defaults = nullptr,
                         const EvaluatedValue* fallback = nullptr)
      : type_(std::move(type)), defaults_(defaults), fallback_(fallback) {}

  /// @param is_exact false if a tuple will do for a list, an object for a map, and any null
  [[nodiscard]] Value of(const ValueReader& given, bool is_exact) const {
    if (given.is_null()) return of_null(is_exact);
    bool is_computed = given.is_expr();
    for (const ObjectMember& member : if_literal(given).members())
      is_computed = is_computed || !constant_name(member);
    if (is_computed) return of_expression(given.as_expr());
    if (type_.is_dynamic() || (given.is_string() && type_.is(EvaluatedKind::string)))
      return given.to_value();
    if (type_.is_primitive()) {
      EvaluationHooks nothing;
      const EvaluatedValue value = convert(evaluate_value(given, nothing).value, type_).value;
      return value.is_known() ? untyped(value) : cast(given);
    }
    if (is_exact && if_literal(given).empty() && type_.is_collection() &&
        !type_.element().is_dynamic())
      return like_sample(given);
    const bool needs_type = is_exact || type_.is(EvaluatedKind::set);
    const Parts parts = parts_of(given, needs_type);
    return needs_type ? cast(parts) : Value(parts);
  }

  /// @param known is wholly known
  [[nodiscard]] Value of(const EvaluatedValue& known, bool is_exact) const {
    const Value value = untyped(known);
    return of(ValueReader(node_of(value), {}), is_exact);
  }

  /// Spells a wholly known value without its type.
  static Value untyped(const EvaluatedValue& value) {
    if (value.is_null()) return nullptr;
    if (!value.is_known()) fail({"cannot compute a default in a variable's declaration"});
    if (value.kind() == EvaluatedKind::boolean) return value.as_bool();
    if (value.kind() == EvaluatedKind::string) return value.as_string();
    if (value.kind() == EvaluatedKind::number) return tfpp::number(value.as_number().text());
    Parts parts{value.type().is_sequence()};
    for (std::size_t i = 0; i < value.size(); ++i)
      parts.named.emplace_back(parts.is_list ? "" : value.key(i), untyped(value.elements()[i]));
    return parts;
  }

  /// Returns the spelling of the element or attribute `i` of the type.
  [[nodiscard]] TypedSpelling part(std::size_t i) const {
    TypedSpelling inner(part_type(i));
    inner.types_nulls_ = types_nulls_;
    if (defaults_ == nullptr) return inner;
    inner.defaults_ = defaults_->find(!type_.is_collection(), part_name(i));
    const auto found = defaults_->values.find(part_name(i));
    if (found != defaults_->values.end()) inner.fallback_ = &found->second;
    return inner;
  }

  /// Returns a copy that also gives the nulls and empty collections in the value of an expression
  /// their types. Without those, Terraform may find no common type for a collection's elements.
  [[nodiscard]] TypedSpelling with_typed_nulls() const {
    TypedSpelling copy = *this;
    copy.types_nulls_ = true;
    return copy;
  }

  [[nodiscard]] const EvaluatedType& type() const noexcept { return type_; }
  [[nodiscard]] const TypeDefaults* defaults() const noexcept { return defaults_; }
  [[nodiscard]] const EvaluatedValue* fallback() const noexcept { return fallback_; }

  /// Returns `tostring`, `toset` or the like, for a primitive type or a collection.
  [[nodiscard]] std::string function() const {
    const std::string name = type_.name();
    return "to" + name.substr(0, name.find(' '));
  }

  /// Returns a short value that has the whole type.
  [[nodiscard]] Value sample() const {
    if (type_.is(EvaluatedKind::string)) return "";
    if (type_.is_primitive() || type_.is_dynamic()) return cast(nullptr);
    Parts parts{type_.is_sequence()};
    for (std::size_t i = 0; i < part_count(); ++i)
      parts.named.emplace_back(part_name(i), part(i).sample());
    return cast(parts);
  }

 private:
  /// A list, whose names are ignored, or an object.
  struct Parts {
    bool is_list;
    std::vector<std::pair<std::string, Value>> named{};

    friend void emit_value(ValueSink& sink, const Parts& parts) {
      if (parts.is_list) {
        sink.begin_list();
        for (const auto& element : parts.named) emit_value(sink, Stored{node_of(element.second)});
        return sink.end_list();
      }
      sink.begin_object();
      for (const auto& [name, value] : parts.named) {
        sink.key(name, false);
        emit_value(sink, Stored{node_of(value)});
      }
      sink.end_object();
    }
  };

  /// A collection has one part: its element.
  [[nodiscard]] std::size_t part_count() const {
    return type_.is_collection() ? 1 : type_.elements().size() + type_.attributes().size();
  }

  [[nodiscard]] std::string part_name(std::size_t i) const {
    return type_.is(EvaluatedKind::object) ? type_.attributes()[i].name : std::to_string(i);
  }

  [[nodiscard]] const EvaluatedType& part_type(std::size_t i) const {
    if (type_.is_collection()) return type_.element();
    if (type_.is_sequence()) return type_.elements()[i];
    return type_.attributes()[i].type;
  }

  /// Returns the part for a member, or `part_count()`. The names in a type are normalized.
  [[nodiscard]] std::size_t find_part(std::string_view name) const {
    if (type_.is_collection()) return 0;
    return type_.find(EvaluatedValue::string(name).as_string());
  }

  [[nodiscard]] Parts parts_of(const ValueReader& given, bool is_exact) const {
    Parts parts{given.is_list()};
    for (const ValueReader element : if_literal(given))
      parts.named.emplace_back("", part(parts.named.size()).of(element, is_exact));
    std::vector<bool> is_given(part_count());
    for (const ObjectMember& member : if_literal(given).members()) {
      const std::string name(constant_name(member).value_or(""));
      const std::size_t i = find_part(name);
      if (i == part_count()) continue;
      is_given[i] = true;
      parts.named.emplace_back(name, part(i).of(member.value, is_exact));
    }
    for (std::size_t i = 0; i < type_.attributes().size(); ++i)
      if (!is_given[i]) parts.named.emplace_back(part_name(i), part(i).of_null(is_exact));
    return parts;
  }

  [[nodiscard]] Value of_null(bool is_exact) const {
    if (fallback_ != nullptr)
      return TypedSpelling(type_.is_dynamic() ? fallback_->type() : type_, defaults_)
          .of(*fallback_, is_exact);
    if (!is_exact || type_.is_dynamic()) return nullptr;
    return type_.is_primitive() ? cast(nullptr) : like_sample(nullptr);
  }

  [[nodiscard]] Value of_expression(const Expr& e) const {
    EvaluationHooks nothing;
    const EvaluatedValue known = evaluate(syntax(e), e.view().text, nothing).value;
    if (known.is_null()) return of_null(true);
    const bool fits = type_.is_dynamic() || (known.type() == type_ && defaults_ == nullptr);
    // The conditional converts the parts, and gives an empty result its type.
    if (types_nulls_ && !fits && !type_.is_primitive() && !type_.has_dynamic())
      return cond(e == nullptr, of_null(true), parts_of(e));
    Value converted = e;
    if (!fits && !type_.is_primitive()) converted = parts_of(e);
    if (!fits) converted = cast(converted);
    const bool passes_null = fallback_ == nullptr && (fits || type_.is_primitive());
    if (passes_null || known.is_never_null()) return converted;
    return cond(e == nullptr, of_null(fallback_ != nullptr), converted);
  }

  [[nodiscard]] Value parts_of(const Expr& e) const {
    const std::string whole = joined({"(", to_native(e), ")"});
    if (type_.is_collection()) {
      const std::string element = to_native(part(0).of_expression(expr("v")));
      return expr(type_.is_sequence() ? joined({"[for v in ", whole, " : ", element, "]"})
                                      : joined({"{for k, v in ", whole, " : k => ", element, "}"}));
    }
    Parts parts{type_.is_sequence()};
    for (std::size_t i = 0; i < part_count(); ++i) {
      const std::string key = parts.is_list ? part_name(i) : to_native(part_name(i));
      const bool is_optional = !parts.is_list && type_.attributes()[i].is_optional;
      const Expr read = expr(is_optional ? joined({"lookup(", whole, ", ", key, ", null)"})
                                         : joined({whole, "[", key, "]"}));
      parts.named.emplace_back(part_name(i), part(i).of_expression(read));
    }
    return parts;
  }

  /// Calls `tostring`, `toset` or the like, if the type has such a function.
  [[nodiscard]] Value cast(const ValueView& value) const {
    if (!type_.is_primitive() && !type_.is_collection()) return Value(value);
    return call(function(), {&value});
  }

  /// No function gives null or an empty collection its whole type, but a conditional does.
  [[nodiscard]] Value like_sample(const ValueView& empty) const {
    return expr(joined({"true ? ", to_native(empty), " : ", to_native(sample())}));
  }

  EvaluatedType type_;
  const TypeDefaults* defaults_;
  const EvaluatedValue* fallback_;
  bool types_nulls_ = false;
};

}  // namespace tfpp::detail
