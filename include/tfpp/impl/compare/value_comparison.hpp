// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/body_parts.hpp>
#include <tfpp/impl/compare/canonical_form.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Compares values, and defines the listener interface that all comparisons report to.
namespace tfpp::detail {

/// The part of one document that a listener receives when it was added, removed or changed.
struct Fragment {
  enum class Kind : std::uint8_t { value, block, labeled_block, comments };
  Kind kind{};
  /// The reading, if the fragment is a value.
  grammar::Reading reading{};
  /// The value node or block node.
  NodeRef at{};
  const CommentLines* comments = nullptr;
};

/// A listener that ignores everything, which lets a comparison stop at the first difference.
///
/// In a real listener, each `enter` function extends the current path and returns a mark. Passing
/// that mark to `leave` restores the path.
struct NoListener {
  static constexpr bool listens = false;
  [[nodiscard]] static std::size_t enter(std::string_view /*name*/) noexcept { return 0; }
  [[nodiscard]] static std::size_t enter_key(ValueRef /*key*/) noexcept { return 0; }
  [[nodiscard]] static std::size_t enter_index(std::size_t /*index*/) noexcept { return 0; }
  static void leave(std::size_t /*mark*/) noexcept {}
  static void added(const Fragment& /*fragment*/) noexcept {}
  static void removed(const Fragment& /*fragment*/) noexcept {}
  static void changed(const Fragment& /*before*/, const Fragment& /*after*/) noexcept {}
};

/// Compares values and reports their differences to a listener. Each comparison returns whether the
/// two sides are equal, and reports at least one difference exactly when they are not.
template <class Listener>
class ValueComparison {
 public:
  using Reading = grammar::Reading;

  explicit ValueComparison(Listener& listener) noexcept : listener_(listener) {}

  /// Compares two values. Takes linear time, apart from sorting object members.
  /// @param is_ordered whether the order of a list matters even if `reads_sets(reading)` is true
  bool values(ValueRef a, ValueRef b, Reading reading, bool is_ordered = false) {
    if (a.is_copy_of(b)) return true;
    if constexpr (Listener::listens) {
      if (NoListener silent; listener_.is_opaque(a) || listener_.is_opaque(b)) {
        const bool is_same = ValueComparison<NoListener>(silent).values(a, b, reading, is_ordered);
        if (!is_same) listener_.changed(value(a, reading), value(b, reading));
        return is_same;
      }
    }
    if (a.is_object() && b.is_object() && !orders_generated_blocks(a, b, reading))
      return objects(a, b, reading);
    if (a.is_list() && b.is_list()) {
      if (!reads_sets(reading) || is_ordered) return lists(a, b, element_reading(reading));
      if (are_same_sets(a, b, element_reading(reading))) return true;
    } else if (!a.is_compound() && !b.is_compound()) {
      if (CanonicalForm<>::same_single(a, b, reading)) return true;
    } else if (reading == Reading::provider_requirement
                   ? is_same_requirement(a, b)
                   : a.tag() != b.tag() && CanonicalForm<>::same(a, b, reading)) {
      return true;
    }
    listener_.changed(value(a, reading), value(b, reading));
    return false;
  }

  /// Compares sequences of lengths `a` and `b` by index. If the lengths differ, their common prefix
  /// and suffix are skipped first.
  /// @param same compares two elements silently
  /// @param compare compares two elements and reports their differences
  /// @param added, removed report an element that only one side has
  template <class Same, class Compare, class Added, class Removed>
  bool sequences(std::size_t a, std::size_t b, const Same& same, const Compare& compare,
                 const Added& added, const Removed& removed) {
    if (a == b) {
      bool all_same = true;
      for (std::size_t i = 0; i < a && (all_same || Listener::listens); ++i)
        all_same = compare(i, i) && all_same;
      return all_same;
    }
    if constexpr (Listener::listens) {
      std::size_t start = 0;
      while (start < a && start < b && same(start, start)) ++start;
      while (start < a && start < b && same(a - 1, b - 1)) {
        --a;
        --b;
      }
      for (; start < a && start < b; ++start) compare(start, start);
      for (std::size_t i = start; i < a; ++i) removed(i);
      for (std::size_t i = start; i < b; ++i) added(i);
    }
    return false;
  }

 protected:
  [[nodiscard]] static Fragment value(ValueRef at, Reading reading) noexcept {
    return {.kind = Fragment::Kind::value, .reading = reading, .at = at};
  }

  // These report a fragment and then restore the listener's path to `mark`.
  void report_added(std::size_t mark, const Fragment& fragment) {
    listener_.added(fragment);
    listener_.leave(mark);
  }
  void report_removed(std::size_t mark, const Fragment& fragment) {
    listener_.removed(fragment);
    listener_.leave(mark);
  }

  [[nodiscard]] Listener& listener() noexcept { return listener_; }

 private:
  static bool is_same_source(const KeyedMember& a, const KeyedMember& b, Reading reading) {
    return is_provider_source(reading, a.name, a.value) &&
           is_provider_source(reading, b.name, b.value) &&
           canonical_source(a.value.text()) == canonical_source(b.value.text());
  }

  static bool are_same_sets(ValueRef a, ValueRef b, Reading element) {
    StringArena strings;
    const PlainArray<std::string_view> x = CanonicalForm<>::set_of(a, element, strings);
    const PlainArray<std::string_view> y = CanonicalForm<>::set_of(b, element, strings);
    if (x.size() != y.size()) return false;
    for (std::size_t i = 0; i < x.size(); ++i) {
      if (x[i] != y[i]) return false;
    }
    return true;
  }

  /// Returns whether one side is a version constraint and the other is `{"version": constraint}`.
  static bool is_same_requirement(ValueRef a, ValueRef b) {
    if (a.is_object()) return is_same_requirement(b, a);
    const ValueRef version = b.member("version");
    return a.is_text() && version && b.members().size() == 1 &&
           CanonicalForm<>::same_single(a, version, Reading::version_constraint);
  }

  /// Returns whether two objects order `dynamic` differently relative to a member that it also
  /// generates. If the objects are bodies, their nested blocks are then in a different order.
  static bool orders_generated_blocks(ValueRef a, ValueRef b, Reading reading) {
    constexpr std::string_view dynamic = grammar::dynamic_block.name;
    if (reading != Reading::expression || !a.member(dynamic) || !b.member(dynamic)) return false;
    const std::string x = order_of_parts(a);
    const std::string y = order_of_parts(b);
    return x.size() == y.size() && x != y;
  }
  /// Returns a letter for each static or generated part of the types that `dynamic` generates.
  static std::string order_of_parts(ValueRef object) {
    BodyParts body(/*with_comments=*/false);
    body.add_value(object, grammar::provider_nested_block);
    body.sort();
    std::string order;
    const BodyPart* const end = body.parts().end();
    for (const BodyPart* part = body.parts().begin(); part != end;) {
      std::string own;
      for (const std::string_view name = part->name; part != end && part->name == name; ++part)
        own += part->generates() ? 'g' : 's';
      if (own.find('g') != std::string::npos) order += own;
    }
    return order;
  }

  bool objects(ValueRef a, ValueRef b, Reading reading) {
    StringArena strings;
    PlainArray<KeyedMember> x = CanonicalForm<>::members_of(a, reading, strings);
    PlainArray<KeyedMember> y = CanonicalForm<>::members_of(b, reading, strings);
    if (!Listener::listens && x.size() != y.size()) return false;
    // Listeners always receive members in name order. Otherwise, sorting can be skipped if the
    // names already line up and all keys are literal, which rules out duplicate names.
    if (Listener::listens || !have_same_names(x, y) || !are_literal(x) || !are_literal(y)) {
      const auto by_name = [](const KeyedMember& m, const KeyedMember& n) { return m < n; };
      sort(x, by_name);
      sort(y, by_name);
      if (!Listener::listens && !have_same_names(x, y)) return false;
      return members(x, y, reading, true);
    }
    return members(x, y, reading, false);
  }
  static bool have_same_names(const PlainArray<KeyedMember>& a,
                              const PlainArray<KeyedMember>& b) noexcept {
    if (a.size() != b.size()) return false;
    for (std::size_t i = 0; i < a.size(); ++i) {
      if (a[i].name != b[i].name) return false;
    }
    return true;
  }
  static bool are_literal(const PlainArray<KeyedMember>& members) noexcept {
    for (const KeyedMember& member : members) {
      if (!member.is_literal()) return false;
    }
    return true;
  }
  /// Compares members by name if they are sorted, and by position otherwise.
  bool members(const PlainArray<KeyedMember>& a, const PlainArray<KeyedMember>& b, Reading reading,
               bool are_sorted) {
    bool all_same = true;
    std::size_t i = 0;
    std::size_t j = 0;
    while ((i < a.size() || j < b.size()) && (all_same || Listener::listens)) {
      const int order = i == a.size()   ? 1
                        : j == b.size() ? -1
                        : are_sorted    ? a[i].name.compare(b[j].name)
                                        : 0;
      const KeyedMember& member = order <= 0 ? a[i] : b[j];
      const Reading own = member_reading(reading, member.name);
      const std::size_t mark = listener_.enter_key(member.key);
      if (order == 0) {
        const bool same =
            is_same_source(a[i], b[j], reading) || values(a[i].value, b[j].value, own);
        all_same = same && all_same;
        ++i;
        ++j;
      } else {
        all_same = false;
        if (order < 0) {
          listener_.removed(value(a[i++].value, own));
        } else {
          listener_.added(value(b[j++].value, own));
        }
      }
      listener_.leave(mark);
    }
    return all_same;
  }

  static PlainArray<ValueRef> elements_of(ValueRef list) {
    PlainArray<ValueRef> elements;
    for (const ValueRef element : list.elements()) elements.push_back(element);
    return elements;
  }
  bool lists(ValueRef a, ValueRef b, Reading reading) {
    const PlainArray<ValueRef> x = elements_of(a);
    const PlainArray<ValueRef> y = elements_of(b);
    return sequences(
        x.size(), y.size(),
        [&](std::size_t i, std::size_t j) {
          NoListener silent;
          return ValueComparison<NoListener>(silent).values(x[i], y[j], reading);
        },
        [&](std::size_t i, std::size_t j) {
          const std::size_t mark = listener_.enter_index(i);
          const bool same = values(x[i], y[j], reading);
          listener_.leave(mark);
          return same;
        },
        [&](std::size_t i) { report_added(listener_.enter_index(i), value(y[i], reading)); },
        [&](std::size_t i) { report_removed(listener_.enter_index(i), value(x[i], reading)); });
  }

  Listener& listener_;
};

}  // namespace tfpp::detail
