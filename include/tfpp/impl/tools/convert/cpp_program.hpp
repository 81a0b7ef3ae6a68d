// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/loaded_directory.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/impl/tools/convert/cpp_object_names.hpp>
#include <tfpp/impl/tools/convert/cpp_typed_blocks.hpp>
#include <tfpp/save.hpp>

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail::cpp {

/// Writes a C++ function for each file of a module. As in Terraform, the files refer to each other
/// by address, so no function depends on another, or on any order of initialization.
class Program {
 public:
  Program(const std::vector<LoadedFile>& files, const Schemas* schemas, const std::string& library)
      : library_(library), typed_(library) {
    for (const LoadedFile& file : files) add_file(file, schemas);
    for (File& file : files_) translate(file);
    name_objects();
  }

  /// Returns one translation unit with all functions.
  /// @param scope the namespace, or empty for a program with a `main`
  [[nodiscard]] std::string write(std::string_view scope) const {
    std::set<std::string> headers;
    Pieces parts;
    for (const File& file : files_) parts.push_back(function_of(file, headers));
    if (scope.empty()) parts.push_back(main_function(headers));
    return unit_of(std::move(headers), scope, separated(parts, "\n\n"));
  }

  /// Returns a translation unit for each file.
  [[nodiscard]] std::vector<CppFile> write_each(std::string_view scope) const {
    std::vector<CppFile> out;
    for (const File& file : files_) {
      std::set<std::string> headers;
      const std::string function = function_of(file, headers);
      out.push_back({file.loaded.path, std::string(class_of(file).name), file.function,
                     unit_of(std::move(headers), scope, function)});
    }
    return out;
  }

 private:
  /// The code for a comment of a file, or for its block with this number.
  struct Statement {
    std::string code{};
    std::optional<std::size_t> unit{};
  };

  struct File {
    File(const LoadedFile& file, const Schemas* supplied)
        : loaded(file), schemas(file.document, supplied, {}) {}

    const LoadedFile& loaded;
    ModuleSchemas schemas;
    std::string function{};
    std::size_t first_unit = 0;
    bool keeps_spelling = false;
    std::vector<Statement> statements{};
    /// The blocks that the statements name.
    std::set<std::size_t> uses{};
  };

  /// A top-level block.
  struct Unit {
    BlockView block{};
    const File* file = nullptr;
    const TypedClass* typed = nullptr;
    bool is_translated = false;
    bool fits_class = false;
    /// Whether its own file refers to it by its address: before its statement, or because that
    /// statement ends with an untyped call.
    bool is_by_address = false;
    std::string name{};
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
             (!source.is_loaded ||
              json_to_print(document, {.target = source.target}) == source.text);
    } catch (const Error&) {
      return false;
    }
  }

  static const FileClass& class_of(const File& file) {
    return file_classes[static_cast<std::size_t>(file.loaded.document.kind())];
  }

  void add_file(const LoadedFile& loaded, const Schemas* schemas) {
    File& file = files_.emplace_back(loaded, schemas);
    file.function = names_.claim(snake_case(loaded.path));
    file.first_unit = units_.size();
    file.keeps_spelling = is_in_own_layout(loaded.document);
    const bool declares =
        loaded.document.kind() == FileKind::configuration && !is_override_name(loaded.path);
    for (const BlockView& block : loaded.document.blocks()) {
      if (declares && has_reference(block.row())) objects_.emplace(block.address(), units_.size());
      units_.push_back({block, &file, typed_.class_of(block, file.schemas)});
    }
  }

  static bool has_reference(const grammar::BlockType& row) noexcept {
    using namespace grammar;
    return row == resource_block || row == data_block || row == ephemeral_block ||
           row == variable_block || row == module_block || row == provider_block ||
           row == action_block;
  }

  static bool is_at_hand(const Unit& unit, const File& file) {
    return unit.file == &file && unit.is_translated && !unit.is_by_address;
  }

  /// Returns an earlier block of the same file, or else a reference by address. That of a resource
  /// gets a name, and that of a variable or module is short enough without one.
  std::optional<CodeObject> find(const std::string& address, const File& file) {
    const auto found = objects_.find(address);
    if (found == objects_.end()) return std::nullopt;
    Unit& unit = units_[found->second];
    const grammar::BlockType& row = unit.block.row();
    const std::string name = char{object_start} + std::to_string(found->second) + char{object_end};
    const SchemaItem schema = unit.typed == nullptr ? SchemaItem() : unit.typed->schema;
    if (is_at_hand(unit, file))
      return CodeObject{name, true, unit.fits_class ? schema : SchemaItem(), node_of(unit.block)};
    if (row == grammar::variable_block || row == grammar::module_block)
      return CodeObject{
          called(row == grammar::module_block ? "module" : "var", {literal(unit.block.label(0))})};
    if (row == grammar::provider_block || row == grammar::action_block) return std::nullopt;
    unit.is_by_address = unit.is_by_address || unit.file == &file;
    return CodeObject{name, unit.typed != nullptr, schema, node_of(unit.block)};
  }

  /// Calls `f` with each piece of `code`, and the number of the object that follows it, if any.
  template <class F>
  static void split_at_objects(std::string_view code, const F& f) {
    for (std::size_t at = 0; (at = code.find(char{object_start})) != std::string_view::npos;) {
      const std::size_t end = code.find(char{object_end}, at);
      f(code.substr(0, at),
        std::optional<std::size_t>(std::stoul(std::string(code.substr(at + 1, end - at - 1)))));
      code.remove_prefix(end + 1);
    }
    f(code, std::optional<std::size_t>());
  }

  void translate(File& file) {
    const Document& document = file.loaded.document;
    const auto is_declared = [this](const LeadingNames& start) {
      return objects_.contains(start.address());
    };
    CodeScope scope([&](const std::string& address) { return find(address, file); }, is_declared,
                    parameters_);
    const BlockTranslator untyped(ValueTranslator(scope, file.keeps_spelling));
    const auto add_item = [&](const CommentedItem& at) {
      file.statements.push_back({untyped.item({}, at)});
    };
    for (const CommentedItem& item : commented_items(header_of(document).items())) add_item(item);
    tree_of(document).for_each(
        [&](std::size_t comment) { add_item({{}, tape_of(document).cursor<CommentRef>(comment)}); },
        [&](std::uint32_t entry) {
          Unit& unit = units_[file.first_unit + entry];
          scope.forget(0);
          scope.enter(node_of(unit.block));
          std::optional<std::string> code;
          if (unit.typed != nullptr)
            code =
                TypedClasses::block(unit.block, name_of(*unit.typed), unit.typed->schema, untyped);
          unit.fits_class = code.has_value();
          if (code && TypedClasses::final_value_comment(node_of(unit.block)))
            unit.is_by_address = true;
          file.statements.push_back({code ? std::move(*code) : untyped.block(node_of(unit.block)),
                                     file.first_unit + entry});
          unit.is_translated = true;
        });
    for (const Statement& statement : file.statements) {
      split_at_objects(statement.code, [&](std::string_view, std::optional<std::size_t> object) {
        if (object) file.uses.insert(*object);
      });
    }
  }

  /// A block has the same name in all files of the module.
  void name_objects() {
    std::map<std::size_t, BlockView> used;
    for (const File& file : files_)
      for (const std::size_t number : file.uses) used.emplace(number, units_[number].block);
    NameSet taken = parameters_;
    for (const Unit& unit : units_)
      if (unit.typed != nullptr) taken.insert(unit.typed->package);
    for (const std::string& name : taken)
      if (!names_.has(name)) names_.claim(name);
    for (auto& [number, name] : object_names(used, names_)) units_[number].name = std::move(name);
  }

  /// The alias for a provider such as `local` would hide the library's function.
  [[nodiscard]] std::string name_of(const TypedClass& typed) const {
    return hides_a_name(typed.package) ? joined({library_, "::", typed.name}) : typed.name;
  }

  [[nodiscard]] std::string reference_to(const Unit& unit) const {
    const std::string name = literal(unit.block.label(1));
    if (unit.typed != nullptr)
      return called(joined({"declared<", name_of(*unit.typed), ">"}), {name});
    return called(unit.block.type(), {literal(unit.block.label(0)), name});
  }

  std::string function_of(const File& file, std::set<std::string>& headers) const {
    headers.insert(joined({"tfpp/", class_of(file).header, ".hpp"}));
    std::set<std::string> aliases;
    const auto include = [&](const TypedClass* typed) {
      if (typed == nullptr) return;
      headers.insert(typed->header);
      if (!hides_a_name(typed->package))
        aliases.insert(
            joined({"namespace ", typed->package, " = ", library_, "::", typed->package, ";"}));
    };
    Pieces statements;
    for (const std::size_t used : file.uses) {
      const Unit& unit = units_[used];
      if (is_at_hand(unit, file)) continue;
      include(unit.typed);
      statements.push_back(followed(joined({"const auto ", unit.name, " ="}), reference_to(unit)) +
                           ';');
    }
    statements.push_back(joined({class_of(file).name, " doc;"}));
    for (const Statement& statement : file.statements) {
      std::string code;
      split_at_objects(statement.code,
                       [&](std::string_view text, std::optional<std::size_t> object) {
                         code.append(text).append(object ? units_[*object].name : "");
                       });
      if (!statement.unit) {
        statements.push_back(joined({"doc", code, ";"}));
        continue;
      }
      const Unit& unit = units_[*statement.unit];
      if (unit.fits_class) include(unit.typed);
      const bool is_named = file.uses.contains(*statement.unit) && is_at_hand(unit, file);
      statements.push_back(is_named ? followed(joined({"const auto ", unit.name, " ="}), code) +
                                          joined({";\ndoc.add(", unit.name, ");"})
                                    : joined({"doc.add(", code, ");"}));
    }
    statements.emplace_back("return doc;");
    statements.insert(statements.begin(), aliases.begin(), aliases.end());
    return joined({class_of(file).name, " ", file.function, "() {", body_of(statements)});
  }

  /// Returns statements and the closing brace. Blank lines set off a long statement.
  static std::string body_of(const Pieces& statements) {
    std::string out;
    bool was_long = false;
    for (const std::string& statement : statements) {
      const std::string lines = LineBreaker::lines_of(statement, 2);
      const bool is_long = has_line_break(lines);
      out.append(was_long || (is_long && !out.empty()) ? "\n\n" : "\n").append(lines);
      was_long = is_long;
    }
    return out + "\n}";
  }

  static std::string unit_of(std::set<std::string> headers, std::string_view scope,
                             const std::string& code) {
    headers.insert("tfpp/tfpp.hpp");
    std::string out;
    for (const std::string& header : headers) out += joined({"#include <", header, ">\n"});
    if (scope.empty()) return joined({out, "\nusing namespace tfpp;\n\n", code, "\n"});
    // A namespace of that name would hide the class with `terraform::workspace`.
    const bool hides = joined({"::", scope, "::"}).contains("::terraform::");
    return joined({out, "\nnamespace ", scope, " {\nusing namespace tfpp;\n",
                   hides ? "using tfpp::terraform;\n" : "", "\n", code, "\n}\n"});
  }

  std::string main_function(std::set<std::string>& headers) const {
    Pieces statements;
    std::set<std::string> folders;
    for (const File& file : files_) {
      const std::string& path = file.loaded.path;
      if (const std::string folder = path.substr(0, path.rfind('/') + 1);
          !folder.empty() && folders.insert(folder).second) {
        headers.insert("filesystem");
        statements.push_back(called("std::filesystem::create_directories", {literal(folder)}) +
                             ';');
      }
      if (file_syntax(path) == Syntax::native) headers.insert("tfpp/write_hcl.hpp");
      Pieces arguments{literal(path)};
      if (const Pieces options = save_options(file); !options.empty())
        arguments.push_back(bracketed("{", options, "}"));
      statements.push_back(joined({file.function, "()", called(".save", arguments), ";"}));
    }
    return joined({"int main() {", body_of(statements)});
  }

  static Pieces save_options(const File& file) {
    Pieces write;
    if (const std::optional<Target>& target = DocumentAccess::source(file.loaded.document).target) {
      write.push_back(
          joined({".target = Target{", target->product == terraform ? "terraform" : "opentofu",
                  ", {", std::to_string(target->version.major), ", ",
                  std::to_string(target->version.minor), "}}"}));
    }
    if (!file.keeps_spelling) write.push_back(".line_width = " + std::to_string(line_width));
    Pieces out;
    if (!write.empty()) out.push_back(".write = " + bracketed("{", write, "}"));
    if (is_override_name(file.loaded.path)) out.emplace_back(".override_file = true");
    return out;
  }

  std::string library_;
  std::deque<File> files_{};
  std::vector<Unit> units_{};
  std::unordered_map<std::string, std::size_t> objects_{};
  NameScope names_{};
  /// The names of iterators.
  NameSet parameters_{};
  TypedClasses typed_;
};

}  // namespace tfpp::detail::cpp
