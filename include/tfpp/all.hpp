// SPDX-License-Identifier: BSL-1.0
#pragma once

/// All of tfpp except `<tfpp/terraform.hpp>`, which runs Terraform. Link `tfpp::compiled` and
/// precompile this header; on its own it is slow to compile.

#include <tfpp/access.hpp>
#include <tfpp/backend_config.hpp>
#include <tfpp/built_in.hpp>
#include <tfpp/check.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/debug.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/example_values.hpp>
#include <tfpp/expr.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/format.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/identifiers.hpp>
#include <tfpp/implied_providers.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/minimum_version.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/predicates.hpp>
#include <tfpp/project.hpp>
#include <tfpp/query_file.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/required_providers.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/rules.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/schema_diff.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/source_map.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/typed.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/version.hpp>
#include <tfpp/write_hcl.hpp>
