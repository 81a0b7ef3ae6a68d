// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/predicates/terraform.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/coverage.hpp>
#include <tfpp/impl/tools/projects/staging.hpp>
#include <tfpp/impl/tools/projects/states/shared_states.hpp>

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <system_error>

namespace tfpp {
namespace detail {

/// Runs Terraform in a temporary copy of a module.
class TerraformTrial {
 public:
  /// @param original The directory with the module's other files and its lock file, or nothing.
  TerraformTrial(WorkingDirectory copy, const std::string& original, RunOptions run)
      : run_(std::move(run)), directory_(std::move(copy)) {
    run_.arguments.clear();  // The extra flags are not meant for `init`.
    if (!original.empty()) link_entries_of(original);
  }

  [[nodiscard]] WorkingDirectory& directory() noexcept { return directory_; }

  /// Overrides the document's backend, if it has one, with a local backend.
  void use_local_backend(const Document& document) {
    bool has_backend = false;
    for (const BlockView& terraform : document.blocks("terraform"))
      has_backend |=
          terraform.static_block("backend").exists() || terraform.static_block("cloud").exists();
    if (!has_backend) return;
    Document local;
    local.add(Terraform().backend("local", Body()));
    directory_.save("tfpp_override.tf.json", local, {.override_file = true});
  }

  /// Runs the command. On failure, runs `init` in case modules or providers are missing, and
  /// retries.
  template <class Execute>
  testing::TerraformVerdict verdict(const char* command, bool backend, const Execute& execute) {
    auto result = execute();
    // Whether `init` has failed only because it could not reach a source.
    bool has_failed_download = false;
    if (!result) {
      InitResult init =
          directory_.init({.backend = backend, .plugin_directories = installed_, .run = run_});
      // The module may need a provider that is not installed yet.
      if (!init && !installed_.empty()) init = directory_.init({.backend = backend, .run = run_});
      if (init) {
        result = execute();
      } else {
        result.diagnostics.add(init.diagnostics);
        has_failed_download = init.diagnostics.has_errors() &&
                              std::ranges::all_of(init.diagnostics, is_about_download);
      }
    }
    std::string message = joined({"terraform ", command, result ? " succeeded" : " failed"});
    if (const std::string report = result.diagnostics.text(); !report.empty())
      (message += ":\n") += report;
    while (message.ends_with('\n')) message.pop_back();
    return {static_cast<bool>(result),
            std::move(message),
            /*is_skipped=*/false,
            {},
            has_failed_download};
  }

 private:
  /// A wrong version, checksum or tag has the same summary as a missing network. So this looks for
  /// the words in which Go, Git and SSH report that they got no connection.
  static bool is_about_download(const Diagnostic& problem) {
    constexpr std::string_view signs[] = {"dial tcp",
                                          "proxyconnect tcp",
                                          "TLS handshake timeout",
                                          "Client.Timeout exceeded",
                                          "context deadline exceeded",
                                          "Could not resolve host",
                                          "Could not resolve proxy",
                                          "Failed to connect to",
                                          "ssh: connect to host"};
    std::string text = problem.summary + ' ' + problem.detail;
    std::ranges::replace(text, '\n', ' ');
    return problem.severity != Severity::error ||
           std::ranges::any_of(signs, [&](std::string_view sign) { return text.contains(sign); });
  }

  void link_entries_of(const std::string& folder) {
    namespace fs = std::filesystem;
    std::error_code error;
    for (const fs::directory_entry& entry : fs::directory_iterator(fs::absolute(folder), error)) {
      const std::string name = entry.path().filename().native();
      if (FileName(name).suffixes == nullptr && !belongs_to_tool(name) &&
          !fs::exists(fs::symlink_status(directory_.path() / name)) && !error)
        fs::create_symlink(entry.path(), directory_.path() / name, error);
      // `init` rewrites the lock file, so it gets a copy.
      if (name == detail::dependency_lock_file && !error)
        fs::copy_file(entry.path(), directory_.path() / name, fs::copy_options::skip_existing,
                      error);
      if (name == default_data_directory && fs::is_directory(entry.path() / "providers"))
        installed_ = {entry.path() / "providers"};
      // With a copy of the installed modules, `init` need not download them.
      if (name == default_data_directory && fs::is_directory(entry.path() / "modules") && !error) {
        fs::create_directory(directory_.path() / name, error);
        fs::copy(entry.path() / "modules", directory_.path() / name / "modules",
                 fs::copy_options::recursive | fs::copy_options::copy_symlinks, error);
      }
    }
    if (error) fail({"cannot use the files of ", folder, ": ", error.message()});
  }

  /// Where `init` has put the providers of the original, if it has run there.
  std::vector<std::filesystem::path> installed_{};
  RunOptions run_;
  WorkingDirectory directory_;
};

/// Returns whether `program` reads the file called `file` when it validates a module.
inline bool reads_file(const TerraformProgram& program, const std::filesystem::path& file,
                       RunOptions options) {
  const std::string name = file.filename().native();
  const std::filesystem::path folder = file.lexically_normal().parent_path();
  const FileName parts(name);
  const bool is_test = parts.kind == FileKind::test;
  if (name.starts_with('.') || (!parts.is_configuration() && !is_test)) return false;
  if (!folder.empty() && (!is_test || folder != "tests")) return false;
  options.arguments.clear();
  return !parts.suffixes->native.starts_with(".tofu") ||
         program.version(options).product == grammar::Product::opentofu;
}

inline testing::TerraformVerdict without_terraform() {
  return {false,
          "skipped: found neither terraform nor tofu on PATH; guard the test with "
          "terraform_is_available()",
          true};
}

template <class Try>
testing::TerraformVerdict try_in_terraform(const Document& document,
                                           const testing::AcceptOptions& options,
                                           const Try& attempt) {
  const std::optional<TerraformProgram> program =
      options.program ? options.program : find_terraform();
  if (!program) return without_terraform();
  const TemporaryDirectory scratch;
  auto copy = Access::make<WorkingDirectory>(*program, scratch, "");
  copy.save(options.file, document, options.save);
  TerraformTrial trial(std::move(copy), options.directory, options.run);
  if (!reads_file(*program, options.file, options.run)) {
    return testing::TerraformVerdict(testing::Verdict::cannot_tell(joined(
        {"cannot tell: ", program->path().filename().native(), " does not read a file called ",
         text::printable(options.file), "; use a name such as main.tf.json"})));
  }
  return attempt(trial);
}

TFPP_INLINE testing::TerraformVerdict validate_roots(const Project& project,
                                                     const testing::AcceptOptions& options) {
  const std::optional<TerraformProgram> program =
      options.program ? options.program : find_terraform();
  if (!program) return without_terraform();
  const Assembly assembly = assembly_of(project, options.save.write.target, options.directory);
  const std::vector<std::string> roots = Coverage(assembly).all_roots(assembly);
  if (roots.empty())
    return testing::TerraformVerdict(
        testing::Verdict::cannot_tell("cannot tell, because the project has no roots"));
  require_own_states(assembly.backends(), assembly.saved_in());
  assembly.reject_mistakes();
  Staging staging(assembly, options.save.write);
  bool has_passed = true;
  std::string message;
  std::vector<std::string> rejected_roots;
  bool has_failed_download = false;
  for (const std::string& root : roots) {
    const std::filesystem::path copy = staging.prepare(root);
    // A new root has no folder until the first save.
    const std::string original = staging.saved_root(root).directory;
    const bool is_saved = !original.empty() && std::filesystem::exists(original);
    TerraformTrial trial(with_documents(Access::make<WorkingDirectory>(
                                            *program, staging.directory(),
                                            copy.lexically_relative(staging.directory().path())),
                                        project, root),
                         is_saved ? original : "", options.run);
    const testing::TerraformVerdict own = trial.verdict(
        "validate", false, [&] { return trial.directory().validate({.run = options.run}); });
    has_passed = has_passed && own.passed();
    if (!own.passed() && !own.has_failed_download()) rejected_roots.push_back(root);
    has_failed_download = has_failed_download || own.has_failed_download();
    message += joined({message.empty() ? "" : "\n", root, ": ", own.message()});
  }
  return {has_passed, std::move(message),
          /*is_skipped=*/false, std::move(rejected_roots), has_failed_download};
}

}  // namespace detail

namespace testing {

TFPP_INLINE TerraformVerdict accepted_by_terraform(const Document& document,
                                                   const AcceptOptions& options) {
  return detail::try_in_terraform(document, options, [&](detail::TerraformTrial& trial) {
    return trial.verdict("validate", false,
                         [&] { return trial.directory().validate({.run = options.run}); });
  });
}

TFPP_INLINE TerraformVerdict plans_in_terraform(const Document& document,
                                                const AcceptOptions& options) {
  return detail::try_in_terraform(document, options, [&](detail::TerraformTrial& trial) {
    trial.use_local_backend(document);
    return trial.verdict("plan", true, [&] {
      return trial.directory().plan({.variables = options.variables, .run = options.run});
    });
  });
}

}  // namespace testing
}  // namespace tfpp
