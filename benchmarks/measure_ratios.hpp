// SPDX-License-Identifier: BSL-1.0
#pragma once

// Compile times, relative to the same job written with Boost.JSON.

#include "measure_compile.hpp"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace bench {

/// Returns a program that runs `statement` 100 times, in ten functions, with a number for each `@`.
inline std::string hundred_times(std::string_view start, std::string_view statement,
                                 std::string_view save) {
  std::string out(start);
  std::string calls;
  for (int part = 0; part < 10; ++part) {
    const std::string name = "part" + std::to_string(part);
    out.append("void ").append(name).append("(Document& doc) {\n");
    for (int i = part * 10; i < part * 10 + 10; ++i) {
      for (const char c : statement) out += c == '@' ? std::to_string(i) : std::string(1, c);
    }
    out += "}\n";
    calls.append(name).append("(doc); ");
  }
  return out.append("int main() { Document doc; ").append(calls).append(save).append(" }\n");
}

/// Measures the rows of one compiler. Only those of the project's own compiler have goals.
class CompileRatios {
 public:
  CompileRatios(const Settings& settings, const std::string& compiler, Report& report)
      : settings_(settings), compiler_(compiler), report_(report) {}

  void measure() const {
    const Compiler writer(settings_);
    writer.source("hundred.cpp", hundred_times("#include <tfpp/tfpp.hpp>\nusing namespace tfpp;\n",
                                               resource, R"(doc.save("main.tf.json");)"));
    writer.source("hundred.boost.cpp",
                  hundred_times("#include <boost/json.hpp>\n#include <fstream>\n"
                                "using Document = boost::json::object;\n",
                                boost_resource, R"(std::ofstream("main.tf.json") << doc;)"));
    const std::string hundred = settings_.work_directory + "/hundred";
    const std::string quickstart = settings_.compile_programs + "/quickstart";
    const std::string verify = settings_.compile_programs + "/verify";
    const std::string unit_test = settings_.compile_programs + "/unit_test";

    program(quickstart, "-O0", 0.75, 1.8);
    program(quickstart, "-O2", 1.0, 4.5);
    program(hundred, "-O0", 0.75, 0);
    program(hundred, "-O2", 1.25, 2.8);
    program(verify, "-O0", 0.9, 6.0);
    program(unit_test, "-O0", 1.0, 18);
    precompiled(quickstart);
    for (const char* header : {"project", "plan", "structs", "terraform"})
      added(quickstart, header);
  }

 private:
  using Flags = std::vector<std::string>;

  static constexpr const char* separate = "-DTFPP_SEPARATE_COMPILATION";
  static constexpr std::string_view resource =
      R"(doc.add(Resource("aws_instance", "web@").comment("c@").set("ami", "ami-@")
  .set("monitoring", true).set("cpu_core_count", @)
  .set("subnet_id", resource("aws_subnet", "s@").attr("id"))
  .set("tags", {{"Name", tmpl("web-{}-@", var("env"))}, {"Team", "t@"}})
  .block("root_block_device", {{"volume_size", @}}));
)";
  static constexpr std::string_view boost_resource =
      R"(doc["web@"] = {{"//", "c@"}, {"ami", "ami-@"}, {"monitoring", true}, {"cpu_core_count", @},
  {"subnet_id", "${aws_subnet.s@.id}"}, {"tags", {{"Name", "web-${var.env}-@"}, {"Team", "t@"}}},
  {"root_block_device", {{"volume_size", @}}}};
)";

  struct Job {
    std::string path;
    Flags flags;
  };

  /// Returns the best CPU time of each job, or nothing after noting an error. They take turns.
  std::vector<double> best_times(const std::vector<Job>& jobs, Row& row) const {
    std::vector<std::vector<double>> times(jobs.size());
    for (std::size_t run = 0; run < std::min<std::size_t>(settings_.runs, 3); ++run) {
      for (std::size_t i = 0; i < jobs.size(); ++i) {
        row.note = with(jobs[i].flags).compile(jobs[i].path, times[i]);
        if (!row.note.empty()) return {};
      }
    }
    std::vector<double> best;
    best.reserve(times.size());
    for (const auto& each : times) best.push_back(*std::ranges::min_element(each));
    return best;
  }

  [[nodiscard]] Compiler with(Flags flags) const {
    flags.insert(flags.begin(), {compiler_, "-std=c++23"});
    return Compiler(settings_, flags);
  }

  [[nodiscard]] Row row_for(const std::string& what, double goal) const {
    const bool has_goal = goal != 0 && compiler_ == settings_.compiler;
    return {std::filesystem::path(compiler_).filename().string() + ", " + what + " / Boost.JSON",
            "x",
            has_goal ? Bar::at_most : Bar::none,
            goal,
            {}};
  }

  void ratio_row(const std::string& what, double goal, const Job& ours, const Job& twin) const {
    Row row = row_for(what, goal);
    const std::vector<double> times = best_times({ours, twin}, row);
    if (!times.empty()) row.measured = times[0] / times[1];
    report_.add(row);
  }

  void program(const std::string& stem, const std::string& level, double compiled,
               double header_only) const {
    const std::string name = std::filesystem::path(stem).filename().string() + " " + level;
    const Job twin{stem + ".boost.cpp", {level}};
    ratio_row(name + ", compiled", compiled, {stem + ".cpp", {level, separate}}, twin);
    ratio_row(name + ", header-only", header_only, {stem + ".cpp", {level}}, twin);
  }

  void precompiled(const std::string& stem) const {
    const std::string header = with({}).source("precompiled.hpp", "#include <tfpp/tfpp.hpp>\n");
    const Process built = with({separate, "-x", "c++-header"}).run(header, header + ".gch");
    if (built.succeeded) {
      ratio_row("quickstart -O0, precompiled header", 0.35,
                {stem + ".cpp", {separate, "-include", header}}, {stem + ".boost.cpp", {}});
    } else {
      Row row = row_for("quickstart -O0, precompiled header", 0.35);
      row.note = "the header does not compile";
      report_.add(row);
    }
    std::filesystem::remove(header + ".gch");
  }

  void added(const std::string& stem, const std::string& header) const {
    Row row = row_for("quickstart -O0, the cost of adding " + header + ".hpp", 0.25);
    const std::vector<double> times =
        best_times({{stem + ".cpp", {separate, "-include", "tfpp/" + header + ".hpp"}},
                    {stem + ".cpp", {separate}},
                    {stem + ".boost.cpp", {}}},
                   row);
    if (!times.empty()) row.measured = (times[0] - times[1]) / times[2];
    report_.add(row);
  }

  const Settings& settings_;
  const std::string& compiler_;
  Report& report_;
};

inline void measure_ratios(const Settings& settings, Report& report) {
  CompileRatios(settings, settings.compiler, report).measure();
  const std::string clang = "clang++-22";
  if (run_process({clang, "--version"}).succeeded) {
    CompileRatios(settings, clang, report).measure();
  } else {
    report.add(Row{"the same with clang++-22", "x", Bar::none, 0, {}, "not installed"});
  }
}

}  // namespace bench
