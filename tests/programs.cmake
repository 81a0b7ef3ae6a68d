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
  grammar/ impl/base/ impl/language/ syntax/ text/
  expr/literal file_kind grammar version)
tfpp_assign(expr
  expr/ impl/document/expr/ impl/document/tape/
  identifiers impl/base/exchange impl/base/plain_array impl/language/syntax/address/traversal
  impl/language/syntax/native_text model/name syntax/address type value)
tfpp_assign(document
  blocks/ impl/document/
  body document error impl/base/output ostream stream_writer write write_options)
tfpp_assign(edit
  impl/document/view/
  impl/document/model/joined_requirements)
tfpp_assign(laws
  laws/
  edit/callbacks edit/nested load/comments)
tfpp_assign(load
  diagnostic/ impl/files/ impl/language/diagnostic/ impl/language/hcl/ impl/language/credentials/ load/ native/ write/
  convert diagnostic impl/base/mapped_file impl/base/system impl/document/write/hcl_writer load load_directory rewrite
  save verify)
tfpp_assign(check
  check/ evaluate/ impl/check/ impl/files/schema/ impl/meaning/evaluate/ render/ schema/
  check evaluate example_values fill impl/base/opaque impl/files/places/built_lines impl/files/places/document_places
  implied_providers minimum_version rules schema schema_diff)
tfpp_assign(functions
  impl/meaning/evaluate/functions/
  impl/meaning/evaluate/number_format impl/meaning/evaluate/unknown_values)
tfpp_assign(project
  compat/ impl/project/ plan/ structs/ testing/
  edit/deep_merge holders impl/check/built_lint laws/policies laws/references laws/states load/broken_files plan
  project project_like_document refactor scope source_map structs)
tfpp_assign(running
  impl/project/terraform/
  impl/base/read_file impl/base/replacement_file impl/project/save/folder_boundary laws/crashes terraform/options
  terraform/program terraform/results)
tfpp_assign(check_judged
  conformance/bug_cases conformance/check_verdicts conformance/grammar_acceptance conformance/mutations)
tfpp_assign(expr_judged
  conformance/escaping conformance/evaluate conformance/evaluation conformance/identifiers conformance/loops
  conformance/numbers conformance/syntax_corpus conformance/syntax_evaluation conformance/syntax_verdicts
  conformance/typed conformance/types)
tfpp_assign(files_judged
  conformance/)
tfpp_assign(laws_judged
  laws/composition laws/deployments laws/guards laws/kept_work laws/merges laws/modules laws/syntaxes laws/templates)
tfpp_assign(functions_judged
  conformance/functions/)
tfpp_assign(runner_judged
  support/ terraform/)
tfpp_assign(tool
  command/ typed/
  built_in command_line generate laws/secrets required_providers)

file(GLOB_RECURSE found_tests RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.test.cpp)
list(FILTER found_tests EXCLUDE REGEX "^compat/0\\.[0-9]+/")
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
