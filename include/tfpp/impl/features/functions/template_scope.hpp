// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/evaluator/forwarding_scope.hpp>
#include <tfpp/impl/features/functions/file_access.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace tfpp::detail::functions::rendering {

/// How a template is rendered.
struct Setting {
  /// The nesting levels of this template and of those that are rendering it.
  std::size_t depth = 0;
  /// Whether this is the template of Terraform's `templatestring`.
  bool is_without_files = false;
  /// Whether the template or a variable is sensitive or ephemeral.
  bool has_secret = false;
};

/// The scope of a template that a function renders. It has the given variables and the module's
/// functions, but not the module's objects. If the program is unknown, what only OpenTofu allows
/// is unknown too. `is_provider_object` stays false, because a call cannot pass on warnings.
class TemplateScope final : public ForwardingScope {
 public:
  /// @param variables a map or object
  TemplateScope(EvaluationHooks& module, const EvaluatedValue& variables, Setting setting)
      : ForwardingScope(module), module_(module), variables_(variables), setting_(setting) {}

  ReferencedValue value_of(const SyntaxNode& reference) override {
    const std::size_t i = variables_.find(reference.text());
    return {i == variables_.size() ? EvaluatedValue() : variables_.elements()[i], 0};
  }

  bool may_read_files() override {
    return !setting_.is_without_files || !reading::program_of(module_);
  }
  ReferencedFile file_at(std::string_view path) override {
    return setting_.is_without_files ? ReferencedFile() : module_.file_at(path);
  }
  std::optional<std::vector<DirectoryEntry>> files_in(std::string_view path) override {
    return setting_.is_without_files ? std::nullopt : module_.files_in(path);
  }
  bool may_render_templates() override {
    return !reading::program_of(module_) || reading::has_feature(module_, nested_templates_since);
  }
  std::size_t template_depth() override { return setting_.depth; }
  bool hides_values() override { return setting_.has_secret || module_.hides_values(); }

 private:
  EvaluationHooks& module_;
  const EvaluatedValue& variables_;
  Setting setting_;
};

}  // namespace tfpp::detail::functions::rendering
