// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/convert/cpp_typed_blocks.hpp>
#include <tfpp/load/loaded_directory.hpp>
#include <tfpp/save.hpp>

#include <cstddef>
#include <deque>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail::cpp {

/// Writes a C++ program with one function for each file. A block or local that others refer to
/// becomes a named object. Objects that several files need are members of a struct, and so are the
/// functions.
class Program {
 public:
  Program(const std::vector<LoadedFile>& files, const Schemas* schemas, const std::string& library)
      : typed_(library) {
    for (const LoadedFile& file : files) add_file(file, schemas);
    // A trial translation shows which objects each block uses.
    for (Unit& unit : units_) {
      translate(unit, [&unit](Unit& used) {
        if (&used != &unit) unit.uses.push_back(&used);
        return true;
      });
      for (Unit* used : unit.uses) used->is_used = true;
    }
  }

  /// @param scope the namespace, or empty for a program with a `main`
  [[nodiscard]] std::string write(std::string_view scope) {
    Pieces members;
    for (const Unit& unit : units_)
      for (Unit* used : unit.uses)
        if (used->file != unit.file) declare(*used, members, /*is_member=*/true);
    const bool has_struct = !members.empty();
    for (const File& file : files_) members.push_back(function_of(file, has_struct));
    std::string code = separated(members, "\n\n");
    if (has_struct)
      code =
          joined({"// The data members are the blocks that several files refer to.\nstruct "
                  "Configuration {",
                  indented('\n' + code, 2), "\n};"});

    headers_.insert(typed_.headers().begin(), typed_.headers().end());
    const std::string ending =
        scope.empty() ? main_function(has_struct) : joined({"}  // namespace ", scope});
    std::string out;
    for (const std::string& header : headers_) out += joined({"#include <", header, ">\n"});
    if (!scope.empty()) out += joined({"\nnamespace ", scope, " {\n"});
    return joined({out, "\nusing namespace tfpp;\n\n", code, "\n\n", ending, "\n"});
  }

 private:
  struct File {
    File(const LoadedFile& file, const Schemas* supplied)
        : loaded(file), schemas(file.document, supplied, {}) {}

    const LoadedFile& loaded;
    ModuleSchemas schemas;
    std::string function{};
    std::size_t first_unit = 0;
    bool keeps_spelling = false;
  };

  /// A top-level block, or the reference to a local value.
  struct Unit {
    BlockView block{};
    const File* file = nullptr;
    std::string name{};
    std::string local{};
    std::vector<Unit*> uses{};
    bool is_used = false;
    bool is_visited = false;
    bool is_declared = false;
  };

  struct FileClass {
    std::string_view name;
    std::string_view header;
  };
  /// Indexed by `FileKind`.
  static constexpr FileClass file_classes[] = {{"Document", "tfpp"},
                                               {"TestFile", "test_file"},
                                               {"MockFile", "test_file"},
                                               {"QueryFile", "query_file"},
                                               {"VariableValues", "variable_values"},
                                               {"BackendConfig", "backend_config"}};

  static bool is_in_own_layout(const Document& document) {
    const Source& source = DocumentAccess::source(document);
    try {
      return source.syntax == Syntax::json &&
             (!source.is_loaded || to_json(document, {.target = source.target}) == source.text);
    } catch (const Error&) {
      return false;
    }
  }

  void add_file(const LoadedFile& loaded, const Schemas* schemas) {
    File& file = files_.emplace_back(loaded, schemas);
    file.function = names_.claim(snake_case(loaded.path));
    file.first_unit = units_.size();
    file.keeps_spelling = is_in_own_layout(loaded.document);
    const bool declares =
        loaded.document.kind() == FileKind::configuration && !is_override_name(loaded.path);
    for (const BlockView& block : loaded.document.blocks()) {
      Unit& unit = units_.emplace_back(Unit{block, &file});
      if (declares && block.row() == grammar::locals_block) add_locals(block, file);
      if (!declares || !has_reference(block.row())) continue;
      unit.name = names_.claim(
          snake_case(block.address()),
          /*is_also_reserved=*/snake_case(block.address()).find('_') == std::string::npos);
      objects_.emplace(block.address(), &unit);
    }
  }

  void add_locals(const BlockView& block, const File& file) {
    for (const ArgumentRef each : block.node().items().arguments()) {
      const std::string address = joined({"local.", each.name()});
      const std::string name = snake_case(address);
      objects_.emplace(address,
                       &locals_.emplace_back(
                           Unit{.file = &file,
                                .name = names_.claim(name, /*is_also_reserved=*/name == "local"),
                                .local = std::string(each.name())}));
    }
  }

  static bool has_reference(const grammar::BlockType& row) noexcept {
    using namespace grammar;
    return row == resource_block || row == data_block || row == ephemeral_block ||
           row == variable_block || row == module_block || row == provider_block ||
           row == action_block;
  }

  /// @param is_visible decides whether the code may name an object
  std::string translate(const Unit& unit, const std::function<bool(Unit&)>& is_visible) {
    if (!unit.local.empty()) return called("local", {literal(unit.local)});
    CodeScope scope(
        [&](const std::string& address) {
          const auto found = objects_.find(address);
          return found != objects_.end() && is_visible(*found->second) ? &found->second->name
                                                                       : nullptr;
        },
        names_);
    const BlockTranslator untyped(ValueTranslator(scope, unit.file->keeps_spelling));
    std::optional<std::string> typed = typed_.block(unit.block, unit.file->schemas, untyped);
    return typed ? std::move(*typed) : untyped.block(unit.block.node());
  }
  std::string translate(const Unit& unit) {
    return translate(unit, [](const Unit& used) { return used.is_declared; });
  }

  /// Declares an object after those that it uses. A reference that closes a cycle stays text.
  void declare(Unit& root, Pieces& out, bool is_member) {
    std::vector<std::pair<Unit*, std::size_t>> open;
    const auto enter = [&open](Unit* unit) {
      if (!std::exchange(unit->is_visited, true)) open.emplace_back(unit, 0);
    };
    for (enter(&root); !open.empty();) {
      Unit& unit = *open.back().first;
      if (const std::size_t next = open.back().second++; next < unit.uses.size()) {
        enter(unit.uses[next]);
        continue;
      }
      const std::string code = translate(unit);
      const std::string type = unit.local.empty() ? code.substr(0, code.find('(')) : "Expr";
      out.push_back(
          joined({"const ", is_member ? type : "auto", " ", unit.name, " = ", code, ";"}));
      unit.is_declared = true;
      open.pop_back();
    }
  }

  std::string function_of(const File& file, bool is_member) {
    const Document& document = file.loaded.document;
    const FileClass& own = file_classes[static_cast<std::size_t>(document.kind())];
    headers_.insert(joined({"tfpp/", own.header, ".hpp"}));
    Pieces statements{joined({own.name, " doc;"})};
    CodeScope scope([](const std::string&) { return nullptr; }, names_);
    const BlockTranslator plain(ValueTranslator(scope, file.keeps_spelling));
    const auto add_item = [&](ItemRef item) {
      statements.push_back(joined({"doc", plain.item({}, item), ";"}));
    };
    for (const ItemRef item : document.header().items()) add_item(item);
    document.tree().for_each(
        [&](std::size_t comment) { add_item(document.tape().cursor<CommentRef>(comment)); },
        [&](std::uint32_t entry) {
          Unit& unit = units_[file.first_unit + entry];
          if (unit.is_used) declare(unit, statements, /*is_member=*/false);
          for (Unit* used : unit.uses) declare(*used, statements, /*is_member=*/false);
          statements.push_back(
              joined({"doc.add(", unit.is_used ? unit.name : translate(unit), ");"}));
        });
    statements.emplace_back("return doc;");
    return joined(
        {own.name, " ", file.function, is_member ? "() const {" : "() {", body_of(statements)});
  }

  /// Returns statements and the closing brace, with a blank line above each long statement.
  static std::string body_of(const Pieces& statements) {
    std::string out;
    for (const std::string& statement : statements)
      out.append(has_line_break(statement) ? "\n\n" : "\n").append(statement);
    return indented(out, 2) + "\n}";
  }

  std::string main_function(bool has_struct) {
    Pieces statements;
    if (has_struct) statements.emplace_back("const Configuration configuration;");
    std::set<std::string> folders;
    for (const File& file : files_) {
      const std::string& path = file.loaded.path;
      if (const std::string folder = path.substr(0, path.rfind('/') + 1);
          !folder.empty() && folders.insert(folder).second) {
        headers_.insert("filesystem");
        statements.push_back(called("std::filesystem::create_directories", {literal(folder)}) +
                             ';');
      }
      if (file_syntax(path) == Syntax::native) headers_.insert("tfpp/write_hcl.hpp");
      Pieces arguments{literal(path)};
      if (const Pieces options = save_options(file.loaded); !options.empty())
        arguments.push_back(bracketed("{", options, "}"));
      statements.push_back(joined({has_struct ? "configuration." : "", file.function, "()",
                                   called(".save", arguments), ";"}));
    }
    return joined({"int main() {", body_of(statements)});
  }

  static Pieces save_options(const LoadedFile& file) {
    Pieces out;
    if (const std::optional<Target>& target = DocumentAccess::source(file.document).target) {
      out.push_back(joined({".write = {.target = Target{",
                            target->product == terraform ? "terraform" : "opentofu", ", {",
                            std::to_string(target->version.major), ", ",
                            std::to_string(target->version.minor), "}}}"}));
    }
    if (is_override_name(file.path)) out.emplace_back(".override_file = true");
    return out;
  }

  std::deque<File> files_{};
  std::deque<Unit> units_{};
  std::deque<Unit> locals_{};
  std::unordered_map<std::string, Unit*> objects_{};
  NameScope names_{compound_library_names};
  TypedClasses typed_;
  std::set<std::string> headers_{"tfpp/tfpp.hpp"};
};

}  // namespace detail::cpp
}  // namespace v1
}  // namespace tfpp
