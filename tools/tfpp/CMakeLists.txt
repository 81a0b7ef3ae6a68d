# SPDX-License-Identifier: BSL-1.0
# The tfpp command-line tool. Requires CLI11.
find_package(CLI11 QUIET CONFIG)
if(NOT CLI11_FOUND)
  message(STATUS "Skipping the tfpp tool, which requires CLI11 (Debian: libcli11-dev)")
  return()
endif()

# The libraries of tfpp::functions are optional, so the tool is built without them too.
if(NOT TARGET tfpp_functions)
  message(WARNING "${tfpp_functions_MISSING} Without it, `tfpp check` cannot run functions such as regex.")
endif()

# The templates of `init` become string literals.
file(GLOB_RECURSE templates CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/init/templates init/templates/*.in)
set(cases "")
foreach(template IN LISTS templates)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS init/templates/${template})
  file(READ init/templates/${template} text)
  string(REGEX REPLACE "[.]in$" "" name ${template})
  string(APPEND cases "  if (name == \"${name}\") return R\"template(${text})template\";\n")
endforeach()
file(CONFIGURE OUTPUT embedded_templates.cpp @ONLY CONTENT [[
#include <string_view>
namespace tfpp_command {
std::string_view embedded_template(std::string_view name);
std::string_view embedded_template(std::string_view name) {
@cases@  return {};
}
}
]])

tfpp_add_class_writer()
add_executable(tfpp_command
  annotations.cpp check_command.cpp compared_side.cpp convert_command.cpp diff_command.cpp diff_report.cpp
  directories.cpp documentation.cpp explain_command.cpp file_tree.cpp files.cpp format_command.cpp generate_command.cpp
  graph_command.cpp main.cpp module_tree.cpp moved_comments.cpp
  needed_files.cpp sarif.cpp schema_command.cpp
  target.cpp terminal.cpp
  init/command.cpp init/conversion.cpp init/git.cpp init/left_files.cpp
  init/project_files.cpp init/secret_files.cpp
  init/source_files.cpp init/source_tree.cpp init/steps.cpp init/templates.cpp init/tree_findings.cpp
  init/tree_folders.cpp init/tree_needs.cpp init/tree_schemas.cpp
  ${CMAKE_CURRENT_BINARY_DIR}/embedded_templates.cpp)
set_target_properties(tfpp_command PROPERTIES OUTPUT_NAME tfpp)
target_link_libraries(tfpp_command
  PRIVATE tfpp::compiled tfpp_found_functions tfpp_generator_code tfpp_developer_warnings
          CLI11::CLI11)
if(NOT WIN32)
  target_link_libraries(tfpp_command PRIVATE tfpp_run_program)
endif()
# The compiler is usually newer than the standard library of the system that runs the command.
include(CheckLinkerFlag)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  check_linker_flag(CXX "-static-libstdc++;-static-libgcc" TFPP_HAS_STATIC_RUNTIME)
  if(TFPP_HAS_STATIC_RUNTIME)
    target_link_options(tfpp_command PRIVATE -static-libstdc++ -static-libgcc)
  endif()
endif()
# The library does the work. Optimizing the code that parses options would only slow the build.
if(CMAKE_CXX_FLAGS_RELEASE MATCHES "-O3")
  target_compile_options(tfpp_command PRIVATE $<$<CONFIG:Release>:-Og>)
endif()
set_target_properties(tfpp_command PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)

# The tool generates its own manual page and completion scripts.
set(documentation)
foreach(entry IN ITEMS "man:tfpp.1" "completion bash:tfpp.bash" "completion zsh:_tfpp"
                       "completion fish:tfpp.fish")
  string(REPLACE ":" ";" entry "${entry}")
  list(GET entry 0 command)
  list(GET entry 1 file)
  separate_arguments(command)
  add_custom_command(OUTPUT ${file} COMMAND tfpp_command ${command} > ${file}
    DEPENDS tfpp_command VERBATIM)
  list(APPEND documentation ${CMAKE_CURRENT_BINARY_DIR}/${file})
endforeach()
# In a cross build, it cannot run.
if(NOT CMAKE_CROSSCOMPILING OR CMAKE_CROSSCOMPILING_EMULATOR)
  add_custom_target(tfpp_command_documentation ALL DEPENDS ${documentation})
endif()

if(TFPP_INSTALL)
  # The headers can be installed without a build, so the tool is optional.
  set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME tfpp_command)
  install(CODE "if(NOT EXISTS \"$<TARGET_FILE:tfpp_command>\")
  message(STATUS \"The tfpp tool is not built, so it is not installed\")
endif()")
  install(TARGETS tfpp_command RUNTIME OPTIONAL)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/tfpp.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 OPTIONAL)
  set(data ${CMAKE_INSTALL_DATADIR})
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/tfpp.bash
    DESTINATION ${data}/bash-completion/completions RENAME tfpp OPTIONAL)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/_tfpp DESTINATION ${data}/zsh/site-functions
    OPTIONAL)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/tfpp.fish
    DESTINATION ${data}/fish/vendor_completions.d OPTIONAL)
endif()
