# SPDX-License-Identifier: BSL-1.0
# Finds the test files, and sets tests_of_PROGRAM for each program. A file belongs to the program of the nearest
# folder above it, or else to `edit`, so a new file needs no line here.

# tfpp_assign(PROGRAM PATH...): each PATH is a folder with a final slash, or a file without `.test.cpp`.
function(tfpp_assign program)
  foreach(path IN LISTS ARGN)
    set(program_of_${path} ${program} PARENT_SCOPE)
  endforeach()
endfunction()

tfpp_assign(syntax
  unit/base/ unit/language/grammar/ unit/language/syntax/
  unit/document/expr/literal unit/language/file_kind unit/language/grammar)
tfpp_assign(expr
  unit/document/expr/ unit/document/tape/
  unit/base/exchange unit/base/plain_array unit/document/identifiers unit/document/model/name unit/document/type
  unit/document/value unit/language/syntax/address unit/language/syntax/address/traversal
  unit/language/syntax/native_text)
tfpp_assign(document
  unit/document/
  unit/base/error unit/base/output unit/document/write/json_writer unit/document/write/variable_default)
tfpp_assign(edit
  unit/document/view/
  unit/document/backend_config unit/document/model/commented unit/document/model/joined_requirements
  unit/document/query_file unit/document/test_file unit/document/variable_values unit/load/json)
tfpp_assign(laws
  laws/
  unit/features/edit/callbacks unit/features/edit/nested unit/load/comments)
tfpp_assign(load
  unit/document/write/ unit/features/directories/ unit/features/rewrite/ unit/language/ unit/load/ unit/tools/convert/
  unit/base/mapped_file unit/base/system unit/compare/verify unit/document/save unit/load/places/hcl_items
  unit/load/places/path_finder)
tfpp_assign(check
  unit/evaluate/ unit/features/check/ unit/features/functions/evaluator/ unit/features/schemas/
  unit/features/templates/ unit/load/places/ unit/load/schema/
  unit/base/opaque unit/features/functions/evaluate unit/features/functions/file_functions
  unit/features/functions/function_rules unit/features/functions/functions unit/language/rules)
tfpp_assign(functions
  unit/features/functions/)
tfpp_assign(project
  stored/ unit/features/settings/ unit/features/testing/ unit/tools/moves/ unit/tools/plans/ unit/tools/projects/
  laws/addresses laws/false_passes laws/policies laws/references laws/states unit/document/write/mistakes
  unit/features/check/built_lint unit/features/check/built_mistakes unit/features/edit/deep_merge
  unit/features/edit/scope unit/load/broken_files unit/load/repeated_keys unit/load/source_map)
tfpp_assign(running
  unit/tools/terraform/
  laws/crashes laws/moved_from unit/base/read_file unit/base/replacement_file unit/tools/projects/save/folder_boundary)
tfpp_assign(check_judged
  terraform/conformance/bug_cases terraform/conformance/check_verdicts terraform/conformance/grammar_acceptance
  terraform/conformance/mutations)
tfpp_assign(expr_judged
  terraform/conformance/escaping terraform/conformance/evaluate terraform/conformance/evaluation
  terraform/conformance/identifiers terraform/conformance/loops terraform/conformance/numbers
  terraform/conformance/syntax_corpus terraform/conformance/syntax_evaluation terraform/conformance/syntax_verdicts
  terraform/conformance/typed terraform/conformance/types)
tfpp_assign(files_judged
  terraform/conformance/)
tfpp_assign(laws_judged
  laws/composition laws/deployments laws/guards laws/kept_work laws/merges laws/modules laws/syntaxes laws/templates)
tfpp_assign(functions_judged
  terraform/conformance/functions/)
tfpp_assign(runner_judged
  terraform/runner/
  laws/histories support/terraform)
tfpp_assign(tool
  command/ unit/document/typed/
  laws/copied_secrets laws/secrets unit/document/built_in unit/document/required_providers)

file(GLOB_RECURSE found_tests RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.test.cpp)
list(FILTER found_tests EXCLUDE REGEX "^docs/released/")
set(assignments "")
foreach(test IN LISTS found_tests)
  # Files in a unity build share their unnamed namespace.
  file(STRINGS ${test} unnamed REGEX "^namespace {")
  if(unnamed)
    message(FATAL_ERROR "tests/${test}: write `namespace NAME_tests {`, with a name of its own")
  endif()
  string(REGEX REPLACE "\\.test\\.cpp$" "" path ${test})
  while(NOT path STREQUAL "" AND NOT DEFINED program_of_${path})
    string(REGEX REPLACE "[^/]+/?$" "" path ${path})
  endwhile()
  set(program edit)
  if(DEFINED program_of_${path})
    set(program ${program_of_${path}})
  endif()
  list(APPEND tests_of_${program} ${test})
  string(APPEND assignments "${test} ${program}\n")
endforeach()
# For scripts/checks/select_tests.py.
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/programs.txt "${assignments}")
