// SPDX-License-Identifier: BSL-1.0
// project_modules DIRECTORY: compares checking and planning a project whose three roots call the
// installed VPC module of terraform-aws-modules with the same work on the three loaded directories.
// DIRECTORY is a checkout of that module.
#include <tfpp/project.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <algorithm>
#include <ctime>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <limits>

namespace {

using namespace tfpp;
namespace fs = std::filesystem;

constexpr const char* source = "terraform-aws-modules/vpc/aws";
constexpr double bar = 1.2;

Root root_of(const char* name) {
  return Root(name).add(Module("vpc")
                            .source(source)
                            .set("name", name)
                            .set("cidr", "10.0.0.0/16")
                            .set("azs", List{"eu-west-1a", "eu-west-1b"})
                            .set("private_subnets", List{"10.0.1.0/24", "10.0.2.0/24"})
                            .set("public_subnets", List{"10.0.101.0/24", "10.0.102.0/24"})
                            .set("enable_nat_gateway", true));
}

void install(const fs::path& module, const fs::path& root) {
  const fs::path modules = root / ".terraform/modules";
  fs::create_directories(modules);
  fs::copy(module, modules / "vpc", fs::copy_options::recursive);
  std::ofstream(modules / "modules.json") << R"({"Modules": [{"Key": "vpc", "Source": ")" << source
                                          << R"(", "Dir": ".terraform/modules/vpc"}]})";
}

template <class Subject>
void check_and_plan(const Subject& subject) {
  const Plan plan = plan_offline(subject);
  if (check(subject).has_errors() || !plan || !plan.is_complete)
    throw Error("the module was not planned:\n" + plan.diagnostics.text());
}

template <class Work>
void keep_best_time(double& best, const Work& work) {
  const std::clock_t start = std::clock();
  work();
  best = std::min(best, static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
}

}  // namespace

int main(int argc, char** argv) try {
  if (argc != 2) throw Error("usage: project_modules DIRECTORY");
  const TemporaryDirectory folder;
  Project project;
  project.add(root_of("dev"), root_of("test"), root_of("prod")).laid_over(folder.path());
  project.save(folder.path());
  for (const Root& root : project.roots()) install(argv[1], folder.path() / root.path());
  double whole = std::numeric_limits<double>::max();
  double each = whole;
  for (int round = 0; round < 5; ++round) {
    keep_best_time(whole, [&] { check_and_plan(project); });
    keep_best_time(each, [&] {
      for (const Root& root : project.roots())
        check_and_plan(load_directory(folder.path() / root.path()));
    });
  }
  std::cout << "project " << whole << " s, directories " << each << " s, ratio " << whole / each
            << " (at most " << bar << ")\n";
  return whole <= bar * each ? 0 : 1;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 2;
}
