#pragma once

#include <tfpp/all.hpp>

inline constexpr const char* output_folder = PROJECT_DIRECTORY "/..";

/// The schemas of the providers, as the target refresh_schemas has saved them.
const tfpp::Schemas& schemas();

/// The options with which the generator and the tests check the project.
tfpp::CheckOptions check_options();

/// The options with which the generator saves the project.
tfpp::ProjectOptions save_options();

/// Returns what the checks find, except what known_findings.txt lists.
tfpp::Diagnostics new_findings(const tfpp::Project& project);

/// Builds all roots and modules.
tfpp::Project configuration();
