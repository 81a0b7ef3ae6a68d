// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare/change.hpp>
#include <tfpp/expr/visit.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/language/syntax/parser.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Says what has changed inside a long value: the members and arguments of a call, whatever its
/// layout, or else the lines of a script or an expression.
class InnerChanges {
 public:
  /// Returns the lines that describe a change, or none if its two values are best shown whole.
  static std::vector<std::string> of(const Change& change) {
    const auto is_string = [](const std::string& json) {
      return json.size() > 1 && json.starts_with('"') && json.ends_with('"');
    };
    if (!is_string(change.before) || !is_string(change.after)) return {};
    const std::string before = decode_json_string(change.before);
    const std::string after = decode_json_string(change.after);
    InnerChanges inner(before, after);
    const bool is_long = has_lines(before) || has_lines(after);
    if (inner.before_.ok() && inner.after_.ok())
      inner.compare_roots(inner.before_.tree().root(), inner.after_.tree().root(), is_long);
    if (inner.lines_.empty() && is_long) inner.compare_lines({}, before, after);
    return std::move(inner.lines_);
  }

 private:
  InnerChanges(std::string_view before, std::string_view after)
      : before_(parse_template(before)), after_(parse_template(after)) {}

  static bool has_lines(std::string_view text) noexcept {
    return text::without_newline(text).find('\n') != std::string_view::npos;
  }

  static bool is_text(const SyntaxNode& node) noexcept {
    return node.kind() == SyntaxKind::text || node.kind() == SyntaxKind::template_text;
  }

  /// Returns whether `node` is an object or a tuple, or has one inside it.
  static bool has_members(const SyntaxNode& node) {
    bool found = false;
    visit(node, [&](const SyntaxNode& part) {
      found = part.kind() == SyntaxKind::object || part.kind() == SyntaxKind::tuple;
      return found ? Visit::stop : Visit::inside;
    });
    return found;
  }

  /// Returns the text of a string or a template, and nothing for any other node.
  static std::string text_of(const ParsedSyntax& whole, const SyntaxNode& node) {
    std::string out;
    if (is_text(node)) SyntaxPrinter(out, whole.tree()).print_template(node);
    return out;
  }

  static std::string after_path(const std::string& path, std::string_view word) {
    return joined({path, path.empty() ? "" : " ", word});
  }

  static std::string printed(const ParsedSyntax& whole, const SyntaxNode& node) {
    std::string out;
    SyntaxPrinter(out, whole.tree()).print(node);
    return out;
  }

  void add(std::string_view sign, std::string_view place, std::string_view value) {
    lines_.push_back(text::printable(joined({sign, " ", place, place.empty() ? "" : ": ", value})));
  }

  void compare_lines(const std::string& path, std::string_view before, std::string_view after) {
    const text::LineDiff lines(before, after);
    const auto add_all = [&](std::string_view sign, const text::Lines& all, text::LineRange range) {
      for (std::size_t at = range.begin; at < range.end; ++at) {
        const bool lacks_end =
            !all[at].ends_with('\n') && before.ends_with('\n') != after.ends_with('\n');
        add(sign, after_path(path, "line " + std::to_string(at + 1)),
            joined({all[at].substr(0, all[at].find('\n')), lacks_end ? " (no newline)" : ""}));
      }
    };
    for (const auto& [removed, added] : lines.changes()) {
      add_all("-", lines.before(), removed);
      add_all("+", lines.after(), added);
    }
  }

  static bool call_alike(const SyntaxNode& a, const SyntaxNode& b) noexcept {
    return a.kind() == SyntaxKind::call && b.kind() == SyntaxKind::call && a.text() == b.text() &&
           a.expands() == b.expands();
  }

  /// @param is_long whether either value has several lines
  void compare_roots(const SyntaxNode& before, const SyntaxNode& after, bool is_long) {
    if (!is_long && !(has_members(before) && has_members(after))) return;
    // The lines of a whole script are numbered as it was written.
    if (has_lines(text_of(before_, before)) || has_lines(text_of(after_, after))) return;
    compare_unwrapped(before, after);
  }

  /// A call around the whole value, such as `jsonencode`, adds nothing to the path of a member.
  bool compare_unwrapped(const SyntaxNode& before, const SyntaxNode& after) {
    const auto wraps = [](const SyntaxNode& call) {
      return !call.empty() && ++call.begin() == call.end();
    };
    return (call_alike(before, after) && wraps(before) && wraps(after) &&
            compare_unwrapped(*before.begin(), *after.begin())) ||
           compare_inside({}, before, after);
  }

  void compare(const std::string& path, const SyntaxNode& before, const SyntaxNode& after) {
    const std::string old_text = printed(before_, before);
    const std::string new_text = printed(after_, after);
    if (old_text != new_text && !compare_inside(path, before, after))
      add("~", path, joined({old_text, " -> ", new_text}));
  }

  /// Returns false, and adds nothing, if the two have no parts that correspond.
  bool compare_inside(const std::string& path, const SyntaxNode& before, const SyntaxNode& after) {
    const auto are = [&](SyntaxKind kind) { return before.kind() == kind && after.kind() == kind; };
    const std::string old_text = text_of(before_, before);
    const std::string new_text = text_of(after_, after);
    if (are(SyntaxKind::object)) {
      compare_members(path, before, after);
    } else if (are(SyntaxKind::tuple)) {
      compare_elements(path, before, after);
    } else if (call_alike(before, after)) {
      compare_elements(after_path(path, before.text()), before, after);
    } else if (is_text(before) && is_text(after) && (has_lines(old_text) || has_lines(new_text))) {
      compare_lines(path, old_text, new_text);
    } else {
      return compare_operands(path, before, after);
    }
    return true;
  }

  /// Looks into a conditional, a `for` expression or the like, if only parts with members differ.
  bool compare_operands(const std::string& path, const SyntaxNode& before,
                        const SyntaxNode& after) {
    if (before.kind() != after.kind() || before.op() != after.op() ||
        before.flags() != after.flags() || before.text() != after.text())
      return false;
    struct Operands {
      std::string path;
      SyntaxNode before;
      SyntaxNode after;
    };
    std::vector<Operands> changed;
    SyntaxNode::Iterator a = before.begin();
    SyntaxNode::Iterator b = after.begin();
    for (std::size_t i = 0; a != before.end() && b != after.end(); ++a, ++b, ++i) {
      if (is_same(*a, *b)) continue;
      // A step such as `[key]` cannot be shown alone.
      if (!has_members(*a) || !has_members(*b) || (*a).kind() == SyntaxKind::index ||
          (*b).kind() == SyntaxKind::index)
        return false;
      constexpr std::string_view branches[] = {"if", "then", "else"};
      const bool is_branch = before.kind() == SyntaxKind::conditional;
      changed.push_back({is_branch ? after_path(path, branches[i]) : path, *a, *b});
    }
    if (a != before.end() || b != after.end()) return false;
    for (const Operands& one : changed) compare(one.path, one.before, one.after);
    return !changed.empty();
  }

  /// Unlike the printed text, this also tells steps apart.
  [[nodiscard]] bool is_same(const SyntaxNode& before, const SyntaxNode& after) const {
    if (before.kind() != SyntaxKind::index || after.kind() != SyntaxKind::index)
      return before.kind() == after.kind() && before.text() == after.text() &&
             before.flags() == after.flags() && printed(before_, before) == printed(after_, after);
    return printed(before_, *before.begin()) == printed(after_, *after.begin());
  }

  /// Returns the members of an object by their paths.
  static std::map<std::string, SyntaxNode> members_of(const std::string& path,
                                                      const ParsedSyntax& whole,
                                                      const SyntaxNode& object) {
    std::map<std::string, SyntaxNode> members;
    for (SyntaxNode::Iterator at = object.begin(); at != object.end(); ++at) {
      std::string own = path;
      if ((*at).kind() == SyntaxKind::text) {
        append_step(own, (*at).text());
      } else {
        own += joined({"[", printed(whole, *at), "]"});
      }
      members.insert_or_assign(std::move(own), *++at);
    }
    return members;
  }

  void compare_members(const std::string& path, const SyntaxNode& before, const SyntaxNode& after) {
    std::map<std::string, SyntaxNode> added = members_of(path, after_, after);
    for (const auto& [own, value] : members_of(path, before_, before)) {
      const auto kept = added.extract(own);
      kept ? compare(own, value, kept.mapped()) : add("-", own, printed(before_, value));
    }
    for (const auto& [own, value] : added) add("+", own, printed(after_, value));
  }

  /// Aligns the elements as lines, so that an insertion does not change all that follow it.
  void compare_elements(const std::string& path, const SyntaxNode& before,
                        const SyntaxNode& after) {
    std::vector<SyntaxNode> olds;
    std::vector<SyntaxNode> news;
    std::string old_lines;
    std::string new_lines;
    for (const SyntaxNode one : before)
      old_lines += text::printable(printed(before_, olds.emplace_back(one))) + '\n';
    for (const SyntaxNode one : after)
      new_lines += text::printable(printed(after_, news.emplace_back(one))) + '\n';
    const auto at = [&](std::size_t index) {
      return joined({path, "[", std::to_string(index), "]"});
    };
    const text::LineDiff aligned(old_lines, new_lines);
    for (const auto& [removed, added] : aligned.changes()) {
      std::size_t i = removed.begin;
      std::size_t j = added.begin;
      for (; i < removed.end && j < added.end; ++i, ++j) compare(at(j), olds[i], news[j]);
      for (; i < removed.end; ++i) add("-", at(i), printed(before_, olds[i]));
      for (; j < added.end; ++j) add("+", at(j), printed(after_, news[j]));
    }
  }

  ParsedSyntax before_;
  ParsedSyntax after_;
  std::vector<std::string> lines_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
