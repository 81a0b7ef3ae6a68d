// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/project.hpp>

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

namespace tfpp_test {

/// Returns `options` for a save that records every move that it proposes.
inline tfpp::ProjectOptions accepting_moves(tfpp::ProjectOptions options = {}) {
  options.accepted_moves.emplace_back("*");
  return options;
}

/// Like `accepting_moves`, but it also accepts every loss that a pattern can.
inline tfpp::ProjectOptions accepting_all(tfpp::ProjectOptions options = {}) {
  options.accepted_losses.emplace_back("*");
  return accepting_moves(options);
}

/// Returns the strings of a list in a line of C++.
inline std::vector<std::string> entries_in(const std::string& line, const std::string& list) {
  std::vector<std::string> out;
  std::size_t at = line.find(list + " = {");
  if (at == std::string::npos) return out;
  for (at = line.find('{', at) + 1;; at += 2) {
    const bool is_raw = line[at] == 'R';
    const std::size_t start = at + (is_raw ? 3 : 1);
    const std::size_t end = line.find(is_raw ? ")\"" : "\"", start);
    out.push_back(line.substr(start, end - start));
    at = end + (is_raw ? 2 : 1);
    if (line[at] == '}') return out;
  }
}

/// Returns `options` with those in the last line of a question, which records the proposed moves.
inline tfpp::ProjectOptions answer_to(const std::string& question,
                                      tfpp::ProjectOptions options = {}) {
  const std::string line = question.substr(question.rfind('\n'));
  for (const std::string& entry : entries_in(line, ".accepted_moves"))
    options.accepted_moves.push_back(entry);
  for (const std::string& entry : entries_in(line, ".accepted_losses"))
    options.accepted_losses.push_back(entry);
  return options;
}

inline tfpp::ProjectOptions answer_for_different_objects(const std::string& question) {
  return answer_to(question.substr(0, question.rfind("\nIf they were renamed")));
}

/// Saves with `accepting_all`, and gives the exact answers that the save still needs.
inline tfpp::SaveReport save_with_answers(const tfpp::Project& project,
                                          const std::filesystem::path& folder,
                                          const tfpp::ProjectOptions& options = {}) {
  try {
    return project.save(folder, accepting_all(options));
  } catch (const tfpp::Error& error) {
    if (!std::string(error.what()).contains("needs your answer")) throw;
    return project.save(folder, answer_to(error.what(), accepting_all(options)));
  }
}

}  // namespace tfpp_test
