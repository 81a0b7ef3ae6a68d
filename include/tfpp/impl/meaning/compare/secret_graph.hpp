// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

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

  /// How a part contributes to the value that links to it.
  enum class Role : std::uint8_t {
    member,   ///< It is the member that the link's path names.
    element,  ///< It is an element of that list.
    source,   ///< The value is this part, or its member at the link's path.
    operand,  ///< The value is computed from all of this part.
  };

  /// Which marks count. A guess rests on what providers usually keep secret.
  enum class Marks : std::uint8_t { certain, with_guesses };

  [[nodiscard]] Part add() {
    parts_.emplace_back();
    return parts_.size() - 1;
  }

  void link(Part user, Role role, Part used, Path path = {}) {
    const Link& added = parts_[user].links.emplace_back(Link{role, used, std::move(path)});
    for (const Marks marks : {Marks::certain, Marks::with_guesses})
      for (const Path& secret : secret_paths(user, marks)) follow(added, secret, marks);
    parts_[used].users.push_back(user);
    if (parts_[used].has_login) note_login(user);
    spread();
  }

  /// Makes a whole part secret.
  void mark(Part part) {
    pending_.push_back({part, {}, Marks::certain});
    guess(part);
  }
  /// Makes a whole part secret for `Marks::with_guesses` only.
  void guess(Part part) {
    pending_.push_back({part, {}, Marks::with_guesses});
    spread();
  }

  /// Notes that a part is a string with a password, which may be a placeholder: `pg://app:%s@db`.
  void note_login(Part part) {
    PlainArray<Part> reached;
    for (reached.push_back(part); !reached.empty();) {
      part = reached.back();
      reached.pop_back();
      if (std::exchange(parts_[part].has_login, true)) continue;
      if (parts_[part].fills_placeholders) mark(part);
      for (const Part user : parts_[part].users) reached.push_back(user);
    }
  }
  /// Notes that a part is a call such as `format`. It is secret if a login flows into it.
  /// @pre The part has no links yet.
  void note_filler(Part part) noexcept { parts_[part].fills_placeholders = true; }

  [[nodiscard]] bool has_links(Part part) const noexcept { return !parts_[part].links.empty(); }
  /// Returns whether a part, or any member of it, is secret.
  [[nodiscard]] bool is_reached(Part part, Marks marks = Marks::certain) const noexcept {
    return !secret_paths(part, marks).empty();
  }
  /// Returns whether a part is secret as a whole.
  [[nodiscard]] bool is_secret(Part part, Marks marks = Marks::certain) const noexcept {
    return is_reached(part, marks) && secret_paths(part, marks).back().empty();
  }

 private:
  /// A part with more secret members is secret as a whole. That bounds the work, also in a cycle.
  static constexpr std::size_t most_paths = 32;
  static constexpr std::size_t longest_path = 8;

  struct Link {
    Role role;
    Part part;
    Path path;
  };
  struct Node {
    std::vector<Link> links{};
    PlainArray<Part> users{};
    /// For each kind of `Marks`.
    std::vector<Path> secret_paths[2]{};
    bool has_login = false;
    bool fills_placeholders = false;
  };
  struct Mark {
    Part part;
    Path path;
    Marks marks;
  };

  [[nodiscard]] const std::vector<Path>& secret_paths(Part part, Marks marks) const noexcept {
    return parts_[part].secret_paths[static_cast<std::size_t>(marks)];
  }

  /// Passes on the `secret` path of a value to one of its parts.
  void follow(const Link& link, const Path& secret, Marks marks) {
    const bool is_any = !secret.empty() && secret[0] == any_key;
    if (link.role == Role::member && !secret.empty() && !is_any && link.path[0] != any_key &&
        link.path[0] != secret[0])
      return;
    // A path has no step for a numeric index, so a list takes only a computed one.
    const bool takes_step = link.role == Role::member || (link.role == Role::element && is_any);
    Path path = link.role == Role::source ? link.path : Path();
    for (std::size_t i = takes_step ? 1 : 0;
         link.role != Role::operand && i < secret.size() && path.size() < longest_path; ++i)
      path.push_back(secret[i]);
    pending_.push_back({link.part, std::move(path), marks});
  }

  void spread() {
    while (!pending_.empty()) {
      Mark next = std::move(pending_.back());
      pending_.pop_back();
      std::vector<Path>& known =
          parts_[next.part].secret_paths[static_cast<std::size_t>(next.marks)];
      if (is_secret(next.part, next.marks) || std::ranges::count(known, next.path) != 0) continue;
      known.push_back(known.size() == most_paths ? Path() : std::move(next.path));
      for (const Link& each : parts_[next.part].links) follow(each, known.back(), next.marks);
    }
  }

  std::vector<Node> parts_{};
  std::vector<Mark> pending_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
