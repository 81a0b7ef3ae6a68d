// SPDX-License-Identifier: BSL-1.0
// Usage: project_tree DIRECTORY COPIES
// Makes one Project of COPIES copies of the Terraform tree in DIRECTORY, and prints the CPU time
// of each call on it. A directory that no module calls is a root module. Files named variables.tf
// or outputs.tf, and files that are not Terraform's, stay hand-written in the output directory.
#include <tfpp/check.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/minimum_version.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <cstdio>
#include <ctime>
#include <filesystem>
#include <iostream>
#include <map>
#include <print>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace {
namespace fs = std::filesystem;
using namespace tfpp;
using Files = std::map<std::string, Document>;
using Modules = std::map<fs::path, Files>;

bool is_generated(const fs::path& file) {
  if (file.filename() == "variables.tf" || file.filename() == "outputs.tf") return false;
  return file.extension() == ".tf" || file.extension() == ".tfvars";
}

// Lists the files of the tree by relative path, except those in hidden directories.
std::vector<fs::path> list_files(const fs::path& tree) {
  std::vector<fs::path> files;
  for (auto it = fs::recursive_directory_iterator(tree); it != fs::end(it); ++it) {
    if (it->path().filename().string().starts_with('.')) it.disable_recursion_pending();
    if (it->is_regular_file()) files.push_back(it->path().lexically_relative(tree));
  }
  return files;
}

// Gives each copy states of its own, and points its remote states at them.
void separate_states(Document& doc, const std::string& copy) {
  const auto moved = [&](const auto& old) { return std::format("{}/{}", copy, old.as_string()); };
  for (const std::string key : {"key", "prefix"}) {
    if (!doc.blocks("terraform").empty())
      doc.edit<Terraform>("terraform", [&](Terraform& block) {
        block.edit_blocks("backend", [&](Body& backend) {
          if (const auto old = backend.get(key)) backend.set(key, moved(old));
        });
      });
    doc.for_each<Data>("terraform_remote_state", [&](Data& state) {
      const auto old = state.get("config")[key];
      if (old && !old.is_expr()) state.set_in("config." + key, moved(old));
    });
  }
}

// Each root module gets a variable file and a probe, which reads the first root module of its
// copy. `name` and `text` change the probe of the last root module only.
Project build(const Modules& modules, const fs::path& out, const char* name, const char* text) {
  std::set<fs::path> called;
  for (const auto& [path, files] : modules)
    for (const auto& [file, doc] : files)
      for (const BlockView& call : doc.blocks("module"))
        called.insert((path / call.get("source").as_string() / "").lexically_normal());
  Project project;
  project.laid_over(out);
  std::vector<Root> roots;
  std::vector<std::size_t> first;
  std::map<std::string, std::size_t> first_of_copy;
  for (const auto& [path, files] : modules) {
    if (called.contains(path / "")) {
      LocalModule module(path.generic_string());
      for (const auto& [file, doc] : files) module.file(file, doc);
      project.add(module);
      continue;
    }
    const std::string copy = path.begin()->string();
    first.push_back(first_of_copy.try_emplace(copy, roots.size()).first->second);
    Root& root = roots.emplace_back(path.generic_string());
    for (auto [file, doc] : files) {
      separate_states(doc, copy);
      root.file(file, doc);
    }
  }
  for (std::size_t i = 0; i < roots.size(); ++i) {
    const bool last = i + 1 == roots.size();
    Object input{{"text", last ? text : "old"}, {"value", var("probe")}};
    if (first[i] != i) input.set("read", roots[i].read(roots[first[i]]).attr("probe"));
    roots[i]
        .document("probe.tf")
        .add(Variable("probe"), Output("probe").value(var("probe")),
             Resource("terraform_data", last ? name : "probe").set("input", input));
    roots[i].file("probe.auto.tfvars", VariableValues({{"probe", std::to_string(i)}}));
  }
  for (const Root& root : roots) project.add(root);
  return project;
}

// Prints the CPU time of `call`, and the summary that it returns.
void measure(const char* name, const auto& call) {
  const std::clock_t start = std::clock();
  const auto summary = call();
  const double ms = 1000.0 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
  std::println("{:<22}{:>10.1f} ms  {}", name, ms, summary);
  std::fflush(stdout);
}

const char* outcome(const auto& verdict) {
  return verdict.undecided() ? "cannot tell" : verdict ? "passes" : "fails";
}

void run(const fs::path& tree, int copies) {
  using namespace tfpp::testing;
  const TemporaryDirectory temporary;
  const fs::path& out = temporary.path();
  std::map<fs::path, fs::path> sources;
  for (const fs::path& file : list_files(tree))
    for (int i = 0; i < copies; ++i) {
      const fs::path to = std::format("copy{}", i) / file;
      fs::create_directories(out / to.parent_path());
      if (is_generated(file))
        sources[to] = tree / file;
      else
        fs::copy_file(tree / file, out / to);
    }
  Modules modules;
  measure("load_file", [&] {
    for (const auto& [to, from] : sources)
      modules[to.parent_path()][to.filename().string()] = load_file(from).value();
    return std::format("{} files in {} modules", sources.size(), modules.size());
  });
  Project project;
  measure("build", [&] { return project = build(modules, out, "probe", "old"), ""; });
  measure("check", [&] { return std::format("{} findings", check(project).size()); });
  measure("all, passing", [&] { return outcome(all(project, resources(), without("nothing"))); });
  measure("all, failing", [&] { return outcome(all(project, resources(), with("tags.Owner"))); });
  measure("plan_offline", [&] {
    const Plan plan = plan_offline(project);
    return std::format("{} changes, errors {}", plan.changes.size(), plan.diagnostics.has_errors());
  });
  measure("first save", [&] { return project.save(out), ""; });
  measure("minimum_version", [&] {  // It takes no Project, so load each saved root module.
    std::set<std::string> versions;
    for (const std::string& root : project.in_order())
      versions.insert(minimum_version(load_directory(out / root).value()));
    return std::format("{}", versions);
  });
  measure("unchanged save", [&] { return project.save(out), ""; });
  measure("is_current, passing", [&] { return outcome(project.is_current(out)); });
  project = build(modules, out, "probe", "new");
  measure("is_current, failing", [&] { return outcome(project.is_current(out)); });
  measure("save after an edit", [&] { return project.save(out), ""; });
  project = build(modules, out, "renamed", "new");
  measure("save after a rename", [&] { return project.save(out, {.accepted_moves = {"*"}}), ""; });
}
}  // namespace

int main(int argc, char** argv) try {
  const int copies = argc == 3 ? std::stoi(argv[2]) : 0;
  if (copies < 1) throw std::invalid_argument("usage: project_tree DIRECTORY COPIES");
  run(argv[1], copies);
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
