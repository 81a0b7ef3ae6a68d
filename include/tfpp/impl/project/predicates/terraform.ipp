// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/project/refactor/root_version.hpp>
#include <tfpp/predicates/terraform.hpp>

#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Saves a document to a temporary working directory and runs Terraform there.
class TerraformTrial {
 public:
  TerraformTrial(const Document& document, const testing::AcceptOptions& options,
                 const TerraformProgram& program)
      : run_(options.run), directory_(WorkingDirectory::in_scratch(program, temporary_)) {
    run_.arguments.clear();  // The extra flags are not meant for `init`.
    directory_.save(options.file, document, options.save);
    if (!options.directory.empty()) link_entries_of(options.directory);
  }

  [[nodiscard]] WorkingDirectory& directory() noexcept { return directory_; }

  /// Overrides the document's backend, if it has one, with a local backend.
  void use_local_backend(const Document& document) {
    bool has_backend = false;
    for (const BlockView& terraform : document.blocks("terraform"))
      has_backend |= terraform.block("backend").exists() || terraform.block("cloud").exists();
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
    if (!result) {
      const InitResult init = directory_.init({.backend = backend, .run = run_});
      if (init) {
        result = execute();
      } else {
        result.diagnostics.add(init.diagnostics);
      }
    }
    std::string message = joined({"terraform ", command, result ? " succeeded" : " failed"});
    if (const std::string report = result.diagnostics.text(); !report.empty())
      (message += ":\n") += report;
    while (message.ends_with('\n')) message.pop_back();
    return {static_cast<bool>(result), std::move(message)};
  }

 private:
  void link_entries_of(const std::string& folder) {
    namespace fs = std::filesystem;
    std::error_code error;
    for (const fs::directory_entry& entry : fs::directory_iterator(fs::absolute(folder), error)) {
      const std::string name = entry.path().filename().native();
      if (FileName(name).suffixes == nullptr && !belongs_to_tool(name) &&
          !fs::exists(directory_.path() / name) && !error)
        fs::create_symlink(entry.path(), directory_.path() / name, error);
    }
    if (error) fail({"cannot use the files of ", folder, ": ", error.message()});
  }

  TemporaryDirectory temporary_{};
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

template <class Try>
testing::TerraformVerdict try_in_terraform(const Document& document,
                                           const testing::AcceptOptions& options,
                                           const Try& attempt) {
  std::optional<TerraformProgram> program = options.program;
  if (!program) program = find_terraform();
  if (!program) {
    return {false,
            "skipped: found neither terraform nor tofu on PATH; guard the test with "
            "terraform_is_available()",
            true};
  }
  TerraformTrial trial(document, options, *program);
  if (!reads_file(*program, options.file, options.run)) {
    return {false, joined({"cannot tell: ", program->path().filename().native(),
                           " does not read a file called ", text::printable(options.file),
                           "; use a name such as main.tf.json"})};
  }
  return attempt(trial);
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
}  // namespace v1
}  // namespace tfpp
