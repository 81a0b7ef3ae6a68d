// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include <tfpp/load_directory.hpp>
#include <tfpp/terraform.hpp>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp_command {

namespace {

/// The objects of a module, and the references between them.
class ReferenceGraph {
 public:
  /// @param is_whole whether the document has all that the module declares
  ReferenceGraph(const tfpp::Document& module, bool is_whole) : is_whole_(is_whole) {
    for (const tfpp::BlockView& block : module.blocks()) {
      if (block.type() == "locals") {
        for (const tfpp::ArgumentView& local : block.arguments())
          add(std::string("local.").append(local.name), "local");
      } else if (block.label_count() != 0) {
        add(block.address(), block.type());
      }
    }
    for (const tfpp::BlockReference& reference : module.references()) {
      const std::string from = origin(reference);
      if (from == reference.to && may_see_itself(reference.path)) continue;
      add(from, "");
      add(reference.to, "");
      edges_.emplace(from, reference.to);
    }
  }

  /// What is referred to and not declared in the files that were read.
  [[nodiscard]] std::vector<std::string> missing() const {
    std::vector<std::string> out;
    for (const auto& [name, type] : nodes_)
      if (type.empty()) out.push_back(name);
    return out;
  }

  [[nodiscard]] std::string dot() const {
    std::string out =
        "digraph module {\n  rankdir=LR;\n  node [shape=box, fontname=\"sans-serif\"];\n";
    for (const auto& [name, type] : nodes_)
      ((out += "  ") += quoted(name)).append(style_of(type)).append(";\n");
    for (const auto& [from, to] : edges_)
      (((out += "  ") += quoted(from)) += " -> ").append(quoted(to)).append(";\n");
    return out += "}\n";
  }

 private:
  void add(const std::string& name, std::string_view type) {
    std::string& known = nodes_[name];
    if (known.empty()) known = type;
  }

  /// A local value is an object by itself, though many stand in one block.
  static std::string origin(const tfpp::BlockReference& reference) {
    if (reference.from != "locals") return reference.from;
    const std::string_view path = reference.path;
    return std::string("local.").append(path.substr(0, path.find_first_of(".[")));
  }

  /// Whether a block may refer to its own object there, which is then no dependency: in the
  /// conditions of a variable, and where a resource is there already.
  static bool may_see_itself(std::string_view path) noexcept {
    const std::string_view part = path.substr(0, path.find_first_of(".["));
    return part == "validation" || part == "provisioner" || part == "connection" ||
           part == "lifecycle";
  }

  [[nodiscard]] std::string_view style_of(std::string_view type) const noexcept {
    if (type == "variable" || type == "output") return " [shape=note]";
    if (type == "local") return " [shape=ellipse]";
    if (type == "data") return " [style=dashed]";
    if (type == "module") return " [shape=folder]";
    if (type == "provider") return " [shape=component]";
    if (!type.empty()) return "";
    // Referred to, and declared nowhere, or in a file that was not read.
    return is_whole_ ? " [color=red]" : " [color=gray, fontcolor=gray]";
  }

  static std::string quoted(std::string_view text) {
    std::string out = "\"";
    for (const char c : text) {
      if (c == '"' || c == '\\') out += '\\';
      out += c;
    }
    return out += '"';
  }

  /// With the types of their blocks; empty for what is not declared.
  std::map<std::string, std::string> nodes_{};
  std::set<std::pair<std::string, std::string>> edges_{};
  bool is_whole_;
};

/// Whether Terraform takes a file of this name for a part of the configuration.
bool is_configuration(std::string_view name) {
  for (const std::string_view ending : {".tf", ".tf.json", ".tofu", ".tofu.json"})
    if (name.ends_with(ending)) return !name.starts_with('.');
  return false;
}

/// Whether the module of a file has other files.
bool has_siblings(const std::filesystem::path& file) {
  std::error_code error;
  const std::filesystem::path folder = file.parent_path().empty() ? "." : file.parent_path();
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.path().filename() != file.filename() &&
        is_configuration(entry.path().filename().string()))
      return true;
  }
  return false;
}

/// What is drawn.
struct DrawnModule {
  tfpp::Document document{};
  /// Whether it has all that the module declares.
  bool is_whole = true;
};

DrawnModule module_at(const std::string& path) {
  std::error_code error;
  if (path != "-" && std::filesystem::is_directory(path, error)) {
    tfpp::LoadedDirectory loaded = tfpp::load_directory(path);
    if (!loaded) print(std::cerr, loaded.diagnostics());
    bool is_whole = loaded.operator bool();
    for (const tfpp::Diagnostic& one : loaded.diagnostics())
      is_whole = is_whole && one.rule != "native-file";
    return {*std::move(loaded), is_whole};
  }
  tfpp::LoadOptions options;
  options.name = path == "-" ? "<stdin>" : path;
  tfpp::Loaded loaded = tfpp::load(read_text(path), options);
  if (!loaded) print(std::cerr, loaded.diagnostics());
  const bool is_whole = loaded && (path == "-" || !has_siblings(path));
  return {*std::move(loaded), is_whole};
}

/// Says which objects are drawn without being known.
void print_note(const std::vector<std::string>& missing) {
  std::cerr << "note: not declared in the files that were read, and drawn in gray:";
  for (const std::string& name : missing) std::cerr << ' ' << name;
  std::cerr << "\n  The module has other files (in native syntax, which tfpp does not read, not "
               "named in the command, or with errors), which may declare them.\n";
}

void write_text(const std::string& path, const std::string& text) {
  std::ofstream file(path, std::ios::binary);
  file << text << std::flush;
  if (!file) throw Trouble("cannot write " + path);
}

/// What Graphviz draws of it. @throws Trouble if it is not installed, or refuses.
std::string drawn(const std::string& dot) {
  tfpp::detail::ProgramCall call;
  call.program = tfpp::detail::find_on_path("dot");
  if (call.program.empty())
    throw Trouble("--svg needs Graphviz: there is no program named dot on PATH");
  const tfpp::TemporaryDirectory folder;
  write_text((folder.path() / "graph.dot").string(), dot);
  call.directory = folder.path();
  call.arguments = {"-Tsvg", "graph.dot"};
  const tfpp::detail::ProgramOutcome outcome = tfpp::detail::run_program(call);
  if (outcome.end != tfpp::detail::ProgramEnd::exited || outcome.status != 0)
    throw Trouble("dot failed: " + outcome.err);
  return outcome.out;
}

}  // namespace

Exit graph(const GraphArguments& arguments) {
  const DrawnModule module = module_at(arguments.path);
  const ReferenceGraph graph(module.document, module.is_whole);
  if (const auto missing = graph.missing(); !module.is_whole && !missing.empty())
    print_note(missing);
  std::string text = graph.dot();
  if (arguments.svg) text = drawn(text);
  if (arguments.output.empty()) {
    std::cout << text;
    return Exit::clean;
  }
  write_text(arguments.output, text);
  return Exit::clean;
}

}  // namespace tfpp_command
