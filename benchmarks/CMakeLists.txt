# SPDX-License-Identifier: BSL-1.0
if(NOT CMAKE_BUILD_TYPE MATCHES "^(Release|RelWithDebInfo)$")
  message(WARNING "Unoptimized benchmarks are meaningless; use cmake --preset bench")
endif()

# Debian 12 does not package yyjson.
set(TFPP_YYJSON "$ENV{TFPP_YYJSON}" CACHE PATH "A directory with yyjson.c and yyjson.h, to compare with")
if(TFPP_YYJSON)
  enable_language(C)
  add_library(yyjson STATIC ${TFPP_YYJSON}/yyjson.c)
  target_include_directories(yyjson SYSTEM PUBLIC ${TFPP_YYJSON})
  target_compile_definitions(yyjson INTERFACE TFPP_HAS_YYJSON)
endif()

add_library(implementations STATIC
  implementations/handwritten.cpp
  implementations/tfpp.cpp
  implementations/tfpp_temporaries.cpp
  implementations/yyjson.cpp
  implementations/boost_json.cpp
  implementations/tfpp_files.cpp)
target_include_directories(implementations PRIVATE .)
target_link_libraries(implementations
  PRIVATE tfpp::tfpp tfpp_developer_warnings $<TARGET_NAME_IF_EXISTS:yyjson>)

function(tfpp_add_benchmark target)
  add_executable(${target} ${ARGN})
  target_link_libraries(${target} PRIVATE tfpp::tfpp tfpp_developer_warnings)
endfunction()

# Runs one implementation of the workload; `benchmarks` starts it many times.
tfpp_add_benchmark(workload_run workload_run.cpp)
target_link_libraries(workload_run PRIVATE implementations)
# The same with the compiled core, for `benchmarks --runner`. Its own object replaces the archive's.
tfpp_add_benchmark(workload_run_compiled workload_run.cpp implementations/tfpp.cpp)
set_target_properties(workload_run_compiled PROPERTIES EXCLUDE_FROM_ALL ON)
target_include_directories(workload_run_compiled PRIVATE .)
target_link_libraries(workload_run_compiled
  PRIVATE tfpp::compiled_core implementations $<TARGET_NAME_IF_EXISTS:yyjson>)

# Measures every performance goal and prints a report.
configure_file(paths.hpp.in paths.hpp @ONLY)
tfpp_add_benchmark(benchmarks report.cpp)
target_link_libraries(benchmarks PRIVATE tfpp::compiled)
# The same report without tfpp::compiled. Only `--only load` is affected.
tfpp_add_benchmark(benchmarks_header_only report.cpp)
set_target_properties(benchmarks_header_only PROPERTIES EXCLUDE_FROM_ALL ON)
tfpp_find_generator(generator)
foreach(target IN ITEMS benchmarks benchmarks_header_only)
  target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
  target_compile_definitions(${target} PRIVATE TFPP_GENERATOR="$<TARGET_FILE:${generator}>")
  add_dependencies(${target} workload_run ${generator})
endforeach()

# `cmake --build ... --target workload_check` runs the check.
tfpp_add_benchmark(check_workload workload_check.cpp)
target_link_libraries(check_workload PRIVATE implementations)
add_custom_target(workload_check COMMAND check_workload USES_TERMINAL)
add_test(NAME workload COMMAND check_workload)

# Plans one module for public_modules/run.py.
tfpp_add_benchmark(plan_module public_modules/plan_module.cpp)
target_link_libraries(plan_module PRIVATE tfpp::compiled $<TARGET_NAME_IF_EXISTS:tfpp::functions>)

# Fills one module for templates/same_plans.py.
tfpp_add_benchmark(fill_module templates/fill_module.cpp)
target_link_libraries(fill_module PRIVATE tfpp::compiled $<TARGET_NAME_IF_EXISTS:tfpp::functions>)

# Measures how CPU time grows with the input. Its ratios are meaningful without optimization too.
tfpp_add_benchmark(growth growth/main.cpp)
target_link_libraries(growth PRIVATE tfpp::compiled)

tfpp_add_benchmark(project_save project_save.cpp)
target_link_libraries(project_save PRIVATE tfpp::compiled)

if(UNIX)
  tfpp_add_benchmark(project_folder project_folder.cpp)
  target_link_libraries(project_folder PRIVATE tfpp::compiled)
endif()

tfpp_add_benchmark(project_tree project_tree.cpp)
target_link_libraries(project_tree PRIVATE tfpp::compiled)

tfpp_add_benchmark(project_layout project_layout.cpp)
target_link_libraries(project_layout PRIVATE tfpp::compiled)

tfpp_add_benchmark(project_modules project_modules.cpp)
target_link_libraries(project_modules PRIVATE tfpp::compiled $<TARGET_NAME_IF_EXISTS:tfpp_functions>)

tfpp_add_benchmark(judge_policies policies/judge_policies.cpp)
target_link_libraries(judge_policies PRIVATE tfpp::compiled $<TARGET_NAME_IF_EXISTS:tfpp_functions>)
