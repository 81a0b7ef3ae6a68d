// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/number.hpp>
#include <tfpp/api/evaluate/type.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/marks.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace tfpp {

namespace detail {
struct OpenParts;
}  // namespace detail

/// The value of an expression: known, null or unknown. It always has a type, which may be dynamic.
///
///     const auto pair = EvaluatedValue::tuple({EvaluatedValue::string("a"), EvaluatedValue()});
///     pair.elements()[0].as_string()   // "a"
///     pair.is_known()                  // true
///     pair.is_wholly_known()           // false
///
/// Copies are cheap, because the contents are shared and immutable. A value that exceeds
/// `max_depth` or `max_weight` becomes unknown, which bounds stack and memory use.
/// @see https://developer.hashicorp.com/terraform/language/expressions/types
class EvaluatedValue {
 public:
  static constexpr std::size_t max_depth = 128;
  static constexpr std::size_t max_weight = 1U << 26U;
  struct Member;

  /// The inclusive range of a number, or of the size of a collection.
  struct Bounds {
    /// The value of `high` if there is no upper bound.
    static constexpr std::size_t unbounded = static_cast<std::size_t>(-1);
    std::size_t low = 0;
    std::size_t high = unbounded;
  };

  /// Creates an unknown value of unknown type.
  EvaluatedValue() noexcept = default;
  /// Creates a value of which only the type is known.
  static EvaluatedValue unknown(EvaluatedType type = {}) {
    return {std::move(type), State::unknown, {}};
  }
  /// Creates an unknown string that is not null and starts with `text`. Like Terraform, it keeps at
  /// most 128 bytes, and drops a last letter, which could combine with what follows.
  ///
  ///     EvaluatedValue::starting_with("arn:aws").known_prefix()  // "arn:aw"
  static EvaluatedValue starting_with(std::string_view text);
  /// Creates a null of the given type.
  static EvaluatedValue null(EvaluatedType type = {}) { return {std::move(type), State::null, {}}; }
  /// Creates a known bool.
  static EvaluatedValue boolean(bool value) {
    return {EvaluatedType::boolean(), State::known, value};
  }
  /// Creates a known number.
  static EvaluatedValue number(EvaluatedNumber value) {
    return {EvaluatedType::number(), State::known, value};
  }
  /// Creates a number from a size or an index.
  static EvaluatedValue count(std::size_t value);
  /// Creates a known string.
  /// @param value UTF-8; it is normalized, as Terraform does
  static EvaluatedValue string(std::string_view value);
  /// Creates a tuple. Its elements may have different types.
  static EvaluatedValue tuple(std::vector<EvaluatedValue> elements);
  /// Creates an object. Its members may have different types.
  /// @param members in any order; the last duplicate wins
  static EvaluatedValue object(std::vector<Member> members);
  /// Creates a list of `elements`.
  /// @pre All elements are of the type `element`, in which `any` matches every type.
  static EvaluatedValue list(EvaluatedType element, std::vector<EvaluatedValue> elements);
  /// Creates a map of `members`.
  /// @pre All members are of the type `element`, in which `any` matches every type.
  static EvaluatedValue map(EvaluatedType element, std::vector<Member> members);
  /// Creates a set of `elements`, which have the type `element`, in Terraform's order. Elements
  /// that are not wholly known are all kept, although they may turn out to be equal. The marks of
  /// the elements move to the set. Takes O(n log n) time.
  static EvaluatedValue set(EvaluatedType element, std::vector<EvaluatedValue> elements);

  /// Returns the type, which null and unknown values have too.
  [[nodiscard]] const EvaluatedType& type() const noexcept TFPP_LIFETIMEBOUND { return type_; }
  /// Returns the outermost kind of the type.
  [[nodiscard]] EvaluatedKind kind() const noexcept { return type_.kind(); }
  /// Null counts as known, and so does a list with unknown elements.
  [[nodiscard]] bool is_known() const noexcept { return state_ != State::unknown; }
  /// Returns true if the value is known to be null.
  [[nodiscard]] bool is_null() const noexcept { return state_ == State::null; }
  /// Returns true if the value is known and not null.
  [[nodiscard]] bool has_content() const noexcept { return state_ == State::known; }
  /// Returns true if neither the value nor any part of it is unknown.
  [[nodiscard]] bool is_wholly_known() const noexcept;
  /// Returns false if the type of the value or of a part depends on an unknown value.
  [[nodiscard]] bool has_known_type() const noexcept;

  /// Returns true if the value is certainly not null, even if it is unknown.
  [[nodiscard]] bool is_never_null() const noexcept { return has_content() || is_never_null_; }
  /// Returns a copy that is certainly not null. Only an unknown value of a known kind changes.
  ///
  ///     equal(EvaluatedValue::unknown(EvaluatedType::string()).never_null(),
  ///           EvaluatedValue::null())  // holds false
  [[nodiscard]] EvaluatedValue never_null() const;
  /// Returns the text that a string certainly starts with; empty for other values.
  [[nodiscard]] std::string_view known_prefix() const noexcept;
  /// Returns the range of a number, or of the size of a collection, tuple or object. Returns
  /// nothing for other values, and for a number that may be negative or is a known fraction.
  [[nodiscard]] std::optional<Bounds> bounds() const;
  /// Returns a copy of an unknown number or collection that is within `range`. The copy is known if
  /// that leaves no choice. Other values do not change, and bounds above 65,534 are weakened.
  [[nodiscard]] EvaluatedValue within(Bounds range) const;

  /// Returns the content of a bool.
  /// @pre `has_content()`, and the type is a boolean.
  [[nodiscard]] bool as_bool() const;
  /// Returns the content of a number.
  /// @pre `has_content()`, and the type is a number.
  [[nodiscard]] const EvaluatedNumber& as_number() const TFPP_LIFETIMEBOUND;
  /// Returns the content of a string, as normalized UTF-8.
  /// @pre `has_content()`, and the type is a string.
  [[nodiscard]] const std::string& as_string() const;

  /// Returns the number of elements or members; 0 for other values. A set that is not wholly known
  /// may turn out smaller.
  [[nodiscard]] std::size_t size() const noexcept { return elements().size(); }
  /// Returns the elements of a sequence, or the values of a map or object sorted by key.
  [[nodiscard]] const std::vector<EvaluatedValue>& elements() const noexcept;
  /// Returns the key of `elements()[index]`.
  /// @pre The value is a map or object, and `index < size()`.
  [[nodiscard]] const std::string& key(std::size_t index) const noexcept;
  /// Returns the index of a member in `elements()`, or `size()` if it is missing.
  [[nodiscard]] std::size_t find(std::string_view key) const;
  /// Returns false if the value is unknown, or is a set whose elements may turn out to be equal.
  [[nodiscard]] bool has_known_size() const noexcept {
    return is_known() && (kind() != EvaluatedKind::set || size() < 2 || is_wholly_known());
  }
  /// Returns true if `elements()` is in Terraform's iteration order. It is false only for a set of
  /// non-scalars whose order depends on a rare character or on the rounding of a long fraction.
  [[nodiscard]] bool has_known_order() const noexcept;

  /// Returns the size of the value as a tree.
  [[nodiscard]] std::size_t weight() const noexcept { return type_.weight() + own_weight(); }
  /// Returns the number of nesting levels, which `max_depth` limits.
  [[nodiscard]] std::size_t depth() const noexcept;

 private:
  friend struct detail::Access;
  friend struct detail::OpenParts;
  enum class Content : std::uint8_t { text_parts, json, elements };
  enum class State : std::uint8_t { unknown, null, known };
  struct Items;
  struct PartialText;
  static constexpr std::uint16_t no_bound = 0xFFFF;
  using Data =
      std::variant<std::monostate, bool, EvaluatedNumber, std::shared_ptr<const std::string>,
                   std::shared_ptr<const Items>, std::shared_ptr<const PartialText>>;

  /// Returns false for a tuple or object that Terraform may have converted to a
  /// collection.
  [[nodiscard]] bool has_known_kind() const noexcept { return !has_open_kind_; }
  /// Returns a copy for which `has_known_kind` is false.
  [[nodiscard]] EvaluatedValue with_open_kind() const;
  /// Returns the number by which a plan finds why this value is unknown, or 0.
  [[nodiscard]] std::uint32_t origin() const noexcept { return origin_; }
  /// Sets that number, unless the value is known.
  void set_origin(std::uint32_t origin) noexcept { origin_ = is_known() ? 0 : origin; }
  /// Returns what an unknown string is the JSON text of, or null.
  [[nodiscard]] const EvaluatedValue* json_content() const noexcept TFPP_LIFETIMEBOUND;
  /// Returns a copy of an unknown string with that content, unless it is very large.
  [[nodiscard]] EvaluatedValue with_json_content(const EvaluatedValue& content) const;
  /// Returns a tuple with the parts of an unknown string, or null. Known strings and
  /// unknown values take turns, and the first and the last are known.
  [[nodiscard]] const EvaluatedValue* text_parts() const noexcept TFPP_LIFETIMEBOUND;
  /// Returns a copy of an unknown string with those parts, unless they are very large.
  [[nodiscard]] EvaluatedValue with_text_parts(const EvaluatedValue& parts) const;
  /// Returns the `json_content` or the `text_parts`, or null.
  [[nodiscard]] const EvaluatedValue* known_content() const noexcept TFPP_LIFETIMEBOUND;
  /// Returns true for an unknown attribute that its resource does not set, and for
  /// unchanged copies of it.
  [[nodiscard]] bool is_left_to_provider() const noexcept { return is_left_to_provider_; }
  /// Marks such an attribute.
  void leave_to_provider() noexcept { is_left_to_provider_ = !is_known(); }
  /// Returns the marks of the value itself. For those of its parts too, use `deep_marks`.
  [[nodiscard]] detail::EvaluatedMarks marks() const noexcept { return marks_; }
  /// Returns the marks of the value and all its parts.
  [[nodiscard]] detail::EvaluatedMarks deep_marks() const noexcept;
  /// Returns a copy that has `marks` in addition to its own.
  [[nodiscard]] EvaluatedValue with_marks(detail::EvaluatedMarks marks) const;
  /// Returns a copy without its top-level marks.
  [[nodiscard]] EvaluatedValue unmarked() const;
  /// Returns a copy in which no part has marks.
  [[nodiscard]] EvaluatedValue deeply_unmarked() const;

  EvaluatedValue(EvaluatedType type, State state, Data data)
      : type_(std::move(type)), state_(state), data_(std::move(data)) {}
  static EvaluatedValue with_items(EvaluatedType type, Items items);

  [[nodiscard]] const Items& items() const noexcept;
  [[nodiscard]] std::size_t own_weight() const noexcept;
  [[nodiscard]] EvaluatedValue settled() const;
  [[nodiscard]] EvaluatedValue with_content(const EvaluatedValue& content, Content kind) const;
  /// Returns the content of this kind, or of any kind, or null.
  [[nodiscard]] const EvaluatedValue* content(std::optional<Content> kind = {}) const noexcept;

  EvaluatedType type_{};
  State state_ = State::unknown;
  detail::EvaluatedMarks marks_ = detail::EvaluatedMarks::none;
  bool has_open_kind_ = false;
  bool is_left_to_provider_ = false;
  bool has_open_place_ = false;
  // What Terraform knows about an unknown value. The prefix of a string is in `data_`.
  bool is_never_null_ = false;
  std::uint16_t low_ = no_bound;
  std::uint16_t high_ = no_bound;
  std::uint32_t origin_ = 0;
  Data data_{};
};

/// A member of a map or object.
struct EvaluatedValue::Member {
  std::string name{};
  EvaluatedValue value{};
};

/// The contents of a collection, tuple or object, which copies share.
struct EvaluatedValue::Items {
  std::vector<EvaluatedValue> values{};
  /// Used only by maps.
  std::vector<std::string> keys{};
  bool is_wholly_known = true;
  detail::EvaluatedMarks marks = detail::EvaluatedMarks::none;
  bool has_known_type = true;
  bool has_known_order = true;
  std::size_t weight = 1;
  std::size_t depth = 1;
};

/// What is known about an unknown string or list, beyond what Terraform knows.
struct EvaluatedValue::PartialText {
  std::string prefix{};
  EvaluatedValue content{};
  Content kind = Content::text_parts;
};

/// Evaluates `a == b` as Terraform does. Any two nulls are equal; other values of different types
/// are not. Returns nothing if the result depends on an unknown value. Takes linear time.
///
///     equal(EvaluatedValue::count(1), EvaluatedValue::string("1"))  // holds false
std::optional<bool> equal(const EvaluatedValue& a, const EvaluatedValue& b);

namespace detail {

inline EvaluatedMarks marks_of(const EvaluatedValue& value) noexcept {
  return Access::marks(value);
}
inline EvaluatedMarks deep_marks_of(const EvaluatedValue& value) noexcept {
  return Access::deep_marks(value);
}
inline EvaluatedValue with_marks(const EvaluatedValue& value, EvaluatedMarks marks) {
  return Access::with_marks(value, marks);
}
inline EvaluatedValue unmarked(const EvaluatedValue& value) { return Access::unmarked(value); }
inline EvaluatedValue deeply_unmarked(const EvaluatedValue& value) {
  return Access::deeply_unmarked(value);
}

/// What only guards see of unknown lists.
struct OpenParts {
  /// Returns a tuple of the elements that an unknown list certainly has, or null.
  static const EvaluatedValue* elements_of(const EvaluatedValue& list) noexcept {
    return list.content(EvaluatedValue::Content::elements);
  }
  static EvaluatedValue with_elements(const EvaluatedValue& list,
                                      std::vector<EvaluatedValue> some) {
    if (some.empty()) return list;
    return list.with_content(EvaluatedValue::tuple(std::move(some)),
                             EvaluatedValue::Content::elements);
  }
  /// Returns whether an unknown element may end up at another index of its list, or merge with
  /// another, because it comes from a set.
  static bool has_open_place(const EvaluatedValue& element) noexcept {
    return element.has_open_place_;
  }
  static void open_place(EvaluatedValue& element) noexcept {
    element.has_open_place_ = !element.is_wholly_known();
  }
};

/// Returns a negative number if the bounds of two numbers show that `a < b`, a positive one if they
/// show that `a > b`, and 0 otherwise.
int compare_bounds(const EvaluatedValue& a, const EvaluatedValue& b);

/// Whether 0 and -0 count as equal. They do, except as elements of a set.
enum class Zeros : bool { are_equal, differ };

/// Returns for each value the index of the first one that is certainly equal to it. Takes
/// O(n log n) time.
/// @pre The values have one type.
std::vector<std::size_t> first_equals(const std::vector<EvaluatedValue>& values, Zeros zeros);

}  // namespace detail

inline const std::vector<EvaluatedValue>& EvaluatedValue::elements() const noexcept {
  return items().values;
}

inline const std::string& EvaluatedValue::key(std::size_t index) const noexcept {
  return kind() == EvaluatedKind::map ? items().keys[index] : type_.attributes()[index].name;
}

inline detail::EvaluatedMarks EvaluatedValue::deep_marks() const noexcept {
  return marks_ | items().marks;
}

inline bool EvaluatedValue::has_known_order() const noexcept { return items().has_known_order; }

inline bool EvaluatedValue::has_known_type() const noexcept {
  return is_known() ? !has_open_kind_ && items().has_known_type : !type_.has_dynamic();
}

inline bool EvaluatedValue::is_wholly_known() const noexcept {
  return is_known() && items().is_wholly_known;
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/value.ipp>
#endif
