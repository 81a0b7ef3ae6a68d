# SPDX-License-Identifier: BSL-1.0
tfpp_generate(infra SCHEMA aws.json VERSION "~> 6.0")
tfpp_generate(alarm_module
  MODULE ../expected/aws_web_stack/modules/alarm SOURCE ./modules/alarm SCHEMA aws.json)
add_executable(aws_web_stack_typed aws_web_stack.cpp)
target_link_libraries(aws_web_stack_typed
  PRIVATE infra alarm_module tfpp::compiled_core tfpp_developer_warnings)

# With the name of the untyped example, it is compared with that example's output.
set_target_properties(aws_web_stack_typed PROPERTIES OUTPUT_NAME aws_web_stack)
add_test(NAME examples/aws_web_stack_typed
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/../check.sh golden $<TARGET_FILE:aws_web_stack_typed>)
