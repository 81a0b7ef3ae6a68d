// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/linked/yaml.hpp>
#include <tfpp/impl/load/data/data_builder.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Reads the events of a YAML document into one value, with its aliases and merge keys expanded.
class YamlData {
 public:
  explicit YamlData(DataText& file)
      : file_(file), out_(file), bytes_left_(DataBuilder::most_bytes(file.contents().size())) {}

  /// @param is_struct If so, a file of comments alone is an empty mapping. Otherwise it is null.
  void parse(bool is_struct) {
    if (linked<YamlLibrary> == nullptr)
      return file_.report_syntax(
          0, "reading YAML needs libyaml; link the CMake target tfpp::functions");
    YamlLibrary::Parsed parsed =
        linked<YamlLibrary>->parse_settings(file_.contents(), most_levels + 1);
    if (parsed.status != YamlLibrary::Parsed::Status::done)
      return file_.report_syntax(offset_of(parsed.line),
                                 parsed.problem.empty() ? too_deep() : parsed.problem);
    events_ = std::move(parsed.events);
    if (is_struct && is_blank(0) && events_.front().tag.empty())
      events_ = {{.kind = Kind::mapping, .line = 1}, {.kind = Kind::end, .line = 1}};
    link_nodes();
    if (!file_.has_value()) return;
    link_inner_aliases();
    append(0, 0);
  }

 private:
  using Kind = YamlEvent::Kind;
  static constexpr std::size_t most_levels = 256;
  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  /// What is known about the node that starts with an event.
  struct Links {
    /// The event after the node.
    std::size_t next = none;
    /// The node itself, or the one that an alias stands for.
    std::size_t target = none;
    /// The last alias of the node, and of it or any of its parts. 0 means none.
    std::size_t last_alias = 0;
    std::size_t last_inner_alias = 0;
  };
  /// The indexes of a key and its value.
  using Entry = std::pair<std::size_t, std::size_t>;

  static std::string too_deep() {
    return joined({"lists and mappings are nested more than ", std::to_string(most_levels),
                   " deep; flatten the data"});
  }

  [[nodiscard]] std::size_t offset_of(std::size_t line) const {
    return lines_[std::clamp<std::size_t>(line, 1, lines_.size()) - 1];
  }
  [[nodiscard]] std::size_t place_of(std::size_t node) const {
    return offset_of(events_[node].line);
  }
  void reject(std::size_t node, std::string_view problem) {
    if (file_.has_value()) file_.report_syntax(place_of(node), problem);
  }

  void link_nodes() {
    links_.resize(events_.size());
    std::vector<std::size_t> open;
    std::vector<std::size_t> anchors;
    for (std::size_t i = 0; i < events_.size(); ++i) {
      const YamlEvent& event = events_[i];
      if (anchors.size() <= event.anchor) anchors.resize(event.anchor + 1, none);
      links_[i].target = i;
      if (event.kind == Kind::sequence || event.kind == Kind::mapping) {
        open.push_back(i);
      } else {
        links_[event.kind == Kind::end ? open.back() : i].next = i + 1;
        if (event.kind == Kind::end) open.pop_back();
      }
      if (event.kind != Kind::alias) {
        const std::size_t earlier = std::exchange(anchors[event.anchor], i);
        if (event.anchor != 0 && earlier != none && links_[earlier].last_alias == 0)
          file_.report_syntax(place_of(i),
                              joined({"this replaces the unused anchor on line ",
                                      std::to_string(events_[earlier].line),
                                      "; rename one, or write * for & to use that value"}));
      } else if (const std::size_t target = anchors[event.anchor];
                 target == none || links_[target].next == none) {
        file_.report_syntax(place_of(i), target == none
                                             ? "no earlier value has this anchor; if it is a text "
                                               "that starts with *, put it in quotes"
                                             : "an alias cannot refer to a value that contains it");
      } else {
        links_[i].target = target;
        links_[target].last_alias = i;
      }
      if (!has_known_tag(event))
        file_.report_syntax(place_of(i),
                            "a tag such as !include is not supported; if it is a text that starts "
                            "with !, put it in quotes");
    }
  }

  void link_inner_aliases() {
    for (std::size_t node = events_.size(); node-- > 0;) {
      if (events_[node].kind == Kind::end) continue;
      std::size_t& last = links_[node].last_inner_alias = links_[node].last_alias;
      for (const std::size_t part : parts_of(node))
        last = (std::max)(last, links_[part].last_inner_alias);
    }
  }

  static bool has_tag(const YamlEvent& event, std::string_view name) {
    return event.tag == joined({"tag:yaml.org,2002:", name});
  }
  static bool has_known_tag(const YamlEvent& event) {
    if (event.tag.empty()) return true;
    if (event.kind != Kind::scalar)
      return has_tag(event, event.kind == Kind::mapping ? "map" : "seq");
    for (const std::string_view name :
         {"str", "int", "float", "bool", "null", "timestamp", "merge"})
      if (has_tag(event, name)) return true;
    return false;
  }

  /// Returns false once the file has no value.
  bool admits(std::size_t node, std::size_t level) {
    const std::uint64_t bytes = 32 + events_[node].text.size();
    if (level > most_levels) reject(node, too_deep());
    if (bytes > bytes_left_)
      reject(node, "the aliases repeat too much data; the limit is 64 MiB plus 64 times the file");
    bytes_left_ -= (std::min)(bytes, bytes_left_);
    return file_.has_value();
  }

  [[nodiscard]] std::vector<std::size_t> parts_of(std::size_t node) const {
    std::vector<std::size_t> parts;
    for (std::size_t at = node + 1; at + 1 < links_[node].next; at = links_[at].next)
      parts.push_back(at);
    return parts;
  }

  void append(std::size_t written, std::size_t level) {
    const std::size_t node = links_[written].target;
    if (!admits(node, level)) return;
    if (is_bare_anchor(node))
      return reject(node,
                    "an anchor has no value; if it is a text that starts with &, put it in quotes");
    if (is_blank(node) && is_lost_in_comment(events_[node]))
      return reject(node,
                    "# starts a comment, so there is no value; put the text in quotes, or add a "
                    "space after #");
    if (swallows_item(events_[node]))
      return reject(node,
                    "the next line is indented too far, so it continues this text; line it up, or "
                    "put the text in quotes");
    if (events_[node].kind == Kind::scalar) return append_scalar(events_[node], place_of(written));
    const bool is_mapping = events_[node].kind == Kind::mapping;
    out_.open(is_mapping ? Tag::object : Tag::list, place_of(written));
    if (is_mapping) {
      for (const auto& [key, value] : entries_of(node, level)) {
        append_key(key, value, /*is_top_level=*/level == 0);
        append(value, level + 1);
      }
    } else {
      for (const std::size_t element : parts_of(node)) {
        if (joins_words(events_[element]))
          reject(element,
                 "the next line continues this item; add the missing dash or comma, or put the "
                 "text in quotes");
        append(element, level + 1);
      }
    }
    out_.close();
  }

  void append_key(std::size_t key, std::size_t value, bool is_top_level) {
    const std::string& name = events_[links_[key].target].text;
    const DataNote note = note_for_anchored(name, is_top_level);
    if (note == DataNote::none || !is_anchored(value)) return out_.append_key(name, place_of(key));
    out_.append_holder(name, place_of(key), note,
                       /*is_used=*/links_[value].last_inner_alias >= links_[value].next);
  }

  /// Returns whether a value has an anchor, or has elements that all have one.
  [[nodiscard]] bool is_anchored(std::size_t value) const {
    const auto has_anchor = [&](std::size_t node) {
      return events_[node].anchor != 0 && events_[node].kind != Kind::alias;
    };
    if (has_anchor(value)) return true;
    const std::vector<std::size_t> parts = parts_of(value);
    const std::size_t step = events_[value].kind == Kind::mapping ? 2 : 1;
    for (std::size_t i = step - 1; i < parts.size(); i += step)
      if (!has_anchor(parts[i])) return false;
    return !parts.empty();
  }

  [[nodiscard]] bool is_blank(std::size_t node) const {
    const YamlEvent& event = events_[node];
    return event.kind == Kind::scalar && event.text.empty() &&
           event.style == YamlEvent::Style::plain;
  }
  [[nodiscard]] bool is_bare_anchor(std::size_t node) const {
    return is_blank(node) && events_[node].anchor != 0 && links_[node].last_alias == 0;
  }

  /// Returns as much of a line as a key can take up.
  [[nodiscard]] std::string_view start_of_line(std::size_t line) const {
    constexpr std::size_t longest_key = 1024;
    const std::string_view start =
        std::string_view(file_.contents()).substr(offset_of(line), longest_key);
    return start.substr(0, start.find('\n'));
  }

  /// Returns whether a blank value is so because it starts with `#`, as in `color: #fff`.
  [[nodiscard]] bool is_lost_in_comment(const YamlEvent& event) const {
    const std::string_view line = start_of_line(event.line);
    const std::size_t mark = line.find(" #");
    if (mark == std::string_view::npos || mark + 2 == line.size() || line[mark + 2] == ' ')
      return false;
    const std::string_view before = trimmed(line.substr(0, mark));
    return before.ends_with(':') || before == "-";
  }

  /// Returns whether a text without quotes goes on with a line that looks like an item of a list.
  [[nodiscard]] bool swallows_item(const YamlEvent& event) const {
    const std::string_view word = event.text;
    if (event.kind != Kind::scalar || event.style != YamlEvent::Style::plain ||
        event.line >= lines_.size() || !word.contains(" - "))
      return false;
    const std::string_view text = file_.contents();
    const std::size_t next = offset_of(event.line + 1);
    const std::size_t end = event.line + 1 < lines_.size() ? lines_[event.line + 1] : text.size();
    const std::string_view item = trimmed(text.substr(next, end - next));
    const std::size_t at = item.starts_with("- ") ? word.find(item.substr(0, item.find(" #"))) : 0;
    return at != 0 && at != std::string_view::npos &&
           trimmed(text.substr(0, next)).ends_with(word.substr(0, at - 1));
  }

  /// Returns whether a text without quotes starts with two lines of one word each.
  [[nodiscard]] bool joins_words(const YamlEvent& event) const {
    const std::string_view words = event.text;
    const std::size_t space = words.find(' ');
    if (event.style != YamlEvent::Style::plain || space == std::string_view::npos ||
        event.line >= lines_.size())
      return false;
    const std::string_view text = file_.contents();
    const std::size_t next = offset_of(event.line + 1);
    if (!trimmed(text.substr(0, next)).ends_with(words.substr(0, space))) return false;
    const std::string_view second = words.substr(space + 1, words.find(' ', space + 1) - space - 1);
    const std::string_view line = trimmed(text.substr(next, text.find('\n', next) - next));
    return line.starts_with(second) &&
           trimmed(line.substr(
               0, (std::min)(line.find_first_of(",]", second.size()), line.find(" #")))) == second;
  }

  /// Returns whether no colon follows a key, as in `{tls:true}` and `{note: one, two}`.
  [[nodiscard]] bool lacks_colon(const YamlEvent& key, std::size_t value) const {
    if (key.style != YamlEvent::Style::plain || key.text.empty() || !is_blank(value)) return false;
    const std::string_view line = start_of_line(key.line);
    bool is_seen = false;
    for (std::size_t at = 0; (at = line.find(key.text, at)) != std::string_view::npos; ++at) {
      const std::size_t next = line.find_first_not_of(' ', at + key.text.size());
      if (next != std::string_view::npos && line[next] == ':') return false;
      is_seen = true;
    }
    return is_seen;
  }

  /// Stores what a `Value` gets. Other members read the text again.
  void append_scalar(const YamlEvent& scalar, std::size_t offset) {
    const std::string& word = scalar.text;
    const bool is_open =
        scalar.tag.empty() ? scalar.style == YamlEvent::Style::plain : !has_tag(scalar, "str");
    const auto is_any = [&](std::string_view a, std::string_view b, std::string_view c) {
      return is_open && (word == a || word == b || word == c);
    };
    if (word.empty() && is_open && scalar.tag.empty()) return out_.append_blank(offset);
    if (is_any("null", "Null", "NULL") || is_any("~", "", ""))
      return out_.at(offset).null(LoadedForm::literal);
    if (is_any("true", "True", "TRUE") || is_any("false", "False", "FALSE"))
      return out_.append_boolean(word, offset);
    if (is_open && text::is_json_number(word)) {
      // A doubtful number also holds its place.
      const std::size_t before = file_.tape().size();
      out_.append_number(word, offset);
      bytes_left_ -=
          (std::min<std::uint64_t>)(bytes_left_,
                                    file_.tape().cursor<ValueRef>(before).yaml_place().size());
      return;
    }
    if (is_open && !word.contains(' ')) return out_.append_word(word, offset);
    out_.at(offset).string(word);
  }

  /// Returns the entries of a mapping. Its own keys win over merged ones, and so do earlier merges.
  std::vector<Entry> entries_of(std::size_t mapping, std::size_t level) {
    const std::vector<std::size_t> parts = parts_of(mapping);
    std::vector<Entry> entries;
    std::size_t merge = none;
    std::size_t merge_at = 0;
    for (std::size_t i = 0; i < parts.size() && admits(links_[parts[i]].target, level); i += 2) {
      const YamlEvent& key = events_[links_[parts[i]].target];
      if (key.kind != Kind::scalar) {
        reject(parts[i], "a key must be a text; if a value starts with { or [, put it in quotes");
      } else if (lacks_colon(key, parts[i + 1])) {
        reject(parts[i],
               "a key has no value; write a colon and a space after it, or, if it is part of a "
               "text with a comma, put that in quotes");
      } else if (key.text != "<<" || !(key.tag.empty() ? key.style == YamlEvent::Style::plain
                                                       : has_tag(key, "merge"))) {
        entries.emplace_back(parts[i], parts[i + 1]);
      } else if (std::exchange(merge, parts[i + 1]) != none) {
        reject(parts[i], "duplicate key; to merge several mappings, write <<: [*first, *second]");
      } else {
        merge_at = entries.size();
      }
    }
    if (merge != none) {
      const std::vector<Entry> merged = merged_entries(merge, entries, level + 1);
      entries.insert(entries.begin() + static_cast<std::ptrdiff_t>(merge_at), merged.begin(),
                     merged.end());
    }
    return file_.has_value() ? entries : std::vector<Entry>();
  }

  std::vector<Entry> merged_entries(std::size_t merge, const std::vector<Entry>& own,
                                    std::size_t level) {
    const auto name_of = [&](const Entry& entry) -> std::string_view {
      return events_[links_[entry.first].target].text;
    };
    // Each name has the value that wins so far; `none` is one that was merged.
    std::map<std::string_view, std::size_t> names;
    for (const Entry& entry : own) names.emplace(name_of(entry), entry.second);
    const std::size_t node = links_[merge].target;
    std::vector<Entry> merged;
    for (const std::size_t source :
         events_[node].kind == Kind::sequence ? parts_of(node) : std::vector{merge}) {
      if (events_[links_[source].target].kind != Kind::mapping)
        reject(merge, "<< takes a mapping, or a list of mappings; an alias starts with *");
      if (!admits(source, level)) break;
      const std::size_t before = merged.size();
      for (const Entry& entry : entries_of(links_[source].target, level)) {
        const auto winner = names.find(name_of(entry));
        if (winner == names.end()) {
          merged.push_back(entry);
        } else if (winner->second != none && is_blank(winner->second) && !is_blank(entry.second)) {
          reject(winner->second, problem_of_blank(BlankEffect::erases_merged));
        }
      }
      for (std::size_t i = before; i < merged.size(); ++i) names.emplace(name_of(merged[i]), none);
    }
    return merged;
  }

  DataText& file_;
  DataBuilder out_;
  std::uint64_t bytes_left_;
  const std::vector<std::size_t>& lines_ = file_.line_starts();
  std::vector<YamlEvent> events_{};
  std::vector<Links> links_{};
};

}  // namespace tfpp::detail
