// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diff.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/files/places/secret_templates.hpp>
#include <tfpp/impl/language/hcl/secret_defaults.hpp>
#include <tfpp/impl/language/syntax/lexer.hpp>
#include <tfpp/impl/meaning/compare/secret_changes.hpp>
#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/connection_text.hpp>
#include <tfpp/impl/project/copied_files.hpp>
#include <tfpp/impl/project/real_path.hpp>
#include <tfpp/impl/project/refactor/root_version.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Collects the secrets of files, and of the local modules that they call at any depth.
class SecretSearch {
 public:
  /// @param schemas May be null, and must outlive this object.
  explicit SecretSearch(const Schemas* schemas) noexcept : schemas_(schemas) {}
  /// Adds a file that is about to be written, which may be a template.
  void add_data(const std::string& path, std::string_view text) { templates_.add_file(path, text); }
  void add_file(const std::string& path, const Document& file) {
    if (schemas_ == nullptr) {
      names_.add(file);
    } else {
      const ModuleSchemas described(file, schemas_, {});
      names_.add(file, &described);
    }
    for (const auto& call :
         templates_.calls_in(path, DocumentAccess::source(file).text, /*if_missing=*/true))
      names_.add_template_call(call.key, call.source);
    std::vector<BlockView> calls = file.blocks(grammar::module_block.name);
    for (const BlockView& run : file.blocks(grammar::run_block.name))
      calls.push_back(run.block(grammar::module_block.name));
    if (file.kind() == FileKind::variables) {
      for (const ArgumentView& value : DocumentAccess::header(file).arguments())
        unread_inputs_.emplace(value.name);
    }
    for (const BlockView& call : calls) {
      const std::string_view source = text_in(call.get("source"));
      if (!ModuleFolders::is_local(source)) continue;
      const std::filesystem::path folder =
          filesystem_path(path).parent_path() / filesystem_path(source);
      add_folder(folder);
      if (system::type_of(PathText(folder.lexically_normal())) == system::FileType::directory)
        continue;
      for (const ArgumentView& input : call.arguments())
        if (grammar::find_argument(grammar::module_block, input.name) == nullptr)
          unread_inputs_.emplace(input.name);
    }
  }
  void add_file(const std::string& path, const Loaded& file) {
    add_file(path, *file);
    if (!file) names_.add_damaged(DocumentAccess::source(*file).text);
  }
  /// Adds the module that a file belongs to. Values and tests may be in a folder below it.
  void add_module_of(const std::filesystem::path& file) {
    add_folder(file.parent_path() / ".");
    if (!FileName(PathText(file.filename())).is_configuration())
      add_folder(file.parent_path() / "..");
  }
  void add_folder(const std::filesystem::path& folder) {
    const std::string real = PathText(real_path(folder.lexically_normal()));
    if (seen_.insert(real).second) pending_.push_back(real + '/');
  }

  /// Reads the folders that have been added.
  [[nodiscard]] const SecretNames& names() {
    while (!pending_.empty()) {
      const std::string folder = std::move(pending_.back());
      pending_.pop_back();
      system::for_each_entry(folder, [&](std::string_view name) {
        const std::string path = joined({folder, name});
        if (FileName(name).is_configuration()) add_file(path, load_file(path));
      });
    }
    for (const std::string& name : std::exchange(unread_inputs_, {})) names_.add_value(name);
    return names_;
  }

 private:
  const Schemas* schemas_;
  SecretNames names_{};
  SecretTemplates templates_{};
  /// Names that get a value here, and may be declared in a module that has not been read.
  std::set<std::string> unread_inputs_{};
  std::set<std::string> seen_{};
  std::vector<std::string> pending_{};
};

/// Returns the secrets of the new files, and of all files in and below the folder.
inline SecretNames secret_names_in(const std::string& prefix, const FileContents& files,
                                   const Schemas* schemas) {
  SecretSearch search(schemas);
  for (const auto& [path, content] : files)
    if (!FileName(path).is_configuration()) search.add_data(prefix + path, content.text);
  const auto may_declare = [](const std::string& path) {
    return FileName(path).is_configuration() || file_kind(path) == FileKind::test;
  };
  for (const auto& [path, content] : files) {
    if (may_declare(path)) search.add_file(prefix + path, load(content.text, {.name = path}));
  }
  for (const std::string& path : files_below(prefix))
    if (may_declare(path)) search.add_file(prefix + path, load_file(prefix + path));
  SecretNames names = search.names();
  for (const auto& [path, content] : files) {
    if (file_kind(path) != FileKind::variables) continue;
    for (const Loaded& file : {load(content.text, {.name = path}), load_file(prefix + path)})
      for (const ArgumentView& value : DocumentAccess::header(*file).arguments())
        names.add_value(value.name);
  }
  return names;
}

inline constexpr std::string_view lines_not_shown =
    "its lines are not shown, because they may hold a sensitive value\n";

/// Returns whether a comment may have a string, as an old secret does.
inline bool quotes_in_comment(std::string_view source) {
  bool is_found = false;
  Lexer lexer(source, Lexer::Start::expression);
  for (std::size_t end = 0; !is_found && lexer.next().type != TokenType::end;
       end = lexer.token().end) {
    // The lexer skips block comments.
    const Token& token = lexer.token();
    const std::size_t stop = token.type == TokenType::line_comment ? token.end : token.begin;
    is_found = source.substr(end, stop - end).find('"') != std::string_view::npos;
  }
  return is_found;
}

/// Returns whether a file that Terraform reads may have a secret in its text.
inline bool may_hold_secret(const FileName& name, std::string_view text, bool is_native,
                            const SecretNames& secrets) {
  const bool has_values = name.suffixes != nullptr && name.kind == FileKind::variables;
  return (has_values && (!secrets.empty() || secrets.are_in(text))) ||
         secrets.have_default_in(text) || has_password_in_url(text) ||
         (is_native && !secrets.empty() && quotes_in_comment(text)) ||
         (name.is_override() && (!secrets.empty() || secrets.are_in(text))) ||
         secrets.are_set_in(text) || SecretDefaults(text, is_native).overlap(0, text.size());
}

/// Returns whether a line may give a secret to an environment variable.
inline bool sets_secret_in_environment(std::string_view line) {
  const auto is_secret = [](std::string_view name) {
    const bool is_upper = std::ranges::none_of(name, [](char c) { return c >= 'a' && c <= 'z'; });
    return name.starts_with("TF_VAR_") || name.starts_with("TF_TOKEN_") ||
           (is_upper && names_secret(name)) || name.ends_with("secret_access_key");
  };
  return end_of_name(line, is_secret, /*is_assigned=*/true) != 0;
}

/// Describes how a file changes: by meaning if Terraform reads it, and otherwise by line.
inline std::string file_difference(const std::string& path, const std::string& before,
                                   const std::string& after, const SecretNames& secrets) {
  if (is_state_text(before) || is_state_text(after)) return std::string(lines_not_shown);
  if (const FileName name(path); name.suffixes != nullptr) {
    const Loaded old_file = load(before, {.name = path});
    const Loaded new_file = load(after, {.name = path});
    const Difference changes = old_file && new_file ? diff(*old_file, *new_file) : Difference({});
    if (!changes.empty())
      return Difference(secrets.hidden_in({changes.begin(), changes.end()}, name.kind)).text();
    for (const std::string* text : {&before, &after}) {
      if (secrets.are_in(*text) ||
          may_hold_secret(name, *text, name.syntax == Syntax::native, secrets))
        return std::string(lines_not_shown);
    }
  }
  // A backup, such as `main.tf.bak`.
  for (const std::string* text : {&before, &after})
    if (path.find(".tf.") != std::string::npos && !path.ends_with(".json") &&
        may_hold_secret(FileName(path), *text, /*is_native=*/true, secrets))
      return std::string(lines_not_shown);
  const text::LineDiff lines(before, after);
  std::string out;
  const auto add = [&](std::string_view sign, std::string_view line) {
    const bool is_secret = secrets.may_be_in_data(line) || sets_secret_in_environment(line);
    out += joined({sign, is_secret ? hidden_text : text::without_newline(line), "\n"});
  };
  for (const auto& [removed, added] : lines.changes()) {
    for (std::size_t at = removed.begin; at < removed.end; ++at) add("- ", lines.before()[at]);
    for (std::size_t at = added.begin; at < added.end; ++at) add("+ ", lines.after()[at]);
  }
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
