// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/scope.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Leaves the questions about a module and its files to another scope. A derived class resolves
/// some references itself.
class ForwardingScope : public EvaluationHooks {
 public:
  explicit ForwardingScope(EvaluationHooks& outer) : outer_(outer) {}

  ReferencedValue value_of(const SyntaxNode& reference) override {
    return outer_.value_of(reference);
  }
  std::optional<bool> may_have_function(std::string_view name) override {
    return outer_.may_have_function(name);
  }
  bool may_short_circuit() override { return outer_.may_short_circuit(); }
  bool may_have_provider(std::string_view local_name) override {
    return outer_.may_have_provider(local_name);
  }
  const ProviderFunctions* functions_of(std::string_view local_name) override {
    return outer_.functions_of(local_name);
  }
  ReferencedFile file_at(std::string_view path) override { return outer_.file_at(path); }
  std::optional<std::vector<DirectoryEntry>> files_in(std::string_view path) override {
    return outer_.files_in(path);
  }
  void with_large_file(std::string_view path, FunctionRef<void(std::string_view)> use) override {
    outer_.with_large_file(path, use);
  }
  std::string known_working_directory() override { return outer_.known_working_directory(); }
  [[nodiscard]] bool keeps_text_parts() const override { return outer_.keeps_text_parts(); }
  [[nodiscard]] bool is_deployed() const override { return outer_.is_deployed(); }
  [[nodiscard]] std::size_t open_splats() const noexcept override { return outer_.open_splats(); }
  std::optional<grammar::Product> product() override { return outer_.product(); }
  std::optional<grammar::Target> target() override { return outer_.target(); }
  void lacks_library(std::string_view operation) override { outer_.lacks_library(operation); }
  void leaves_unknown(std::string_view function) override { outer_.leaves_unknown(function); }
  EvaluatedValue provider_result(std::string_view name, const EvaluatedValue& computed,
                                 FunctionRef<std::vector<EvaluatedValue>()> arguments) override {
    return outer_.provider_result(name, computed, arguments);
  }

 private:
  EvaluationHooks& outer_;
};

}  // namespace tfpp::detail
