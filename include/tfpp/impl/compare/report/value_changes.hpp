// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/compare/alike_siblings.hpp>
#include <tfpp/impl/compare/report/report_text.hpp>
#include <tfpp/impl/compare/report/reported_value.hpp>
#include <tfpp/impl/compare/report/text_changes.hpp>
#include <tfpp/impl/language/credentials/secret_lines.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Returns `name = "web"` if a member tells this object from its siblings, and otherwise nothing.
inline std::string identity_of(const ReportedValue& object) {
  constexpr std::size_t longest = 60;
  if (object.kind != ReportedValue::Kind::object) return {};
  if (object.is_folded()) return identity_of(object.unfolded());
  for (const std::string_view name : {"name", "Name", "key", "Sid", "sid", "id"}) {
    for (const ReportedValue& member : object.parts) {
      if (member.key == name && !member.has_secret() && !member.has_structure() &&
          member.one_line().size() <= longest)
        return joined({name, " = ", member.one_line()});
    }
  }
  return {};
}

/// Prints what differs between two values.
class ValueChanges {
 public:
  /// Where a value is.
  struct Place {
    std::size_t indentation = 0;
    std::string path{};
    /// Whether a line above has named the argument, and `path` starts inside its value.
    bool is_inside = false;
    /// Whether the value is a list whose order has no meaning.
    bool is_set = false;
  };

  static constexpr std::size_t most_lines_of_change = 120;

  explicit ValueChanges(ReportText& out) noexcept : out_(out) {}

  /// Prints a value that only one side has.
  void print_whole(std::string_view sign, const Place& place, const ReportedValue& value,
                   std::size_t most_lines = most_lines_of_change) {
    out_.begin_change(place.path);
    add_whole(start_of(sign, place), value, most_lines);
  }

  /// Prints the differences between two values that are known to differ.
  void print(const Place& place, const ReportedValue& before, const ReportedValue& after) {
    const std::size_t from = out_.size();
    compare(place, before, after);
    if (out_.size() == from) print_both(place, before, after);
  }

  /// Returns whether the changes get paths below that of the value, with no line above them.
  static bool compares_parts(const ReportedValue& before, const ReportedValue& after) noexcept {
    return before.is_collection() && before.kind == after.kind;
  }

 private:
  using Kind = ReportedValue::Kind;

  static LineStart start_of(std::string_view sign, const Place& place) {
    if (place.path.empty()) return {place.indentation, std::string(sign)};
    return {place.indentation, joined({sign, " ", place.path, ":"})};
  }

  /// @param separator what joins the step to the path, unless the step has brackets
  static Place step_into(const Place& place, std::string_view step,
                         std::string_view separator = ".") {
    if (place.path.empty() || step.starts_with('[')) separator = {};
    return {place.indentation, joined({place.path, separator, step}), place.is_inside};
  }
  static Place element_of(const Place& place, std::size_t index) {
    return step_into(place, joined({"[", std::to_string(index), "]"}));
  }

  /// Adds a value to the current item. Its lines are counted apart from those before it.
  void add_whole(const LineStart& start, const ReportedValue& value, std::size_t most_lines) {
    ReportText own;
    own.begin_change({});
    own.add_value(start, value);
    own.shorten(0, most_lines, start.below());
    out_.continue_with(own);
  }

  void print_remark(const Place& place, std::string_view remark) {
    out_.begin_change(place.path);
    out_.add(start_of("~", place), remark);
  }

  /// Names the argument on a line of its own, unless a line above has named it.
  Place enter(const Place& place) {
    if (place.is_inside) return place;
    out_.add_heading(start_of("~", place), place.path);
    return {place.indentation + 4, {}, /*is_inside=*/true};
  }

  /// JSON has a lone nested block as an object, and several as a list.
  static bool is_one_of_several(const ReportedValue& one, const ReportedValue& several) noexcept {
    return one.kind == Kind::object && several.kind == Kind::list && several.parts.size() > 1 &&
           several.parts[0].kind == Kind::object;
  }
  static ReportedValue in_list(const ReportedValue& element) {
    ReportedValue list{.kind = Kind::list};
    list.parts.push_back(element);
    list.parts[0].key.clear();
    return list;
  }

  /// Shows the quotes that turn an interpolation into a string of JSON.
  static ReportedValue with_quotes(const ReportedValue& value) {
    if (!value.is_in_json_string || value.has_secret()) return value;
    return reported_word(joined({"\"${", value.one_line(), "}\""}));
  }

  void compare(const Place& place, const ReportedValue& before, const ReportedValue& after) {
    if (before.hash == after.hash) return;
    if (before.is_folded()) return compare(place, before.unfolded(), after);
    if (after.is_folded()) return compare(place, before, after.unfolded());
    if (before.is_in_json_string != after.is_in_json_string)
      return print_both(place, with_quotes(before), with_quotes(after));
    const auto are = [&](Kind kind) { return before.kind == kind && after.kind == kind; };
    if (are(Kind::object)) return compare_members(place, before, after);
    if (are(Kind::list)) return compare_elements(place, before, after);
    if (is_one_of_several(before, after)) return compare_elements(place, in_list(before), after);
    if (is_one_of_several(after, before)) return compare_elements(place, before, in_list(after));
    if (are(Kind::text) && (before.is_script() || after.is_script()))
      return compare_scripts(place, before, after);
    const bool has_same_frame =
        before.kind == after.kind && before.text == after.text && before.expands == after.expands;
    if (has_same_frame && are(Kind::call) && before.has_structure() && after.has_structure())
      return compare_calls(place, before, after);
    if (has_same_frame && (are(Kind::conditional) || are(Kind::composite)) &&
        differ_in_structure_only(before, after))
      return compare_operands(place, before, after);
    print_both(place, before, after);
  }

  /// Returns whether a version may have written out a secret to which the other one refers.
  static bool may_spell_secret_of(const ReportedValue& one, const ReportedValue& other) {
    return one.secret_reads() < other.secret_reads() && one.has_literal();
  }

  /// Prints both versions, on one line if they are short. A secret in either hides both, because
  /// the other may hold it too.
  void print_both(const Place& place, const ReportedValue& before, const ReportedValue& after) {
    constexpr std::size_t longest_on_one_line = 110;
    const LineStart start = start_of("~", place);
    out_.begin_change(place.path);
    if (before.has_secret() || after.has_secret())
      return out_.add(start, joined({hidden_text, " -> ", hidden_text}));
    const std::string old_line = before.one_line();
    const std::string new_line = after.one_line();
    if (may_spell_secret_of(before, after))
      return out_.add(start, joined({hidden_text, " -> ", new_line}));
    if (may_spell_secret_of(after, before))
      return out_.add(start, joined({old_line, " -> ", hidden_text}));
    if (before.kind == Kind::text && after.kind == Kind::text) {
      out_.set_texts(before.text, after.text);
    } else {
      out_.set_texts(old_line, new_line);
    }
    constexpr std::string_view arrow = " -> ";
    const std::size_t size = old_line.size() + arrow.size() + new_line.size();
    const bool has_lines = before.needs_several_lines() || after.needs_several_lines();
    if (!has_lines && size <= longest_on_one_line && ReportText::fits(start, size))
      return out_.add(start, joined({old_line, arrow, new_line}));
    out_.add(start);
    if (!has_lines && before.has_structure() == after.has_structure())
      return WordChanges(old_line, new_line).print(out_, start.below("-"), start.below("+"));
    add_whole({place.indentation + 4, "-"}, before, most_lines_of_change);
    add_whole({place.indentation + 4, "+"}, after, most_lines_of_change);
  }

  /// Returns `own` with `hidden_text` in place of each line that `other` lacks.
  static std::string without_own_lines(std::string_view own, std::string_view other) {
    const text::Lines others = text::lines_of(other);
    LeanSet<std::string_view> kept;
    kept.insert_all(others);
    std::string out;
    for (const std::string_view line : text::lines_of(own))
      out += kept.contains(line) ? std::string(line) : joined({hidden_text, "\n"});
    return out;
  }

  void compare_scripts(const Place& place, const ReportedValue& before,
                       const ReportedValue& after) {
    std::pair texts(before.text, after.text);
    if (before.has_secret() || after.has_secret()) {
      const auto all_of = [](const ReportedValue& one) -> const std::string& {
        return one.has_secret() ? one.unscreened_text : one.text;
      };
      auto screened = without_secret_lines(all_of(before), all_of(after),
                                           {before.has_secret(), after.has_secret()},
                                           before.copies != nullptr ? before.copies : after.copies);
      if (!screened) return print_both(place, before, after);
      texts = std::move(*screened);
    }
    if (may_spell_secret_of(before, after))
      texts.first = without_own_lines(texts.first, texts.second);
    if (may_spell_secret_of(after, before))
      texts.second = without_own_lines(texts.second, texts.first);
    const Place inner = enter(place);
    print_line_changes(out_, inner.indentation, &inner.path, texts.first, texts.second);
  }

  void compare_calls(const Place& place, const ReportedValue& before, const ReportedValue& after) {
    const bool wraps = before.parts.size() == 1 && after.parts.size() == 1;
    const bool is_json = before.is_json_text || after.is_json_text;
    if (wraps && is_json && before.parts[0].hash == after.parts[0].hash)
      return print_remark(place,
                          "the JSON has the same members, but its text changes; Terraform may "
                          "update or replace what uses it");
    Place inner = enter(place);
    // A call around the whole value, such as `jsonencode`, adds nothing to the path of a member.
    if (wraps && (inner.path.empty() || before.text == "jsonencode" || before.text == "toset")) {
      inner.is_set = before.text == "toset";
      return compare(inner, before.parts[0], after.parts[0]);
    }
    inner = step_into(inner, before.text, " ");
    if (before.parts.size() != after.parts.size()) return compare_elements(inner, before, after);
    for (std::size_t i = 0; i < after.parts.size(); ++i)
      compare(element_of(inner, i), before.parts[i], after.parts[i]);
  }

  /// Returns whether operands differ, and all that do have members, elements or lines. A change in
  /// any other operand is clearer with the expression around it.
  static bool differ_in_structure_only(const ReportedValue& before, const ReportedValue& after) {
    if (before.parts.size() != after.parts.size()) return false;
    bool differs = false;
    for (std::size_t i = 0; i < after.parts.size(); ++i) {
      if (before.parts[i].hash == after.parts[i].hash) continue;
      if (!before.parts[i].has_structure() || !after.parts[i].has_structure()) return false;
      differs = true;
    }
    return differs;
  }

  void compare_operands(const Place& place, const ReportedValue& before,
                        const ReportedValue& after) {
    constexpr std::string_view branches[] = {"if", "then", "else"};
    const Place inner = enter(place);
    for (std::size_t i = 0; i < after.parts.size(); ++i) {
      const bool is_branch = after.kind == Kind::conditional;
      compare(is_branch ? step_into(inner, branches[i], " ") : inner, before.parts[i],
              after.parts[i]);
    }
  }

  static PlainArray<const ReportedValue*> sorted_members(const ReportedValue& object) {
    PlainArray<const ReportedValue*> members;
    for (const ReportedValue& member : object.parts) members.push_back(&member);
    sort(members, [](const ReportedValue* a, const ReportedValue* b) { return a->key < b->key; });
    return members;
  }

  static Place member_of(const Place& place, const ReportedValue& member) {
    if (member.is_data || member.key != R"("//")") return step_into(place, member.step);
    return {place.indentation, joined({"comment", place.path.empty() ? "" : " on ", place.path}),
            place.is_inside};
  }

  void compare_members(const Place& place, const ReportedValue& before,
                       const ReportedValue& after) {
    const PlainArray<const ReportedValue*> olds = sorted_members(before);
    const PlainArray<const ReportedValue*> news = sorted_members(after);
    std::size_t j = 0;
    const auto print_added = [&] {
      print_whole("+", member_of(place, *news[j]), *news[j]);
      ++j;
    };
    for (const ReportedValue* const old : olds) {
      while (j < news.size() && news[j]->key < old->key) print_added();
      if (j < news.size() && news[j]->key == old->key) {
        compare(member_of(place, *old), *old, *news[j++]);
      } else {
        print_whole("-", member_of(place, *old), *old);
      }
    }
    while (j < news.size()) print_added();
  }

  static void add_words_of(const ReportedValue& value, std::string_view name, WordHashes& words) {
    if (value.is_folded()) return add_words_of(value.unfolded(), name, words);
    if (value.kind != Kind::hidden && value.parts.empty()) words.add(name, value.hcl);
    for (const ReportedValue& part : value.parts)
      add_words_of(part, part.key.empty() ? name : part.key, words);
  }

  static PlainArray<SiblingIndexes> paired_elements(const ReportedValue& before,
                                                    const ReportedValue& after) {
    const auto describe = [](const ReportedValue& element, WordHashes& words) {
      add_words_of(element, {}, words);
      // This tells elements with the same words apart, such as "a-b" and "a_b".
      words.add({}, std::to_string(element.hash));
    };
    const auto same = [&](std::size_t i, std::size_t j) {
      return before.parts[i].hash == after.parts[j].hash;
    };
    const auto old_words = [&](std::size_t i, WordHashes& out) { describe(before.parts[i], out); };
    const auto new_words = [&](std::size_t j, WordHashes& out) { describe(after.parts[j], out); };
    return paired_siblings({before.parts.size(), after.parts.size(), same, old_words, new_words});
  }

  /// A path has the new index of an element, unless the element was removed.
  void compare_elements(const Place& place, const ReportedValue& before,
                        const ReportedValue& after) {
    const PlainArray<SiblingIndexes> pairs = paired_elements(before, after);
    const auto is_other = [&](const SiblingIndexes& pair) {
      if (pair.before == unmatched || pair.after == unmatched) return true;
      const ReportedValue& now = after.parts[pair.after];
      return (place.is_set || pair.has_moved) && !now.has_structure() &&
             before.parts[pair.before].hash != now.hash;
    };
    std::size_t moves = 0;
    for (const SiblingIndexes& pair : pairs) moves += pair.has_moved && !is_other(pair) ? 1U : 0U;
    const bool lists_moves = !place.is_set && moves <= most_single_moves;
    const std::size_t from = out_.size();
    const bool hides_removed = may_spell_secret_of(before, after);
    const bool hides_added = may_spell_secret_of(after, before);
    const auto shown = [](const ReportedValue& element, bool is_hidden) {
      return is_hidden && element.has_literal() ? reported_word(hidden_text) : element;
    };
    for (const SiblingIndexes& pair : pairs) {
      if (!is_other(pair)) {
        compare_element(element_of(place, pair.after), before.parts[pair.before],
                        after.parts[pair.after],
                        pair.has_moved && lists_moves ? pair.before : unmatched);
        continue;
      }
      if (pair.before != unmatched)
        print_whole("-", element_of(place, pair.before),
                    shown(before.parts[pair.before], hides_removed));
      if (pair.after != unmatched)
        print_whole("+", element_of(place, pair.after),
                    shown(after.parts[pair.after], hides_added));
    }
    if (moves != 0 && !lists_moves && (!place.is_set || out_.size() == from))
      print_remark(place, "the elements are in a different order");
  }

  /// @param moved_from the old index, if the element has overtaken others
  void compare_element(const Place& place, const ReportedValue& before, const ReportedValue& after,
                       std::uint32_t moved_from) {
    const std::size_t from = out_.size();
    if (moved_from != unmatched) {
      const bool is_shown = !after.has_structure() && !before.has_secret() && !after.has_secret();
      print_remark(place, joined({is_shown ? after.one_line() + ' ' : "", "moved from [",
                                  std::to_string(moved_from), "]"}));
    }
    compare(place, before, after);
    if (out_.size() == from) return;
    if (after.kind == Kind::object) out_.set_element(from, after.hash);
    if (const std::string identity = identity_of(after); identity == identity_of(before))
      out_.add_note(from, identity);
  }

  ReportText& out_;
};

}  // namespace tfpp::detail
