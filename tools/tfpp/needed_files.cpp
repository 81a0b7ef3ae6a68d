// SPDX-License-Identifier: BSL-1.0
#include "needed_files.hpp"

#include "files.hpp"
#include <tfpp/api/document/expr/visit.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/features/check/module/binding.hpp>
#include <tfpp/impl/features/check/module/call_graph.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/impl/tools/moves/path_pattern.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <system_error>
#include <tuple>
#include <utility>

namespace tfpp_command {

namespace {

using tfpp::SyntaxKind;
using tfpp::SyntaxNode;
using tfpp::detail::ModuleFolders;
using tfpp::detail::PathPattern;

/// Collects the paths that the files of one module name.
class PathSearch {
 public:
  /// @param root The directory in which Terraform runs, if that is not the module's. Paths that do
  /// not start with `path.module` are relative to it.
  /// @param schemas They tell which arguments are secret.
  PathSearch(const tfpp::LoadedDirectory& module, const std::string& root,
             const tfpp::Schemas* schemas)
      : module_(module), root_(root.empty() ? module.path() : root), schemas_(schemas) {
    for (const tfpp::ArgumentView& local : module.partial().locals())
      locals_[local.name] = local.value;
  }

  /// Makes the search take the module's own values for its variables too.
  PathSearch& deployed() {
    values_.emplace(module_.files());
    return *this;
  }

  [[nodiscard]] bool depends_on_root() const noexcept { return depends_on_root_; }

  /// Call it only once.
  [[nodiscard]] std::vector<NeededPath> run() {
    for (const tfpp::LoadedFile& file : module_.files()) {
      file_ = &file;
      places_.reset();
      tfpp::detail::visit_values(file.document,
                                 [&](const tfpp::detail::ValuePosition& at) { search(at); });
    }
    return std::move(found_);
  }

 private:
  enum class Use : std::uint8_t { call, read, list, mention, write };

  /// In a pattern, these stand for `path.module`, and for `path.root` or `path.cwd`.
  static constexpr char module_mark = '\1';
  static constexpr char root_mark = '\2';

  void search(const tfpp::detail::ValuePosition& at) {
    if (at.is_key) return;
    part_ = {tfpp::detail::node_of(at.value)};
    const std::string_view name = tfpp::detail::place_of(at.value).name;
    is_command_ = name == "command";
    const bool is_source =
        name == "source" && (at.nested.empty() ? at.block : at.nested.back()).type() == "module";
    const bool is_local_file =
        at.block.type() == "resource" &&
        tfpp::grammar::has_word("local_file local_sensitive_file", at.block.label(0));
    const bool is_target =
        values_ && (name == "output_path" || (name == "filename" && is_local_file));
    constexpr std::string_view path_names =
        "chart filename script scripts source source_dir source_file source_path working_dir";
    const bool takes_path = is_target || tfpp::grammar::has_word(path_names, name);
    const auto add_value = [&](const std::string& text) {
      if (is_source) return tfpp::detail::is_local_source(text) ? add(text, Use::call) : void();
      if (takes_path) add(text, is_target ? Use::write : Use::mention);
      add_words(text);
    };
    if (!is_source && !takes_path && !may_have_path(at.value)) return;
    if (at.value.is_string()) return add_value(at.value.as_string());
    if (!at.value.is_expr()) return;
    tfpp::detail::with_syntax_of(at.value, false, [&](const tfpp::SyntaxTree& tree) {
      if (is_source || takes_path)
        for (const std::string& text : patterns_of(tree.root())) add_value(text);
      tfpp::visit(tree.root(), [&](const SyntaxNode& node) { search(node); });
    });
  }

  /// Returns false if a value reads no file, and gets no slash from its text or a reference.
  [[nodiscard]] bool may_have_path(const tfpp::ValueReader& value) const {
    if (!value.is_string() && !value.is_expr()) return false;
    const std::string_view text = tfpp::detail::node_of(value).text();
    const auto has = [&](std::string_view part) { return text.contains(part); };
    return has("/") || has("\\") || has("file") || has("local") || (values_ && has("var"));
  }

  void search(const SyntaxNode& node) {
    const bool is_call = node.kind() == SyntaxKind::call && !node.empty();
    if (!is_call && node.kind() != SyntaxKind::template_text) return;
    part_.offset = node.begin_offset();
    const std::string_view function = is_call ? tfpp::detail::without_core(node.text()) : "";
    const bool is_set = function == "fileset" && ++node.begin() != node.end();
    if (!is_set && !tfpp::detail::function_traits(function).reads_file) {
      for (const std::string& text : patterns_of(node)) add_words(text);
      return;
    }
    reads_local_ = false;
    for (const std::string& path : patterns_of(*node.begin())) {
      if (!is_set) {
        add(path, function == "fileexists" ? Use::mention : Use::read);
        continue;
      }
      for (const std::string& names : patterns_of(*++node.begin())) {
        const std::size_t wildcard = names.find_first_of("*?[{\\");
        const std::string_view end =
            std::string_view(names).substr(names.find_last_of("*?]}/\\") + 1);
        add(wildcard == std::string::npos
                ? tfpp::detail::joined({path, "/", names})
                : tfpp::detail::joined({path, "/", names.substr(0, wildcard), "*", end}),
            Use::list);
      }
    }
  }

  std::set<std::string> patterns_of(const SyntaxNode& node) {
    return PathPattern::all([&](PathPattern& parts) { return pattern_of(node, parts); });
  }

  /// Follows local values. A variable is unknown, because its default is only one of its values.
  std::string pattern_of(const SyntaxNode& node, PathPattern& parts) {
    return parts.of(node, [&](const SyntaxNode& reference) {
      const tfpp::detail::ReferenceSteps steps(reference);
      std::string out = "*";
      if (!steps.is_whole() || steps.size() != 2) return out;
      if (steps.starts_with(tfpp::AddressKind::path))
        return std::string(1, steps[1] == "module" ? module_mark : root_mark);
      if (const tfpp::ValueReader usual = steps.starts_with(tfpp::AddressKind::variable)
                                              ? value_of_variable(steps[1])
                                              : tfpp::ValueReader();
          usual.is_string() && parts.choose(2) == 1U) {
        reads_local_ = true;
        return usual.as_string();
      }
      const auto local = locals_.find(steps[1]);
      if (!steps.starts_with(tfpp::AddressKind::local) || local == locals_.end()) return out;
      reads_local_ = true;
      if (local->second.is_string()) return local->second.as_string();
      tfpp::detail::with_syntax_of(local->second, false, [&](const tfpp::SyntaxTree& tree) {
        out = pattern_of(tree.root(), parts);
      });
      return out;
    });
  }

  [[nodiscard]] tfpp::ValueReader value_of_variable(std::string_view name) const {
    if (!values_ || !tfpp::detail::text::is_identifier(name)) return {};
    return values_->get(name).exists()
               ? values_->get(name)
               : module_.partial().find(tfpp::detail::joined({"var.", name})).argument("default");
  }

  /// Adds the paths in any text, such as the script in `bash ${path.module}/run.sh --fast`.
  void add_words(const std::string& text) {
    constexpr std::string_view separators = " \t\r\n\"'`;&|<>()=,:@";
    const auto is_marked = [](std::string_view word) {
      return word.size() > 2 && (word[0] == module_mark || word[0] == root_mark) && word[1] == '/';
    };
    // A file's name may have spaces.
    if (is_marked(text)) add(text, Use::mention);
    for (std::size_t at = 0; (at = text.find_first_not_of(separators, at)) < text.size();) {
      const std::string word = text.substr(at, text.find_first_of(separators, at) - at);
      if (is_marked(word) || (tfpp::detail::is_local_source(word) && (is_command_ || word == text)))
        add(word, Use::mention);
      at += word.size();
    }
  }

  void add(std::string text, Use use) {
    if (text.empty() || text[0] == '~' || tfpp::detail::filesystem_path(text).has_root_path())
      return;
    const std::string& start = use == Use::call || text[0] == module_mark ? module_.path() : root_;
    depends_on_root_ = depends_on_root_ || &start == &root_;
    if (text[0] == module_mark || text[0] == root_mark) text[0] = '.';
    const std::size_t star = text.find('*');
    const std::size_t known = star == std::string::npos ? text.size() : text.rfind('/', star) + 1;
    NeededPath needed{
        tfpp::detail::filesystem_path(ModuleFolders::path_of(start, "./" + text.substr(0, known))),
        use == Use::call, "", text.substr(known), use == Use::write};
    needed.is_listed = use == Use::list;
    if (!needed.path.has_filename()) needed.path = needed.path.parent_path();
    if ((use == Use::mention || use == Use::write) &&
        (text.find_first_not_of("./*") == std::string::npos || !is_present(needed)))
      return;
    // What is no path of a file may be a secret, such as a key that was passed instead of its path.
    if ((use == Use::read || use == Use::list) && text != "*" && may_be_secret(text) &&
        !is_present(needed))
      return add("*", use);
    if (!seen_.emplace(needed.path, needed.pattern, use == Use::mention ? Use::read : use).second)
      return;
    if (!places_) places_.emplace(file_->document);
    needed.place = file_->path.substr(file_->path.starts_with("./") ? 2 : 0);
    if (const auto span = places_->find(part_))
      needed.place += ':' + std::to_string(places_->source().position(span->begin).line);
    found_.push_back(std::move(needed));
  }

  bool may_be_secret(const std::string& path) {
    if (reads_local_ || path.find_first_of("\n\"") != std::string::npos ||
        path.starts_with("-----"))
      return true;
    if (!secret_) {
      const tfpp::detail::ModuleSchemas sensitive(module_.partial(), schemas_, std::nullopt,
                                                  tfpp::detail::ModuleSchemas::Versions::ignored);
      tfpp::detail::SecretIndex index;
      for (const tfpp::LoadedFile& file : module_.files())
        index.add(file.document, {.schemas = &sensitive});
      secret_ = index.nodes();
    }
    return secret_->are_in(part_.node);
  }

  bool is_present(const NeededPath& needed) {
    const auto [known, is_new] = present_.try_emplace({needed.path, needed.pattern});
    if (is_new && !tfpp::detail::belongs_to_tool(tfpp::PathText(needed.path.filename())))
      known->second = !files_at(needed.path, needed.pattern).empty();
    return known->second;
  }

  const tfpp::LoadedDirectory& module_;
  std::string root_;
  const tfpp::Schemas* schemas_;
  std::map<std::string_view, tfpp::ValueReader> locals_{};
  std::optional<tfpp::detail::RootValues> values_{};
  const tfpp::LoadedFile* file_ = nullptr;
  std::optional<tfpp::detail::DocumentPlaces> places_{};
  std::optional<tfpp::detail::SecretNodes> secret_{};
  /// What is being searched.
  tfpp::detail::DocumentPart part_{};
  /// In other text, such as a description, a word like `../network` is only prose.
  bool is_command_ = false;
  /// Whether a part of the current path comes from a local value.
  bool reads_local_ = false;
  bool depends_on_root_ = false;
  std::map<std::pair<std::filesystem::path, std::string>, bool> present_{};
  std::set<std::tuple<std::filesystem::path, std::string, Use>> seen_{};
  std::vector<NeededPath> found_{};
};

}  // namespace

std::filesystem::path path_from(const std::string& directory, const std::filesystem::path& path) {
  const auto full = [](const std::filesystem::path& one) {
    return std::filesystem::absolute("." / one).lexically_normal();
  };
  return full(path).lexically_relative(full(tfpp::detail::filesystem_path(directory)));
}

bool NeededPath::is_unknown(const std::string& directory) const {
  return pattern.starts_with('*') && pattern.ends_with('*') && path_from(directory, path) == ".";
}

std::string NeededPath::description(const std::string& directory) const {
  const std::filesystem::path relative = path_from(directory, path);
  if (is_unknown(directory)) return "a computed path (" + place + ')';
  const std::string name = tfpp::PathText(
      pattern.empty() ? relative
                      : (relative / tfpp::detail::filesystem_path(pattern)).lexically_normal());
  return (is_module ? "module " : "") + name + " (" + place + ')';
}

std::set<std::string> files_at(const std::filesystem::path& path, const std::string& pattern) {
  std::error_code error;
  if (pattern.empty() && std::filesystem::is_regular_file(path, error)) return {""};
  std::set<std::string> files;
  const auto add = [&](const std::string& file) {
    if (pattern.empty() || tfpp::detail::matches_glob(pattern, file)) files.insert(file);
  };
  tfpp::detail::for_each_file_below(tfpp::PathText(path), add, tfpp::detail::belongs_to_tool);
  return files;
}

std::vector<NeededPath> paths_in_use(const tfpp::LoadedDirectory& module, const std::string& root) {
  return PathSearch(module, root, nullptr).deployed().run();
}

const std::vector<NeededPath>& TreePaths::of_called(const std::string& path,
                                                    const std::string& root) {
  const auto [known, is_new] = called_.try_emplace(path);
  auto& [paths, module] = known->second;
  if (is_new) module = tfpp::load_directory(path);
  if (!module) return paths;
  PathSearch search(*module, root, schemas_);
  paths = search.run();
  if (!search.depends_on_root()) module.reset();
  return paths;
}

std::vector<NeededPath> TreePaths::of(const tfpp::LoadedDirectory& root) {
  const std::string top = ModuleFolders::identity_of(root.path());
  std::map<std::string, std::string> paths;
  std::vector<NeededPath> all;
  tfpp::detail::CallGraph().add_from(top, [&](const std::string& module) {
    tfpp::detail::CallGraph::Modules called;
    for (NeededPath needed : module == top ? PathSearch(root, {}, schemas_).run()
                                           : of_called(paths.at(module), root.path())) {
      if (const std::string path = tfpp::PathText(needed.path);
          needed.is_module && needed.pattern.empty())
        called.insert(paths.try_emplace(ModuleFolders::identity_of(path), path).first->first);
      if (module != top) {
        const std::filesystem::path inside =
            needed.path.lexically_relative(tfpp::detail::filesystem_path(paths.at(module)));
        needed.is_in_called_module = !inside.empty() && *inside.begin() != "..";
      }
      all.push_back(std::move(needed));
    }
    return called;
  });
  return all;
}

std::vector<NeededPath> TreePaths::of_file(const std::string& path,
                                           const tfpp::Document& document) {
  return of(tfpp::LoadedDirectory(folder_of_file(path), document,
                                  {{.path = load_options(path, {}).name, .document = document}},
                                  {}));
}

std::string folder_of_file(const std::string& path) {
  const std::filesystem::path folder = tfpp::detail::filesystem_path(path).parent_path();
  return tfpp::PathText(folder.empty() ? std::filesystem::path(".") : folder);
}

}  // namespace tfpp_command
