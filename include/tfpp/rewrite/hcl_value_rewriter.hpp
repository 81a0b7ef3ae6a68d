// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare/canonical_form.hpp>
#include <tfpp/load/reload.hpp>
#include <tfpp/rewrite/hcl_editor.hpp>
#include <tfpp/rewrite/item_matching.hpp>
#include <tfpp/write/hcl_writer.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Turns the differences between two versions of a value into small edits of its native text.
class HclValueRewriter {
 protected:
  using Room = HclWriter::Room;

  HclValueRewriter(const Source& source, FileKind kind, const WriteOptions& options)
      : options_(options), before_(reload(source, kind, source.text)), editor_(source.text) {
    options_.order = Order::insertion;
    if (!options_.target) options_.target = source.target;
  }

  [[nodiscard]] HclPlace place(const char* node) const {
    return before_.places.of(before_.document, node);
  }

  static bool is_same(const char* a, const char* b, grammar::Reading reading) {
    return spells_same(a, b) || CanonicalForm<>::same(a, b, reading);
  }

  /// @param block the changed block that contains the value, or null in a file of values
  /// @param is_element whether the value is in a list
  void rewrite_value(const char* block, const char* before, const char* after,
                     grammar::Reading reading, bool is_element = false) {
    if (is_same(before, after, reading)) return;
    const Tag tag = read_node(before).tag;
    if (tag >= Tag::list && tag == read_node(after).tag &&
        rewrite_elements(block, before, after, reading))
      return;
    const TextSpan span = place(before).whole;
    const std::string_view old = span.in(editor_.text());
    const bool stays_flat =
        !has_line_break(old) && ((tag >= Tag::list && read_node(before).size != 0) ||
                                 !editor_.ends_line(after_comma(span.end)));
    const std::string_view next = editor_.text().substr(span.end, 2);
    const bool allows_heredoc = !is_element && (next.starts_with('\n') || next == "\r\n");
    writer_.enter(block, stays_flat ? 0 : editor_.indentation(span.begin).size());
    writer_.write_value(after, reading,
                        stays_flat       ? Room::one_line
                        : allows_heredoc ? Room::rest_of_line
                                         : Room::lines);
    const std::string_view piece = writer_.take();
    editor_.replace(span, piece, has_line_break(old) != has_line_break(piece));
  }

  // NOLINTBEGIN(misc-non-private-member-variables-in-classes)
  WriteOptions options_;
  Reloaded before_;
  HclEditor editor_;
  HclWriter writer_{options_};
  // NOLINTEND(misc-non-private-member-variables-in-classes)

 private:
  /// An element of a list, or a member of an object.
  struct Element {
    /// The key, or else the value.
    const char* first = nullptr;
    const char* value = nullptr;

    [[nodiscard]] bool is_member() const noexcept { return first != value; }
    [[nodiscard]] grammar::Reading reading(grammar::Reading outer) const noexcept {
      return is_member() ? member_reading(outer, text_of(first)) : element_reading(outer);
    }
  };
  using Elements = std::vector<Element>;

  static Elements elements_in(const char* container) {
    Elements out;
    const bool has_keys = read_node(container).tag == Tag::object;
    for (const char* p = container + sizeof(Node); p != after_value(container);
         p = after_value(out.back().value))
      out.push_back({p, has_keys ? after_value(p) : p});
    return out;
  }

  [[nodiscard]] std::size_t after_comma(std::size_t at) const noexcept {
    const std::size_t next = editor_.next_on_line(at);
    return editor_.text().substr(next, 1) == "," ? next + 1 : at;
  }
  /// Returns the text of an element, with its comma.
  [[nodiscard]] TextSpan span_of(const Element& element) const {
    return {place(element.first).whole.begin, after_comma(place(element.value).whole.end)};
  }

  static Matches match(const Elements& old, const Elements& now, grammar::Reading reading) {
    if (!old[0].is_member())
      return Alignment::align(old.size(), now.size(), [&](std::size_t i, std::size_t j) {
        return spells_same(old[i].value, now[j].value);
      });
    const auto name = [reading](const Element& member) {
      std::string form;
      CanonicalForm<>::append(form, member.first,
                              reading == grammar::Reading::provider_requirement
                                  ? grammar::Reading::literal_data
                                  : reading);
      return form;
    };
    KeyMatching matching;
    for (std::uint32_t i = 0; i < old.size(); ++i) matching.add_before(name(old[i]), i);
    for (std::uint32_t j = 0; j < now.size(); ++j) matching.add_after(name(now[j]), j);
    Matches matches(now.size(), unmatched);
    matching.run([](std::uint32_t, std::uint32_t) { return true; },
                 [&](std::uint32_t i, std::uint32_t j) { matches[j] = i; });
    return matches;
  }

  /// Returns whether each element has its lines to itself, with its comma at their end.
  [[nodiscard]] bool has_own_lines(const Elements& elements, TextSpan brackets) const {
    std::size_t end = brackets.begin + 1;
    for (std::size_t i = 0; i <= elements.size(); ++i) {
      const TextSpan span =
          i == elements.size() ? TextSpan{brackets.end - 1, 0} : span_of(elements[i]);
      if (!editor_.ends_line(end) || !editor_.starts_line(span.begin)) return false;
      Lexer gap(TextSpan{end, span.begin}.in(editor_.text()), Lexer::Start::expression);
      while (gap.next().type != TokenType::end)
        if (gap.token().type == TokenType::comma) return false;
      end = span.end;
    }
    // A comma cannot be added to the last line of a heredoc.
    return elements[0].is_member() ||
           is_self_contained(span_of(elements.back()).in(editor_.text()));
  }

  /// Edits a list or object element by element. Returns false if it has to be replaced.
  bool rewrite_elements(const char* block, const char* before, const char* after,
                        grammar::Reading reading) {
    const Elements old = elements_in(before);
    const Elements now = elements_in(after);
    const HclPlace own = place(before);
    if (old.empty() || now.empty() || place(old[0].first).at == own.at) return false;
    const Matches matches = match(old, now, reading);
    const bool has_same_shape =
        old.size() == now.size() && std::ranges::count(matches, unmatched) == 0;
    if (!has_same_shape && !has_own_lines(old, own.core)) return false;

    std::vector<bool> stays(old.size());
    std::size_t end = own.core.begin + 1;
    bool lacks_comma = false;
    for (std::size_t j = 0; j < now.size(); ++j) {
      if (matches[j] == unmatched) {
        if (std::exchange(lacks_comma, false)) editor_.insert_comma(end);
        insert_element(block, now[j], reading, end, span_of(old[0]));
        continue;
      }
      const Element& kept = old[matches[j]];
      stays[matches[j]] = true;
      rewrite_value(block, kept.value, now[j].value, kept.reading(reading), !kept.is_member());
      end = span_of(kept).end;
      lacks_comma = !kept.is_member() && editor_.text()[end - 1] != ',';
    }
    for (std::size_t i = 0; i < old.size(); ++i)
      if (!stays[i]) editor_.remove_lines(span_of(old[i]));
    return true;
  }

  /// Inserts an element below the line of `after`, in the style of `sample`.
  void insert_element(const char* block, const Element& element, grammar::Reading reading,
                      std::size_t after, TextSpan sample) {
    const std::string_view margin = editor_.indentation(sample.begin);
    const bool has_comma = !element.is_member() || editor_.text()[sample.end - 1] == ',';
    writer_.enter(block, margin.size());
    if (element.is_member()) {
      writer_.write_member(element.first, reading, has_comma ? Room::lines : Room::rest_of_line);
    } else {
      writer_.write_value(element.value, element.reading(reading), Room::lines);
    }
    editor_.insert_lines(editor_.next_line(after),
                         joined({writer_.take(), has_comma ? ",\n" : "\n"}), margin);
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
