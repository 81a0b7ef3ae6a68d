// SPDX-License-Identifier: BSL-1.0
// Reads a CSV file as spreadsheets save it, with libcsv (Debian: libcsv-dev).
#pragma once

#include <csv.h>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <fstream>
#include <iterator>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace csv_table {

/// A row of the table: its line in the file, and its cells by column name.
struct Row {
  int line = 0;
  std::map<std::string, std::string> cells;
};

/// A row before the header has given its cells names.
struct Line {
  int number = 0;
  std::vector<std::string> cells;
};

[[noreturn]] inline void fail(const std::string& file, int line, const std::string& cause) {
  throw std::runtime_error(file + ':' + std::to_string(line) + ": " + cause);
}

/// Returns the rows that have a cell with content.
inline std::vector<Line> split(const std::string& file, std::string_view text, char separator) {
  struct Progress {
    int line = 1;
    Line row;
    std::vector<Line> rows;
  } progress;
  const auto on_cell = [](void* cell, std::size_t size, void* data) {
    static_cast<Progress*>(data)->row.cells.emplace_back(static_cast<const char*>(cell), size);
  };
  const auto on_row = [](int, void* data) {
    Progress& now = *static_cast<Progress*>(data);
    now.row.number = now.line;
    if (!std::ranges::all_of(now.row.cells, &std::string::empty)) now.rows.push_back(now.row);
    now.row.cells.clear();
  };
  csv_parser parser{};
  csv_init(&parser, CSV_STRICT | CSV_STRICT_FINI | CSV_APPEND_NULL);
  const std::unique_ptr<csv_parser, void (*)(csv_parser*)> cleanup(&parser, csv_free);
  csv_set_delim(&parser, static_cast<unsigned char>(separator));
  // A byte at a time, to know the line.
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (csv_parse(&parser, &text[at], 1, on_cell, on_row, &progress) != 1)
      fail(file, progress.line, "a quote is misplaced; quote the cell, and double quotes in it");
    if (text[at] == '\n' || (text[at] == '\r' && !text.substr(at).starts_with("\r\n")))
      ++progress.line;
  }
  if (csv_fini(&parser, on_cell, on_row, &progress) != 0)
    fail(file, progress.line, "a quoted cell is not closed");
  return progress.rows;
}

/// Returns the header in lowercase, after checking that it names each column once.
inline std::vector<std::string> names_in(const std::string& file, Line header,
                                         const std::vector<std::string>& columns) {
  std::string expected;
  for (const std::string& column : columns) (expected += expected.empty() ? "" : ", ") += column;
  for (std::string& name : header.cells)
    for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  const auto is_named_once = [&](const std::string& column) {
    return std::ranges::count(header.cells, column) == 1;
  };
  if (!std::ranges::all_of(columns, is_named_once))
    fail(file, header.number, "the first row must name these columns, each once: " + expected);
  return header.cells;
}

/// Reads a table whose first row names at least `columns`, in any order. That row also shows the
/// separator: a comma, a semicolon, a tab or a bar.
/// @throws std::runtime_error with the file, the line and the cause.
inline std::vector<Row> read(const std::string& file, const std::vector<std::string>& columns) {
  std::ifstream stream(file, std::ios::binary);
  if (!stream) throw std::runtime_error(file + ": cannot be read");
  std::string text(std::istreambuf_iterator<char>(stream), {});
  if (text.find('\0') != std::string::npos)
    fail(file, 1, "this is UTF-16 or not text; save it as CSV in UTF-8");
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  const std::size_t separator = text.find_first_of(",;\t|");
  const std::vector<Line> lines =
      split(file, text, separator == std::string::npos ? ',' : text[separator]);
  if (lines.empty()) fail(file, 1, "the file is empty; its first row must name the columns");

  const std::vector<std::string> names = names_in(file, lines.front(), columns);
  std::vector<Row> rows;
  for (auto line = lines.begin() + 1; line != lines.end(); ++line) {
    Row row{line->number, {}};
    for (std::size_t i = 0; i < line->cells.size(); ++i) {
      if (i < names.size() && !names[i].empty()) {
        row.cells[names[i]] = line->cells[i];
      } else if (!line->cells[i].empty()) {
        fail(file, row.line, "a cell is in no column; quote cells that contain the separator");
      }
    }
    const auto has = [&](const std::string& column) { return row.cells.contains(column); };
    if (!std::ranges::all_of(columns, has))
      fail(file, row.line, "the row has fewer cells than the first row");
    rows.push_back(std::move(row));
  }
  return rows;
}

}  // namespace csv_table
