# SPDX-License-Identifier: BSL-1.0
set(include_dir ${PROJECT_SOURCE_DIR}/include)
file(GLOB public_headers CONFIGURE_DEPENDS ${include_dir}/tfpp/*.hpp ${include_dir}/tfpp/blocks/*.hpp)
# It is for one file of a program, and comes first there.
list(REMOVE_ITEM public_headers ${include_dir}/tfpp/src.hpp)

# Two files include all public headers in opposite orders and are linked together. This fails if two
# headers define the same name, or if a definition lacks `inline`.
foreach(order IN ITEMS forwards backwards)
  set(headers ${public_headers})
  if(order STREQUAL "backwards")
    list(REVERSE headers)
  endif()
  list(TRANSFORM headers REPLACE "^.*/include/(tfpp/.*)$" "#include <\\1>\n")
  list(JOIN headers "" includes)
  file(CONFIGURE OUTPUT all_headers_${order}.hpp CONTENT "#pragma once\n@includes@" @ONLY)
endforeach()

# Each file compiles the whole library, so only the target check_headers builds them. The program
# does not run Terraform, so it does not need run_program.cpp.
add_executable(tfpp_all_headers EXCLUDE_FROM_ALL forwards.cpp backwards.cpp)
target_include_directories(tfpp_all_headers PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(tfpp_all_headers PRIVATE tfpp::tfpp tfpp_developer_warnings)
add_custom_target(check_headers COMMAND tfpp_all_headers)
