# SPDX-License-Identifier: BSL-1.0
find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS unit_test_framework)

# Linking Boost.Test costs half a second per file; including it would cost ten.
add_library(tfpp_test_support STATIC
  support/check_folder.cpp
  support/checked.cpp
  support/difference.cpp
  support/evaluated.cpp
  support/json_tree.cpp
  support/mutated_case.cpp
  support/preconditions.cpp
  support/random_body.cpp
  support/random_document.cpp
  support/random_module.cpp
  support/random_test_blocks.cpp
  support/random_typed_blocks.cpp
  support/random_values.cpp
  support/scratch_directory.cpp)
target_include_directories(tfpp_test_support PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_definitions(tfpp_test_support PUBLIC
  $<$<NOT:$<PLATFORM_ID:Windows>>:BOOST_TEST_DYN_LINK>
  TFPP_TEST_HAS_FUNCTIONS=$<TARGET_EXISTS:tfpp_functions>
  TFPP_TEST_CASES="${CMAKE_CURRENT_SOURCE_DIR}/cases")
target_link_libraries(tfpp_test_support
  PUBLIC tfpp::compiled tfpp_found_functions tfpp_developer_warnings Boost::unit_test_framework)
# Newer g++ blames each `BOOST_TEST(condition, a << b)` for a conversion inside Boost.Test. The option
# must follow the warnings, so it needs a target.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
  add_library(tfpp_boost_test_options INTERFACE)
  target_compile_options(tfpp_boost_test_options INTERFACE -Wno-conversion)
  target_link_libraries(tfpp_test_support PUBLIC tfpp_boost_test_options)
endif()
# On Windows, `main` comes from windows/BoostConfig.cmake.
if(WIN32)
  target_sources(tfpp_test_support PRIVATE windows/no_terraform.cpp)
else()
  target_sources(tfpp_test_support PRIVATE support/main.cpp support/process.cpp support/terraform.cpp)
  target_link_libraries(tfpp_test_support PRIVATE tfpp_run_program)
endif()
# One precompiled header for all test binaries.
target_precompile_headers(tfpp_test_support PRIVATE
  <boost/json/value.hpp>
  support/lean_boost_test.hpp
  <string>
  <tfpp/load_directory.hpp>
  <tfpp/temporary_directory.hpp>
  <tfpp/tfpp.hpp>
  <vector>)
# This file must include Boost.Test after its #define.
set_source_files_properties(support/main.cpp PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
set_target_properties(tfpp_test_support PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)

set(listed_tests)

# The Boost.Test programs that do not run Terraform.
add_custom_target(tfpp_unit_tests)

# The programs that `./dev hunt` runs with new seeds.
add_custom_target(tfpp_random_tests)

# The programs of `./dev conformance`.
add_custom_target(tfpp_conformance_tests)

# tfpp_add_test(NAME [JUDGED|CONFORMANCE] [RANDOM] SOURCE...): adds one program and one ctest entry.
# JUDGED programs run a real Terraform, so CI builds them with one compiler only. So do CONFORMANCE
# programs, which take long: they are built on request, and run only with `ctest -C conformance`.
# RANDOM programs contain randomized tests.
function(tfpp_add_test name)
  cmake_parse_arguments(PARSE_ARGV 1 test "JUDGED;CONFORMANCE;RANDOM" "" "")
  set(sources ${test_UNPARSED_ARGUMENTS})
  set(target tfpp_${name}_tests)
  add_executable(${target} ${sources})
  target_link_libraries(${target} PRIVATE tfpp_test_support)
  target_precompile_headers(${target} REUSE_FROM tfpp_test_support)
  # A unity build compiles the library's templates and inline functions once per program, which is
  # six times faster.
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
  set(labels)
  set(configurations)
  if(test_CONFORMANCE)
    set(labels terraform)
    set(configurations CONFIGURATIONS conformance)
    set_target_properties(${target} PROPERTIES EXCLUDE_FROM_ALL ON)
    add_dependencies(tfpp_conformance_tests ${target})
  elseif(test_JUDGED)
    list(APPEND labels terraform)
  else()
    add_dependencies(tfpp_unit_tests ${target})
  endif()
  if(test_RANDOM)
    list(APPEND labels random)
    add_dependencies(tfpp_random_tests ${target})
  endif()
  add_test(NAME ${name} ${configurations} COMMAND ${target})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}")
  set(listed_tests ${listed_tests} ${sources} PARENT_SCOPE)
endfunction()

# The programs are few, because each one compiles the library's inline functions again.
tfpp_add_test(syntax RANDOM
  expr/literal.test.cpp
  file_kind.test.cpp
  grammar.test.cpp
  grammar/address_words.test.cpp
  grammar/built_ins.test.cpp
  grammar/function_versions.test.cpp
  grammar/override_rules.test.cpp
  grammar/provisioner_types.test.cpp
  grammar/type_conversion.test.cpp
  grammar/type_keywords.test.cpp
  grammar/type_kind.test.cpp
  grammar/version_text.test.cpp
  impl/base/glob.test.cpp
  impl/base/graph.test.cpp
  impl/base/printable.test.cpp
  impl/base/shared.test.cpp
  impl/base/similar_names.test.cpp
  impl/base/stable_sort.test.cpp
  impl/base/string_arena.test.cpp
  impl/base/text/bytes16.test.cpp
  impl/base/text/code_point.test.cpp
  impl/base/text/encoding.test.cpp
  impl/base/text/escape.test.cpp
  impl/base/text/grapheme.test.cpp
  impl/base/text/grapheme_cluster.test.cpp
  impl/base/text/identifier.test.cpp
  impl/base/text/json_string.test.cpp
  impl/base/text/key_text.test.cpp
  impl/base/text/line_diff.test.cpp
  impl/base/text/normalization.test.cpp
  impl/base/text/short_text.test.cpp
  impl/base/utf8.test.cpp
  impl/language/grammar/function_table.test.cpp
  impl/language/syntax/address/instance_address.test.cpp
  impl/language/syntax/address/object_steps.test.cpp
  impl/language/syntax/address/reference_steps.test.cpp
  impl/language/syntax/address/step_scanner.test.cpp
  impl/language/syntax/lexer.test.cpp
  impl/language/syntax/parser.test.cpp
  impl/language/syntax/printer.test.cpp
  impl/language/syntax/random.test.cpp
  impl/language/syntax/template_parts.test.cpp
  impl/language/syntax/version_constraint.test.cpp
  impl/language/syntax/version_matching.test.cpp
  syntax/tree.test.cpp
  text/number.test.cpp
  version.test.cpp)
tfpp_add_test(expr RANDOM
  expr/call.test.cpp
  expr/canonical.test.cpp
  expr/compare.test.cpp
  expr/conversions.test.cpp
  expr/directives.test.cpp
  expr/expr.test.cpp
  expr/functions.test.cpp
  expr/iteration.test.cpp
  expr/native.test.cpp
  expr/operators.test.cpp
  expr/reference.test.cpp
  expr/references.test.cpp
  expr/template.test.cpp
  expr/typed.test.cpp
  expr/value_view.test.cpp
  expr/visit.test.cpp
  identifiers.test.cpp
  impl/base/exchange.test.cpp
  impl/base/plain_array.test.cpp
  impl/document/expr/loop.test.cpp
  impl/document/expr/native_printer.test.cpp
  impl/document/tape/cursor.test.cpp
  impl/document/tape/offset_index.test.cpp
  impl/document/tape/piece_encoder.test.cpp
  impl/document/tape/tape.test.cpp
  impl/document/tape/tape_builder.test.cpp
  impl/document/tape/tape_encoder.test.cpp
  impl/language/syntax/native_text.test.cpp
  impl/language/syntax/address/traversal.test.cpp
  model/name.test.cpp
  syntax/address.test.cpp
  type.test.cpp
  value.test.cpp)
tfpp_add_test(document RANDOM
  blocks/action.test.cpp
  blocks/block.test.cpp
  blocks/changes.test.cpp
  blocks/check.test.cpp
  blocks/encryption.test.cpp
  blocks/lifecycle.test.cpp
  blocks/list_resource.test.cpp
  blocks/locals.test.cpp
  blocks/meta_arguments.test.cpp
  blocks/mock_provider.test.cpp
  blocks/module.test.cpp
  blocks/output.test.cpp
  blocks/overrides.test.cpp
  blocks/provider.test.cpp
  blocks/provisioner.test.cpp
  blocks/resource.test.cpp
  blocks/run.test.cpp
  blocks/terraform.test.cpp
  blocks/variable.test.cpp
  body.test.cpp
  document.test.cpp
  error.test.cpp
  impl/base/output.test.cpp
  impl/document/model/argument_check.test.cpp
  impl/document/model/argument_encoder.test.cpp
  impl/document/model/argument_index.test.cpp
  impl/document/model/block_node.test.cpp
  impl/document/model/block_tree.test.cpp
  impl/document/model/body_store.test.cpp
  impl/document/model/placement.test.cpp
  impl/document/model/reading_check.test.cpp
  impl/document/write/json_writer.test.cpp
  impl/document/write/variable_default.test.cpp
  ostream.test.cpp
  stream_writer.test.cpp
  write.test.cpp
  write_options.test.cpp)
tfpp_add_test(edit RANDOM
  model/commented.test.cpp
  access.test.cpp
  backend_config.test.cpp
  compare.test.cpp
  compare/random.test.cpp
  diff.test.cpp
  edit.test.cpp
  edit/corpus.test.cpp
  edit/member.test.cpp
  impl/document/model/joined_requirements.test.cpp
  impl/document/view/block_address.test.cpp
  impl/document/view/block_finder.test.cpp
  impl/document/view/path.test.cpp
  impl/meaning/compare/body_comparison.test.cpp
  impl/meaning/compare/canonical_form.test.cpp
  impl/meaning/compare/canonical_source.test.cpp
  impl/meaning/compare/inner_changes.test.cpp
  impl/meaning/compare/secrets.test.cpp
  from_data.test.cpp
  json.test.cpp
  merge.test.cpp
  query_file.test.cpp
  test_file.test.cpp
  variable_values.test.cpp)
tfpp_add_test(laws RANDOM
  edit/callbacks.test.cpp
  edit/nested.test.cpp
  laws/calls.test.cpp
  laws/loading.test.cpp
  load/comments.test.cpp
  laws/views.test.cpp)
tfpp_add_test(load RANDOM
  write/attribute_blocks.test.cpp
  write/sorted.test.cpp
  convert.test.cpp
  diagnostic.test.cpp
  diagnostic/finding.test.cpp
  impl/base/mapped_file.test.cpp
  impl/base/system.test.cpp
  impl/document/write/hcl_writer.test.cpp
  impl/files/json/repair.test.cpp
  impl/files/json/saved_output.test.cpp
  impl/files/json/scanner.test.cpp
  impl/files/json/source_text.test.cpp
  impl/files/load/file_selection.test.cpp
  impl/files/load/hcl_loader.test.cpp
  impl/files/load/parse_value.test.cpp
  impl/files/places/hcl_items.test.cpp
  impl/files/places/path_finder.test.cpp
  impl/files/rewrite/blocks.test.cpp
  impl/files/rewrite/edits.test.cpp
  impl/files/rewrite/expression_rewriter.test.cpp
  impl/files/rewrite/hcl_rewriter.test.cpp
  impl/files/rewrite/random.test.cpp
  impl/language/diagnostic/printed_text.test.cpp
  impl/language/hcl/body_parser.test.cpp
  impl/language/hcl/comments.test.cpp
  impl/language/hcl/line_breaker.test.cpp
  impl/language/hcl/excerpt_screen.test.cpp
  impl/language/hcl/spacing.test.cpp
  load.test.cpp
  load/cases.test.cpp
  load/round_trip.test.cpp
  load/round_trip_cases.test.cpp
  load/syntax_page.test.cpp
  load_directory.test.cpp
  native/random.test.cpp
  native/spelling.test.cpp
  rewrite.test.cpp
  save.test.cpp
  verify.test.cpp)
tfpp_add_test(check RANDOM
  check.test.cpp
  check/cases.test.cpp
  check/corpus.test.cpp
  check/growth.test.cpp
  check/products.test.cpp
  check/secrets.test.cpp
  evaluate.test.cpp
  evaluate/number.test.cpp
  evaluate/value.test.cpp
  example_values.test.cpp
  fill.test.cpp
  impl/base/opaque.test.cpp
  impl/check/module/data_files.test.cpp
  impl/check/module/manifest.test.cpp
  impl/check/module/overrides.test.cpp
  impl/check/module/reference_graph.test.cpp
  impl/check/module/scope.test.cpp
  impl/check/module/target_address.test.cpp
  impl/check/module/unread_parts.test.cpp
  impl/check/module/value_references.test.cpp
  impl/check/rules/action_triggers.test.cpp
  impl/check/rules/addresses.test.cpp
  impl/check/rules/attribute_paths.test.cpp
  impl/check/rules/attributes.test.cpp
  impl/check/rules/backend_settings.test.cpp
  impl/check/rules/call_flow.test.cpp
  impl/check/rules/child_modules.test.cpp
  impl/check/rules/computed_keys.test.cpp
  impl/check/rules/conditions.test.cpp
  impl/check/rules/cycles.test.cpp
  impl/check/rules/encryption.test.cpp
  impl/check/rules/evaluation.test.cpp
  impl/check/rules/features.test.cpp
  impl/check/rules/ignored_inputs.test.cpp
  impl/check/rules/imports.test.cpp
  impl/check/rules/likely_mistakes.test.cpp
  impl/check/rules/lint.test.cpp
  impl/check/rules/marks.test.cpp
  impl/check/rules/meta_arguments.test.cpp
  impl/check/rules/module_arguments.test.cpp
  impl/check/rules/module_constants.test.cpp
  impl/check/rules/module_source.test.cpp
  impl/check/rules/moves.test.cpp
  impl/check/rules/plan.test.cpp
  impl/check/rules/planned_scope.test.cpp
  impl/check/rules/planned_types.test.cpp
  impl/check/rules/provider_bodies.test.cpp
  impl/check/rules/providers.test.cpp
  impl/check/rules/references.test.cpp
  impl/check/rules/schema_names.test.cpp
  impl/check/rules/settings.test.cpp
  impl/check/rules/test_files.test.cpp
  impl/check/rules/unevaluated.test.cpp
  impl/check/rules/unused.test.cpp
  impl/check/rules/variable_values.test.cpp
  impl/files/places/built_lines.test.cpp
  impl/files/places/document_places.test.cpp
  impl/files/schema/conformer.test.cpp
  impl/files/schema/module_schemas.test.cpp
  impl/files/schema/packed.test.cpp
  impl/files/schema/provider_source.test.cpp
  impl/files/schema/reader.test.cpp
  impl/meaning/evaluate/argument_rules.test.cpp
  impl/meaning/evaluate/brackets.test.cpp
  impl/meaning/evaluate/call_evaluator.test.cpp
  impl/meaning/evaluate/conditional.test.cpp
  impl/meaning/evaluate/convert.test.cpp
  impl/meaning/evaluate/file_functions.test.cpp
  impl/meaning/evaluate/function_rules.test.cpp
  impl/meaning/evaluate/functions.test.cpp
  impl/meaning/evaluate/operators.test.cpp
  impl/meaning/evaluate/steps.test.cpp
  impl/meaning/evaluate/syntax_place.test.cpp
  impl/meaning/evaluate/templates.test.cpp
  impl/meaning/evaluate/type_constraint.test.cpp
  impl/meaning/evaluate/unify.test.cpp
  impl/meaning/evaluate/value_evaluator.test.cpp
  implied_providers.test.cpp
  minimum_version.test.cpp
  rules.test.cpp
  schema.test.cpp
  schema/item.test.cpp
  schema_diff.test.cpp)
target_compile_definitions(tfpp_check_tests PRIVATE TFPP_DOCS="${PROJECT_SOURCE_DIR}/docs")
tfpp_add_test(functions
  impl/meaning/evaluate/functions/collections.test.cpp
  impl/meaning/evaluate/functions/encodings.test.cpp
  impl/meaning/evaluate/functions/files.test.cpp
  impl/meaning/evaluate/functions/format.test.cpp
  impl/meaning/evaluate/functions/hashes.test.cpp
  impl/meaning/evaluate/functions/json.test.cpp
  impl/meaning/evaluate/functions/networks.test.cpp
  impl/meaning/evaluate/functions/numbers.test.cpp
  impl/meaning/evaluate/functions/paths.test.cpp
  impl/meaning/evaluate/functions/patterns.test.cpp
  impl/meaning/evaluate/functions/strings.test.cpp
  impl/meaning/evaluate/functions/tfvars.test.cpp
  impl/meaning/evaluate/functions/times.test.cpp
  impl/meaning/evaluate/functions/yaml.test.cpp
  impl/meaning/evaluate/number_format.test.cpp
  impl/meaning/evaluate/unknown_values.test.cpp)
tfpp_add_test(project RANDOM
  compat/stored_data.test.cpp
  edit/deep_merge.test.cpp
  impl/project/save/folder_update.test.cpp
  impl/project/save/unmanaged_roots.test.cpp
  impl/project/save/move_recorder.test.cpp
  impl/project/save/moved_file.test.cpp
  impl/project/save/kept_layout.test.cpp
  impl/project/save/missing_moves.test.cpp
  impl/project/save/rename_advice.test.cpp
  impl/project/save/block_digests.test.cpp
  impl/project/installed_modules.test.cpp
  impl/project/hand_written.test.cpp
  impl/project/known_findings.test.cpp
  impl/project/save/branch_links.test.cpp
  impl/project/states/root_state.test.cpp
  laws/states.test.cpp
  load/broken_files.test.cpp
  impl/project/plan/offline_planner.test.cpp
  impl/project/plan/plan_conditions.test.cpp
  impl/project/plan/plan_references.test.cpp
  impl/project/plan/plan_writer.test.cpp
  impl/project/refactor/move_finder.test.cpp
  impl/project/states/remote_state.test.cpp
  impl/project/states/shared_states.test.cpp
  plan.test.cpp
  plan/installed_modules.test.cpp
  plan/mocks.test.cpp
  laws/policies.test.cpp
  plan/advice.test.cpp
  testing/project_advice.test.cpp
  testing/document_advice.test.cpp
  plan/aws_iam.test.cpp
  plan/selectors.test.cpp
  plan/computed_mocks.test.cpp
  plan/partial_json.test.cpp
  plan/template_parts.test.cpp
  plan/explanations.test.cpp
  plan/providers.test.cpp
  plan/deployed.test.cpp
  plan/shared_mocks.test.cpp
  plan/newer_versions.test.cpp
  plan/verdicts.test.cpp
  plan/overrides.test.cpp
  plan/output_predicates.test.cpp
  plan/predicates.test.cpp
  plan/recorded.test.cpp
  holders.test.cpp
  impl/check/built_lint.test.cpp
  laws/references.test.cpp
  project.test.cpp
  project_like_document.test.cpp
  refactor.test.cpp
  scope.test.cpp
  source_map.test.cpp
  structs.test.cpp
  structs/formats.test.cpp
  structs/layers.test.cpp
  structs/settings.test.cpp
  structs/signatures.test.cpp
  testing/blocks.test.cpp
  testing/diagnostics.test.cpp
  testing/documented_guards.test.cpp
  testing/golden.test.cpp
  testing/growth.test.cpp
  testing/guard_slips.test.cpp
  testing/guards.test.cpp
  testing/matchers.test.cpp
  testing/misspelled_type.test.cpp
  testing/narrowing.test.cpp
  testing/references.test.cpp
  testing/round_trip.test.cpp
  testing/secrets.test.cpp
  testing/subject.test.cpp
  testing/undecided.test.cpp
  testing/verdict.test.cpp)
# impl/project/save/folder_update.test.cpp makes each of these calls fail in turn.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  foreach(call IN ITEMS open read write close fchmod chmod rename unlink mkdir rmdir)
    target_link_options(tfpp_project_tests PRIVATE LINKER:--wrap=${call})
  endforeach()
endif()

# The remaining tests need POSIX.
if(WIN32)
  return()
endif()

tfpp_add_test(running
  impl/base/read_file.test.cpp
  impl/base/replacement_file.test.cpp
  impl/project/save/folder_boundary.test.cpp
  impl/project/terraform/environment.test.cpp
  impl/project/terraform/events.test.cpp
  impl/project/terraform/json_output.test.cpp
  impl/project/terraform/program_run.test.cpp
  impl/project/terraform/text_output.test.cpp
  impl/project/terraform/verdicts.test.cpp
  terraform/options.test.cpp
  terraform/program.test.cpp
  terraform/results.test.cpp)
tfpp_add_test(check_judged CONFORMANCE RANDOM
  conformance/bug_cases.test.cpp
  conformance/check_verdicts.test.cpp
  conformance/grammar_acceptance.test.cpp
  conformance/mutations.test.cpp)
tfpp_add_test(expr_judged CONFORMANCE RANDOM
  conformance/escaping.test.cpp
  conformance/evaluate.test.cpp
  conformance/evaluation.test.cpp
  conformance/identifiers.test.cpp
  conformance/loops.test.cpp
  conformance/numbers.test.cpp
  conformance/syntax_corpus.test.cpp
  conformance/syntax_evaluation.test.cpp
  conformance/syntax_verdicts.test.cpp
  conformance/typed.test.cpp
  conformance/types.test.cpp)
tfpp_add_test(files_judged CONFORMANCE RANDOM
  conformance/editing.test.cpp
  conformance/json_scanner.test.cpp
  conformance/load_corpus.test.cpp
  conformance/move_history.test.cpp
  conformance/moves.test.cpp
  conformance/native_syntax.test.cpp
  conformance/offline_plans.test.cpp
  conformance/overriding.test.cpp
  conformance/projects.test.cpp
  conformance/round_trip.test.cpp
  conformance/schemas.test.cpp
  conformance/test_files.test.cpp
  conformance/variable_values.test.cpp)
tfpp_add_test(laws_judged CONFORMANCE RANDOM
  laws/composition.test.cpp
  laws/deployments.test.cpp
  laws/guards.test.cpp
  laws/kept_work.test.cpp
  laws/merges.test.cpp
  laws/modules.test.cpp
  laws/syntaxes.test.cpp)
# judges.sh runs these two again with other versions of Terraform and with OpenTofu.
tfpp_add_test(functions_judged CONFORMANCE RANDOM
  conformance/functions/collections.test.cpp
  conformance/functions/encodings.test.cpp
  conformance/functions/files.test.cpp
  conformance/functions/format.test.cpp
  conformance/functions/hashes.test.cpp
  conformance/functions/json.test.cpp
  conformance/functions/networks.test.cpp
  conformance/functions/numbers.test.cpp
  conformance/functions/paths.test.cpp
  conformance/functions/patterns.test.cpp
  conformance/functions/strings.test.cpp
  conformance/functions/tfvars.test.cpp
  conformance/functions/times.test.cpp
  conformance/functions/yaml.test.cpp)
target_sources(tfpp_functions_judged_tests PRIVATE support/call_judge.cpp support/console_text.cpp)
tfpp_add_test(runner_judged JUDGED
  support/terraform.test.cpp
  terraform/predicates.test.cpp
  terraform/real_providers.test.cpp
  terraform/real_runs.test.cpp
  terraform/working_directory.test.cpp)

# Start the slow tests first.
set_tests_properties(check expr_judged files_judged laws_judged load project PROPERTIES COST 30)

set(tool_tests
  built_in.test.cpp
  command/diff_comments.test.cpp
  command/init.test.cpp
  command/init_from.test.cpp
  command/init_git.test.cpp
  command/init_in_place.test.cpp
  command/input.test.cpp
  command/modules.test.cpp
  command/needed_files.test.cpp
  command/output.test.cpp
  command_line.test.cpp
  generate.test.cpp
  laws/secrets.test.cpp
  required_providers.test.cpp
  typed/argument.test.cpp
  typed/block.test.cpp
  typed/blocks_argument.test.cpp
  typed/collisions.test.cpp
  typed/reference.test.cpp)
if(TARGET tfpp_command)
  tfpp_generate(fixtures SCHEMA schema/shapes.json typed/collisions.json typed/required.json)
  tfpp_generate(network MODULE typed/network SOURCE ./network)
  tfpp_add_test(tool RANDOM ${tool_tests})
  target_link_libraries(tfpp_tool_tests PRIVATE fixtures network)
  target_compile_definitions(tfpp_tool_tests PRIVATE TFPP_COMMAND="$<TARGET_FILE:tfpp_command>")
  add_dependencies(tfpp_tool_tests tfpp_command)
else()
  list(APPEND listed_tests ${tool_tests})
endif()

add_subdirectory(constraints)
add_subdirectory(headers)
add_subdirectory(readme)
add_subdirectory(testing/frameworks)
add_subdirectory(tools)

# An unlisted test would never run.
file(GLOB_RECURSE found_tests RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.test.cpp)
list(REMOVE_ITEM found_tests ${listed_tests})
list(FILTER found_tests EXCLUDE REGEX "^compat/0\\.[0-9]+/")
if(found_tests)
  message(FATAL_ERROR "tests/CMakeLists.txt does not list: ${found_tests}")
endif()

# Files in a unity build share their unnamed namespace.
foreach(test IN LISTS listed_tests)
  file(STRINGS ${test} unnamed REGEX "^namespace {")
  if(unnamed)
    message(FATAL_ERROR "tests/${test}: write `namespace NAME_tests {`, with a name of its own")
  endif()
endforeach()
