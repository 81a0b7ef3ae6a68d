// SPDX-License-Identifier: BSL-1.0
#pragma once

/// The library's definitions, for separate compilation without a build system. Include this header
/// in exactly one file of the program, before any other header of tfpp:
///
///     #include <tfpp/src.hpp>
///
/// Compile every other file with `-DTFPP_SEPARATE_COMPILATION`, and link Boost.JSON. If
/// `TFPP_LIBRARY_ONLY` is defined, this file leaves out the tools: projects, plans, moves and
/// `to_cpp`. With `TFPP_CORE_ONLY`, it provides only the core, which needs no Boost. Running
/// Terraform also needs `src/terraform/run_program.cpp`.

#ifndef TFPP_SEPARATE_COMPILATION
#ifdef TFPP_INLINE
#error "Include <tfpp/src.hpp> first, or define TFPP_SEPARATE_COMPILATION for the whole program"
#endif
#define TFPP_SEPARATE_COMPILATION
#endif

#include <tfpp/impl/base/error.ipp>
#include <tfpp/impl/base/path_text.ipp>
#include <tfpp/impl/base/printable.ipp>
#include <tfpp/impl/base/replacement_file.ipp>
#include <tfpp/impl/base/text/identifiers.ipp>
#include <tfpp/impl/document/blocks/block.ipp>
#include <tfpp/impl/document/blocks/changes.ipp>
#include <tfpp/impl/document/blocks/check.ipp>
#include <tfpp/impl/document/blocks/encryption.ipp>
#include <tfpp/impl/document/blocks/language.ipp>
#include <tfpp/impl/document/blocks/lifecycle.ipp>
#include <tfpp/impl/document/blocks/meta_arguments.ipp>
#include <tfpp/impl/document/blocks/mock_provider.ipp>
#include <tfpp/impl/document/blocks/provider.ipp>
#include <tfpp/impl/document/blocks/replacement.ipp>
#include <tfpp/impl/document/blocks/run.ipp>
#include <tfpp/impl/document/blocks/terraform.ipp>
#include <tfpp/impl/document/blocks/variable.ipp>
#include <tfpp/impl/document/built_in/built_in.ipp>
#include <tfpp/impl/document/expr/call.ipp>
#include <tfpp/impl/document/expr/compare.ipp>
#include <tfpp/impl/document/expr/directives.ipp>
#include <tfpp/impl/document/expr/expr.ipp>
#include <tfpp/impl/document/expr/functions.ipp>
#include <tfpp/impl/document/expr/loop.ipp>
#include <tfpp/impl/document/expr/native.ipp>
#include <tfpp/impl/document/expr/operators.ipp>
#include <tfpp/impl/document/expr/reference.ipp>
#include <tfpp/impl/document/expr/references.ipp>
#include <tfpp/impl/document/expr/template.ipp>
#include <tfpp/impl/document/expr/type.ipp>
#include <tfpp/impl/document/expr/visit.ipp>
#include <tfpp/impl/document/model/block_place.ipp>
#include <tfpp/impl/document/model/body.ipp>
#include <tfpp/impl/document/model/body_storage.ipp>
#include <tfpp/impl/document/model/body_store.ipp>
#include <tfpp/impl/document/model/commented.ipp>
#include <tfpp/impl/document/model/document.ipp>
#include <tfpp/impl/document/tape/value.ipp>
#include <tfpp/impl/document/typed/argument.ipp>
#include <tfpp/impl/document/typed/blocks_argument.ipp>
#include <tfpp/impl/document/typed/nested.ipp>
#include <tfpp/impl/document/view/access.ipp>
#include <tfpp/impl/document/view/block_address.ipp>
#include <tfpp/impl/document/view/block_finder.ipp>
#include <tfpp/impl/document/view/block_view.ipp>
#include <tfpp/impl/document/view/debug.ipp>
#include <tfpp/impl/document/view/implied_providers.ipp>
#include <tfpp/impl/document/view/path.ipp>
#include <tfpp/impl/document/view/place_text.ipp>
#include <tfpp/impl/document/view/references.ipp>
#include <tfpp/impl/document/view/text_role.ipp>
#include <tfpp/impl/document/view/value_path.ipp>
#include <tfpp/impl/document/view/value_reader.ipp>
#include <tfpp/impl/document/view/walk.ipp>
#include <tfpp/impl/document/write/assumed_blocks.ipp>
#include <tfpp/impl/document/write/hcl_value_writer.ipp>
#include <tfpp/impl/document/write/hcl_writer.ipp>
#include <tfpp/impl/document/write/json_value_writer.ipp>
#include <tfpp/impl/document/write/json_writer.ipp>
#include <tfpp/impl/document/write/ostream.ipp>
#include <tfpp/impl/document/write/save.ipp>
#include <tfpp/impl/document/write/stream_writer.ipp>
#include <tfpp/impl/document/write/write.ipp>
#include <tfpp/impl/document/write/write_hcl.ipp>
#include <tfpp/impl/language/diagnostic/diagnostic.ipp>
#include <tfpp/impl/language/diagnostic/rules.ipp>
#include <tfpp/impl/language/grammar/write_options.ipp>
#include <tfpp/impl/language/hcl/excerpt_screen.ipp>
#include <tfpp/impl/language/hcl/spacing.ipp>
#include <tfpp/impl/language/syntax/address/address.ipp>
#include <tfpp/impl/language/syntax/address/provider_name.ipp>
#include <tfpp/impl/language/syntax/address/traversal.ipp>
#include <tfpp/impl/meaning/compare/body_parts.ipp>
#include <tfpp/impl/meaning/compare/change.ipp>
#include <tfpp/impl/meaning/compare/compare.ipp>
#include <tfpp/impl/meaning/compare/diff.ipp>
#include <tfpp/impl/meaning/compare/difference_recorder.ipp>
#include <tfpp/impl/meaning/edit/block_pattern.ipp>
#include <tfpp/impl/meaning/edit/comments.ipp>
#include <tfpp/impl/meaning/edit/deep_merge.ipp>
#include <tfpp/impl/meaning/edit/edit.ipp>
#include <tfpp/impl/meaning/edit/member.ipp>
#include <tfpp/impl/meaning/edit/merge.ipp>
#include <tfpp/impl/meaning/edit/nested.ipp>
#include <tfpp/impl/meaning/edit/override.ipp>
#include <tfpp/impl/meaning/edit/override_body.ipp>
#include <tfpp/impl/meaning/edit/required_providers.ipp>
#include <tfpp/impl/meaning/edit/scope.ipp>
#include <tfpp/impl/meaning/edit/variable_values.ipp>
#include <tfpp/impl/meaning/evaluate/argument_rules.ipp>
#include <tfpp/impl/meaning/evaluate/arithmetic.ipp>
#include <tfpp/impl/meaning/evaluate/budget.ipp>
#include <tfpp/impl/meaning/evaluate/conditional.ipp>
#include <tfpp/impl/meaning/evaluate/convert.ipp>
#include <tfpp/impl/meaning/evaluate/equality.ipp>
#include <tfpp/impl/meaning/evaluate/evaluate.ipp>
#include <tfpp/impl/meaning/evaluate/evaluator.ipp>
#include <tfpp/impl/meaning/evaluate/example_values.ipp>
#include <tfpp/impl/meaning/evaluate/loops.ipp>
#include <tfpp/impl/meaning/evaluate/mismatch.ipp>
#include <tfpp/impl/meaning/evaluate/number.ipp>
#include <tfpp/impl/meaning/evaluate/operators.ipp>
#include <tfpp/impl/meaning/evaluate/provider_functions.ipp>
#include <tfpp/impl/meaning/evaluate/refinements.ipp>
#include <tfpp/impl/meaning/evaluate/set_order.ipp>
#include <tfpp/impl/meaning/evaluate/steps.ipp>
#include <tfpp/impl/meaning/evaluate/syntax_place.ipp>
#include <tfpp/impl/meaning/evaluate/templates.ipp>
#include <tfpp/impl/meaning/evaluate/type.ipp>
#include <tfpp/impl/meaning/evaluate/type_constraint.ipp>
#include <tfpp/impl/meaning/evaluate/unify.ipp>
#include <tfpp/impl/meaning/evaluate/value.ipp>
#include <tfpp/impl/meaning/evaluate/value_evaluator.ipp>
#include <tfpp/impl/meaning/evaluate/without_calls.ipp>
#include <tfpp/impl/meaning/fill/fill.ipp>
#include <tfpp/impl/meaning/structs/struct_reader.ipp>
#include <tfpp/impl/meaning/structs/tables.ipp>

#ifndef TFPP_CORE_ONLY
#include <tfpp/impl/base/temporary_directory.ipp>
#include <tfpp/impl/check/built_lint.ipp>
#include <tfpp/impl/check/check.ipp>
#include <tfpp/impl/check/known_findings.ipp>
#include <tfpp/impl/check/minimum_version.ipp>
#include <tfpp/impl/check/module/computed_sources.ipp>
#include <tfpp/impl/check/module/folders.ipp>
#include <tfpp/impl/check/module/manifest.ipp>
#include <tfpp/impl/check/module/module.ipp>
#include <tfpp/impl/check/module/overrides.ipp>
#include <tfpp/impl/check/module/schema_types.ipp>
#include <tfpp/impl/check/module/scope.ipp>
#include <tfpp/impl/check/module/unread_parts.ipp>
#include <tfpp/impl/check/module/used_providers.ipp>
#include <tfpp/impl/check/module_files.ipp>
#include <tfpp/impl/check/module_interface.ipp>
#include <tfpp/impl/check/options.ipp>
#include <tfpp/impl/check/testing/block_search.ipp>
#include <tfpp/impl/check/testing/blocks.ipp>
#include <tfpp/impl/check/testing/diagnostics.ipp>
#include <tfpp/impl/check/testing/expectation.ipp>
#include <tfpp/impl/check/testing/golden.ipp>
#include <tfpp/impl/check/testing/matcher.ipp>
#include <tfpp/impl/check/testing/matchers.ipp>
#include <tfpp/impl/check/testing/references.ipp>
#include <tfpp/impl/check/testing/reported.ipp>
#include <tfpp/impl/check/testing/round_trip.ipp>
#include <tfpp/impl/check/testing/selector.ipp>
#include <tfpp/impl/check/testing/subject.ipp>
#include <tfpp/impl/check/testing/tested_value.ipp>
#include <tfpp/impl/check/testing/verdict.ipp>
#include <tfpp/impl/files/json/layout.ipp>
#include <tfpp/impl/files/json/scanner.ipp>
#include <tfpp/impl/files/json/source_text.ipp>
#include <tfpp/impl/files/load/json_value.ipp>
#include <tfpp/impl/files/load/load.ipp>
#include <tfpp/impl/files/load/load_directory.ipp>
#include <tfpp/impl/files/load/loaded_value.ipp>
#include <tfpp/impl/files/load/open_data.ipp>
#include <tfpp/impl/files/load/verify.ipp>
#include <tfpp/impl/files/places/built_lines.ipp>
#include <tfpp/impl/files/places/document_places.ipp>
#include <tfpp/impl/files/places/hcl_items.ipp>
#include <tfpp/impl/files/places/item_places.ipp>
#include <tfpp/impl/files/places/source_map.ipp>
#include <tfpp/impl/files/rewrite/rewrite.ipp>
#include <tfpp/impl/files/schema/built_in.ipp>
#include <tfpp/impl/files/schema/change.ipp>
#include <tfpp/impl/files/schema/item.ipp>
#include <tfpp/impl/files/schema/kind.ipp>
#include <tfpp/impl/files/schema/module_schemas.ipp>
#include <tfpp/impl/files/schema/provider_source.ipp>
#include <tfpp/impl/files/schema/schema.ipp>
#include <tfpp/impl/files/schema/schema_diff.ipp>
#include <tfpp/impl/files/schema/schemas.ipp>
#include <tfpp/impl/language/syntax/version_matching.ipp>
#endif

#if !defined(TFPP_CORE_ONLY) && !defined(TFPP_LIBRARY_ONLY)
#include <tfpp/impl/files/convert/convert.ipp>
#include <tfpp/impl/project/folders.ipp>
#include <tfpp/impl/project/offline/project.ipp>
#include <tfpp/impl/project/plan/aws_iam.ipp>
#include <tfpp/impl/project/plan/loading.ipp>
#include <tfpp/impl/project/plan/mocks.ipp>
#include <tfpp/impl/project/plan/offline.ipp>
#include <tfpp/impl/project/plan/reader.ipp>
#include <tfpp/impl/project/plan/values.ipp>
#include <tfpp/impl/project/predicates/moves.ipp>
#include <tfpp/impl/project/predicates/plans.ipp>
#include <tfpp/impl/project/predicates/projects.ipp>
#include <tfpp/impl/project/predicates/refactor.ipp>
#include <tfpp/impl/project/project.ipp>
#include <tfpp/impl/project/refactor/comparison.ipp>
#include <tfpp/impl/project/refactor/suggestions.ipp>
#include <tfpp/impl/project/report.ipp>
#include <tfpp/impl/project/save/project.ipp>
#endif
