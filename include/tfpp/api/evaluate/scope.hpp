// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/diagnostic/finding.hpp>
#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/api/grammar/types.hpp>
#include <tfpp/api/syntax/tree.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/meaning/evaluate/provider_functions.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {

/// What is wrong with an expression, where Terraform reports it.
struct EvaluationProblem : Finding {
  /// Where in the text of the expression, in bytes. Terraform's place is the line and column of
  /// `begin`.
  std::size_t begin = 0;
  std::size_t end = 0;

  friend bool operator==(const EvaluationProblem&, const EvaluationProblem&) = default;
};

/// The value that a reference resolves to.
struct ReferencedValue {
  EvaluatedValue value{};
  /// The number of steps after the root name that the scope consumed: one for `local.a.b` (the
  /// value is `local.a`), two for `data.aws_ami.web.id`.
  std::size_t steps = 0;
};

/// The result of looking up a path for a function such as `file`.
struct ReferencedFile {
  /// What exists at the path. `unknown` means that the scope cannot tell.
  enum class Kind : std::uint8_t { unknown, missing, directory, file };
  Kind kind = Kind::unknown;
  /// The file's contents; empty if they are unknown, for example because the file is too large.
  std::optional<std::string> content{};
};

/// A file or directory in a listing for `fileset`.
struct DirectoryEntry {
  /// The name, without the path of the directory.
  std::string name{};
  /// What the entry is, after following symbolic links.
  ReferencedFile::Kind kind = ReferencedFile::Kind::unknown;
};

/// Resolves the references, functions and files that an expression uses. Derive from it to provide
/// values. In the base class, all references are unknown and no file is read.
///
///     struct Production : EvaluationScope {
///       ReferencedValue value_of(const SyntaxNode& reference) override {
///         if (reference.text() != "var") return {};
///         return {EvaluatedValue::string("prod"), 1};  // every variable is "prod"
///       }
///     };
class EvaluationScope {
 public:
  EvaluationScope() = default;
  EvaluationScope(const EvaluationScope&) = delete;
  EvaluationScope& operator=(const EvaluationScope&) = delete;
  virtual ~EvaluationScope() = default;

  /// Resolves a reference. `reference.text()` is its root name and its children are the steps. Not
  /// called for loop variables.
  virtual ReferencedValue value_of([[maybe_unused]] const SyntaxNode& reference) { return {}; }
  /// Returns true if the target may have this function although Terraform 1.11 does not.
  /// The default follows `target()`, or else Terraform 1.15.
  virtual bool may_have_function(std::string_view name) {
    return detail::has_function(target(), name);
  }
  /// Returns true if `&&` and `||` may short-circuit, which they do not in Terraform 1.11.
  /// The default follows `target()`, or else Terraform 1.15.
  virtual bool may_short_circuit() { return detail::has_short_circuits(target()); }
  /// Returns false if `required_providers` certainly lacks this local name, so that
  /// `provider::name::function` cannot be called.
  virtual bool may_have_provider([[maybe_unused]] std::string_view local_name) { return true; }
  /// Looks up a path for `file`, `fileexists` and `templatefile`. The path is relative to
  /// Terraform's working directory.
  virtual ReferencedFile file_at([[maybe_unused]] std::string_view path) { return {}; }
  /// Returns whether `templatefile` and `templatestring` are allowed. Terraform does not allow
  /// them in a template that one of them renders.
  virtual bool may_render_templates() { return true; }
  /// Returns all functions of the provider with this local name, or null if they are unknown.
  virtual const detail::ProviderFunctions* functions_of(
      [[maybe_unused]] std::string_view local_name) {
    return nullptr;
  }

  /// Returns true if a provider's schema defines this object type. Reading a missing attribute of
  /// such an object is a warning even where Terraform may never evaluate it.
  virtual bool is_provider_object([[maybe_unused]] const EvaluatedType& type) { return false; }

  /// Returns the program that evaluates the expression. If it is unknown, an expression is valid
  /// if either program accepts it.
  virtual std::optional<grammar::Product> product() { return std::nullopt; }

  /// Returns the program and its version. Where versions differ and this is unknown, functions
  /// behave as in the newest Terraform.
  virtual std::optional<grammar::Target> target() { return std::nullopt; }

  /// Called if a result is unknown only because the program does not link `tfpp::functions`.
  /// @param operation the name of a function, or an operator
  virtual void lacks_library([[maybe_unused]] std::string_view operation) {}

  /// Returns true if this scope provides secrets that have no mark. Messages then quote no values.
  virtual bool hides_values() { return false; }

  /// Lists a directory for `fileset`, in any order. The path is relative to Terraform's working
  /// directory.
  /// @returns an empty list if there is no such directory, and nothing if the scope cannot tell.
  virtual std::optional<std::vector<DirectoryEntry>> files_in(
      [[maybe_unused]] std::string_view path) {
    return std::nullopt;
  }
  /// Returns whether functions such as `file` are allowed. Terraform does not allow them in the
  /// template of `templatestring`.
  virtual bool may_read_files() { return true; }
  /// Internal. Returns the nesting levels of all templates that are being rendered.
  virtual std::size_t template_depth() { return 0; }

  /// Returns the result of a valid call of a provider's function. The default is `computed`.
  /// @param name `provider::aws::arn_parse`
  /// @param computed what tfpp knows of the result, which is usually only its type
  /// @param arguments evaluates the arguments
  virtual EvaluatedValue provider_result(
      [[maybe_unused]] std::string_view name, const EvaluatedValue& computed,
      [[maybe_unused]] detail::FunctionRef<std::vector<EvaluatedValue>()> arguments) {
    return computed;
  }
  /// Internal. Called if a built-in function has known arguments, but no wholly known result.
  virtual void leaves_unknown(std::string_view /*function*/) {}
  /// Internal. Returns true if Terraform certainly knows this unknown value, and so goes on with
  /// it.
  virtual bool terraform_knows(const EvaluatedValue& /*unknown*/) { return false; }
  /// Internal. Returns true if references have the types that Terraform's validation gives them.
  [[nodiscard]] virtual bool is_validation() const { return false; }
  /// Internal. Passes the bytes of a file that is too large for `file_at` to `use`, if it can.
  virtual void with_large_file(std::string_view /*path*/,
                               detail::FunctionRef<void(std::string_view)> /*use*/) {}
  /// Internal. Returns the absolute path in which Terraform runs, or "" if it is unknown.
  virtual std::string known_working_directory() { return {}; }
  /// Internal. Returns true if a template with unknown parts should keep its known ones for guards.
  [[nodiscard]] virtual bool keeps_text_parts() const { return false; }
  /// Returns whether Terraform is taken to have a state, and so to know the unknown values. `try`
  /// and `can` then go by the parts that are known.
  [[nodiscard]] virtual bool is_deployed() const { return false; }
  /// Internal. Counts the splats that `value_of` has applied to an unknown element.
  [[nodiscard]] virtual std::size_t open_splats() const noexcept { return 0; }
};

/// The result of evaluating an expression.
///
///     if (result.ok() && result.value.is_wholly_known()) use(result.value);
struct Evaluated {
  /// Unknown if there are errors.
  EvaluatedValue value{};
  /// In the order in which Terraform reports them.
  std::vector<EvaluationProblem> problems{};

  /// Returns true if there are no problems. The value may still be unknown.
  [[nodiscard]] bool ok() const noexcept { return problems.empty(); }
};

}  // namespace tfpp
