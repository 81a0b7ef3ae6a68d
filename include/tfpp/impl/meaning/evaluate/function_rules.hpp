// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/meaning/evaluate/functions.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Argument checks and result types for the functions that functions.hpp does not implement. Simple
/// results are computed; the others are unknown.
class FunctionRules {
 public:
  using Value = EvaluatedValue;
  using Arguments = std::vector<EvaluatedValue>;

  explicit FunctionRules(EvaluationBudget& budget) noexcept : budget_(budget) {}

  /// @pre The number and types of the arguments match the function's signature. An argument has an
  /// unknown type only if `takes_unknown_type(name)`.
  CallResult call(std::string_view name, const Arguments& arguments) {
    const auto function = find(name);
    return function == nullptr ? CallResult() : (this->*function)(arguments);
  }

  /// Returns true if the function runs even when an argument's type is unknown. Other functions
  /// return an unknown result without checking their remaining arguments.
  static bool takes_unknown_type(std::string_view name) noexcept {
    constexpr std::string_view names[] = {
        "coalesce",     "coalescelist", "ephemeralasnull", "format",      "formatlist",
        "issensitive",  "jsonencode",   "length",          "lookup",      "merge",
        "nonsensitive", "sensitive",    "setintersection", "setsubtract", "setunion",
        "tobool",       "tolist",       "tomap",           "tonumber",    "toset",
        "tostring"};
    return std::binary_search(std::begin(names), std::end(names), name);
  }

 private:
  using Function = CallResult (FunctionRules::*)(const Arguments& arguments);

  static Function find(std::string_view name) noexcept;

  static CallResult fail(std::string message, std::size_t argument = CallProblem::no_argument) {
    return {{}, CallProblem{argument, std::move(message)}};
  }
  static CallResult fail_type(std::string_view expected, const Value& given,
                              std::size_t argument = CallProblem::no_argument) {
    return fail(std::string("expected ").append(expected) + ", but found " +
                    with_article(given.type().name()),
                argument);
  }
  static CallResult unknown(EvaluatedType type = {}) {
    return {Value::unknown(std::move(type)), {}};
  }

  static bool are_known(const Arguments& a) {
    return std::all_of(a.begin(), a.end(), [](const Value& one) { return one.is_known(); });
  }
  static bool have_marks(const Arguments& a) {
    return std::any_of(a.begin(), a.end(),
                       [](const Value& one) { return one.deep_marks() != EvaluatedMarks::none; });
  }
  /// Returns a computed result, without predicting how Terraform propagates marks.
  static CallResult calculated(Value value, const Arguments& a) {
    if (have_marks(a)) return unknown(value.type());
    return {std::move(value), {}};
  }

  /// The common type of several values.
  struct Unified {
    std::optional<EvaluatedType> type{};
    bool is_open = false;
  };
  Unified unify(const Arguments& a, std::vector<EvaluatedType> types) {
    const bool is_settled =
        std::all_of(a.begin(), a.end(), [](const Value& one) { return one.is_wholly_known(); });
    const TypeRules rules(
        budget_, is_settled ? TypeRules::Dynamic::is_null : TypeRules::Dynamic::may_be_anything);
    Unified out{rules.unify(std::move(types)), false};
    out.is_open = rules.is_guess() || budget_.is_exhausted();
    return out;
  }

  static bool is_list(const Value& value) { return value.kind() == EvaluatedKind::list; }
  static bool is_set(const Value& value) { return value.kind() == EvaluatedKind::set; }
  static bool is_map(const Value& value) { return value.kind() == EvaluatedKind::map; }
  static bool is_tuple(const Value& value) { return value.kind() == EvaluatedKind::tuple; }
  static bool is_object(const Value& value) { return value.kind() == EvaluatedKind::object; }

  // ---- one element

  CallResult element(const Arguments& a) {
    const Value& from = a[0];
    if (!is_list(from) && !is_tuple(from)) return fail_type("a list or tuple", from);
    const EvaluatedType type = is_list(from) ? from.type().element() : EvaluatedType();
    const bool is_needed = is_tuple(from) || from.is_known();
    if (!a[1].is_known() || !is_needed) return unknown(type);
    const EvaluatedNumber& index = a[1].as_number();
    if (!index.is_integer()) return fail("the index is a fraction; it must be a whole number");
    const std::size_t size = is_list(from) ? from.size() : from.type().elements().size();
    if (size == 0) return fail("the list is empty, so it has no elements");
    // Some versions allow negative indexes.
    if (index.is_negative() || !index.integer()) return unknown(type);
    const std::size_t at = static_cast<std::size_t>(*index.integer()) % size;
    if (!from.is_known()) return unknown(from.type().elements()[at]);
    return calculated(from.elements()[at], a);
  }

  CallResult lookup(const Arguments& a) {
    const Value& from = a[0];
    const Value& key = a[1];
    if (a.size() > 3)
      return fail(joined(
          {"lookup takes two or three arguments, but there are ", std::to_string(a.size())}));
    if (from.type().is_dynamic()) return unknown();
    if (!is_object(from) && !is_map(from)) return fail_type("a map", from, 0);
    if (is_object(from)) {
      if (!key.is_known()) return unknown();
      const std::size_t i = from.type().find(key.as_string());
      const bool is_there = i != from.type().attributes().size();
      if (!is_there && a.size() == 2)
        return fail("the object has no attribute with the given name", 0);
      if (!from.is_known())
        return unknown(is_there ? from.type().attributes()[i].type : a[2].type());
      return calculated(is_there ? from.elements()[i] : a[2], a);
    }
    const EvaluatedType& type = from.type().element();
    Converted otherwise = a.size() == 3 ? convert(a[2], type, budget_) : Converted();
    if (!otherwise.ok()) return fail(otherwise.problem->text(), 2);
    if (!from.is_known() || !key.is_known()) return unknown(type);
    const std::size_t i = from.find(key.as_string());
    if (i != from.size()) return calculated(from.elements()[i], a);
    if (a.size() == 2) return fail("the map has no element with the given key");
    return calculated(std::move(otherwise.value), a);
  }

  CallResult one(const Arguments& a) {
    constexpr std::string_view expected = "a list, set or tuple with at most one element";
    const Value& from = a[0];
    if (!from.type().is_sequence()) return fail_type(expected, from, 0);
    const std::size_t size = is_tuple(from) ? from.type().elements().size() : from.size();
    EvaluatedType type;
    if (!is_tuple(from)) {
      type = from.type().element();
    } else if (size == 1) {
      type = from.type().elements()[0];
    }
    if (size > 1)
      return fail(
          std::string("expected ").append(expected) + ", but this has " + std::to_string(size), 0);
    if (!from.is_known()) return unknown(std::move(type));
    return calculated(size == 0 ? Value::null(std::move(type)) : from.elements()[0], a);
  }

  CallResult index(const Arguments& a) {
    const Value& from = a[0];
    if (!are_known(a)) return unknown(EvaluatedType::number());
    if (!is_list(from) && !is_tuple(from)) return fail_type("a list or tuple", from);
    if (from.size() == 0) return fail("the list is empty, so it does not contain the value");
    for (std::size_t i = 0; i < from.size(); ++i) {
      if (!budget_.spend(std::min(from.elements()[i].weight(), a[1].weight())))
        return unknown(EvaluatedType::number());
      const std::optional<bool> is_here = equal(from.elements()[i], a[1]);
      if (!is_here) return unknown(EvaluatedType::number());
      if (*is_here) return calculated(Value::count(i), a);
    }
    return fail("the list does not contain the value");
  }

  CallResult coalesce(const Arguments& a) {
    std::vector<EvaluatedType> types;
    for (const Value& one : a) types.push_back(one.type());
    Unified common = unify(a, std::move(types));
    if (common.is_open) return unknown();
    if (a.empty()) return fail("expected at least one argument");
    if (!common.type) return fail("they must all have the same type");
    for (const Value& one : a) {
      Converted candidate = convert(one, *common.type, budget_);
      if (!candidate.ok() || !candidate.value.is_known()) return unknown(*common.type);
      if (candidate.value.is_null()) continue;
      const bool is_empty =
          candidate.value.kind() == EvaluatedKind::string && candidate.value.as_string().empty();
      if (!is_empty) return calculated(std::move(candidate.value), a);
    }
    return fail("all of them are null or empty strings");
  }

  CallResult coalescelist(const Arguments& a) {
    if (a.empty()) return fail("expected at least one argument");
    for (const Value& one : a) {
      if (!one.is_known()) return unknown();
      if (!is_list(one) && !is_tuple(one)) return fail_type("lists or tuples", one);
    }
    for (const Value& one : a) {
      if (!one.is_null() && one.size() > 0) return calculated(one, a);
    }
    return fail("all of them are null or empty");
  }

  // ---- lists

  CallResult flatten(const Arguments& a) {
    if (!a[0].is_wholly_known()) return unknown();
    if (!a[0].type().is_sequence()) return fail_type("a list, set or tuple", a[0]);
    std::vector<Value> all;
    return flatten_into(all, a[0]) ? calculated(Value::tuple(std::move(all)), a) : unknown();
  }
  /// Appends the elements of a wholly known sequence. Fails if it is unordered or too large.
  bool flatten_into(std::vector<Value>& all, const Value& sequence) {
    if (!sequence.has_known_order() || !budget_.spend(sequence.size())) return false;
    for (const Value& one : sequence.elements()) {
      const bool is_nested = !one.is_null() && one.type().is_sequence();
      if (is_nested && !flatten_into(all, one)) return false;
      if (!is_nested) all.push_back(one);
    }
    return all.size() <= Value::max_weight;
  }

  CallResult reverse(const Arguments& a) {
    const Value& from = a[0];
    if (!from.type().is_sequence()) return fail_type("a list or tuple", from, 0);
    EvaluatedType type;
    if (is_tuple(from)) {
      std::vector<EvaluatedType> types = from.type().elements();
      std::reverse(types.begin(), types.end());
      type = EvaluatedType::tuple(std::move(types));
    } else {
      type = EvaluatedType::list(from.type().element());
    }
    if (!from.is_known() || !from.has_known_order()) return unknown(std::move(type));
    std::vector<Value> elements(from.elements().rbegin(), from.elements().rend());
    return calculated(is_tuple(from) ? Value::tuple(std::move(elements))
                                     : Value::list(from.type().element(), std::move(elements)),
                      a);
  }

  CallResult slice(const Arguments& a) {
    const Value& from = a[0];
    if (!is_list(from) && !is_tuple(from)) return fail_type("a list or tuple", from, 0);
    const bool is_size_known = is_tuple(from) || from.is_known();
    const std::size_t size = is_tuple(from) ? from.type().elements().size() : from.size();
    std::optional<std::size_t> ends[2];
    for (std::size_t i = 1; i <= 2; ++i) {
      if (!a[i].is_known()) continue;
      const EvaluatedNumber& number = a[i].as_number();
      if (!number.is_integer()) return fail("this is a fraction; it must be a whole number", i);
      if (number.is_negative()) return fail("it must not be negative", i);
      const auto at = number.integer();
      if (is_size_known && (!at || static_cast<std::size_t>(*at) > size))
        return fail("it is beyond the end of the list", i);
      if (!at) return unknown();
      ends[i - 1] = static_cast<std::size_t>(*at);
    }
    const bool are_ends_known = ends[0] && ends[1];
    if (are_ends_known && *ends[0] > *ends[1]) return fail("it is beyond the end of the slice", 1);
    if (!are_ends_known || !from.is_known()) {
      if (is_list(from)) return unknown(from.type());
      if (!are_ends_known) return unknown();
      const std::vector<EvaluatedType>& types = from.type().elements();
      return unknown(EvaluatedType::tuple({types.begin() + static_cast<std::ptrdiff_t>(*ends[0]),
                                           types.begin() + static_cast<std::ptrdiff_t>(*ends[1])}));
    }
    std::vector<Value> elements(from.elements().begin() + static_cast<std::ptrdiff_t>(*ends[0]),
                                from.elements().begin() + static_cast<std::ptrdiff_t>(*ends[1]));
    return calculated(is_tuple(from) ? Value::tuple(std::move(elements))
                                     : Value::list(from.type().element(), std::move(elements)),
                      a);
  }

  CallResult chunklist(const Arguments& a) {
    const EvaluatedType type = EvaluatedType::list(a[0].type());
    if (!are_known(a)) return unknown(type);
    const EvaluatedNumber& size = a[1].as_number();
    if (!size.is_integer()) return fail("the size is a fraction; it must be a whole number");
    return size.is_negative() ? fail("the size must not be negative") : unknown(type);
  }

  CallResult matchkeys(const Arguments& a) {
    const Unified common = unify(a, {a[1].type(), a[2].type()});
    if (common.is_open) return unknown();
    if (!common.type) return fail("keys and searchset must have the same type");
    if (are_known(a) && a[0].size() != a[1].size())
      return fail("values and keys must have the same length");
    return unknown(a[0].type());
  }

  /// Implements `alltrue` and `anytrue`. Null counts as false.
  CallResult truth_of(const Arguments& a, bool of_all) {
    const Value& list = a[0];
    CallResult open = unknown(EvaluatedType::boolean());
    if (!list.is_known() || !budget_.spend(list.size())) return open;
    bool is_open = false;
    for (const Value& one : list.elements()) {
      is_open = is_open || !one.is_known();
      if (!one.is_known() && of_all) return open;
      if (!one.is_known()) continue;
      const bool truth = !one.is_null() && one.as_bool();
      if (truth != of_all) return calculated(Value::boolean(truth), a);
    }
    return is_open ? open : calculated(Value::boolean(of_all), a);
  }
  CallResult alltrue(const Arguments& a) { return truth_of(a, true); }
  CallResult anytrue(const Arguments& a) { return truth_of(a, false); }

  CallResult same_type(const Arguments& a) { return unknown(a[0].type()); }

  CallResult sum(const Arguments& a) {
    const Value& from = a[0];
    if (!from.is_known()) return unknown(EvaluatedType::number());
    if (!from.type().is_sequence()) return fail_type("a list, set or tuple of numbers", from, 0);
    if (from.size() == 0) return fail("cannot sum an empty collection", 0);
    if (!from.is_wholly_known()) return unknown(EvaluatedType::number());
    for (const Value& one : from.elements()) {
      if (!budget_.spend()) break;
      if (one.is_null() || !convert(one, EvaluatedType::number(), budget_).ok())
        return fail("it must contain only numbers", 0);
    }
    return unknown(EvaluatedType::number());
  }

  CallResult range(const Arguments& a) {
    if (!a.empty() && a.size() <= 3) return {};
    return fail(
        joined({"range takes one to three arguments, but there are ", std::to_string(a.size())}));
  }

  CallResult one_or_more(const Arguments& a) {
    return a.empty() ? fail("expected at least one argument") : CallResult();
  }
  CallResult join(const Arguments& a) {
    return a.size() == 1 && are_known(a) ? fail("expected at least one list") : CallResult();
  }
  CallResult bcrypt(const Arguments& a) {
    return a.size() > 2 && are_known(a) ? fail("bcrypt takes one or two arguments") : CallResult();
  }

  // ---- sets

  CallResult set_operation(const Arguments& a) {
    std::vector<EvaluatedType> elements;
    for (const Value& one : a) {
      if (!is_set(one)) return unknown();
      const bool is_empty = one.is_known() && one.size() == 0 && one.type().element().is_dynamic();
      if (!is_empty) elements.push_back(one.type().element());
    }
    if (elements.empty()) return unknown(EvaluatedType::set({}));
    Unified common = unify(a, std::move(elements));
    if (common.is_open) return unknown();
    if (!common.type) return fail("the elements of the sets have no type in common");
    return unknown(EvaluatedType::set(std::move(*common.type)));
  }

  CallResult setproduct(const Arguments& a) {
    if (a.size() < 2) return fail("expected two or more sets or lists");
    std::vector<EvaluatedType> elements;
    bool are_lists = true;
    for (std::size_t i = 0; i < a.size(); ++i) {
      if (!a[i].type().is_sequence()) return fail_type("a set or list", a[i], i);
      are_lists = are_lists && !is_set(a[i]);
      if (!is_tuple(a[i])) {
        elements.push_back(a[i].type().element());
      } else if (a[i].type().elements().empty()) {
        elements.emplace_back();
      } else {
        Unified common = unify({a[i]}, a[i].type().elements());
        if (common.is_open) return unknown();
        if (!common.type) return fail("its elements have no type in common", i);
        elements.push_back(std::move(*common.type));
      }
    }
    return unknown(EvaluatedType::collection(are_lists ? EvaluatedKind::list : EvaluatedKind::set,
                                             EvaluatedType::tuple(std::move(elements))));
  }

  // ---- maps

  CallResult zipmap(const Arguments& a) {
    const Value& keys = a[0];
    const Value& values = a[1];
    if (!is_list(values) && !is_tuple(values))
      return fail_type("a list or tuple of values", values);
    const auto fail_length = [&](std::size_t size) {
      return fail(joined({"there are ", std::to_string(keys.size()), " keys and ",
                          std::to_string(size), " values; expected the same number of each"}));
    };
    if (is_list(values)) {
      const bool are_counted = keys.is_wholly_known() && values.is_known();
      if (are_counted && keys.size() != values.size()) return fail_length(values.size());
      return unknown(EvaluatedType::map(values.type().element()));
    }
    if (!keys.is_wholly_known()) return unknown();
    const std::vector<EvaluatedType>& types = values.type().elements();
    if (keys.size() != types.size()) return fail_length(types.size());
    std::vector<EvaluatedType::Attribute> attributes;
    // The last duplicate key wins.
    for (std::size_t i = types.size(); i > 0; --i) {
      if (keys.elements()[i - 1].is_null()) return fail("a key is null");
      attributes.push_back({keys.elements()[i - 1].as_string(), types[i - 1], false});
    }
    return unknown(EvaluatedType::object(std::move(attributes)));
  }

  // ---- text

  CallResult parseint(const Arguments& a) {
    if (a[0].kind() != EvaluatedKind::string) return fail_type("a string", a[0], 0);
    if (!are_known(a)) return unknown(EvaluatedType::number());
    const EvaluatedNumber& base = a[1].as_number();
    const std::optional<std::int64_t> number = base.integer();
    if (!base.is_integer() || !number || *number < 2 || *number > 62)
      return fail("expected a whole number from 2 to 62", 1);
    return unknown(EvaluatedType::number());
  }

  CallResult template_variables(const Arguments& a) {
    // Terraform checks the arguments only when both are known.
    if (!are_known(a)) return {};
    if (!is_map(a[1]) && !is_object(a[1])) return fail_type("a map or object", a[1], 1);
    return {};
  }

  EvaluationBudget& budget_;
};

inline FunctionRules::Function FunctionRules::find(std::string_view name) noexcept {
  struct Entry {
    std::string_view name{};
    Function function = nullptr;
  };
  static constexpr Entry entries[] = {
      {"alltrue", &FunctionRules::alltrue},
      {"anytrue", &FunctionRules::anytrue},
      {"bcrypt", &FunctionRules::bcrypt},
      {"chunklist", &FunctionRules::chunklist},
      {"coalesce", &FunctionRules::coalesce},
      {"coalescelist", &FunctionRules::coalescelist},
      {"distinct", &FunctionRules::same_type},
      {"element", &FunctionRules::element},
      {"flatten", &FunctionRules::flatten},
      {"index", &FunctionRules::index},
      {"join", &FunctionRules::join},
      {"lookup", &FunctionRules::lookup},
      {"matchkeys", &FunctionRules::matchkeys},
      {"max", &FunctionRules::one_or_more},
      {"min", &FunctionRules::one_or_more},
      {"one", &FunctionRules::one},
      {"parseint", &FunctionRules::parseint},
      {"range", &FunctionRules::range},
      {"reverse", &FunctionRules::reverse},
      {"setintersection", &FunctionRules::set_operation},
      {"setproduct", &FunctionRules::setproduct},
      {"setsubtract", &FunctionRules::set_operation},
      {"setunion", &FunctionRules::set_operation},
      {"slice", &FunctionRules::slice},
      {"sum", &FunctionRules::sum},
      {"templatefile", &FunctionRules::template_variables},
      {"templatestring", &FunctionRules::template_variables},
      {"zipmap", &FunctionRules::zipmap},
  };
  for (const Entry& entry : entries) {
    if (entry.name == name) return entry.function;
  }
  return nullptr;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
