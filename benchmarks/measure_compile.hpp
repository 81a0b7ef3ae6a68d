// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "process.hpp"
#include "report.hpp"
#include "report_settings.hpp"
#include "statistics.hpp"

#include <cstddef>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace bench {

/// Compiles sources, by default without optimization, as in a user's edit-and-compile cycle.
class Compiler {
 public:
  /// @param program A compiler and its options, instead of the compiler of `settings` in C++23
  /// mode.
  explicit Compiler(const Settings& settings, std::vector<std::string> program = {})
      : settings_(settings),
        program_(program.empty() ? std::vector<std::string>{settings.compiler, "-std=c++23"}
                                 : std::move(program)) {}

  std::string source(const std::string& name, std::string_view text) const {
    std::string path = settings_.work_directory + '/' + name;
    std::ofstream(path) << text;
    return path;
  }

  Process run(const std::string& path, const std::string& output = {}) const {
    std::vector<std::string> command = program_;
    command.insert(command.end(), {"-I" + settings_.work_directory});
    for (const auto& directory : settings_.include_directories) command.push_back("-I" + directory);
    command.insert(
        command.end(),
        {"-c", path, "-o", output.empty() ? settings_.work_directory + "/compiled.o" : output});
    return run_process(command);
  }

  /// Appends the CPU time of one compilation to `seconds`. Returns an error message if it fails.
  std::string compile(const std::string& path, std::vector<double>& seconds) const {
    const Process process = run(path);
    if (!process.succeeded) return "does not compile: " + first_error(process.output);
    seconds.push_back(process.cpu_seconds);
    return "";
  }

  /// Stores the file's compile time in `row`.
  void measure(const std::string& path, Row& row) const {
    std::vector<double> seconds;
    for (std::size_t run = 0; run < settings_.runs && row.note.empty(); ++run)
      row.note = compile(path, seconds);
    if (row.note.empty()) row.measured = median(seconds);
  }

  /// Stores how much longer `more` takes to compile than `less`. The compilations alternate.
  void compare(const std::string& less, const std::string& more, Row& row) const {
    std::vector<double> without;
    std::vector<double> with;
    for (std::size_t run = 0; run < settings_.runs && row.note.empty(); ++run) {
      row.note = compile(less, without);
      if (row.note.empty()) row.note = compile(more, with);
    }
    if (row.note.empty()) row.measured = paired_difference(with, without);
  }

 private:
  static std::string first_error(const std::string& output) {
    const std::size_t at = output.find("error: ");
    if (at == std::string::npos) return output.substr(0, output.find('\n'));
    return output.substr(at, output.find('\n', at) - at);
  }

  const Settings& settings_;
  std::vector<std::string> program_;
};

/// Returns a program with `count` distinct `_tf` literals of 60 characters each.
inline std::string checked_expressions(std::size_t count) {
  std::string out =
      "#include <tfpp/tfpp.hpp>\nusing namespace tfpp;\nvoid use(const Expr&);\n"
      "void all() {\n";
  for (std::size_t i = 0; i < count; ++i) {
    out += "  use(\"length(var.zones) > " + std::to_string(1000 + i) +
           " ? aws_instance.web[0].id : \\\"x-${local.y}\\\"\"_tf);\n";
  }
  return out + "}\n";
}

/// Measures the compile time of the quickstart with each supported compiler that is installed.
inline void measure_compilers(const Settings& settings, Report& report) {
  const std::vector<std::vector<std::string>> programs{
      {"g++", "-std=c++23"},
      {"g++", "-std=c++26"},
      {"clang++-22", "-std=c++23"},
      {"clang++-22", "-std=c++26"},
      {"clang++-22", "-std=c++26", "-stdlib=libc++"}};
  for (const std::vector<std::string>& program : programs) {
    Row row{"quickstart with", "s", Bar::none, 0, {}};
    for (const std::string& word : program) row.what.append(" ").append(word);
    if (run_process({program.front(), "--version"}).succeeded) {
      Compiler(settings, program).measure(settings.quickstart, row);
    } else {
      row.note = "not installed";
    }
    report.add(row);
  }
}

inline void measure_compile(const Settings& settings, Report& report) {
  const Compiler compiler(settings);
  constexpr std::size_t many = 51;
  Row checked{"one more \"...\"_tf of 60 characters", "ms", Bar::at_most, 15, {}};
  compiler.compare(compiler.source("one_checked.cpp", checked_expressions(1)),
                   compiler.source("many_checked.cpp", checked_expressions(many)), checked);
  if (checked.measured) checked.measured = *checked.measured * 1000 / (many - 1);
  report.add(checked);
}

}  // namespace bench
