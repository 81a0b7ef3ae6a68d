// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/stable_sort.hpp>
#include <tfpp/impl/base/text/encoding.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/impl/meaning/structs/data_file.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The text of a settings file, its value and its problems. Lines and paths are computed only for
/// the problems that are shown.
class DataText final : public DataFile {
 public:
  static constexpr std::size_t max_problems = 100;

  /// Converts `bytes` to UTF-8 with plain line feeds.
  DataText(std::string_view name, std::string_view bytes, bool ignores_unknown_keys)
      : name_(name.empty() ? "<text>" : name), ignores_unknown_keys_(ignores_unknown_keys) {
    std::string storage;
    const std::string_view utf8 = text::as_utf8(bytes, storage);
    text_.reserve(utf8.size() + 1);
    for (std::size_t at = 0; at < utf8.size(); ++at)
      if (utf8[at] != '\r' || utf8.substr(at + 1, 1) != "\n") text_ += utf8[at];
  }

  [[nodiscard]] const std::string& name() const noexcept { return name_; }
  [[nodiscard]] std::string& contents() noexcept { return text_; }
  [[nodiscard]] Tape& tape() noexcept { return tape_; }

  /// Records that the node that is appended next starts at `offset` in the text.
  void place_next(std::size_t offset) { places_.push_back({tape_.size(), offset}); }
  /// Records why the node that was placed last is invalid. Nothing else is reported about it.
  void reject_last(std::string_view problem) {
    add(places_.back().offset, places_.back().node, problem);
    rejected_ = problems_.size();
  }
  /// Records a problem that leaves the text without a value.
  void report_syntax(std::size_t offset, std::string_view problem) {
    add(offset, no_node, problem);
    has_value_ = false;
  }
  [[nodiscard]] bool has_value() const noexcept { return has_value_; }

  /// Takes linear time.
  [[nodiscard]] std::string line_of(std::size_t offset) const {
    const std::string_view before = std::string_view(text_).substr(0, offset);
    return std::to_string(std::count(before.begin(), before.end(), '\n') + 1);
  }

  [[nodiscard]] ValueRef root() const override { return tape_.cursor<ValueRef>(); }
  [[nodiscard]] bool is_full() const override { return problems_.size() > max_problems; }

  void report(ValueRef node, std::string_view problem) override {
    const std::size_t at = tape_.offset_of(node);
    for (std::size_t i = 0; i < rejected_; ++i)
      if (problems_[i].node == at) return;
    // The parts of a computed constant share its place.
    const auto after = std::upper_bound(
        places_.begin(), places_.end(), at,
        [](std::size_t sought, const Place& place) { return sought < place.node; });
    add((after - 1)->offset, at, problem);
  }

  void check_keys(ValueRef object, const Names& members) override {
    if (ignores_unknown_keys_) return;
    for (const MemberRef member : object.members()) {
      if (is_full()) return;
      const std::string_view key = member.key.text();
      if (key == "//" || std::find(members.begin(), members.end(), key) != members.end()) continue;
      const std::string question = did_you_mean(members, key);
      report(member.key, question.empty()
                             ? joined({"unknown key; expected one of ", listed(members)})
                             : joined({"unknown key", question}));
    }
  }

  [[nodiscard]] std::string expected_one_of(const Names& names,
                                            std::string_view found) const override {
    return joined({"expected one of ", listed(names), did_you_mean(names, found)});
  }

  /// @throws Error with one line for each problem, in the order of the text.
  void throw_problems() {
    if (problems_.empty()) return;
    const bool has_more = is_full();
    if (has_more) problems_.pop_back();
    sort_stably(problems_.begin(), problems_.end(),
                [](const Problem& a, const Problem& b) { return a.offset < b.offset; });
    std::string lines;
    for (const Problem& problem : problems_) {
      const std::string path = has_value_ ? path_of(problem.node) : std::string();
      if (!lines.empty()) lines += '\n';
      lines += printable_line(joined({name_, ":", line_of(problem.offset), ": ", path,
                                      path.empty() ? "" : ": ", problem.message}));
    }
    if (has_more) lines += joined({"\n", printable_line(name_), ": more problems are not shown"});
    throw Error(lines);
  }

 private:
  static constexpr std::size_t no_node = static_cast<std::size_t>(-1);

  struct Place {
    /// The tape offset of a node.
    std::size_t node = 0;
    std::size_t offset = 0;
  };
  struct Problem {
    std::size_t offset = 0;
    std::size_t node = no_node;
    std::string message{};
  };

  void add(std::size_t offset, std::size_t node, std::string_view problem) {
    if (!is_full()) problems_.push_back({offset, node, std::string(problem)});
  }

  [[nodiscard]] std::string path_of(std::size_t node) const {
    constexpr std::size_t longest = 200;
    const auto sought = tape_.cursor<ValueRef>(node);
    ValuePath path;
    for (ValueRef outer = root(); outer != sought && path.text().size() <= longest;)
      outer = step_toward(sought, outer, path);
    const std::string_view shown = path.text();
    if (shown.size() <= longest) return path.text();
    std::size_t size = longest;
    while ((static_cast<unsigned char>(shown[size]) & 0xC0U) == 0x80U) --size;
    return joined({shown.substr(0, size), "..."});
  }

  /// Returns the part of `outer` that contains `sought`, and appends its name or index to `path`.
  static ValueRef step_toward(ValueRef sought, ValueRef outer, ValuePath& path) {
    for (const auto [key, value] : outer.members()) {
      if (key != sought && !value.contains(sought)) continue;
      path.append_name(key.text());
      return key == sought ? key : value;
    }
    std::size_t index = 0;
    for (const ValueRef element : outer.elements()) {
      if (element.contains(sought)) {
        path.append_index(index);
        return element;
      }
      ++index;
    }
    return sought;
  }

  static std::string listed(const Names& names) {
    std::string out;
    for (const std::string_view name : names) out.append(out.empty() ? "" : ", ").append(name);
    return out;
  }

  /// Makes `maxSize`, `max-size` and `MAX_SIZE` the same.
  static std::string folded(std::string_view name) {
    std::string out;
    for (const char c : name)
      if (c != '_' && c != '-') out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    return out;
  }

  static std::string did_you_mean(const Names& names, std::string_view found) {
    const std::string sought = folded(found);
    SimilarNames similar(sought);
    std::string_view best;
    for (const std::string_view name : names)
      if (similar.consider(folded(name))) best = name;
    return best.empty() ? std::string() : joined({"; did you mean \"", best, "\"?"});
  }

  std::string name_;
  bool ignores_unknown_keys_;
  bool has_value_ = true;
  std::string text_{};
  Tape tape_{};
  /// Sorted by node.
  std::vector<Place> places_{};
  std::vector<Problem> problems_{};
  /// The number of problems that come from `reject_last`.
  std::size_t rejected_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
