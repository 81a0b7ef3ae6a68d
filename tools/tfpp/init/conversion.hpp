// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "../commands.hpp"
#include "converted_tree.hpp"
#include "project_files.hpp"
#include "source_files.hpp"
#include "steps.hpp"

#include <string>

/// Turns an existing code base into a new project, or adds more of it to one.
namespace tfpp_command {

class Conversion {
 public:
  /// Reads and converts the code, and writes nothing.
  /// @throws CommandError or tfpp::Error if the result would be incomplete, or could not be saved.
  explicit Conversion(const InitArguments& arguments);
  Conversion(const Conversion&) = delete;
  Conversion& operator=(const Conversion&) = delete;
  ~Conversion() = default;

  /// Returns whether the project exists already. It then gets only new source files.
  [[nodiscard]] bool is_later_run() const noexcept { return converted_.is_later_run; }
  [[nodiscard]] ProjectContents& contents() noexcept { return contents_; }
  /// Returns the way from the project to the folder in which it saves.
  [[nodiscard]] const std::string& output() const noexcept { return converted_.output; }

  /// Prints what was converted and what to do next.
  /// @param building The commands that build the project.
  /// @pre The contents have been written.
  void report(const std::string& building);

 private:
  void choose_files(const InitArguments& arguments);
  void choose_program_and_schemas(const InitArguments& arguments);
  void protect_secret_sources();
  void add_copies_and_manifest();
  void add_template_values();
  [[nodiscard]] std::string lines_to_add() const;

  std::string directory_;
  ConvertedTree converted_;
  ProjectContents contents_{};
  SourceFiles sources_{};
  TreeFindings findings_{};
  ConversionSteps steps_{};
  std::string notes_{};
  /// The file that has made the project run OpenTofu, if any.
  std::string sign_of_opentofu_{};
};

}  // namespace tfpp_command
