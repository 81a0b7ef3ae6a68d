// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/edge_lists.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/tape/node.hpp>
#include <tfpp/impl/language/credentials/secret_filter.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The parts of values, and what each part is made of. Marking a part as secret marks all that
/// flows into it, member by member: `local.db.password` does not mark `local.db.port`.
///
/// Parts, links and marks may come in any order. Takes linear time, and does not recurse.
class SecretGraph {
 public:
  using Part = std::size_t;
  /// The names that lead to a member. An empty path stands for the whole value.
  using Path = std::vector<std::string>;
  /// The step for a computed key, as in `local.users[var.name]`.
  static constexpr const char* any_key = "*";

  /// The step that leads to the keys of an object. No member has this name, which is not UTF-8.
  static constexpr const char* own_keys = "\xFF";

  /// How a part contributes to the value that links to it.
  enum class Role : std::uint8_t {
    member,   ///< It is the member that the link's path names.
    element,  ///< It is an element of that list.
    source,   ///< The value is this part, or its member at the link's path.
    operand,  ///< The value is computed from all of this part.
  };

  /// What a report does with the copies of a secret in other blocks. They are shown if the value
  /// is hidden only as a precaution, because it may be a region or an ARN.
  enum class Copies : std::uint8_t { hidden, shown };

  [[nodiscard]] Part add() {
    parts_.push_back({});
    return parts_.size() - 1;
  }

  /// Adds a part that is written as `text`.
  /// @param is_whole False for a piece of a template, which may well appear in other blocks too.
  [[nodiscard]] Part add_text(std::string_view text, bool is_whole) {
    text = text.substr(0, SecretFilter::longest);
    parts_.push_back(
        {.text = letters_.size(), .text_size = node_size(text.size()), .is_whole_text = is_whole});
    letters_ += text;
    return parts_.size() - 1;
  }
  [[nodiscard]] std::string_view text_of(Part part) const noexcept {
    return {letters_.data() + parts_[part].text, parts_[part].text_size};
  }

  /// Returns the whole texts that are secret so far.
  [[nodiscard]] const SecretFilter& texts() const noexcept { return texts_; }
  /// Likewise, but without those that could be a name.
  [[nodiscard]] const SecretFilter& unusual_texts() const noexcept { return unusual_texts_; }
  /// Returns the secrets that a report hides in every block.
  [[nodiscard]] const SecretFilter& spreading_texts() const noexcept { return spreading_texts_; }

  void link(Part user, Role role, Part used, Path path = {}) {
    const Link added{&kept(std::move(path)), role};
    links_.add(user, used, added);
    for (const Marks marks :
         {Marks::certain, Marks::with_guesses, Marks::spreading, Marks::operand})
      for (const Path& secret : secret_paths(user, marks)) follow(used, added, secret, marks);
    if (parts_[used].has_login) spread_login(user);
    spread();
  }

  /// Makes a whole part secret.
  void mark(Part part, Copies copies = Copies::hidden) {
    pending_.push_back({part, {}, Marks::certain});
    guess(part, copies);
  }
  /// Makes the values in a part secret, but not its keys.
  void guess(Part part, Copies copies = Copies::hidden) {
    if (copies == Copies::hidden) pending_.push_back({part, {}, Marks::spreading});
    pending_.push_back({part, {}, Marks::with_guesses});
    spread();
  }

  /// Notes that a part is a string with a password, which may be a placeholder: `pg://app:%s@db`.
  void note_login(Part part) {
    parts_[part].is_login = true;
    spread_login(part);
  }
  /// Notes that a part is a call such as `format`. It is secret if a login flows into it.
  /// @pre The part has no links yet.
  void note_filler(Part part) noexcept { parts_[part].fills_placeholders = true; }

  [[nodiscard]] bool has_links(Part part) const noexcept { return links_.has_edge_from(part); }
  /// Returns whether a part, or any member of it, is secret.
  [[nodiscard]] bool is_reached(Part part) const noexcept {
    return !secret_paths(part, Marks::with_guesses).empty();
  }
  /// Returns whether a part is secret as a whole, with its keys.
  [[nodiscard]] bool is_secret(Part part) const noexcept { return is_whole(part, Marks::certain); }

  /// The paths at which each part is known to have no secret.
  using Harmless = LeanMap<Part, std::vector<Path>>;

  /// Returns whether a secret flows into the member of `part` at `path`.
  /// @param harmless Saves later calls from visiting the same parts.
  [[nodiscard]] bool has_secret_source(Part part, Path path, Harmless& harmless) const {
    LeanVector<std::pair<Part, Path>> open;
    PlainArray<Part> visited;
    for (open.push_back({part, std::move(path)}); !open.empty();) {
      const Part next = open.back().first;
      Path member = std::move(open.back().second);
      open.pop_back();
      std::vector<Path>& seen = harmless[next];
      if (seen.size() >= most_paths) member.clear();
      if (std::ranges::count(seen, member) != 0) continue;
      if (is_secret_at(next, member)) {
        for (const Part each : visited) harmless.erase(each);
        return true;
      }
      visited.push_back(next);
      links_.for_each_from(next, [&](Part used, const Link& link) {
        if (auto inner = path_behind(link, member)) open.push_back({used, std::move(*inner)});
      });
      seen.push_back(std::move(member));
    }
    return false;
  }

 private:
  /// A part with more secret members is secret as a whole. That bounds the work, also in a cycle.
  static constexpr std::size_t most_paths = 32;
  static constexpr std::size_t longest_path = 8;

  /// Which marks count. A guess rests on what providers usually keep secret.
  enum class Marks : std::uint8_t {
    certain,
    with_guesses,
    spreading,  ///< The marks and guesses with `Copies::hidden`.
    operand,    ///< What those become in the parts that a secret is computed from.
  };

  struct Link {
    const Path* path;
    Role role;
  };
  struct Node {
    /// An offset in `letters_`.
    std::size_t text = 0;
    std::uint32_t text_size = 0;
    /// For each kind of `Marks`, an index in `secret_paths_`.
    std::uint32_t secret_paths[4]{};
    bool is_whole_text = false;
    bool is_login = false;
    /// Whether the part is a login, or one flows into it.
    bool has_login = false;
    bool fills_placeholders = false;
  };
  struct Mark {
    Part part;
    Path path;
    Marks marks;
  };

  /// Returns the one copy of a path that all links share.
  const Path& kept(Path path) {
    if (path.empty()) return *no_path_;
    std::string key;
    // No step has this byte, which is not UTF-8.
    for (const std::string& step : path) (key += step) += '\xFE';
    return paths_.emplace(key, std::move(path)).first->second;
  }

  [[nodiscard]] const std::vector<Path>& secret_paths(Part part, Marks marks) const noexcept {
    return secret_paths_[parts_[part].secret_paths[static_cast<std::size_t>(marks)]];
  }

  [[nodiscard]] bool is_whole(Part part, Marks marks) const noexcept {
    return !secret_paths(part, marks).empty() && secret_paths(part, marks).back().empty();
  }
  [[nodiscard]] bool is_secret_at(Part part, const Path& path) const {
    if (parts_[part].is_login || is_whole(part, Marks::with_guesses)) return true;
    if (path.empty()) return is_reached(part);
    return std::ranges::count(secret_paths(part, Marks::with_guesses), path) != 0;
  }

  void spread_login(Part part) {
    PlainArray<Part> reached;
    for (reached.push_back(part); !reached.empty();) {
      part = reached.back();
      reached.pop_back();
      if (std::exchange(parts_[part].has_login, true)) continue;
      if (parts_[part].fills_placeholders) mark(part);
      links_.for_each_to(part, [&](Part user) { reached.push_back(user); });
    }
  }

  /// Passes on the `secret` path of a value to one of its parts.
  void follow(Part used, const Link& link, const Path& secret, Marks marks) {
    if (marks == Marks::spreading && link.role == Role::operand) marks = Marks::operand;
    if (auto path = path_behind(link, secret)) pending_.push_back({used, std::move(*path), marks});
  }

  /// Translates a path in a value to the path in one of its parts, if it leads into that part.
  static std::optional<Path> path_behind(const Link& link, const Path& secret) {
    const Path& own = *link.path;
    const bool is_any = !secret.empty() && secret[0] == any_key;
    if (link.role == Role::member && !secret.empty() &&
        (secret[0] == own_keys) != (own[0] == own_keys))
      return std::nullopt;
    if (link.role == Role::member && !secret.empty() && !is_any && own[0] != any_key &&
        own[0] != secret[0])
      return std::nullopt;
    // A path has no step for a numeric index, so a list takes only a computed one.
    const bool takes_step = link.role == Role::member || (link.role == Role::element && is_any);
    Path path = link.role == Role::source ? own : Path();
    for (std::size_t i = takes_step ? 1 : 0;
         link.role != Role::operand && i < secret.size() && path.size() < longest_path; ++i)
      path.push_back(secret[i]);
    return path;
  }

  void add_secret_text(Part part, Marks marks) {
    const std::string_view text = text_of(part);
    const bool is_whole_text = parts_[part].is_whole_text;
    if (marks >= Marks::spreading && SecretFilter::is_distinctive(text) &&
        ((marks == Marks::spreading && is_whole_text) || SecretFilter::may_be_password(text)))
      spreading_texts_.add(text);
    if (marks != Marks::with_guesses || !is_whole_text) return;
    texts_.add(text);
    if (!SecretFilter::is_like_name(text)) unusual_texts_.add(text);
  }

  void spread() {
    while (!pending_.empty()) {
      Mark next = std::move(pending_.back());
      pending_.pop_back();
      auto& list = parts_[next.part].secret_paths[static_cast<std::size_t>(next.marks)];
      if (list == 0) list = node_size(secret_paths_.size());
      std::vector<Path>& known =
          list == secret_paths_.size() ? secret_paths_.push_back({}) : secret_paths_[list];
      if (is_whole(next.part, next.marks) || std::ranges::count(known, next.path) != 0) continue;
      if (known.empty()) add_secret_text(next.part, next.marks);
      known.push_back(known.size() == most_paths ? Path() : std::move(next.path));
      links_.for_each_from(next.part, [&](Part used, const Link& link) {
        follow(used, link, known.back(), next.marks);
      });
    }
  }

  PlainArray<Node> parts_{};
  EdgeLists<Link> links_{};
  LeanMap<std::string, Path> paths_{};
  const Path* no_path_ = &paths_[""];
  /// The first is empty, and is that of all parts without a mark.
  LeanVector<std::vector<Path>> secret_paths_ = LeanVector<std::vector<Path>>(1);
  std::string letters_{};
  LeanVector<Mark> pending_{};
  SecretFilter texts_{};
  SecretFilter unusual_texts_{};
  SecretFilter spreading_texts_{};
};

}  // namespace tfpp::detail
