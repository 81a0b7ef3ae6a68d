// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "measure_compile.hpp"

#include <cstddef>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace bench {

/// A program that uses one generated class. The measurements add another class to it.
inline constexpr const char* one_class = R"(#include <infra/aws/security_group.hpp>
#include <tfpp/tfpp.hpp>
namespace aws = infra::aws;
void first(tfpp::Document& doc) {
  const auto group = aws::SecurityGroup("a").name("a").timeouts([](auto& it) { it.create("5m"); });
  doc.add(group, tfpp::Output("a").value(group.id()));
}
)";

/// Common resources and a use of each. One alone would cost less than the noise of the measurement.
inline constexpr std::pair<const char*, const char*> ordinary_classes[] = {
    {"ebs_volume", R"(EbsVolume("b", {.availability_zone = "a"}).size(8).encrypted(true))"},
    {"ecr_repository", R"(EcrRepository("b", {.name = "b"}).force_delete(true).region("r"))"},
    {"iam_role", R"(IamRole("b", {.assume_role_policy = tfpp::var("p")}).name("b").path("/"))"},
    {"instance", R"(Instance("b").ami("a").root_block_device([](auto& it) { it.iops(1); }))"},
    {"kms_key", R"(KmsKey("b").description("d").is_enabled(true).deletion_window_in_days(7))"},
    {"s3_bucket", R"(S3Bucket("b").bucket("b").force_destroy(true).region("r"))"},
    {"sns_topic", R"(SnsTopic("b").name("b").fifo_topic(true).policy(tfpp::var("p")))"},
    {"sqs_queue", R"(SqsQueue("b").name("b").delay_seconds(1).fifo_queue(true))"},
    {"subnet", R"(Subnet("b", {.vpc_id = tfpp::var("v")}).cidr_block("c").ipv6_native(true))"},
    {"vpc", R"(Vpc("b").cidr_block("c").enable_dns_support(true).region("r"))"},
};

inline std::string uses_of_ordinary_classes() {
  std::string code;
  for (const auto& [name, use] : ordinary_classes) {
    code.append("#include <infra/aws/").append(name).append(".hpp>\nvoid use_").append(name);
    code.append("(tfpp::Document& doc) { const auto it = aws::").append(use);
    code += R"(.tags({{"Name", "b"}}); doc.add(it, tfpp::Output("b").value(it.arn())); })"
            "\n";
  }
  return code;
}

/// Returns code that includes the largest header in `folder` and instantiates all of its classes.
inline std::string largest_class(const std::filesystem::path& folder, std::string& name) {
  std::filesystem::path largest = folder / "provider.hpp";
  for (const auto& entry : std::filesystem::directory_iterator(folder))
    if (entry.is_regular_file() && entry.file_size() > file_size(largest)) largest = entry.path();
  name = largest.stem().string();
  std::string code = "#include <infra/aws/" + name + ".hpp>\n";
  std::ifstream header(largest);
  constexpr std::string_view start = "struct ";
  for (std::string line; std::getline(header, line);) {
    // The helpers for braces have no default argument, and only explain mistakes.
    if (!line.starts_with(start) || line.ends_with("Braces {")) continue;
    line.erase(0, start.size());
    code += "static_assert(sizeof(aws::generated::" + name + "::" + line.substr(0, line.find(' ')) +
            "<>) != 0);\n";
  }
  return code;
}

/// Measures the classes of the AWS provider, which `--schemas` must name.
inline void measure_typed(const Settings& settings, Report& report) {
  if (settings.schemas.empty())
    return report.add(Row{"typed classes", "", Bar::none, 0, {}, "needs --schemas FILE"});
  const auto succeeded = [](const Process& process) {
    if (!process.succeeded) throw std::runtime_error(process.output);
    return process;
  };
  const std::string folder = settings.work_directory + "/infra";
  const Compiler compiler(settings);
  std::vector<double> generating;
  std::vector<double> compiling;
  double peak_bytes = 0;
  for (std::size_t run = 0; run < settings.runs; ++run) {
    std::filesystem::remove_all(folder);
    generating.push_back(succeeded(run_process({settings.generator, "gen", "--name=infra",
                                                "--schemas=" + settings.schemas,
                                                "--output=" + settings.work_directory}))
                             .wall_seconds);
    const Process all =
        succeeded(compiler.run(compiler.source("all.cpp", "#include <infra/aws.hpp>\n")));
    compiling.push_back(all.cpu_seconds);
    peak_bytes = all.peak_bytes;
  }
  report.add(Row{"generating the classes of AWS", "s", Bar::at_most, 5, median(generating)});
  report.add(Row{"including all of them", "s", Bar::at_most, 10, median(compiling)});
  report.add(Row{"memory of the compiler for that", "GB", Bar::at_most, 1, peak_bytes / 1e9});

  const auto add_class = [&](const std::string& title, double bar, const std::string& code,
                             double count) {
    Row row{title, "s", Bar::at_most, bar, {}};
    compiler.compare(compiler.source("one_class.cpp", one_class),
                     compiler.source("two_classes.cpp", one_class + code), row);
    if (row.measured) *row.measured /= count;
    report.add(row);
  };
  add_class("one more generated class, included and used", 0.1, uses_of_ordinary_classes(),
            std::size(ordinary_classes));
  std::string name;
  const std::string largest = largest_class(folder + "/aws", name);
  add_class("the largest, " + name + ", with all nested classes", 1, largest, 1);
}

}  // namespace bench
