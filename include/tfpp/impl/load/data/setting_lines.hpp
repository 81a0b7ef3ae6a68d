// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/setting_place.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/load/data/data_text.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The line of each entry in each layer of some settings.
class SettingLines {
 public:
  /// @pre The file has a value, and comes after those that were added.
  void add_layer(const DataText& file) {
    roots_.push_back(add(file, file.root(), file.root()));
    files_.push_back(file.name());
  }

  /// Follows a path through all layers at once.
  class Search {
   public:
    explicit Search(const SettingLines& lines) : lines_(lines) { take(lines.roots_); }

    /// @param text a key, or at the start also a path
    void enter(std::string_view text) {
      if (!path_.empty() || text.find_first_of(".[") == std::string_view::npos ||
          !parts_named(text).empty())
        return enter_key(text);
      for (const PathStep& step : read_path(text))
        step.is_index ? enter(step.index) : enter_key(step.name);
    }
    void enter(std::size_t index) {
      path_ += joined({"[", std::to_string(index), "]"});
      take(parts_named(std::to_string(index)));
    }

    [[nodiscard]] SettingPlace place() const {
      SettingPlace place{path_, {}};
      for (const std::size_t id : found_) {
        const Entry& entry = lines_.entries_[id];
        const SourcePosition line{0, entry.line, 0};
        place.lines.push_back({lines_.files_[entry.layer], line, line});
      }
      return place;
    }

   private:
    void enter_key(std::string_view key) {
      append_step(path_, key);
      take(parts_named(key));
    }

    /// Returns the part of each found entry that has one, the earliest layer first.
    [[nodiscard]] std::vector<std::size_t> parts_named(std::string_view key) const {
      std::vector<std::size_t> parts;
      for (std::size_t i = is_missing_ ? 0 : found_.size(); i-- > 0;) {
        auto part = lines_.parts_.find({found_[i], std::string(key)});
        // A member of a struct has no hyphen, and the file may spell it in another way.
        if (part == lines_.parts_.end() && !key.contains('-'))
          part = lines_.parts_.find(
              {found_[i], other_spelling(key, lines_.entries_[found_[i]].is_in_table)});
        if (part != lines_.parts_.end()) parts.push_back(part->second);
      }
      return parts;
    }

    /// Keeps those of `parts` that the merged value has.
    void take(const std::vector<std::size_t>& parts) {
      is_missing_ = parts.empty();
      if (is_missing_) return;
      const auto merges = [&](std::size_t i) { return lines_.entries_[parts[i]].is_object; };
      found_ = {parts.back()};
      for (std::size_t i = parts.size() - 1; i > 0 && merges(i) && merges(i - 1); --i)
        found_.push_back(parts[i - 1]);
    }

    const SettingLines& lines_;
    /// The latest layer comes first.
    std::vector<std::size_t> found_{};
    bool is_missing_ = false;
    std::string path_{};
  };

 private:
  struct Entry {
    std::size_t layer = 0;
    std::size_t line = 0;
    bool is_object = false;
    bool is_in_table = false;
  };

  /// Returns what all spellings of a member have in common. No key is like it, as it is not UTF-8.
  static std::string other_spelling(std::string_view key, bool is_in_table) {
    std::string name = joined({"\xFF", is_in_table ? DataText::folded(key) : std::string(key)});
    std::ranges::replace(name, '-', '_');
    return name;
  }

  /// @param start the key of `value`, or else `value` itself
  std::size_t add(const DataText& file, ValueRef start, ValueRef value) {
    const std::size_t id = entries_.size();
    entries_.push_back(
        {files_.size(), file.line_of_node(start), value.is_object(), file.is_table()});
    for (const auto [key, member] : value.members()) {
      const std::size_t part = add(file, key, member);
      parts_.insert({{id, std::string(key.text())}, part});
      if (file.is_table() || key.text().contains('-'))
        parts_.insert({{id, other_spelling(key.text(), file.is_table())}, part});
    }
    std::size_t index = 0;
    for (const ValueRef element : value.elements())
      parts_.insert({{id, std::to_string(index++)}, add(file, element, element)});
    return id;
  }

  std::vector<std::string> files_{};
  std::vector<std::size_t> roots_{};
  std::vector<Entry> entries_{};
  /// For an entry and a key or an index, the entry there.
  std::map<std::pair<std::size_t, std::string>, std::size_t> parts_{};
};

}  // namespace tfpp::detail
