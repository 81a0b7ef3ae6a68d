// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/lookups.hpp>
#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

class ProviderFunctions;

/// Everything that the evaluator asks of its caller. `EvaluationScope` offers users the hooks that
/// have no comment here, and documents them.
class EvaluationHooks {
 public:
  EvaluationHooks() = default;
  EvaluationHooks(const EvaluationHooks&) = delete;
  EvaluationHooks& operator=(const EvaluationHooks&) = delete;
  virtual ~EvaluationHooks() = default;

  virtual ReferencedValue value_of([[maybe_unused]] const SyntaxNode& reference) { return {}; }
  /// Returns true if the target may have this function although Terraform 1.11 does not.
  /// Without an answer, `target()` decides, or else Terraform 1.15.
  virtual std::optional<bool> may_have_function([[maybe_unused]] std::string_view name) {
    return std::nullopt;
  }
  /// Returns true if `&&` and `||` may short-circuit, which they do not in Terraform 1.11.
  /// The default follows `target()`, or else Terraform 1.15.
  virtual bool may_short_circuit() {
    const std::optional<grammar::Target> own = target();
    return !own || grammar::available(grammar::short_circuit_since, *own);
  }
  /// Returns false if `required_providers` certainly lacks this local name, so that
  /// `provider::name::function` cannot be called.
  virtual bool may_have_provider([[maybe_unused]] std::string_view local_name) { return true; }
  virtual ReferencedFile file_at([[maybe_unused]] std::string_view path) { return {}; }
  /// Returns whether `templatefile` and `templatestring` are allowed. Terraform does not allow
  /// them in a template that one of them renders.
  virtual bool may_render_templates() { return true; }
  /// Returns all functions of the provider with this local name, or null if they are unknown.
  virtual const ProviderFunctions* functions_of([[maybe_unused]] std::string_view local_name) {
    return nullptr;
  }

  /// Returns true if a provider's schema defines this object type. Reading a missing attribute of
  /// such an object is a warning even where Terraform may never evaluate it.
  virtual bool is_provider_object([[maybe_unused]] const EvaluatedType& type) { return false; }

  /// Returns the program that evaluates the expression. If it is unknown, an expression is valid
  /// if either program accepts it.
  virtual std::optional<grammar::Product> product() { return std::nullopt; }

  virtual std::optional<grammar::Target> target() { return std::nullopt; }

  /// Called if a result is unknown only because the program does not link `tfpp::functions`.
  /// @param operation the name of a function, or an operator
  virtual void lacks_library([[maybe_unused]] std::string_view operation) {}

  /// Returns true if this scope provides secrets that have no mark. Messages then quote no values.
  virtual bool hides_values() { return false; }

  virtual std::optional<std::vector<DirectoryEntry>> files_in(
      [[maybe_unused]] std::string_view path) {
    return std::nullopt;
  }
  /// Returns whether functions such as `file` are allowed. Terraform does not allow them in the
  /// template of `templatestring`.
  virtual bool may_read_files() { return true; }
  /// Returns the nesting levels of all templates that are being rendered.
  virtual std::size_t template_depth() { return 0; }

  /// Returns the result of a valid call of a provider's function. The default is `computed`.
  /// @param name `provider::aws::arn_parse`
  /// @param computed what tfpp knows of the result, which is usually only its type
  /// @param arguments evaluates the arguments
  virtual EvaluatedValue provider_result(
      [[maybe_unused]] std::string_view name, const EvaluatedValue& computed,
      [[maybe_unused]] FunctionRef<std::vector<EvaluatedValue>()> arguments) {
    return computed;
  }
  /// Called if a built-in function has known arguments, but no wholly known result.
  virtual void leaves_unknown(std::string_view /*function*/) {}
  /// Returns true if Terraform certainly knows this unknown value, and so goes on with
  /// it.
  virtual bool terraform_knows(const EvaluatedValue& /*unknown*/) { return false; }
  /// Returns true if references have the types that Terraform's validation gives them.
  [[nodiscard]] virtual bool is_validation() const { return false; }
  /// Passes the bytes of a file that is too large for `file_at` to `use`, if it can.
  virtual void with_large_file(std::string_view /*path*/,
                               FunctionRef<void(std::string_view)> /*use*/) {}
  /// Returns the absolute path in which Terraform runs, or "" if it is unknown.
  virtual std::string known_working_directory() { return {}; }
  /// Returns true if a template with unknown parts should keep its known ones for guards.
  [[nodiscard]] virtual bool keeps_text_parts() const { return false; }
  /// Returns whether Terraform is taken to have a state, and so to know the unknown values. `try`
  /// and `can` then go by the parts that are known.
  [[nodiscard]] virtual bool is_deployed() const { return false; }
  /// Counts the splats that `value_of` has applied to an unknown element.
  [[nodiscard]] virtual std::size_t open_splats() const noexcept { return 0; }
};

}  // namespace tfpp::detail
