// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Runs an installed Terraform or OpenTofu.
///
///     WorkingDirectory directory(TerraformProgram(), "out");
///     directory.save("main.tf.json", doc);
///     if (const auto result = directory.validate(); !result) std::cerr << result.diagnostics;
///
/// Options become command-line flags, and the program's output becomes typed results. Every
/// verdict is Terraform's own. For unit tests, see
/// `testing::accepted_by_terraform` and `testing::plans_in_terraform`.
///
/// Link `tfpp::terraform`. Without CMake, compile `src/terraform/run_program.cpp`, the only file
/// that needs Boost.Process. POSIX only.
///
/// @see https://developer.hashicorp.com/terraform/cli/commands

#ifdef _WIN32
#error "tfpp cannot run Terraform on Windows; save the files and run terraform yourself"
#endif

#include <tfpp/api/tools/predicates/terraform.hpp>
#include <tfpp/api/tools/terraform/error.hpp>
#include <tfpp/api/tools/terraform/options.hpp>
#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/api/tools/terraform/project.hpp>
#include <tfpp/api/tools/terraform/results.hpp>
#include <tfpp/api/tools/terraform/working_directory.hpp>
#include <tfpp/format.hpp>
#include <tfpp/project.hpp>
#include <tfpp/temporary_directory.hpp>
