// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/states/apply_setup.hpp>
#include <tfpp/impl/tools/projects/states/shared_states.hpp>

#include <cstddef>
#include <filesystem>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Finds the state that each root would be applied to. It reads the saved files, as Terraform does:
/// they may be older than the project, and someone may have added an override file.
class ApplyCheck {
 public:
  ApplyCheck(const std::vector<Root>& roots, ApplySetup setup) : setup_(std::move(setup)) {
    saved_.reserve(roots.size());
    for (const Root& root : roots) {
      saved_.push_back(saved_root(Access::content(root)));
      for (const FolderLink& read : Access::content(root).reads)
        readers_.emplace(read.path, root.path());
    }
  }

  void run() {
    take_arguments();
    check_environment();
    // The two products may read different files.
    for (const Product product : {Product::terraform, Product::opentofu})
      check_locations(Target{product});
  }

 private:
  [[nodiscard]] FolderContent saved_root(const FolderContent& root) const {
    FolderContent saved{root.path, root.where};
    // If the folder is missing, Terraform cannot run there.
    system::for_each_entry(path_of(root, "."), [&](std::string_view name) {
      const std::string path = path_of(root, name);
      if (!name.starts_with('.') && FileName(name).is_configuration() &&
          system::type_of(path) == system::FileType::regular)
        saved.files.emplace(name, FileContent{FileText(contents_of(path))});
    });
    return saved;
  }

  void take_arguments() {
    const std::vector<std::string>& arguments = setup_.arguments;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
      const std::size_t equals = arguments[i].find('=');
      const std::string flag = arguments[i].substr(0, equals);
      if (flag.ends_with("-state") || flag.ends_with("-state-out"))
        reject({"the argument ", flag, " replaces the location of each root's state; remove it"});
      if (flag.ends_with("-reconfigure") && !arguments[i].ends_with("=false"))
        is_reconfigured_ = true;
      if (flag.ends_with("-force-copy")) is_migrated_ = true;
      if (!flag.ends_with("-backend-config")) continue;
      std::string value;
      if (equals != std::string::npos) {
        value = arguments[i].substr(equals + 1);
      } else if (++i < arguments.size()) {
        value = arguments[i];
      }
      const std::size_t end = value.find('=');
      if (value.empty()) continue;
      setup_.backend_config.emplace_back(end == std::string::npos ? "" : value.substr(0, end),
                                         value.substr(end + 1));
    }
  }

  void check_environment() const {
    for (const std::string_view name : {"TF_CLI_ARGS", "TF_CLI_ARGS_init", "TF_CLI_ARGS_apply"}) {
      const std::string flags = setup_.variable(name);
      if (flags.contains("-backend-config") || flags.contains("-state"))
        reject({name, " may change the location of the states; use InitOptions::backend_config"});
    }
    const std::filesystem::path data = filesystem_path(setup_.variable("TF_DATA_DIR"));
    if (data.has_root_path() || PathText(data.lexically_normal()).starts_with(".."))
      reject({"each root needs its own data directory; set TF_DATA_DIR to a path within the root"});
  }

  void check_locations(Target target) const {
    std::vector<RootBackend> backends;
    std::vector<StateLocation> locations;
    backends.reserve(saved_.size());
    locations.reserve(saved_.size());
    for (const FolderContent& root : saved_) {
      backends.emplace_back(root, target);
      locations.emplace_back(settings_of(backends.back()), context_of(root));
    }
    const SharedStates shared(locations);
    if (!shared.found().empty()) {
      reject({"the ", shared.found()[0].text(),
              setup_.backend_config.empty() ? "; what an earlier init recorded counts too, unless "
                                              "you set InitOptions::reconfigure"
                                            : "; backend_config applies to every root"});
    }
    for (const StateLocation& location : locations) check_reads(location);
  }

  /// A reader has the settings from the other root's configuration, and the default workspace.
  void check_reads(const StateLocation& location) const {
    const FolderContent& root = location.backend().root();
    const auto reader = readers_.find(root.path);
    if (reader == readers_.end()) return;
    const StateContext context = context_of(root);
    if (!context.workspace.empty() && context.workspace != default_workspace &&
        location.backend().type() != "remote") {
      reject({"the root ", root.path, " would be applied in the workspace ", context.workspace,
              ", but the root ", reader->second,
              " reads its default workspace; select that, or give each environment its own roots"});
    }
    const StateLocation read(BackendSettings(location.backend()), context);
    for (std::size_t i = 0; i < read.parts().size(); ++i) {
      // The reader may get its region from a profile.
      if (read.parts()[i].text == location.parts()[i].text ||
          (!read.parts()[i].is_known && read.parts()[i].name == "region" &&
           location.backend().type() == "s3"))
        continue;
      reject({setup_.backend_config.empty() ? "an earlier init" : "backend_config",
              " changes the setting ", read.parts()[i].name, " of the root ", root.path,
              ", so the root ", reader->second,
              " would read another state; set it in the configuration"});
    }
  }

  [[nodiscard]] BackendSettings settings_of(const RootBackend& backend) const {
    BackendSettings settings(backend);
    // Terraform ignores -backend-config without a backend block.
    if (!backend.block()) return settings;
    if (setup_.backend_config.empty() && !is_reconfigured_) add_recorded(settings);
    for (const auto& [name, value] : setup_.backend_config) {
      if (!name.empty()) {
        settings.override_with(name, value);
        continue;
      }
      const std::string path = path_of(backend.root(), value);
      const std::string error = settings.override_with_file(path, contents_of(path));
      if (!error.empty()) reject({"the backend settings in ", path, " are not valid: ", error});
    }
    return settings;
  }

  /// Without `-backend-config`, `init` keeps the settings that it recorded the last time.
  void add_recorded(BackendSettings& settings) const {
    const RootBackend& backend = settings.backend();
    const std::string path = data_path_of(backend.root(), default_state_file);
    if (system::type_of(path) == system::FileType::missing) return;
    Diagnostics problems;
    const JsonValue record = parse_json_object(contents_of(path), path, problems);
    if (!record.exists())
      reject({"cannot read what init recorded in ", path, "; set InitOptions::reconfigure"});
    if (text_in(record["backend"]["type"]) != backend.type()) return;
    for (const ObjectMember& setting : record["backend"]["config"].members()) {
      if (!is_migrated_ || !settings.values().contains(setting.name))
        settings.add(std::string(setting.name), setting.value);
    }
  }

  [[nodiscard]] std::string data_path_of(const FolderContent& root, std::string_view name) const {
    const std::string data = setup_.variable("TF_DATA_DIR");
    return path_of(root, joined({data.empty() ? ".terraform" : data, "/", name}));
  }

  [[nodiscard]] StateContext context_of(const FolderContent& root) const {
    StateContext context{setup_.folder, setup_.variable("TF_WORKSPACE"), setup_.variable};
    // `terraform workspace select` writes this file.
    const std::string selection = data_path_of(root, "environment");
    if (context.workspace.empty() && system::type_of(selection) == system::FileType::regular) {
      context.workspace = contents_of(selection);
      context.workspace.resize(context.workspace.find_last_not_of(" \r\n") + 1);
    }
    return context;
  }

  [[nodiscard]] std::string path_of(const FolderContent& root, std::string_view name) const {
    return PathText(filesystem_path(setup_.folder) / filesystem_path(root.path) /
                    filesystem_path(name));
  }

  static std::string contents_of(const std::string& path) {
    if (system::type_of(path) == system::FileType::other)
      reject({"cannot read ", path, ": it is not a regular file"});
    int error = 0;
    std::string text = read_file(path, error);
    if (error != 0) reject({"cannot read ", path, ": ", read_error_text(error)});
    return text;
  }

  [[noreturn]] static void reject(std::initializer_list<std::string_view> reason) {
    fail({"cannot apply the project: ", text::printable(joined(reason))});
  }

  ApplySetup setup_;
  bool is_reconfigured_ = false;
  bool is_migrated_ = false;
  std::vector<FolderContent> saved_{};
  /// For each root that is read, one of its readers.
  std::map<std::string, std::string> readers_{};
};

}  // namespace tfpp::detail
