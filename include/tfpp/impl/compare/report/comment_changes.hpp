// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/report/reported_nodes.hpp>
#include <tfpp/impl/compare/report/text_changes.hpp>
#include <tfpp/impl/compare/report/value_changes.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Returns what a report calls the comment on the item at `path` of the body at `body_path`.
inline std::string comment_subject(std::string_view body_path, std::string_view path) {
  if (body_path.empty() && path.empty()) return "comment";
  const bool needs_dot = !body_path.empty() && !path.empty() && !path.starts_with('[');
  return joined({"comment on ", body_path, needs_dot ? "." : "", path});
}

constexpr std::string_view sign_between(std::string_view before, std::string_view after) noexcept {
  if (before.empty() == after.empty()) return "~";
  return before.empty() ? "+" : "-";
}

/// Prints the lines that differ between two comments, of which one may be empty.
inline void print_comment_change(ReportText& out, std::size_t indentation, std::string_view subject,
                                 std::string_view before, std::string_view after) {
  const std::string_view sign = sign_between(before, after);
  const LineStart start{indentation, joined({sign, " ", subject, ":"})};
  out.begin_change(std::string(subject));
  out.set_texts(before, after);
  const std::string_view only = text::without_newline(before.empty() ? after : before);
  if (sign != "~" && !only.contains('\n')) return out.add(start, only);
  out.add(start);
  print_line_changes(out, indentation + 4, nullptr, before, after);
}

/// Prints what differs between the comments of two bodies, item by item.
class CommentChanges {
 public:
  /// @param body_path the path of the bodies in their top-level block
  CommentChanges(ReportText& out, const ReportedNodes& nodes, std::size_t indentation,
                 std::string_view body_path) noexcept
      : out_(out), nodes_(nodes), indentation_(indentation), body_path_(body_path) {}

  /// The paths of a comment that is at another index now.
  struct Shifted {
    std::string before{};
    std::string after{};
  };

  /// Returns the comments whose indexes have changed, which it does not print.
  LeanVector<Shifted> print(const CommentLines& before, const CommentLines& after) {
    LeanVector<Item> items = changed_items(by_path(before), by_path(after));
    LeanVector<Shifted> shifted = drop_shifted(items);
    const std::size_t from = out_.size();
    for (const Item& item : items) print_item(item.path, item.before, item.after);
    if (out_.size() == from && shifted.empty())
      out_.add_change(indentation_, "~", comment_subject(body_path_, {}),
                      "its spelling or its order differs");
    return shifted;
  }

 private:
  using Lines = PlainArray<CommentLines::Line>;

  /// All that is said about one item.
  struct Comment {
    std::string text{};
    /// What JSON has under `"//"` besides strings.
    ReportedValue values{.kind = ReportedValue::Kind::list};
    /// `text` with `hidden_text` in place of each secret line, and those lines.
    std::string shown{};
    std::string secret_lines{};
  };

  struct Item {
    std::string_view path;
    Comment before;
    Comment after;
  };

  [[nodiscard]] LeanVector<Item> changed_items(const Lines& olds, const Lines& news) const {
    LeanVector<Item> items;
    for (std::size_t i = 0, j = 0; i < olds.size() || j < news.size();) {
      const bool is_old = j == news.size() || (i < olds.size() && olds[i].path < news[j].path);
      const std::string_view path = is_old ? olds[i].path : news[j].path;
      Item item{path, take(olds, i, path), take(news, j, path)};
      if (item.before.text != item.after.text || item.before.values.hash != item.after.values.hash)
        items.push_back(std::move(item));
    }
    return items;
  }

  /// A new element changes the paths of the comments after it. This removes each comment that both
  /// sides have at different indexes, and returns their paths.
  static LeanVector<Shifted> drop_shifted(LeanVector<Item>& items) {
    const auto key_of = [](const Item& item, const Comment& comment) {
      std::string key;
      for (std::size_t at = 0; at < item.path.size(); ++at) {
        key += item.path[at];
        if (item.path[at] == '[') at = item.path.find_first_not_of("0123456789", at + 1) - 1;
      }
      return joined({key, "\n", comment.text});
    };
    LeanMultimap<std::string, Item*> unpaired;
    for (Item& item : items) unpaired.emplace(key_of(item, item.before), &item);
    LeanVector<Shifted> shifted;
    for (Item& item : items) {
      const std::string key = key_of(item, item.after);
      const auto old = unpaired.lower_bound(key);
      if (item.after.text.empty() || old == unpaired.end() || old->first != key) continue;
      shifted.push_back({std::string(old->second->path), std::string(item.path)});
      old->second->before = {.values = std::move(old->second->before.values)};
      item.after = {.values = std::move(item.after.values)};
      unpaired.erase(old);
    }
    return shifted;
  }

  static Lines by_path(const CommentLines& comments) {
    const Lines& lines = comments.lines();
    return sorted_copy(lines,
                       [&](std::size_t a, std::size_t b) { return lines[a].path < lines[b].path; });
  }

  Comment take(const Lines& lines, std::size_t& at, std::string_view path) const {
    Comment comment;
    for (; at < lines.size() && lines[at].path == path; ++at) {
      const bool is_secret = nodes_.is_secret(lines[at]);
      std::string line = joined({lines[at].text, "\n"});
      if (lines[at].value) {
        ReportedValue value = nodes_.value(lines[at].value, grammar::Reading::literal_data);
        line = std::to_string(value.hash) + '\n';
        if (is_secret) value.hide();
        comment.values.parts.push_back(std::move(value));
      } else {
        comment.text += line;
        comment.shown += is_secret ? joined({hidden_text, "\n"}) : line;
      }
      if (is_secret) comment.secret_lines += line;
    }
    hash_parts(comment.values);
    return comment;
  }

  /// A changed secret hides both versions, because the other may hold it too.
  void print_item(std::string_view path, const Comment& before, const Comment& after) {
    if (before.text == after.text && before.values.hash == after.values.hash) return;
    const bool has_secret = !before.secret_lines.empty() || !after.secret_lines.empty();
    const std::string subject =
        comment_subject(body_path_, has_secret ? commented_argument(path) : path);
    if (before.secret_lines != after.secret_lines || (has_secret && before.shown == after.shown))
      return out_.add_change(indentation_, sign_between(before.text, after.text), subject,
                             hidden_text);
    if (before.text != after.text)
      print_comment_change(out_, indentation_, subject, before.shown, after.shown);
    print_values(subject, before.values, after.values);
  }

  void print_values(const std::string& subject, const ReportedValue& before,
                    const ReportedValue& after) {
    if (before.hash == after.hash) return;
    ValueChanges changes(out_);
    if (before.parts.size() == 1 && after.parts.size() == 1) {
      out_.add_heading({indentation_, joined({"~ ", subject, ":"})}, subject);
      return changes.print({indentation_ + 4, {}, /*is_inside=*/true}, before.parts[0],
                           after.parts[0]);
    }
    for (const ReportedValue& value : before.parts)
      changes.print_whole("-", {indentation_, subject}, value);
    for (const ReportedValue& value : after.parts)
      changes.print_whole("+", {indentation_, subject}, value);
  }

  ReportText& out_;
  const ReportedNodes& nodes_;
  std::size_t indentation_;
  std::string_view body_path_;
};

}  // namespace tfpp::detail
