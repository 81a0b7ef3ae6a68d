// SPDX-License-Identifier: BSL-1.0
#include "annotations.hpp"
#include "commands.hpp"
#include "lock_files.hpp"
#include "module_tree.hpp"
#include "sarif.hpp"
#include <tfpp/check.hpp>
#include <tfpp/impl/features/check/load_errors.hpp>
#include <tfpp/impl/features/check/rule_selection.hpp>
#include <tfpp/tfpp.hpp>

#include <algorithm>
#include <filesystem>
#include <iomanip>
#include <iostream>
#include <map>
#include <set>
#include <system_error>
#include <utility>

namespace tfpp_command {

namespace {

/// The paths on the command line.
struct Requests {
  std::vector<TreeModule> modules{};
  /// The named files by directory. A file is checked with its module, because it can refer to
  /// declarations in other files.
  std::map<std::string, std::set<std::string>> named_files{};
};

Requests requests_of(const CheckArguments& arguments, const std::optional<tfpp::Target>& target) {
  Requests out;
  std::vector<std::string> trees;
  for (const std::string& path : arguments.paths) {
    if (path == "-") continue;
    if (is_directory_path(path)) {
      if (!arguments.recursive) {
        out.modules.push_back({path});
        continue;
      }
      trees.append_range(module_directories(path));
      continue;
    }
    std::error_code error;
    if (!fs::exists(filesystem_path(path), error))
      throw CommandError("no such file or directory: " + path);
    if (!is_configuration_file(tfpp::detail::in_lowercase(path))) {
      throw CommandError(path +
                         " is not a Terraform file: its name must end in .tf, .tf.json, "
                         ".tftest.hcl, .tfvars, ...");
    }
    const fs::path parent = filesystem_path(path).parent_path();
    const std::string directory = parent.empty() ? "." : parent.string();
    out.named_files[directory].insert(
        path_below(directory, filesystem_path(path).filename().string()));
  }
  if (arguments.recursive) out.modules = module_tree(trees, target);
  return out;
}

/// Says why `root` needs another version of a provider than `schemas` describe, or returns nothing.
std::string other_provider_version(const std::string& root, const tfpp::Schemas& schemas,
                                   const std::optional<tfpp::Target>& target) {
  for (const tfpp::Diagnostic& diagnostic : tfpp::check(
           tfpp::load_directory(root, {.target = target}), {.target = target, .schemas = &schemas}))
    if (diagnostic.violates(tfpp::rules::schema_version))
      return diagnostic.range.file + " requires another version of a provider";
  const std::string lock = path_below(root, tfpp::detail::dependency_lock_file);
  if (!fs::is_regular_file(filesystem_path(lock))) return {};
  const auto major = [](std::string_view version) { return version.substr(0, version.find('.')); };
  for (const tfpp::ProviderSchema& provider : schemas.providers()) {
    const std::string source(provider.source());
    const std::set<std::string> locked =
        locked_versions(lock, source.substr(source.rfind('/', source.rfind('/') - 1) + 1));
    if (locked.size() == 1 && !provider.version().empty() &&
        major(*locked.begin()) != major(provider.version()))
      return joined({lock, " has another major version of ", provider.name()});
  }
  return {};
}

/// Checks modules and files, and collects each diagnostic once.
class CheckRun {
 public:
  explicit CheckRun(const CheckArguments& arguments)
      : uses_kept_schemas_(arguments.schemas.empty() && !arguments.without_schemas) {
    options_.target = parse_target(arguments.target);
    options_.lint = arguments.lint;
    options_.disabled = arguments.disabled;
    options_.errors = arguments.errors;
    if (!arguments.schemas.empty()) schemas_ = read_schemas(arguments.schemas);
  }

  void check_text(const std::string& text) {
    tfpp::LoadOptions options = load_options("-", text);
    options.target = options_.target;
    add(tfpp::check(tfpp::load(text, options), options_for(".")));
  }

  void check_module(const TreeModule& module) {
    const tfpp::CheckOptions options = options_for(module.directory, module.root);
    if (module.root.empty()) return add_of_module(as_root(module.directory, options));
    if (!module.is_checked_by_root || (uses_kept_schemas_ && schemas_))
      add_of_module(as_called(module, options));
    if (!module.has_files_of_a_root) return;
    tfpp::Diagnostics own;
    for (const tfpp::Diagnostic& diagnostic : as_root(module.directory, options).with_notes())
      if (tfpp::file_kind(diagnostic.range.file) != tfpp::FileKind::configuration ||
          diagnostic.violates(tfpp::rules::too_many_problems))
        own.add(diagnostic);
    add_of_module(own);
  }

  void check_files(const std::string& directory, std::set<std::string> paths) {
    tfpp::CheckOptions options = options_for(directory);
    const auto is_for_opentofu = [](const std::string& path) {
      return tfpp::detail::FileName::in_any_case(path).suffixes->is_opentofu;
    };
    if (!options.target && std::ranges::any_of(paths, is_for_opentofu))
      options.target = tfpp::Target{tfpp::Product::opentofu};
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(directory, {.target = options.target});
    // After a syntax error in another file, the named ones are not checked.
    const bool is_unchecked = tfpp::detail::LoadErrors(loaded.diagnostics()).are_fatal();
    tfpp::Diagnostics found;
    for (const tfpp::Diagnostic& diagnostic : tfpp::check(loaded, options).with_notes()) {
      if (paths.contains(diagnostic.range.file) ||
          diagnostic.violates(tfpp::rules::ignored_file, tfpp::rules::too_many_problems) ||
          (is_unchecked && diagnostic.severity == tfpp::Severity::error))
        found.add(diagnostic);
    }
    for (const tfpp::LoadedFile& file : loaded.files()) paths.erase(file.path);
    for (const tfpp::Diagnostic& diagnostic : loaded.diagnostics())
      paths.erase(diagnostic.range.file);
    for (const std::string& path : paths) {
      const tfpp::Diagnostics own = outside_of_module(path, options);
      has_gaps_ = has_gaps_ || !ignored_files(own).empty();
      found.add(own);
    }
    add(found);
  }

  [[nodiscard]] const std::optional<tfpp::Target>& target() const noexcept {
    return options_.target;
  }
  [[nodiscard]] const tfpp::Diagnostics& found() const noexcept { return found_; }
  /// Returns whether there is no error, and nothing that was asked for was skipped.
  [[nodiscard]] bool has_passed() const noexcept { return !found_.has_errors() && !has_gaps_; }
  /// Returns the directories that hold no module.
  [[nodiscard]] const std::vector<std::string>& empty_directories() const noexcept {
    return empty_directories_;
  }

 private:
  /// The result is valid until the next call.
  /// @param root The root that calls `directory`, if there is one.
  tfpp::CheckOptions options_for(const std::string& directory, const std::string& root = {}) {
    tfpp::CheckOptions options = options_;
    if (uses_kept_schemas_) schemas_ = kept_schemas(directory);
    if (uses_kept_schemas_ && schemas_ &&
        !fs::exists(filesystem_path(directory) / tfpp::packed_schemas_suffix)) {
      // Nobody chose these schemas for the module, so it is not wrong if they do not fit.
      options.disabled.emplace_back(tfpp::rules::schema_version.id);
      if (!found_schemas_fit(root.empty() ? directory : root)) schemas_.reset();
    }
    options.schemas = schemas_ ? &*schemas_ : nullptr;
    return options;
  }

  bool found_schemas_fit(const std::string& root) {
    const auto [known, is_new] = fitting_.try_emplace(root);
    if (!is_new) return known->second;
    const std::string misfit = other_provider_version(root, *schemas_, options_.target);
    if (!misfit.empty()) {
      print_line(std::cerr, joined({"note: ", root, " is checked without ", project_schemas_file,
                                    ", because ", misfit, "; run `tfpp schema pack` there"}));
    }
    return known->second = misfit.empty();
  }

  tfpp::Diagnostics as_root(const std::string& directory, const tfpp::CheckOptions& options) {
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(directory, {.target = options.target});
    if (lacks_module(loaded)) empty_directories_.push_back(directory);
    return tfpp::check(loaded, options);
  }

  /// Checks a module through a call that stands in for its root's.
  static tfpp::Diagnostics as_called(const TreeModule& module, tfpp::CheckOptions options) {
    options.directory = module.root;
    if (module.is_checked_by_root) {
      // The manifest lists installed modules by the names of the real calls.
      options.disabled.emplace_back(tfpp::rules::uninstalled_module.id);
      // Only the real call has the arguments from which sources are computed.
      options.disabled.emplace_back(tfpp::rules::unchecked_module_call.id);
      options.disabled.emplace_back(tfpp::rules::unreadable_module.id);
    }
    const std::string source = "./" + tfpp::PathText(fs::relative(filesystem_path(module.directory),
                                                                  filesystem_path(module.root)));
    tfpp::Document caller;
    // Without instances, the defaults of the variables are not taken for their values.
    caller.add(tfpp::Module("called").source(source).count(0));
    tfpp::Diagnostics out;
    for (const tfpp::Diagnostic& diagnostic : tfpp::check(caller, options).with_notes())
      if (!diagnostic.range.file.empty() || diagnostic.violates(tfpp::rules::too_many_problems))
        out.add(diagnostic);
    return out;
  }

  /// Loads a file that its module does not include, such as `prod.tfvars`.
  static tfpp::Diagnostics outside_of_module(const std::string& path,
                                             const tfpp::CheckOptions& options) {
    tfpp::Diagnostics out = load_path(path, options.target).diagnostics();
    if (const tfpp::FileKind kind = tfpp::file_kind(path);
        kind != tfpp::FileKind::variables && kind != tfpp::FileKind::mock) {
      tfpp::Finding finding(tfpp::rules::ignored_file,
                            "The module does not include this file, so only its syntax was "
                            "checked. It is hidden, its suffix is not in lower case, a .tofu file "
                            "replaces it, or the target does not read such files.");
      finding.severity = tfpp::Severity::warning;
      out.add(tfpp::detail::diagnostic_for_path(finding, path));
    }
    return tfpp::detail::enabled(out, options);
  }

  void add_of_module(const tfpp::Diagnostics& diagnostics) {
    has_gaps_ = has_gaps_ || !diagnostics.notes().empty() || !ignored_files(diagnostics).empty();
    add(diagnostics);
  }

  /// Leaves out what an earlier check found: several roots may call a module, by different paths.
  void add(const tfpp::Diagnostics& diagnostics) {
    std::set<std::string> keys;
    for (const tfpp::Diagnostic& each : diagnostics.with_notes()) {
      const auto [file, is_new] = identities_.try_emplace(each.range.file);
      if (is_new) file->second = identity_of(each.range.file);
      std::string key =
          joined({file->second, "\n", std::to_string(each.range.start.offset), "\n",
                  tfpp::detail::word_of(each.severity), each.rule, "\n", each.detail});
      if (!reported_.contains(key)) found_.add(each);
      keys.insert(std::move(key));
    }
    reported_.merge(keys);
  }

  bool uses_kept_schemas_;
  bool has_gaps_ = false;
  tfpp::CheckOptions options_{};
  std::optional<tfpp::Schemas> schemas_{};
  tfpp::Diagnostics found_{};
  std::vector<std::string> empty_directories_{};
  /// By root: whether the schemas of the project around it describe its providers.
  std::map<std::string, bool> fitting_{};
  std::map<std::string, std::string> identities_{};
  std::set<std::string> reported_{};
};

void print_report(const CheckRun& checks, std::string_view format,
                  const std::string& standard_input) {
  const tfpp::Diagnostics& found = checks.found();
  if (format == "json") {
    std::cout << tfpp::detail::json_of(found, checks.has_passed()) << '\n';
  } else if (format == "sarif") {
    std::cout << sarif(with_code_point_columns(found, standard_input)) << '\n';
  } else if (format == "github") {
    std::cout << github_commands(with_code_point_columns(found, standard_input));
  } else if (!found.empty() || !found.notes().empty()) {
    print(std::cout, found);
    std::cout << counted(found.error_count(), "error") << ", "
              << counted(found.warning_count(), "warning");
    if (!found.notes().empty()) std::cout << ", " << counted(found.notes().size(), "note");
    std::cout << '\n';
  }
}

std::string_view level_name(tfpp::RuleLevel level) {
  switch (level) {
    case tfpp::RuleLevel::language:
      return "language";
    case tfpp::RuleLevel::tool:
      return "tool";
    case tfpp::RuleLevel::custom:
      return "custom";
    case tfpp::RuleLevel::lint:
      return "lint";
  }
  return "";
}

/// Prints all rules sorted by id, one per line.
void print_rules(std::ostream& out) {
  std::vector<tfpp::Rule> rules(std::begin(tfpp::all_rules), std::end(tfpp::all_rules));
  std::ranges::sort(rules, {}, &tfpp::Rule::id);
  const auto length = [](const tfpp::Rule& rule) { return static_cast<int>(rule.id.size()); };
  const int width = length(std::ranges::max(rules, {}, length)) + 2;
  for (const tfpp::Rule& rule : rules) {
    out << std::left << std::setw(width) << rule.id << std::setw(10) << level_name(rule.level)
        << rule.summary << '\n';
  }
}

}  // namespace

Exit check(const CheckArguments& arguments) {
  if (arguments.lists_rules) {
    print_rules(std::cout);
    return Exit::clean;
  }
  CheckRun checks(arguments);
  const Requests requests = requests_of(arguments, checks.target());
  std::string standard_input;
  if (std::ranges::contains(arguments.paths, std::string_view("-"))) {
    standard_input = read_text("-");
    checks.check_text(standard_input);
  }
  {
    Progress progress("checking", requests.modules.size() + requests.named_files.size());
    for (const TreeModule& module : requests.modules) {
      progress.next(module.directory);
      checks.check_module(module);
    }
    for (const auto& [directory, paths] : requests.named_files) {
      progress.next(directory);
      checks.check_files(directory, paths);
    }
  }
  // A report would call a directory valid that was not checked.
  const bool is_complete = checks.empty_directories().empty();
  if (is_complete || checks.found().has_errors() || arguments.format == "text")
    print_report(checks, arguments.format, standard_input);
  for (const std::string& directory : checks.empty_directories())
    print_failure(CommandError(no_module_text(directory) +
                               (arguments.recursive ? "" : recursion_advice(directory))));
  if (!is_complete) return Exit::failure;
  if (!checks.has_passed() && !checks.found().has_errors())
    print_line(std::cerr,
               "not everything was checked; do what the notes say, or accept that with --disable "
               "RULE");
  return checks.has_passed() ? Exit::clean : Exit::found;
}

}  // namespace tfpp_command
