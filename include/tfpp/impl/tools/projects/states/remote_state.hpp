// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/resource.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/states/connection_text.hpp>
#include <tfpp/impl/tools/projects/states/root_backend.hpp>

#include <initializer_list>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Writes the `terraform_remote_state` block with which one root reads another.
/// @see https://developer.hashicorp.com/terraform/language/state/remote-state-data
class RemoteState {
 public:
  RemoteState(const FolderContent& reader, const RootBackend& backend,
              const std::source_location& where)
      : reader_(reader), backend_(backend), where_(where), type_(backend.type()) {}

  [[nodiscard]] Data block() {
    if (type_ == "state_store") reject({"terraform_remote_state cannot read a state_store"});
    Object settings = settings_of(backend_.block());
    if (const ValueReader path = ValueReader(node_of(settings), {})["path"];
        type_ == "local" && (!path.is_string() || path.as_string().empty()))
      settings.set("path", rebased(std::string(default_state_file)));
    check(ValueReader(node_of(settings), {}));
    return Data(remote_state_type, remote_state_name(backend_.root().path), where_)
        .set("backend", type_, where_)
        .set("config", settings, where_);
  }

  /// Returns the settings that `block` left out or shortened, because they hold secrets. The
  /// reader's files and its state would otherwise have a copy.
  [[nodiscard]] const std::vector<std::string>& omitted() const noexcept { return omitted_; }

 private:
  Object settings_of(const BlockView& body) {
    Object settings;
    for (const ArgumentView& setting : body.arguments()) add(settings, setting.name, setting.value);
    for (const BlockView& nested : body.blocks()) {
      if (!has_token(nested.argument("web_identity_token")))
        add_nested(settings, nested.type(), settings_of(nested));
    }
    return settings;
  }

  void add(Object& settings, std::string_view name, const ValueReader& value) {
    // Only the cloud block has a project, and the workspace's name is unique without it.
    if (name == comment_property || (type_ == "remote" && name == "project")) return;
    if (name == "tags" && value.is_null()) return;
    if (is_secret(name, value)) return omit(name);
    const bool is_block = has_built_in_block(type_, name) ||
                          (type_ == "s3" && name == "assume_role_with_web_identity");
    if (!is_block || !(value.is_object() || value.is_list())) {
      settings.set(name, value_of(name, value));
      return;
    }
    const ValueReader body = value.is_list() ? if_literal(value)[0] : value;
    if (!body.exists() || has_token(if_literal(body)["web_identity_token"])) return;
    if (!body.is_object()) reject({"its setting ", name, " is not an object"});
    Object members;
    for (const ObjectMember& member : body.members()) add(members, member.name, member.value);
    add_nested(settings, name, members);
  }

  void add_nested(Object& settings, std::string_view name, const Object& members) const {
    const bool is_list = is_block_list(type_, name, backend_.target());
    settings.set(name, is_list ? Value(List<>().add(members)) : Value(members));
  }

  Value value_of(std::string_view name, const ValueReader& value) {
    if (backend_.is_expression(value))
      reject({"its setting ", name, " is an expression, which only that root can evaluate"});
    if (value.is_string()) return text_for_reader(name, value.as_string());
    if (value.is_list()) {
      List<> elements;
      for (const ValueReader element : value) elements.add(value_of(name, element));
      return elements;
    }
    if (!value.is_object()) return value.to_value();
    Object members;
    for (const ObjectMember& member : value.members()) {
      if (member.key.is_expr()) reject({"a key in its setting ", name, " is an expression"});
      if ((name == "env" || name == "headers") && names_secret_in_backend(member.name)) {
        omit(joined({name, ".", member.name}));
      } else if (member.name != comment_property) {
        members.set(member.name, value_of(name, member.value));
      }
    }
    return members;
  }

  std::string text_for_reader(std::string_view name, const std::string& text) {
    const bool is_program = name == "command" && text.contains('/');
    if (is_program || names_file(type_, name)) {
      const std::string path = rebased(text);
      // A bare name would be looked up on PATH.
      return is_program && !path.contains('/') ? "./" + path : path;
    }
    const UrlParts url(text);
    if (url.scheme.empty() || url.user.empty() || name == "conn_str") return text;
    omit(joined({"the user and password in ", name}));
    return joined({url.scheme, url.host, url.path, url.query});
  }

  [[nodiscard]] bool is_secret(std::string_view name, const ValueReader& value) const {
    if (value.is_null()) return false;
    if (!value.is_string()) return is_credential(type_, name, {});
    const std::string text = value.as_string();
    if (name == "conn_str") return PostgresConnection(text).may_hold_secret();
    return is_credential(type_, name, text) &&
           !(takes_secret_or_path(type_, name) && backend_.root().files.contains(text));
  }

  /// Without its token, the setting that contains it would be invalid, so all of it is left out.
  bool has_token(const ValueReader& token) {
    if (!token.is_null()) omit("assume_role_with_web_identity");
    return !token.is_null();
  }

  void omit(std::string_view name) { omitted_.emplace_back(name); }

  /// Terraform resolves a relative path from the root that it runs in.
  [[nodiscard]] std::string rebased(const std::string& path) const {
    // The local backend does not expand `~`.
    const std::string_view absolute = type_ == "local" ? "/\\" : "/\\~";
    if (path.empty() || path.find_first_of(absolute) == 0 || path.find(':') == 1) return path;
    return normal_path(joined({relative_path(reader_.path, backend_.root().path), "/", path}));
  }

  void check(const ValueReader& settings) const {
    const BackendRow* const row = find_backend(type_);
    if (row == nullptr)
      reject({"terraform_remote_state does not know the backend \"", type_, "\""});
    for (std::string_view required = row->required; !required.empty();) {
      const std::string_view name = grammar::take_word(required);
      if (settings[name].is_null())
        reject({"its backend lacks the setting ", name,
                "; set it in the configuration, not with -backend-config"});
    }
    const ValueReader workspaces = settings["workspaces"];
    if (type_ == "remote" &&
        (if_literal(workspaces)["name"].is_null() || !if_literal(workspaces)["prefix"].is_null() ||
         !if_literal(workspaces)["tags"].is_null()))
      reject(
          {"it does not name a single workspace; set workspaces.name, without tags or a prefix"});
  }

  [[noreturn]] void reject(std::initializer_list<std::string_view> reason) const {
    fail({"the root ", reader_.path, " (", to_text(where_), ") cannot read the root ",
          backend_.root().path, ": ", joined(reason)});
  }

  const FolderContent& reader_;
  const RootBackend& backend_;
  std::source_location where_;
  std::string_view type_;
  std::vector<std::string> omitted_{};
};

}  // namespace tfpp::detail
