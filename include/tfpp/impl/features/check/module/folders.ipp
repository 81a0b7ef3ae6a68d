// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/source_address.hpp>
#include <tfpp/impl/features/check/module/static_scope.hpp>
#include <tfpp/impl/features/check/module/unread_parts.hpp>
#include <tfpp/impl/features/directories/directory_with_schemas.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>

#include <filesystem>
#include <system_error>

namespace tfpp::detail {

TFPP_INLINE CheckedModule checked_module(const LoadedDirectory& directory,
                                         std::optional<Target> target, bool has_all_blocks) {
  std::vector<CheckedFile> files;
  for (const LoadedFile& file : directory.files())
    files.push_back({&file.document, file.is_override});

  // A directory with only test files tests a module that is located elsewhere.
  const bool has_configuration = std::ranges::any_of(files, [](const CheckedFile& file) {
    return file.document->kind() == FileKind::configuration;
  });
  const bool is_whole = has_configuration && has_all_blocks;
  return {directory.partial(), std::move(files), target, directory.path(), is_whole};
}

TFPP_INLINE ModuleFolder::ModuleFolder(LoadedDirectory directory, std::optional<Target> target,
                                       ModuleOrigin origin)
    : directory_(std::move(directory)), origin_(std::move(origin)) {
  // Terraform reads test files and variable definitions files only in the root module.
  for (const Diagnostic& diagnostic : directory_.diagnostics())
    if (file_kind(diagnostic.range.file) == FileKind::configuration) diagnostics_.add(diagnostic);
  CheckedModule module = checked_module(directory_, target);
  diagnostics_ = UnreadParts(module).downgrade(diagnostics_);
  if (diagnostics_.has_errors()) return;
  module_.emplace(std::move(module));
  providers_.emplace(*module_);
  for (const BlockView& variable : module_->merged().blocks(grammar::variable_block.name))
    if (!variable.argument("default").exists()) required_.push_back(variable);
}

TFPP_INLINE void ComputedSource::add(const std::optional<std::string>& text,
                                     bool has_read_root_variable) {
  if (text) texts.insert(*text);
  has_unknown = has_unknown || !text;
  may_differ = may_differ || has_read_root_variable;
}

TFPP_INLINE std::string ModuleFolders::written_path_of(const std::string& from,
                                                       std::string_view source) {
  std::string path = PathText(
      (filesystem_path(from) / filesystem_path(local_source_path(source))).lexically_normal());
  // libstdc++ reduces the two leading separators to one.
  if (system::is_network_path(from) && path.starts_with('/') && !system::is_network_path(path))
    path.insert(0, 1, '/');
  return path;
}

TFPP_INLINE std::string ModuleFolders::path_of(const std::string& from, std::string_view source) {
  std::string path = written_path_of(from, source);
  if (!source.contains("..")) return path;
  // Terraform resolves the links in `from` before it applies `..`.
  const std::string real = identity_of(
      PathText((filesystem_path(identity_of(from)) / filesystem_path(local_source_path(source)))
                   .lexically_normal()));
  return identity_of(path) == real ? path : real;
}

TFPP_INLINE std::string ModuleFolders::identity_of(const std::string& path) {
  std::error_code error;
  // The first takes fewer system calls, but needs a path that exists.
  std::filesystem::path real = std::filesystem::canonical(filesystem_path(path), error);
  if (error) real = std::filesystem::weakly_canonical(filesystem_path(path), error);
  if (error) return path;
  return PathText(real.has_filename() ? real : real.parent_path());
}

TFPP_INLINE const ModuleFolder* ModuleFolders::find(const std::string& path) {
  const auto found = loaded_.paths.find(path);
  return found == loaded_.paths.end() ? load(path, {}) : found->second;
}

TFPP_INLINE const CheckedModule* ModuleFolders::child_of(const CheckedModule& parent,
                                                         const BlockView& call) {
  if (const ComputedSource* computed = computed_source(parent, call))
    return computed->is_unique() ? module_at(parent, call, *computed->texts.begin()) : nullptr;
  return module_at(parent, call, call.argument("source").try_as<std::string>().value_or(""));
}

TFPP_INLINE const CheckedModule* ModuleFolders::module_at(const CheckedModule& parent,
                                                          const BlockView& call,
                                                          std::string_view source) {
  if (parent.folder().empty()) return nullptr;
  const ModuleFolder* child = locate(parent, call, source).folder;
  return child == nullptr ? nullptr : child->module();
}

TFPP_INLINE const CalledFolder& ModuleFolders::locate(const CheckedModule& parent,
                                                      const BlockView& call,
                                                      std::string_view source) {
  const auto [at, is_new] = calls_.try_emplace({&parent, joined({call.label(0), "\n", source})});
  if (is_new) at->second = follow(parent, call, source);
  return at->second;
}

TFPP_INLINE CalledFolder ModuleFolders::follow(const CheckedModule& parent, const BlockView& call,
                                               std::string_view source) {
  if (!is_local_source(source) && !is_remote_source(source)) return {};
  if (!manifest_) manifest_.emplace(root_folder_);
  const auto caller = loaded_.modules.find(&parent);
  ModuleOrigin origin =
      caller == loaded_.modules.end() ? ModuleOrigin{"", ""} : caller->second->origin();
  const std::string key = origin.prefix ? joined({*origin.prefix, call.label(0)}) : std::string();
  origin.prefix.reset();
  if (!key.empty() && manifest_->has_entry_below(key + '.')) origin.prefix = key + '.';
  if (is_local_source(source)) {
    std::string& path = loaded_.sources[joined({parent.folder(), "\n", source})];
    if (path.empty()) path = path_of(parent.folder(), source);
    return {path, load(path, std::move(origin)), {}};
  }
  const ValueReader version = parent.merged_block(call).argument("version");
  std::string constraint(text_in(version));
  if (version.exists() && is_computed_source(parent, version)) {
    const Overrides overrides(parent);
    constraint = StaticScope(parent, overrides, parent.folder() == root_folder_)
                     .text_of_value(version)
                     .value_or("");
  }
  ModuleManifest::Found found =
      manifest_->find(key, source, is_version_constraint(constraint) ? constraint : std::string());
  if (found.directory.empty()) return {{}, nullptr, std::move(found.reason)};
  const std::string path = path_of(root_folder_, found.directory);
  origin.package = path;
  const ModuleFolder* folder = load(path, std::move(origin));
  if (folder != nullptr && !folder->directory().files().empty()) return {path, folder, {}};
  return {{}, nullptr, joined({"the directory ", path, " is missing or holds no module"})};
}

TFPP_INLINE const ComputedSource* ModuleFolders::computed_source(const CheckedModule& parent,
                                                                 const BlockView& call) const {
  if (computed_.empty()) return nullptr;
  const auto found = computed_.find({&parent, std::string(call.label(0))});
  return found == computed_.end() ? nullptr : &found->second;
}

TFPP_INLINE ComputedSource& ModuleFolders::note_source(const CheckedModule& parent,
                                                       const BlockView& call) {
  return computed_[{&parent, std::string(call.label(0))}];
}

TFPP_INLINE const ModuleFolder* ModuleFolders::load(const std::string& path, ModuleOrigin origin) {
  // A path that is known needs no access to the file system.
  const auto [by_path, is_new_path] = loaded_.paths.try_emplace(path, nullptr);
  if (const ModuleFolder* first = by_path->second; first != nullptr &&
                                                   first->origin().prefix == origin.prefix &&
                                                   first->origin().package == origin.package)
    return first;
  const auto [at, is_new] = loaded_.known.try_emplace(
      joined({identity_of(path), "\n", origin.prefix.value_or(""), "\n", origin.package}), nullptr);
  if (is_new && system::type_of(path) == system::FileType::directory) {
    at->second = &loaded_.folders.emplace_back(load_directory_with_schemas(path, options_),
                                               options_.target, std::move(origin));
    loaded_.modules.emplace(at->second->module(), at->second);
  }
  if (is_new_path) by_path->second = at->second;
  return at->second;
}

TFPP_INLINE Diagnostics downgrade_unread(const CheckedModule& root, const Diagnostics& loaded) {
  ModuleFolders folders(root);
  const auto child_of = [&](const BlockView& call) { return folders.child_of(root, call); };
  return UnreadParts(root, child_of).downgrade(loaded);
}

}  // namespace tfpp::detail
