// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/budget.hpp>
#include <tfpp/api/evaluate/type.hpp>

#include <cstddef>
#include <optional>
#include <vector>

namespace tfpp::detail {

/// Type conversion and unification, following the go-cty library. If an answer depends on a dynamic
/// type or is too expensive to compute, it is a guess that reports no error.
class TypeRules {
 public:
  /// Whether a dynamic type belongs to a null or to a value that is not known yet.
  enum class Dynamic : bool { is_null, may_be_anything };

  explicit TypeRules(EvaluationBudget& budget, Dynamic dynamic = Dynamic::may_be_anything) noexcept
      : budget_(budget), dynamic_(dynamic) {}

  /// Whether an answer was a guess.
  [[nodiscard]] bool is_guess() const noexcept { return is_guess_; }

  /// Whether values of type `from` may convert to `to`, depending on the value.
  [[nodiscard]] bool converts(const EvaluatedType& from, const EvaluatedType& to) const;

  /// Returns the type that all of these convert to, if there is one.
  [[nodiscard]] std::optional<EvaluatedType> unify(std::vector<EvaluatedType> types) const;

  /// Returns `to` with each dynamic part replaced by the matching part of `from`.
  [[nodiscard]] EvaluatedType replace_dynamic(const EvaluatedType& from,
                                              const EvaluatedType& to) const;

  /// Returns the element type of a collection, or the common type of the parts of a tuple or an
  /// object. If those parts have no common type, the result is the dynamic type.
  [[nodiscard]] EvaluatedType element_of(const EvaluatedType& type) const;

  /// The types of all attributes of these objects.
  static std::vector<EvaluatedType> attribute_types(const std::vector<EvaluatedType>& objects);

 private:
  /// Unifying more distinct types is too expensive, so the result is a guess.
  static constexpr std::size_t max_distinct = 32;
  using Types = std::vector<EvaluatedType>;

  bool guess() const noexcept { return is_guess_ = true; }

  [[nodiscard]] bool object_to_object(const EvaluatedType& from, const EvaluatedType& to) const;

  [[nodiscard]] bool tuple_to_tuple(const EvaluatedType& from, const EvaluatedType& to) const;

  [[nodiscard]] bool tuple_to_sequence(const Types& parts, const EvaluatedType& element) const;

  [[nodiscard]] bool object_to_map(const Types& parts, const EvaluatedType& element) const;

  [[nodiscard]] bool all_convert(const Types& types, const EvaluatedType& to) const;

  [[nodiscard]] std::optional<EvaluatedType> unify_distinct(const Types& types) const;

  /// Unifies a mix of structural and collection types as a collection.
  [[nodiscard]] std::optional<EvaluatedType> unify_as(EvaluatedKind structure, EvaluatedKind kind,
                                                      Types types) const;

  static Types parts_of(const Types& structures);

  [[nodiscard]] std::optional<EvaluatedType> to_collection(EvaluatedKind kind,
                                                           const Types& types) const;

  [[nodiscard]] std::optional<EvaluatedType> unify_objects(const Types& types) const;

  [[nodiscard]] std::optional<EvaluatedType> unify_tuples(const Types& types) const;

  // ---- which type is the most general

  /// Returns a negative number if `a` is more general than `b`, and a positive one if `b` is.
  [[nodiscard]] int compare(const EvaluatedType& a, const EvaluatedType& b) const;

  struct Verdict {
    bool is_first = false;
    bool is_second = false;
    void add(int comparison) noexcept;
    [[nodiscard]] int result() const noexcept { return is_second - is_first; }
  };

  [[nodiscard]] int compare_objects(const EvaluatedType& a, const EvaluatedType& b) const;

  /// Returns the indexes of the types, most general first. Ties keep their order.
  [[nodiscard]] std::vector<std::size_t> by_preference(const Types& types) const;

  EvaluationBudget& budget_;
  Dynamic dynamic_;
  mutable bool is_guess_ = false;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/unify.ipp>
#endif
