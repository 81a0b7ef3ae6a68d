// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/folders.hpp>
#include <tfpp/impl/tools/moves/root_version.hpp>
#include <tfpp/impl/tools/projects/folder_content.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/load.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the names of the configuration files that Terraform reads in a folder, in its order,
/// with overrides last. Without a target, OpenTofu's files count too.
inline std::vector<std::string> configuration_names(const FolderContent& folder,
                                                    const std::optional<Target>& target) {
  const bool reads_tofu = !target || target->product == Product::opentofu;
  std::vector<std::string> names;
  const auto consider = [&](const std::string& name) {
    const FileName file(name);
    if (name.starts_with('.') || name.contains('/') || !file.is_configuration()) return;
    const std::string rival =
        joined({file.stem, ".tofu", file.syntax == Syntax::json ? ".json" : ""});
    const bool has_rival = find_document(folder, rival) != nullptr || folder.files.contains(rival);
    if (file.suffixes->is_opentofu ? reads_tofu : !(reads_tofu && has_rival)) names.push_back(name);
  };
  for (const auto& [name, document] : folder.documents)
    if (find_document(folder, name) != nullptr) consider(name);
  for (const auto& [name, file] : folder.files) consider(name);
  std::ranges::sort(names, [](const std::string& a, const std::string& b) {
    return is_override_name(a) == is_override_name(b) ? a < b : is_override_name(b);
  });
  return names;
}

/// Returns the configuration files of a folder, with overrides last. Copied files are loaded.
inline std::vector<Document> configuration_of(const FolderContent& folder,
                                              const std::optional<Target>& target) {
  std::vector<Document> documents;
  for (const std::string& name : configuration_names(folder, target)) {
    const Document* const built = find_document(folder, name);
    documents.push_back(built != nullptr
                            ? *built
                            : load(folder.files.at(name).text.str(), {.name = name}).partial());
  }
  return documents;
}

/// The `backend`, `cloud` or `state_store` block that is in effect in a root.
class RootBackend {
 public:
  RootBackend(FolderContent root, const std::optional<Target>& target)
      : root_(std::make_shared<const FolderContent>(std::move(root))),
        target_(target.value_or(Target())) {
    for (const std::string& name : configuration_names(*root_, target)) {
      if (const Document* const built = find_document(*root_, name)) {
        search(name, *built);
        continue;
      }
      const auto loaded = std::make_shared<const Document>(
          load(root_->files.at(name).text.str(), {.name = name}).partial());
      if (search(name, *loaded)) loaded_ = loaded;
    }
  }

  [[nodiscard]] const FolderContent& root() const noexcept { return *root_; }
  [[nodiscard]] Target target() const noexcept { return target_; }
  /// Returns the block, which does not exist if the root has the default backend.
  [[nodiscard]] const BlockView& block() const noexcept { return block_; }
  /// Returns the block's file, or else the root, as a path in the project.
  [[nodiscard]] std::string file() const {
    return block_ ? path_in(root_->path, file_) : root_->path;
  }
  [[nodiscard]] std::source_location where() const noexcept {
    return block_ && node_of(block_).is_built() ? block_.where() : root_->where;
  }

  /// Returns whether `-backend-config` applies, which it does not to `cloud`.
  [[nodiscard]] bool takes_files() const { return block_.type() == grammar::backend_block.name; }

  /// Returns the type of the backend. `cloud` keeps states where `remote` does.
  [[nodiscard]] std::string_view type() const {
    if (!block_) return "local";
    if (block_.type() == "cloud") return "remote";
    return block_.type() == "backend" ? block_.label(0) : block_.type();
  }

  /// Returns whether the root must evaluate a setting.
  [[nodiscard]] bool is_expression(const ValueReader& value) const {
    if (!value.is_string()) return value.is_expr();
    // In a loaded JSON file, only the target decides whether this is a template.
    return node_of(value).is_verbatim() &&
           available(grammar::expression_since(grammar::Reading::backend_argument), target_) &&
           text::has_template_markers(value.as_string());
  }

 private:
  bool search(const std::string& name, const Document& document) {
    for (const BlockView& settings : document.blocks(grammar::terraform_block.name)) {
      for (const std::string_view kind : {"backend", "cloud", "state_store"}) {
        if (const BlockView found = settings.static_block(kind)) {
          block_ = found;
          file_ = name;
        }
      }
    }
    return file_ == name;
  }

  std::shared_ptr<const FolderContent> root_;
  Target target_;
  std::shared_ptr<const Document> loaded_{};
  BlockView block_{};
  std::string file_{};
};

}  // namespace tfpp::detail
