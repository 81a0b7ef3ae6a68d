#pragma once

#include <tfpp/all.hpp>

#include <map>
#include <string>

/// The port of each service.
using Settings = std::map<std::string, int>;

Settings settings();

/// The name selects the syntax: main.tf.json is JSON, and main.tf is native syntax.
inline constexpr const char* output_file = "main.tf.json";
inline constexpr const char* output_folder = PROJECT_DIRECTORY;

/// The options with which the generator and the tests check the project.
tfpp::CheckOptions check_options();

/// The options with which the generator saves the project.
tfpp::ProjectOptions save_options();

/// Builds one resource for each service.
tfpp::Document configuration(const Settings& ports);

/// Returns what Terraform will read: `doc`, and the hand-written files next to it.
tfpp::Project folder_with(const tfpp::Document& doc);
