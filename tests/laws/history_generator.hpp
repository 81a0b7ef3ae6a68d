// SPDX-License-Identifier: BSL-1.0
// Runs the generator of histories.test.cpp as a command, and parses what it prints.
#pragma once

#include "history_addresses.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/project.hpp>

#include <unistd.h>

#include <cstddef>
#include <cstdio>
#include <iostream>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace laws_histories_tests {

using Words = std::vector<std::string>;

/// Splits a command as a shell does. @throws std::runtime_error if a shell would expand a part.
inline Words shell_words(std::string_view command) {
  Words out;
  std::optional<std::string> word;
  char quote = 0;
  for (const char c : std::string(command) + ' ') {
    if (c == ' ' && quote == 0) {
      if (word) out.push_back(*std::exchange(word, std::nullopt));
      continue;
    }
    if (!word) word.emplace();
    const std::string_view special = quote == 0 ? "\\$`*?[]<>|&;()" : quote == '"' ? "\\$`" : "";
    if (c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '\'' || c == '"')) {
      quote = c;
    } else if (!special.contains(c)) {
      *word += c;
    } else {
      throw std::runtime_error("this command needs quotes: " + std::string(command));
    }
  }
  return out;
}

/// A line of a question: `ROOT:ADDRESS -> NEW (reason)` or `ROOT:ADDRESS: reason`.
struct Finding {
  std::string entry{};  ///< how an answer names it
  Address address{};
  std::optional<Address> destination{};
  bool has_doubt = false;
  /// Whether only a state that lacks the previous version can lose the object.
  bool concerns_old_states = false;
  /// Whether a long question shows this move as an example of several similar moves.
  bool is_example = false;

  explicit Finding(std::string line) {
    constexpr std::string_view example = " addresses, such as ";
    is_example = line.contains(example);
    if (is_example) line.erase(0, line.find(example) + example.size());
    entry = line.substr(0, line.find(' '));
    const std::string rest = line.substr(entry.size());
    if (entry.ends_with(':')) entry.pop_back();
    const std::string root = entry.substr(0, entry.find(':'));
    if (root != entry) address = parse_address(root, old_entry().substr(root.size() + 1));
    if (rest.starts_with(" -> "))
      destination = parse_address(root, rest.substr(4, rest.find(' ', 4) - 4));
    has_doubt = destination && rest.contains("; but ");
    concerns_old_states = rest.contains("every state");
  }

  /// Returns `ROOT:OLD` for an entry `ROOT:OLD->NEW`, which accepts that a move may be blocked.
  [[nodiscard]] std::string old_entry() const { return entry.substr(0, entry.find("->")); }
};

/// Returns the entries that follow `flag` in a command.
inline Words entries_after(std::string_view flag, const Words& command) {
  Words out;
  bool is_after_flag = false;
  for (const std::string& word : command) {
    if (word.starts_with("--")) {
      is_after_flag = word == flag;
    } else if (is_after_flag) {
      out.push_back(word);
    }
  }
  return out;
}

struct Reply {
  int status = 0;
  std::string text{};
  std::vector<Finding> findings{};
  /// With proposed moves, the first is for different objects and the last for renamed ones.
  std::vector<Words> commands{};
  /// The commands that resolve a conflict in the manifest.
  std::vector<std::string> merge_steps{};

  void parse() {
    const bool has_steps = text.contains("it has a merge conflict");
    std::istringstream lines(text);
    std::string heading;
    for (std::string line; std::getline(lines, line);) {
      if (!line.starts_with("  ")) {
        heading = line;
      } else if (has_steps) {
        merge_steps.push_back(line.substr(2));
      } else if (heading.ends_with("run:")) {
        commands.push_back(shell_words(line));
      } else if (text.contains("run:\n") && line[2] != ' ') {
        findings.emplace_back(line.substr(2));
      }
    }
  }
};

/// Sends the standard output and the standard error of the process to one file while it exists.
class Redirection {
 public:
  explicit Redirection(const std::string& path) : file_(std::fopen(path.c_str(), "w")) {
    if (file_ == nullptr) throw std::runtime_error("cannot write " + path);
    redirect(fileno(file_), fileno(file_));
  }
  Redirection(const Redirection&) = delete;
  Redirection& operator=(const Redirection&) = delete;
  ~Redirection() {
    redirect(out_, error_);
    close(out_);
    close(error_);
    static_cast<void>(std::fclose(file_));
  }

 private:
  static void redirect(int out, int error) {
    std::cout.flush();
    static_cast<void>(std::fflush(nullptr));
    dup2(out, STDOUT_FILENO);
    dup2(error, STDERR_FILENO);
  }

  std::FILE* file_;
  int out_ = dup(STDOUT_FILENO);
  int error_ = dup(STDERR_FILENO);
};

inline Reply run_generator(const tfpp::Project& project, const Words& command) {
  std::vector<const char*> arguments;
  arguments.reserve(command.size());
  for (const std::string& word : command) arguments.push_back(word.c_str());
  const tfpp_test::ScratchDirectory scratch;
  const std::string path = (scratch.path() / "output").string();
  Reply reply;
  {
    const Redirection redirection(path);
    reply.status =
        tfpp::save_as_command(project, {}, static_cast<int>(arguments.size()), arguments.data());
  }
  reply.text = tfpp_test::read_file(path);
  if (reply.status != 0) reply.parse();
  return reply;
}

}  // namespace laws_histories_tests
