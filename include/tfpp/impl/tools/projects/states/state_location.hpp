// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/real_path.hpp>
#include <tfpp/impl/tools/projects/states/connection_text.hpp>
#include <tfpp/impl/tools/projects/states/root_backend.hpp>
#include <tfpp/impl/tools/projects/states/workspace_index.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The settings of a root's backend as text, under names such as `workspaces.name`.
class BackendSettings {
 public:
  /// @param backend Must outlive this object.
  explicit BackendSettings(const RootBackend& backend) : backend_(&backend) {
    override_with(backend.block());
  }

  [[nodiscard]] const RootBackend& backend() const noexcept { return *backend_; }
  /// An expression has no text.
  [[nodiscard]] const std::map<std::string, std::optional<std::string>, std::less<>>& values()
      const noexcept {
    return values_;
  }
  /// Returns the settings that are expressions, except credentials.
  [[nodiscard]] const std::vector<Value>& expressions() const noexcept { return expressions_; }

  /// Replaces the settings that `body` has, as a file for `-backend-config` does.
  void override_with(const BlockView& body, const std::string& prefix = {}) {
    for (const ArgumentView& setting : body.arguments()) {
      erase(joined({prefix, setting.name}));
      add(joined({prefix, setting.name}), setting.value);
    }
    for (const BlockView& nested : body.blocks()) {
      erase(joined({prefix, nested.type()}));
      override_with(nested, joined({prefix, nested.type(), "."}));
    }
  }
  /// Reads such a file, which is the body of a backend block. Returns its first error, or nothing.
  std::string override_with_file(std::string_view path, std::string_view body) {
    body.remove_prefix(text::byte_order_mark_length(body));
    const Loaded file =
        path.ends_with(".json")
            ? load(joined({R"({"terraform": {"backend": {"b": )", body, "}}}"}))
            : load(joined({"terraform {\nbackend \"b\" {\n", body, "\n}\n}\n"}), {.name = "b.tf"});
    for (const BlockView& block : file.partial().blocks(grammar::terraform_block.name))
      override_with(block.static_block("backend"));
    return file ? std::string() : file.diagnostics()[0].summary;
  }
  void override_with(const std::string& name, const std::string& value) {
    erase(name);
    if (!value.empty()) values_[name] = value;
  }

  /// Replaces the settings that `value` has and that are not null.
  void add(const std::string& name, const ValueReader& value) {
    if (value.is_object()) {
      for (const ObjectMember& member : value.members())
        add(joined({name, ".", member.name}), member.value);
    } else if (value.is_list() && (value[0].is_object() || value.size() == 1)) {
      add(name, value[0]);
    } else if (backend_->is_expression(value) ||
               (value.exists() && holds_expression(node_of(value)))) {
      values_[name] = std::nullopt;
      if (is_credential(backend_->type(), name, {})) return;
      const bool is_template = value.is_string() && parse_template(value.as_string()).ok();
      expressions_.push_back(is_template ? Value(template_expr(value.as_string()))
                                         : value.to_value());
    } else if (!value.is_null()) {
      override_with(name, value.is_string() ? value.as_string() : value.json());
    }
  }

 private:
  void erase(const std::string& name) {
    values_.erase(name);
    values_.erase(values_.lower_bound(name + '.'), values_.lower_bound(name + '/'));
  }

  const RootBackend* backend_;
  std::map<std::string, std::optional<std::string>, std::less<>> values_{};
  std::vector<Value> expressions_{};
};

/// What is known about the place where Terraform runs.
struct StateContext {
  /// The project's folder, or empty.
  std::string folder{};
  /// The selected workspace, or empty.
  std::string workspace{};
  /// Returns an environment variable, or an empty string. Null if the environment is unknown.
  std::function<std::string(std::string_view)> variable{};
  /// The file for `-backend-config` that messages should name, or empty.
  std::string settings_file{};
};

/// Where a root keeps its state. Different spellings of one place give equal parts.
class StateLocation {
 public:
  struct Part {
    std::string_view name{};
    std::string text{};
    /// If not, the part may be the same as any other.
    bool is_known = true;
    /// Whether equal texts mean the same thing.
    bool is_comparable = true;
    /// Whether the text holds unless the environment overrides it or gives one place two names.
    bool is_probable = is_known;
  };

  StateLocation(const BackendSettings& settings, const StateContext& context)
      : backend_(&settings.backend()), settings_file_(context.settings_file) {
    const std::string_view type = backend_->type();
    for (const LocationSetting& row : location_settings)
      if (row.backend == type) parts_.push_back(part_of(row, settings, context));
    if (parts_.empty()) parts_.push_back(all_of(settings));
    if (type == "local") locate_file(settings, context);
    if (type == "remote") select_workspace(settings, context);
    add_workspace(settings, context);
    if (joins_prefix_and_key(type)) join_prefix_and_key();
    if (type == "pg") split_connection();
    for (Part& part : parts_)
      if (part.is_comparable) part.text = normalized(part.name, part.text);
    if (type == "kubernetes") select_cluster(context);
    if (type == "s3") select_partition();
    // An apply knows its workspace.
    if (context.variable || !context.workspace.empty()) return;
    workspace_parts_ = StateLocation(settings, {context.folder, std::string(any_workspace)}).parts_;
  }

  [[nodiscard]] const RootBackend& backend() const noexcept { return *backend_; }
  [[nodiscard]] const std::string& settings_file() const noexcept { return settings_file_; }
  /// All locations of one type of backend have the same number of parts.
  [[nodiscard]] const std::vector<Part>& parts() const noexcept { return parts_; }

  /// Returns the path of a local state as it is written, or nothing.
  [[nodiscard]] const std::string& file() const noexcept { return file_; }
  /// Returns the parts in another workspace, whose name is `any_workspace`. An apply has none.
  [[nodiscard]] const std::vector<Part>& workspace_parts() const noexcept {
    return workspace_parts_;
  }
  /// Returns the `key` of those parts.
  [[nodiscard]] std::string workspaces() const { return key_of(workspace_parts_, 0); }
  /// Returns the index of the known part that has the name of a workspace, if there is one.
  [[nodiscard]] std::optional<std::size_t> workspace_part() const {
    for (std::size_t i = 0; i < workspace_parts_.size(); ++i) {
      if (parts_[i].is_known && workspace_parts_[i].is_known &&
          workspace_parts_[i].text != parts_[i].text)
        return i;
    }
    return std::nullopt;
  }
  /// Returns whether an equal `key` means the same state.
  [[nodiscard]] bool is_comparable() const {
    return std::ranges::all_of(parts_, &Part::is_comparable);
  }
  /// @param ignored A bit for each part to leave out.
  [[nodiscard]] std::string key(unsigned ignored = 0) const { return key_of(parts_, ignored); }

 private:
  [[nodiscard]] std::string key_of(const std::vector<Part>& parts, unsigned ignored) const {
    std::string out(backend_->type());
    for (const Part& part : parts) {
      if ((ignored & 1U) == 0) out.append(1, '\0') += part.text;
      ignored >>= 1U;
    }
    return out;
  }

  static Part part_of(const LocationSetting& row, const BackendSettings& settings,
                      const StateContext& context) {
    const auto& values = settings.values();
    for (std::string_view names = row.names; !names.empty();) {
      const std::string_view name = grammar::take_word(names);
      const auto found = values.find(name);
      if (found != values.end() && found->second) return {name, *found->second};
      // An expression may also stand for the object that contains the setting.
      if (values.contains(name.substr(0, name.find('.'))) || found != values.end())
        return {name, {}, false, false};
    }
    const std::string_view name = row.names.substr(0, row.names.find(' '));
    if (context.variable && !row.variable.empty())
      if (std::string text = context.variable(row.variable); !text.empty()) return {name, text};
    if (row.unset == Unset::fallback)
      return {name, std::string(row.fallback), row.variable.empty() || context.variable != nullptr,
              true, true};
    return {name, {}, false, row.unset == Unset::ambient};
  }

  /// Any setting of an unknown backend or of a state store may be the one that locates the state.
  static Part all_of(const BackendSettings& settings) {
    Part part{"settings", std::string(settings.backend().block().label(0)), false};
    for (const auto& [name, value] : settings.values()) {
      part.text += joined({"\n", name, "=", value.value_or("")});
      part.is_comparable = part.is_comparable && value.has_value();
    }
    return part;
  }

  void locate_file(const BackendSettings& settings, const StateContext& context) {
    Part& part = parts_[0];
    if (!context.workspace.empty() && context.workspace != default_workspace) {
      part = part_of(local_workspaces, settings, context);
      part.text += joined({"/", context.workspace, "/", default_state_file});
    }
    file_ = part.text;
    part.text = file_named(part.text, context);
  }

  [[nodiscard]] std::string file_named(const std::string& name, const StateContext& context) const {
    const std::filesystem::path path = filesystem_path(context.folder) /
                                       filesystem_path(backend_->root().path) /
                                       filesystem_path(name);
    // Some file systems ignore case.
    return folded_path(
        PathText(context.folder.empty() ? path.lexically_normal() : real_path(path)));
  }

  /// Two contexts or files may name one cluster. That gets a warning, but does not stop an apply.
  void select_cluster(const StateContext& context) {
    const bool has_host = parts_[2].is_known;
    std::string& file = parts_.back().text;
    if (!file.empty() && !file.starts_with('~') && !file.starts_with('['))
      file = file_named(file, context);
    for (Part* part : {&parts_[3], &parts_[4]}) {
      if (has_host) *part = {part->name, {}, false};
      part->is_known = part->is_known && context.variable != nullptr;
    }
  }

  /// A server other than AWS has its buckets in every region.
  void select_partition() {
    Part& region = parts_.back();
    if (!parts_[2].text.empty()) region = {region.name, {}, false};
    region.text = partition_of(region.text);
  }

  /// The environment supplies what a connection string leaves out.
  void split_connection() {
    const Part whole = parts_.front();
    const PostgresConnection connection(whole.text);
    parts_.front() = {whole.name, connection.server(), connection.has("host"), whole.is_comparable};
    parts_.push_back({whole.name, connection.database(),
                      connection.has("dbname") || connection.has("user"), whole.is_comparable});
  }

  void select_workspace(const BackendSettings& settings, const StateContext& context) {
    Part& part = parts_.back();
    if (part.name == workspace_prefix_setting) {
      part.text += context.workspace.empty() ? "*" : context.workspace;
    } else if (!context.workspace.empty() && !settings.values().contains(part.name)) {
      part = {part.name, context.workspace};
    }
  }

  void add_workspace(const BackendSettings& settings, const StateContext& context) {
    if (context.workspace.empty() || context.workspace == default_workspace) return;
    for (const WorkspaceAffix& row : workspace_affixes) {
      if (row.backend != backend_->type()) continue;
      Part& part = *std::ranges::find(parts_, row.setting, &Part::name);
      if (row.start == nullptr) {
        part.text += joined({row.separator, context.workspace});
        continue;
      }
      const Part start = part_of(*row.start, settings, context);
      part = {part.name,
              joined({start.text, row.separator, context.workspace, row.separator, part.text}),
              part.is_known && start.is_known, part.is_comparable && start.is_comparable};
    }
  }

  void join_prefix_and_key() {
    const Part key = parts_.back();
    parts_.pop_back();
    Part& prefix = parts_.back();
    const bool is_known = prefix.is_known && key.is_known;
    prefix = {"prefix and key", joined({prefix.text, "/", key.text}), is_known, is_known};
  }

  [[nodiscard]] std::string normalized(std::string_view name, const std::string& text) const {
    switch (location_form(backend_->type(), name)) {
      case LocationForm::url: {
        const std::string place = UrlParts(text).place();
        return is_usual_endpoint(backend_->type(), place) ? std::string() : place;
      }
      case LocationForm::any_case:
        return in_lowercase(text);
      case LocationForm::object_path: {
        const std::string path = normal_path("./" + text + '/');
        return path == "./" ? "." : path;
      }
      case LocationForm::postgres_connection:
      case LocationForm::exact:
        break;
    }
    return text;
  }

  const RootBackend* backend_;
  std::string settings_file_;
  std::vector<Part> parts_{};
  std::vector<Part> workspace_parts_{};
  std::string file_{};
};

}  // namespace tfpp::detail
