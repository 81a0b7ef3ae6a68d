// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/csv_records.hpp>
#include <tfpp/impl/language/hcl/outline.hpp>
#include <tfpp/impl/load/data/data_builder.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Reads a table as spreadsheets save it, into a list with an object for each row.
class TableData {
 public:
  /// @param members those of a row, or none if it is no struct
  TableData(DataText& file, MemberNames members) : file_(file), out_(file), members_(members) {
    for (const std::string_view name : members) {
      const auto [at, is_new] = by_folded_.try_emplace(DataText::folded(name), name);
      if (!is_new) at->second = {};
    }
  }

  void parse() {
    std::string& text = file_.contents();
    // If rows end in CR, a line break in a cell may still be LF.
    if (text.find('\r') < text.find('\n')) std::ranges::replace(text, '\r', '\n');
    drop_inner_marks(text);
    std::string separators = ",;\t";
    if (text.starts_with("sep=") && text.size() > 5 && text[5] == '\n' && text[4] != '"') {
      separators = text.substr(4, 1);
      text.erase(0, 5);
    }
    if (!find_header(separators)) return;
    CsvRecords records(text, header_.separator, /*takes_bare_quotes=*/true);
    out_.open(Tag::list, header_.start);
    for (Row row; !file_.is_full() && records.read(row);) {
      if (records.start() == header_.start) {
        read_header(row);
      } else if (filled(row) != 0 && records.start() < header_.start) {
        check_title(row, records.start());
      } else if (filled(row) != 0) {
        append(row, records.start());
      }
    }
    out_.close();
    if (!records.problem().empty()) report_quotes(records.start(), records.problem());
  }

 private:
  using Row = std::vector<std::string>;
  /// The header is among this many rows that are not empty.
  static constexpr std::size_t first_rows = 20;

  struct Header {
    char separator = ',';
    std::size_t start = 0;
    std::size_t size = 0;
    /// The number of its cells that name a member; without members, that are not empty.
    std::size_t score = 0;
  };

  /// A file that was appended to another keeps its byte order mark.
  static void drop_inner_marks(std::string& text) {
    std::size_t size = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
      text[size++] = text[at];
      if (text[at] == '\n')
        at += text::byte_order_mark_length(std::string_view(text).substr(at + 1));
    }
    text.resize(size);
  }

  static std::size_t filled(const Row& row) {
    return static_cast<std::size_t>(
        std::ranges::count_if(row, [](const std::string& cell) { return !trimmed(cell).empty(); }));
  }

  [[nodiscard]] std::size_t score_of(const Row& row) const {
    if (members_.size == 0) return filled(row);
    return static_cast<std::size_t>(std::ranges::count_if(
        row, [&](const std::string& cell) { return by_folded_.contains(DataText::folded(cell)); }));
  }

  /// Without members, the header is the first row with several cells, or else the first row.
  Header best_header(CsvRecords& records, char separator) {
    Header best{separator};
    Row row;
    for (std::size_t count = 0; count < first_rows && records.read(row);
         count += filled(row) != 0 ? 1U : 0U) {
      const std::size_t score = score_of(row);
      if (score > best.score) best = {separator, records.start(), row.size(), score};
      if (score != 0 && members_.size != 0)
        first_names_ = (std::min)(first_names_, records.start());
      if (members_.size == 0 && best.score > 1) break;
    }
    return best;
  }

  bool find_header(std::string_view separators) {
    std::pair<std::size_t, std::string_view> problem;
    bool is_ambiguous = false;
    for (const char separator : separators) {
      CsvRecords records(file_.contents(), separator, /*takes_bare_quotes=*/true);
      const Header found = best_header(records, separator);
      if (problem.second.empty() || records.start() > problem.first)
        problem = {records.start(), records.problem()};
      const bool are_rivals = members_.size == 0 && found.score > 1 && header_.score > 1;
      is_ambiguous = is_ambiguous || (are_rivals && found.start == header_.start);
      if (are_rivals ? found.start < header_.start
                     : std::pair(found.score, found.size) > std::pair(header_.score, header_.size))
        header_ = found;
    }
    if (is_ambiguous) {
      file_.report_syntax(
          header_.start,
          "the header has several kinds of separators; add a first line such as sep=;");
    } else if (header_.score == 0 && !problem.second.empty()) {
      report_quotes(problem.first, problem.second);
    } else if (header_.score == 0) {
      file_.report_syntax(
          0,
          joined({"expected a header", members_.size == 0 ? "" : " with the columns ",
                  list_of_names(members_), ", separated ",
                  separators.size() == 1
                      ? "as the line sep= says"
                      : "by commas, semicolons or tabs, or as a first line such as sep=| says"}));
    }
    return file_.has_value();
  }

  void report_quotes(std::size_t start, std::string_view problem) {
    file_.report_syntax(start, joined({problem,
                                       "; a cell in quotes must start and end with one, right at "
                                       "the separators, and each quote in it must be doubled"}));
  }

  static bool has_words(const Row& row) {
    return std::ranges::any_of(row,
                               [](const std::string& cell) { return trimmed(cell).contains(' '); });
  }

  /// Returns whether a space follows each separator, as in a sentence or a table that was typed.
  static bool is_padded(const Row& row) {
    return row.size() > 1 && std::all_of(row.begin() + 1, row.end(), [](const std::string& cell) {
             return cell.starts_with(' ');
           });
  }

  /// Returns whether spaces line the cells of a row up with those of the header.
  [[nodiscard]] bool is_aligned(const Row& row) const {
    const auto is_filled_up = [](const std::string& cell) { return cell.ends_with("  "); };
    if (std::ranges::any_of(header_row_, is_filled_up)) return true;
    // Equal widths alone may be chance.
    bool has_filling = false;
    for (std::size_t i = 0; i + 1 < columns_.size(); ++i) {
      if (column_count(row[i]) != column_count(header_row_[i])) return false;
      has_filling = has_filling || row[i].ends_with(' ') || header_row_[i].ends_with(' ');
    }
    return has_filling;
  }

  [[nodiscard]] bool follows_empty_row(std::size_t start) const {
    const char blanks[] = {header_.separator, ' ', '"', '\0'};
    const std::string& text = file_.contents();
    const std::size_t before =
        start < 2 ? std::string::npos : text.find_last_not_of(blanks, start - 2);
    return before != std::string::npos && text[before] == '\n';
  }

  /// Skips a row above the header, unless it may be data or another header.
  void check_title(const Row& row, std::size_t start) {
    constexpr std::size_t most_titles = 4;
    const bool is_first = titles_++ == 0;
    // A second title of one word is more likely the start of a table that was sorted.
    const bool is_apart = follows_empty_row(header_.start);
    const bool is_short = row.size() < header_.size;
    const bool is_like_title =
        filled(row) == 1
            ? is_first || has_words(row) || is_short || is_apart || follows_empty_row(start)
            : is_first && filled(row) <= 2 && (is_apart || (is_short && is_padded(row)));
    const bool is_title = members_.size == 0
                              ? is_first && is_apart
                              : is_like_title && titles_ <= most_titles && start != first_names_;
    if (is_title) return;
    file_.report_line(start,
                      joined({"this row is above the header on line ", file_.line_of(header_.start),
                              ", but may be no title; move it below, or delete it",
                              members_.size == 0 ? "; if it is the header, name each column, and "
                                                   "quote the cells that have a separator"
                                                 : ""}));
  }

  /// Returns whether all cells of a row name columns: in any order for a struct, else in the same.
  [[nodiscard]] bool repeats_header(const Row& row) const {
    const auto are_alike = [](const std::string& a, const std::string& b) {
      return DataText::folded(a) == DataText::folded(b);
    };
    if (row.size() == 1) return row == header_row_;
    return std::ranges::equal(row, header_row_, are_alike) ||
           (members_.size != 0 && header_.score > 1 && score_of(row) >= columns_.size());
  }

  void read_header(const Row& row) {
    header_row_ = row;
    has_padding_ = is_padded(row);
    std::set<std::string> seen;
    for (const std::string& cell : row) {
      std::string name(trimmed(cell));
      if (const auto member = by_folded_.find(DataText::folded(name));
          member != by_folded_.end() && !member->second.empty())
        name = member->second;
      const bool is_read = members_.size == 0 || by_folded_.contains(DataText::folded(name));
      if (!name.empty() && !seen.insert(name).second && is_read)
        file_.report_syntax(header_.start,
                            joined({"column ", std::to_string(columns_.size() + 1),
                                    " has the same name as an earlier one; rename or delete it"}));
      is_read_.push_back(is_read);
      columns_.push_back(std::move(name));
    }
    while (!columns_.empty() && columns_.back().empty()) columns_.pop_back();
    file_.set_header(header_.start, columns_, members_, header_.separator == ';');
  }

  /// Returns whether each line of a row would be a whole row without its quotes. One or two
  /// separators are common in a text of several lines.
  [[nodiscard]] bool swallows_rows(const Row& row) const {
    const std::size_t in_header = header_row_.size() - 1;
    std::size_t in_line = 0;
    std::size_t breaks = 0;
    for (const std::string& cell : row) {
      for (const char c : cell) {
        in_line += c == header_.separator ? 1U : 0U;
        if (c != '\n') continue;
        if (std::exchange(in_line, 0) != in_header) return false;
        ++breaks;
      }
      ++in_line;
    }
    return in_line == in_header + 1 && breaks * in_header > 2;
  }

  /// Returns why the cells of a row cannot be given to the columns, or nothing.
  [[nodiscard]] std::string problem_of(const Row& row, std::size_t start) const {
    if (repeats_header(row)) return "this row repeats the header; delete it";
    if (swallows_rows(row))
      return "a quote joins this row with the next; delete the quote, or, if the lines are one "
             "cell, save the table with another separator";
    const bool is_set_off = columns_.size() > 1 && follows_empty_row(start);
    if (members_.size == 0 && rows_ == 0 && titles_ == 0 &&
        (is_set_off || (has_padding_ && !is_padded(row))))
      return is_set_off ? "the row above may be a title, and this one the header; delete the title "
                          "or the empty row"
                        : "the row above may be a title, and this one the header; delete the "
                          "title, or else the spaces after its separators";
    if (row.size() < columns_.size() && row[0].starts_with('#'))
      return "a table has no comments; delete this row";
    for (std::size_t i = 0; i < (std::max)(row.size(), columns_.size()); ++i) {
      const bool has_name = i < columns_.size() && !columns_[i].empty();
      if (i < row.size() ? has_name || trimmed(row[i]).empty() : !has_name) continue;
      if (i < row.size() && i < header_row_.size()) {
        if (file_.ignores_unknown_keys()) continue;
        return joined(
            {"column ", std::to_string(i + 1), " has a value, but no name in the header"});
      }
      return joined({"this row has ", std::to_string(row.size()),
                     row.size() == 1 ? " cell" : " cells", ", but the header has ",
                     std::to_string(header_row_.size()),
                     i < row.size() ? "; put a cell that contains the separator in double quotes"
                                    : "; add a separator for each empty cell"});
    }
    // Some programs end every row with a separator. If only some rows have one, cells have shifted.
    if (rows_ != 0 && row.size() != first_size_ &&
        (std::max)(row.size(), first_size_) > header_row_.size()) {
      return joined({"this row has ", std::to_string(row.size()), " cells, the first has ",
                     std::to_string(first_size_), " and the header has ",
                     std::to_string(header_row_.size()),
                     "; put a cell that contains the separator in double quotes"});
    }
    return {};
  }

  void append(const Row& row, std::size_t start) {
    const std::string problem = problem_of(row, start);
    if (rows_++ == 0) first_size_ = problem.empty() ? row.size() : header_row_.size();
    if (!problem.empty()) return file_.report_line(start, problem);
    const bool has_padding = has_padding_ || is_aligned(row);
    out_.open(Tag::object, start);
    for (std::size_t i = 0; i < columns_.size() && file_.has_value(); ++i) {
      if (columns_[i].empty() || !is_read_[i] || trimmed(row[i]).empty()) continue;
      out_.append_key(columns_[i], start);
      out_.append_cell(has_padding ? trimmed(row[i]) : row[i], header_.separator == ';', start);
      name_bytes_ += columns_[i].size();
    }
    out_.close();
    if (name_bytes_ > DataBuilder::most_bytes(file_.contents().size()) && file_.has_value())
      file_.report_syntax(header_.start, "the names of the columns are too long; shorten them");
  }

  DataText& file_;
  DataBuilder out_;
  MemberNames members_;
  /// The name is empty if two members differ only in their spelling.
  std::map<std::string, std::string_view> by_folded_{};
  Header header_{};
  Row header_row_{};
  bool has_padding_ = false;
  std::size_t titles_ = 0;
  std::size_t rows_ = 0;
  /// The number of cells in the first row below the header.
  std::size_t first_size_ = 0;
  /// The start of the first row that names a member, with any separator.
  std::size_t first_names_ = std::string::npos;
  Row columns_{};
  std::vector<bool> is_read_{};
  std::size_t name_bytes_ = 0;
};

}  // namespace tfpp::detail
