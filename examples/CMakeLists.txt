# SPDX-License-Identifier: BSL-1.0
# Each example is a single-file program. Its exact output is in examples/expected/NAME.
find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS unit_test_framework)

# tfpp_add_example(NAME JUDGE... [SOURCE FILE] [ARGUMENTS ARG...]): adds the program and two tests. JUDGE is the
# check.sh mode that runs Terraform on the output. The program receives the output directory,
# followed by ARGUMENTS. SOURCE is NAME.cpp by default.
function(tfpp_add_example name)
  cmake_parse_arguments(PARSE_ARGV 1 example "" "SOURCE" "ARGUMENTS")
  if(NOT example_SOURCE)
    set(example_SOURCE ${name}.cpp)
  endif()
  add_executable(${name} ${example_SOURCE})
  # Link only the core: writing configurations does not need Boost.
  target_link_libraries(${name} PRIVATE tfpp::compiled_core tfpp_developer_warnings)

  set(check ${CMAKE_CURRENT_SOURCE_DIR}/check.sh)
  set(program $<TARGET_FILE:${name}> ${example_ARGUMENTS})
  add_test(NAME examples/${name} COMMAND ${check} golden ${program})
  add_test(NAME examples/${name}/terraform COMMAND ${check} ${example_UNPARSED_ARGUMENTS} ${program})
  set_tests_properties(examples/${name}/terraform PROPERTIES LABELS terraform SKIP_RETURN_CODE 77)
endfunction()

tfpp_add_example(quickstart apply)
tfpp_add_example(json_file_structure apply)
tfpp_add_example(json_expressions apply)
tfpp_add_example(loops apply)
tfpp_add_example(json_nested_blocks validate)
tfpp_add_example(json_comments apply)
tfpp_add_example(json_block_types validate)
tfpp_add_example(streaming apply ARGUMENTS 3)

# These examples also load and check.
tfpp_generate(infra SCHEMA typed/aws.json VERSION "~> 6.0")
tfpp_add_example(aws_web_stack schemas SOURCE typed/aws_web_stack.cpp)
target_link_libraries(aws_web_stack PRIVATE infra tfpp::compiled)
if(TARGET tfpp_functions)
  tfpp_add_example(emitter apply SOURCE emitter/emitter.cpp)
  target_link_libraries(emitter PRIVATE tfpp::compiled tfpp::functions)
  add_executable(emitter_test emitter/emitter.test.cpp)
  target_compile_definitions(emitter_test PRIVATE BOOST_TEST_DYN_LINK BOOST_TEST_MODULE=emitter)
  target_link_libraries(emitter_test
    PRIVATE tfpp::compiled tfpp::functions tfpp_developer_warnings Boost::unit_test_framework)
  add_test(NAME examples/emitter/tests COMMAND emitter_test WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/emitter)
  add_test(NAME examples/emitter/guide COMMAND ${PROJECT_SOURCE_DIR}/tests/docs/from_settings.test.py
    $<TARGET_FILE:emitter>)
endif()
tfpp_add_example(tour schemas ARGUMENTS ${CMAKE_CURRENT_SOURCE_DIR}/typed/aws.json)
target_link_libraries(tour PRIVATE tfpp::compiled_library)

# These examples run Terraform themselves.
tfpp_add_example(validated apply)
target_link_libraries(validated PRIVATE tfpp::compiled tfpp_run_program)
tfpp_add_example(module_with_tests test)
target_link_libraries(module_with_tests PRIVATE tfpp::compiled tfpp_run_program)

# Shows how to unit-test generated configurations.
add_executable(unit_tested unit_tested/network.test.cpp)
target_compile_definitions(unit_tested PRIVATE BOOST_TEST_DYN_LINK)
target_link_libraries(unit_tested
  PRIVATE tfpp::compiled_library tfpp_developer_warnings Boost::unit_test_framework)
add_test(NAME examples/unit_tested COMMAND unit_tested)
add_executable(unit_tested_plan unit_tested/plan.test.cpp)
target_compile_definitions(unit_tested_plan PRIVATE BOOST_TEST_DYN_LINK)
target_link_libraries(unit_tested_plan
  PRIVATE tfpp::compiled tfpp_developer_warnings Boost::unit_test_framework)
add_test(NAME examples/unit_tested/plan COMMAND unit_tested_plan)

# Renders a template.
add_executable(filled_template template/services.test.cpp)
target_compile_definitions(filled_template PRIVATE BOOST_TEST_DYN_LINK)
target_link_libraries(filled_template
  PRIVATE tfpp::compiled_library tfpp_developer_warnings Boost::unit_test_framework)
add_test(NAME examples/template COMMAND filled_template)

# Ten guards on offline plans.
add_executable(guards guards/guards.test.cpp guards/deployment.test.cpp)
target_compile_definitions(guards
  PRIVATE BOOST_TEST_DYN_LINK GUARD_SCHEMAS="${CMAKE_CURRENT_SOURCE_DIR}/guards/aws.json")
target_link_libraries(guards PRIVATE tfpp::compiled tfpp_developer_warnings Boost::unit_test_framework)
add_test(NAME examples/guards COMMAND guards)
