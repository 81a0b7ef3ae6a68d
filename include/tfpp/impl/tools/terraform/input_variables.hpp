// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/load.hpp>

#include <filesystem>
#include <set>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The input variables of a root module. Terraform only warns of others in a variable file, and
/// that is how it gets the option `variables`.
class DeclaredVariables {
 public:
  explicit DeclaredVariables(const std::filesystem::path& directory) {
    system::for_each_entry(directory.native(), [&](std::string_view name) {
      if (!FileName(name).is_configuration() || name.starts_with('.')) return;
      const Loaded file = load_file((directory / name).native());
      for (const BlockView& variable : file.partial().variables())
        names_.emplace(variable.label(0));
      if (!file) errors_.add(file.diagnostics());
      has_files_ = true;
    });
  }

  /// Without any configuration file, only Terraform can say what is wrong.
  [[nodiscard]] bool accepts(std::string_view name) const {
    return !has_files_ || names_.contains(std::string(name));
  }

  /// Returns an error for each of the `given` variables that is not declared.
  [[nodiscard]] Diagnostics errors_in(const Object& given) const {
    Diagnostics out;
    for (const MemberRef variable : node_of(given).members()) {
      if (accepts(variable.key.text())) continue;
      out.add(Diagnostic{
          .summary = "Value for undeclared variable",
          .detail = joined({"The option variables sets \"", variable.key.text(),
                            "\", but the root module does not declare it, so nothing was run. "
                            "Correct the name, or declare the variable."})});
    }
    // The declaration may be in a part that does not load.
    if (!out.empty()) out.add(errors_);
    return out;
  }

 private:
  std::set<std::string> names_{};
  Diagnostics errors_{};
  bool has_files_ = false;
};

/// Returns the errors of `DeclaredVariables`. It reads nothing if no variable is given.
inline Diagnostics undeclared_variables(const Object& given,
                                        const std::filesystem::path& directory) {
  return given.empty() ? Diagnostics() : DeclaredVariables(directory).errors_in(given);
}

}  // namespace tfpp::detail
