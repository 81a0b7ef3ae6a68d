// SPDX-License-Identifier: BSL-1.0
#include "commands.hpp"
#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/features/check/module/reference_graph.hpp>
#include <tfpp/impl/tools/terraform/program_run.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/temporary_directory.hpp>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp_command {

namespace {

/// Draws the objects of a module, and the references between them.
class GraphDrawing {
 public:
  /// @param is_whole whether the document contains all of the module's declarations
  GraphDrawing(const tfpp::Document& module, bool is_whole) : is_whole_(is_whole) {
    for (const tfpp::BlockView& block : module.blocks()) {
      if (block.type() == "locals") {
        for (const tfpp::ArgumentView& local : block.arguments())
          add(std::string("local.").append(local.name), "local");
      } else if (block.label_count() != 0) {
        add(block.address(), block.type());
      }
    }
    const tfpp::detail::DependencyGraph graph = tfpp::detail::reference_graph_of(module);
    for (const tfpp::detail::DependencyGraph::Edge& edge : graph.edges()) {
      const std::string from(graph.name(edge.from));
      const std::string to(graph.name(edge.to));
      // Blocks without labels, such as `import`, appear only if they refer to something.
      add(from, "block");
      add(to, "");
      edges_.emplace(from, to);
    }
  }

  /// Returns the referenced objects that the loaded files do not declare.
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

  [[nodiscard]] std::string_view style_of(std::string_view type) const noexcept {
    if (type == "variable" || type == "output") return " [shape=note]";
    if (type == "local") return " [shape=ellipse]";
    if (type == "data") return " [style=dashed]";
    if (type == "module") return " [shape=folder]";
    if (type == "provider") return " [shape=component]";
    if (!type.empty()) return "";
    // The object is undeclared (red), or may be declared in a file that was not read (gray).
    return is_whole_ ? " [color=red]" : " [color=gray, fontcolor=gray]";
  }

  static std::string quoted(std::string_view text) {
    std::string out = "\"";
    for (const char c : tfpp::detail::text::printable(text)) {
      if (c == '"' || c == '\\') out += '\\';
      out += c;
    }
    return out += '"';
  }

  /// Maps each address to its block type, which is empty for an undeclared object.
  std::map<std::string, std::string> nodes_{};
  std::set<std::pair<std::string, std::string>> edges_{};
  bool is_whole_;
};

/// Returns true if the file's module has other files.
bool has_siblings(const std::filesystem::path& file) {
  std::error_code error;
  const std::filesystem::path directory = file.parent_path().empty() ? "." : file.parent_path();
  for (const auto& entry : std::filesystem::directory_iterator(directory, error)) {
    if (entry.path().filename() != file.filename() &&
        is_module_file(entry.path().filename().string()))
      return true;
  }
  return false;
}

/// The module to draw.
struct DrawnModule {
  tfpp::Document document{};
  /// Whether the document contains all of the module's declarations.
  bool is_whole = true;
  bool has_errors = false;
};

DrawnModule module_at(const std::string& path, const std::optional<tfpp::Target>& target) {
  if (is_directory_path(path)) {
    tfpp::LoadedDirectory loaded = tfpp::load_directory(path, {.target = target});
    const tfpp::Diagnostics ignored = ignored_files(loaded.diagnostics());
    const bool has_errors = !loaded;
    print(std::cerr, has_errors ? loaded.diagnostics() : ignored);
    if (lacks_module(loaded)) throw CommandError(no_module_text(path));
    return {std::move(loaded).partial(), !has_errors && ignored.empty(), has_errors};
  }
  tfpp::Loaded loaded = load_path(path, target);
  const bool has_errors = !loaded;
  if (has_errors) print(std::cerr, loaded.diagnostics());
  return {std::move(loaded).partial(),
          !has_errors && (path == "-" || !has_siblings(filesystem_path(path))), has_errors};
}

/// Explains the gray nodes.
void print_note(const std::vector<std::string>& missing) {
  std::string note = "note: these objects are drawn in gray because no declaration was found:";
  for (const std::string& name : missing) (note += ' ') += name;
  print_line(std::cerr, note);
  std::cerr << "  They may be declared in files that have errors, were skipped, or were not named "
               "on the command line.\n";
}

/// Writes to a file or to standard output. A pipe or device cannot be replaced atomically.
void write_graph(const std::string& path, const std::string& text) {
  if (is_standard_output(path)) {
    std::cout << text;
  } else if (tfpp::detail::system::type_of(path) != tfpp::detail::system::FileType::other) {
    write_text(path, text);
  } else if (!(std::ofstream(path, std::ios::binary) << text << std::flush)) {
    throw CommandError("cannot write " + path);
  }
}

/// Renders the graph as SVG.
/// @throws CommandError if Graphviz is not installed or fails.
std::string render_svg([[maybe_unused]] const std::string& dot) {
#ifdef _WIN32
  throw CommandError(
      "--svg cannot run Graphviz on Windows; run: tfpp graph | dot -Tsvg -o graph.svg");
#else
  tfpp::detail::ProgramCall call;
  call.program = tfpp::detail::find_on_path("dot");
  if (call.program.empty()) throw CommandError("--svg needs Graphviz: cannot find dot on PATH");
  const tfpp::TemporaryDirectory directory;
  write_text((directory.path() / "graph.dot").string(), dot);
  call.directory = directory.path();
  call.arguments = {"-Tsvg", "graph.dot"};
  const tfpp::detail::ProgramOutcome outcome = tfpp::detail::run_program(call);
  if (outcome.end != tfpp::detail::ProgramEnd::exited || outcome.status != 0)
    throw tfpp::Error("dot failed: " + outcome.err);
  return outcome.out;
#endif
}

}  // namespace

Exit graph(const GraphArguments& arguments) {
  const DrawnModule module = module_at(arguments.path, parse_target(arguments.target));
  const GraphDrawing graph(module.document, module.is_whole);
  if (const auto missing = graph.missing(); !module.is_whole && !missing.empty())
    print_note(missing);
  std::string text = graph.dot();
  if (arguments.svg) text = render_svg(text);
  write_graph(arguments.output, text);
  return module.has_errors ? Exit::found : Exit::clean;
}

}  // namespace tfpp_command
