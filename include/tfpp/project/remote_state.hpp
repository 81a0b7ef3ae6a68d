// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/base/filesystem_path.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/grammar/backend_settings.hpp>
#include <tfpp/load.hpp>
#include <tfpp/project/folders.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the configuration files of a folder, with overrides last. Copied files are loaded.
inline std::vector<Document> configuration_of(const FolderContent& folder) {
  std::vector<Document> documents;
  for (const bool overrides : {false, true}) {
    const auto is_wanted = [&](const std::string& name) {
      return name.find('/') == std::string::npos && FileName(name).is_configuration() &&
             is_override_name(name) == overrides;
    };
    for (const auto& [name, document] : folder.documents)
      if (is_wanted(name)) documents.push_back(document);
    for (const auto& [name, file] : folder.files)
      if (is_wanted(name)) documents.push_back(*load(file.text, {.name = name}));
  }
  return documents;
}

/// Writes the `terraform_remote_state` block with which one root reads another.
/// @see https://developer.hashicorp.com/terraform/language/state/remote-state-data
class RemoteState {
 public:
  RemoteState(const FolderContent& reader, const FolderContent& other,
              const std::source_location& where)
      : reader_(reader), other_(other), where_(where), documents_(configuration_of(other)) {}

  [[nodiscard]] Data block() {
    const BlockView backend = find_backend();
    if (backend.type() == "state_store")
      reject({"terraform_remote_state cannot read a state_store"});
    type_ = !backend ? "local" : backend.type() == "cloud" ? "remote" : backend.label(0);
    Object settings = settings_of(backend);
    if (type_ == "local" && !ValueReader(settings.node(), {})["path"].is_string())
      settings.set("path", rebased("terraform.tfstate"));
    check(ValueReader(settings.node(), {}));
    return Data("terraform_remote_state", remote_state_name(other_.path), where_)
        .set("backend", type_, where_)
        .set("config", settings, where_);
  }

 private:
  [[nodiscard]] BlockView find_backend() const {
    BlockView last;
    for (const Document& document : documents_) {
      for (const BlockView& terraform : document.blocks(grammar::terraform_block.name)) {
        for (const std::string_view type : {"backend", "cloud", "state_store"})
          if (const BlockView found = terraform.block(type)) last = found;
      }
    }
    return last;
  }

  [[nodiscard]] Object settings_of(const BlockView& body) const {
    Object settings;
    for (const ArgumentView& setting : body.arguments())
      settings.set(setting.name, value_of(setting.name, setting.value));
    for (const BlockView& nested : body.blocks()) {
      const Object inner = settings_of(nested);
      settings.set(nested.type(), value_of(nested.type(), ValueReader(inner.node(), {})));
    }
    return settings;
  }

  [[nodiscard]] Value value_of(std::string_view name, const ValueReader& value) const {
    if (value.is_expr() || holds_expression(value.node()))
      reject({"its setting ", name, " is an expression, which only that root can evaluate"});
    if (value.is_string())
      return grammar::names_file(type_, name) ? rebased(value.as_string()) : value.as_string();
    if (value.is_list() && name != "workspaces") {
      List<> elements;
      for (const ValueReader element : value)
        elements.add(value_of(name == "exec" ? "" : name, element));
      return elements;
    }
    if (!value.is_object() && !value.is_list()) return value.to_value();
    Object members;
    for (const ObjectMember& member : (value.is_list() ? value[0] : value).members())
      if (member.name != comment_property) members.set(member.name, value_of({}, member.value));
    // This is the only setting that is a list of blocks.
    return name == "exec" ? Value(List{members}) : Value(members);
  }

  /// Terraform resolves a relative path from the root that it runs in.
  [[nodiscard]] std::string rebased(const std::string& path) const {
    if (path.empty() || path.find_first_of("/~{\\") == 0 || path.find(':') == 1) return path;
    const std::string way = joined({relative_path(reader_.path, other_.path), "/", path});
    return PathText(filesystem_path(way).lexically_normal());
  }

  void check(const ValueReader& settings) const {
    for (auto [type, required] : grammar::state_locations) {
      if (type != type_) continue;
      while (!required.empty()) {
        const std::string_view name = grammar::take_word(required);
        if (settings[name].is_null())
          reject({"its backend lacks the setting ", name,
                  "; set it in the configuration, not with -backend-config"});
      }
      if (type == "remote" &&
          (settings["workspaces"].size() != 1 || !settings["workspaces"]["name"]))
        reject({"it does not name a single workspace; set only workspaces.name"});
      return;
    }
    reject({"terraform_remote_state does not know the backend \"", type_, "\""});
  }

  [[noreturn]] void reject(std::initializer_list<std::string_view> reason) const {
    fail({"the root ", reader_.path, " (", to_text(where_), ") cannot read the root ", other_.path,
          ": ", joined(reason)});
  }

  const FolderContent& reader_;
  const FolderContent& other_;
  std::source_location where_;
  std::vector<Document> documents_;
  std::string_view type_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
