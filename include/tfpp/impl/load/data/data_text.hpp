// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/text/encoding.hpp>
#include <tfpp/impl/document/tape/data_keys.hpp>
#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/impl/load/data/data_file.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The text of a settings file, its value and its problems. Lines and paths are computed only for
/// the problems that are shown.
class DataText final : public DataFile {
  using ProblemCause = std::tuple<std::string_view, const std::string*, std::string_view>;

 public:
  /// How many problems are recorded, and how many different ones are shown.
  static constexpr std::size_t max_problems = 10000;
  static constexpr std::size_t max_shown = 100;

  /// Converts `bytes` to UTF-8 with plain line feeds.
  DataText(std::string_view name, std::string_view bytes, DataFormat format,
           bool ignores_unknown_keys)
      : name_(name.empty() ? "<text>" : name),
        format_(format),
        ignores_unknown_keys_(ignores_unknown_keys) {
    std::string storage;
    const std::string_view utf8 = text::as_utf8(bytes, storage);
    text_.reserve(utf8.size() + 1);
    for (std::size_t at = 0; at < utf8.size(); ++at)
      if (utf8[at] != '\r' || utf8.substr(at + 1, 1) != "\n") text_ += utf8[at];
  }

  [[nodiscard]] const std::string& name() const noexcept { return name_; }
  [[nodiscard]] std::string& contents() noexcept { return text_; }
  [[nodiscard]] Tape& tape() noexcept { return tape_; }
  [[nodiscard]] bool is_yaml() const noexcept { return format_ == DataFormat::yaml; }
  [[nodiscard]] bool has_typed_scalars() const noexcept { return format_ == DataFormat::typed; }

  [[nodiscard]] bool is_table() const noexcept { return header_.has_value(); }

  [[nodiscard]] bool starts_like_json() const noexcept {
    const std::string_view start = trimmed(text_);
    return start.starts_with('{') || start.starts_with('[');
  }

  bool check_encoding() {
    const std::size_t at = (std::min)(text::find_invalid_utf8(text_), text_.find('\0'));
    if (at == std::string::npos) return true;
    report_syntax(
        at, text_.starts_with("PK\x03\x04")
                ? "this is a workbook or an archive; save it as CSV in UTF-8"
                : "the text is not UTF-8, or UTF-16 with a byte order mark; save it as UTF-8");
    return false;
  }

  /// Records the header of a table, and reports the columns that are not among `members`.
  void set_header(std::size_t offset, const std::vector<std::string>& columns, MemberNames members,
                  bool has_semicolons) {
    header_ = offset;
    columns_ = {columns.begin(), columns.end()};
    if (has_semicolons) format_ = DataFormat::semicolon_table;
    for (const std::string& column : columns) {
      if (ignores_unknown_keys_ || members.size == 0 || column.empty() || is_among(members, column))
        continue;
      misspelled_.emplace(no_node, similar_member(members, column));
      add(offset, no_node,
          joined({"unknown column \"", column.substr(0, character_start(column, longest_name)),
                  "\"", advice(members, column)}));
    }
  }
  /// Records a problem of a row or a cell that is left out.
  void report_line(std::size_t offset, std::string_view problem) { add(offset, no_node, problem); }
  [[nodiscard]] bool ignores_unknown_keys() const noexcept { return ignores_unknown_keys_; }

  /// A key may have hyphens where its member has underscores.
  static bool names_member(std::string_view key, std::string_view member) noexcept {
    return std::ranges::equal(key, member,
                              [](char a, char b) { return a == b || (a == '-' && b == '_'); });
  }

  static bool is_among(MemberNames names, std::string_view name) {
    return std::ranges::any_of(names,
                               [&](std::string_view member) { return names_member(name, member); });
  }

  /// Makes `maxSize`, `max-size`, `Max Size?` and `MAX_SIZE` the same.
  static std::string folded(std::string_view name) {
    std::string out;
    for (std::size_t at = 0; at < name.size(); ++at) {
      // A space that does not break, and the byte order mark of a file that was appended.
      const std::string_view rest = name.substr(at);
      const std::size_t skipped =
          rest.starts_with("\xC2\xA0") ? 2 : text::byte_order_mark_length(rest);
      if (skipped == 0) out += name[at];
      at += skipped == 0 ? 0 : skipped - 1;
    }
    out = in_lowercase(out);
    std::erase_if(out, [](char c) { return std::string_view("_- \n?*()").contains(c); });
    return out;
  }

  /// Records that the node that is appended next starts at `offset` in the text.
  void place_next(std::size_t offset) { places_.push_back({tape_.size(), offset}); }
  /// Records why the node that was placed last is invalid. Nothing else is reported about it.
  void reject_last(std::string_view problem) {
    add(places_.back().offset, places_.back().node, problem);
    rejected_.insert(places_.back().node);
  }
  /// Like `reject_last`, for any node.
  void reject(ValueRef node, std::string_view problem) {
    report(node, problem, {});
    rejected_.insert(tape_.offset_of(node));
  }
  /// Records that an alias uses an anchor of the key at the tape offset `node`.
  void note_used_holder(std::size_t node) { used_holders_.insert(node); }
  [[nodiscard]] bool is_used_holder(ValueRef key) const {
    return used_holders_.contains(tape_.offset_of(key));
  }

  /// Records a problem that leaves the text without a value.
  void report_syntax(std::size_t offset, std::string_view problem) {
    add(offset, no_node, problem);
    has_value_ = false;
  }
  [[nodiscard]] bool has_value() const noexcept { return has_value_; }

  /// Returns the offset of each line. The text must not change afterward.
  [[nodiscard]] const std::vector<std::size_t>& line_starts() const {
    if (line_starts_.empty()) {
      line_starts_.push_back(0);
      for (std::size_t at = 0; (at = text_.find('\n', at)) != std::string::npos;)
        line_starts_.push_back(++at);
    }
    return line_starts_;
  }

  [[nodiscard]] std::string line_of(std::size_t offset) const {
    return std::to_string(line_number(offset));
  }
  [[nodiscard]] std::size_t line_of_node(ValueRef node) const {
    return line_number(text_offset_of(tape_.offset_of(node)));
  }

  [[nodiscard]] ValueRef root() const override { return tape_.cursor<ValueRef>(); }
  [[nodiscard]] bool is_full() const override { return problems_.size() > max_problems; }

  void report(ValueRef node, std::string_view problem, std::string_view member) override {
    const std::size_t at = tape_.offset_of(node);
    if (rejected_.contains(at) || is_full()) return;
    add(text_offset_of(at), at, problem);
    problems_.back().key = member;
  }

  [[nodiscard]] std::optional<Value> reread(const ValueReader& scalar,
                                            ScalarKind wanted) const override {
    if (format_ == DataFormat::typed) return std::nullopt;
    if (scalar.is_string()) return OpenScalar(scalar.as_string(), format_).as(wanted);
    if (scalar.kind() == ValueKind::number)
      return OpenScalar(scalar.as_number_text(), format_).as(wanted);
    if (scalar.kind() != ValueKind::boolean ||
        (wanted != ScalarKind::string && wanted != ScalarKind::enumerator))
      return std::nullopt;
    const DataNote note = node_of(scalar).data_note();
    if (note == DataNote::capitalized) return Value(scalar.as_bool() ? "True" : "False");
    if (note == DataNote::upper_case) return Value(scalar.as_bool() ? "TRUE" : "FALSE");
    return scalar.json();
  }

  void report_missing(ValueRef object, std::string_view name,
                      const std::string* optional) override {
    const std::size_t count = problems_.size();
    if (is_misspelled(object, name)) return;
    if (!header_) {
      report(object, joined({"the required attribute \"", name, "\" is missing; add it"}), {});
    } else if (columns_.contains(name)) {
      report(object, joined({"the required cell \"", name, "\" is empty; fill it in"}), {});
    } else if (missing_columns_.emplace(name).second) {
      add(*header_, no_node, joined({"the required column \"", name, "\" is missing; add it"}));
    }
    if (problems_.size() == count) return;
    problems_.back().optional = optional;
    problems_.back().missing = name;
  }

  [[nodiscard]] ValueRef member(ValueRef object, std::string_view name) override {
    MemberRef found{};
    for (const MemberRef each : object.members()) {
      if (!names_member(each.key.text(), name)) continue;
      if (!found.key) {
        found = each;
      } else {
        reject(each.key, joined({"line ", std::to_string(line_of_node(found.key)),
                                 " sets this too, as \"", found.key.text(), "\"; keep only one"}));
      }
    }
    return found.value;
  }

  [[nodiscard]] std::string earlier_key_like(ValueRef /*object*/, ValueRef /*key*/) const override {
    return {};
  }

  void check_keys(ValueRef object, MemberNames members) override {
    if (ignores_unknown_keys_ || header_) return;
    for (const MemberRef member : object.members()) {
      if (is_full()) return;
      const std::string_view key = member.key.text();
      if (key == "//" || is_among(members, key) ||
          fate_of(member.key, KeyTarget::unknown_name) == KeyFate::left_out)
        continue;
      misspelled_.emplace(tape_.offset_of(object), similar_member(members, key));
      report(member.key, joined({"unknown key", advice(members, key)}), key);
    }
  }

  /// Returns whether an unknown key or column of `object` has been reported as a slip for `member`.
  [[nodiscard]] bool is_misspelled(ValueRef object, std::string_view member) const {
    return misspelled_.contains({header_ ? no_node : tape_.offset_of(object), member});
  }

  [[nodiscard]] std::string suggestion(MemberNames names, std::string_view found) const override {
    const std::string_view best = similar_member(names, found);
    return best.empty() ? std::string() : joined({"; did you mean \"", best, "\"?"});
  }

  void throw_problems() override {
    Diagnostics all;
    if (!problems_.empty()) fail_with(problem_lines(all), all);
  }

  /// Returns a line for each different problem, in the order of the text. Adds each to `all`.
  std::string problem_lines(Diagnostics& all) {
    std::ranges::stable_sort(
        problems_, [](const Problem& a, const Problem& b) { return a.offset < b.offset; });
    std::map<ProblemCause, std::vector<const Problem*>> alike;
    for (const Problem& problem : problems_) alike[problem.cause()].push_back(&problem);
    std::string lines;
    std::size_t count = 0;
    for (const Problem& problem : problems_) {
      const std::vector<const Problem*>& same = alike[problem.cause()];
      const bool is_shown = same.front() == &problem && ++count <= max_shown;
      if (is_shown || all.size() < max_shown) all.add(diagnostic_for(problem));
      if (!is_shown) continue;
      if (!lines.empty()) lines += '\n';
      lines += line_for(problem);
      if (problem.optional != nullptr)
        lines += joined(
            {", or make it optional in the struct: static constexpr auto optional_members = {",
             *problem.optional, "};"});
      lines += other_lines(same);
    }
    if (is_full() || count > max_shown)
      lines += joined({"\n", printable_line(name_), ": more problems are not shown"});
    return lines;
  }

 private:
  static constexpr std::size_t no_node = static_cast<std::size_t>(-1);
  static constexpr std::size_t longest_name = 200;

  struct Place {
    /// The tape offset of a node.
    std::size_t node = 0;
    std::size_t offset = 0;
  };
  struct Problem {
    std::size_t offset = 0;
    std::size_t node = no_node;
    std::string message{};
    /// For a missing member, the entries to suggest for `optional_members`.
    const std::string* optional = nullptr;
    /// The key or member that the message is about, and does not quote.
    std::string_view key{};
    /// The name of the member that the node lacks.
    std::string_view missing{};

    [[nodiscard]] ProblemCause cause() const noexcept { return {message, optional, key}; }
  };

  /// Returns words such as ` (also on lines 9, 14 and 3 more)`, for all but the first of `alike`.
  [[nodiscard]] std::string other_lines(const std::vector<const Problem*>& alike) const {
    constexpr std::size_t most_listed = 5;
    std::set<std::size_t> lines;
    for (const Problem* const one : alike) lines.insert(line_number(one->offset));
    lines.erase(lines.begin());
    if (lines.empty())
      return alike.size() == 1 ? "" : joined({" (", std::to_string(alike.size()), " times)"});
    std::string out = lines.size() == 1 ? " (also on line " : " (also on lines ";
    auto line = lines.begin();
    for (std::size_t i = 0; i < lines.size() && i < most_listed; ++i)
      out.append(i == 0 ? "" : ", ").append(std::to_string(*line++));
    if (lines.size() > most_listed)
      out += joined({" and ", std::to_string(lines.size() - most_listed), " more"});
    return out + ")";
  }

  [[nodiscard]] std::size_t line_number(std::size_t offset) const {
    const std::vector<std::size_t>& starts = line_starts();
    return static_cast<std::size_t>(std::ranges::upper_bound(starts, offset) - starts.begin());
  }

  void add(std::size_t offset, std::size_t node, std::string_view problem) {
    if (!is_full()) problems_.push_back({offset, node, std::string(problem)});
  }

  [[nodiscard]] std::size_t text_offset_of(std::size_t node) const {
    // The parts of a computed constant share its place.
    const auto after = std::ranges::upper_bound(places_, node, {}, &Place::node);
    return (after - 1)->offset;
  }

  [[nodiscard]] Diagnostic diagnostic_for(const Problem& problem) const {
    Diagnostic out =
        diagnostic_for_path({rules::invalid_setting, printable_line(problem.message)}, name_);
    out.path = printable_line(path_of(problem.node, problem.missing));
    out.range.start = out.range.end = {problem.offset, line_number(problem.offset), 0};
    return out;
  }

  [[nodiscard]] std::string line_for(const Problem& problem) const {
    const std::string path = path_of(problem.node);
    return printable_line(joined({name_, ":", line_of(problem.offset), ": ", path,
                                  path.empty() ? "" : ": ", problem.message}));
  }

  [[nodiscard]] std::string path_of(std::size_t node, std::string_view member = {}) const {
    if (!has_value_ || node == no_node) return std::string(member);
    const auto sought = tape_.cursor<ValueRef>(node);
    ValuePath path;
    for (ValueRef outer = root(); outer != sought && path.text().size() <= longest_name;)
      outer = step_toward(sought, outer, path);
    if (!member.empty()) path.append_name(member);
    const std::string_view shown = path.text();
    if (shown.size() <= longest_name) return path.text();
    return joined({shown.substr(0, character_start(shown, longest_name)), "..."});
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

  static std::string_view similar_member(MemberNames names, std::string_view found) {
    const std::string sought = folded(found);
    SimilarNames similar(sought);
    std::string_view best;
    for (const std::string_view name : names)
      if (!name.empty() && similar.consider(folded(name))) best = name;
    return best;
  }

  [[nodiscard]] std::string advice(MemberNames members, std::string_view key) const {
    const std::string question = suggestion(members, key);
    return question.empty() ? joined({"; expected one of ", list_of_names(members)}) : question;
  }

  /// Returns `at`, or the start of the character that it lies in.
  static std::size_t character_start(std::string_view text, std::size_t at) noexcept {
    while (at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U) --at;
    return at;
  }

  std::string name_;
  DataFormat format_;
  bool ignores_unknown_keys_;
  bool has_value_ = true;
  std::string text_{};
  Tape tape_{};
  /// Sorted by node.
  std::vector<Place> places_{};
  std::vector<Problem> problems_{};
  /// The nodes about which nothing more is reported.
  std::set<std::size_t> rejected_{};
  std::set<std::size_t> used_holders_{};
  /// The members that an unknown key suggests, by the node of its object.
  std::set<std::pair<std::size_t, std::string_view>> misspelled_{};
  /// The offsets at which lines start. It is empty until a line is needed.
  mutable std::vector<std::size_t> line_starts_{};
  // For a table.
  std::optional<std::size_t> header_{};
  std::set<std::string, std::less<>> columns_{};
  std::set<std::string> missing_columns_{};
};

}  // namespace tfpp::detail
