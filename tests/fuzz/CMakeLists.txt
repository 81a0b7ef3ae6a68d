# SPDX-License-Identifier: BSL-1.0
# libFuzzer's programs; `tests/fuzz/run.sh BUILD SECONDS` runs them.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  message(FATAL_ERROR "TFPP_BUILD_FUZZERS needs clang; try cmake --preset fuzz")
endif()

foreach(fuzzer IN ITEMS syntax load schema native)
  add_executable(tfpp_${fuzzer}_fuzzer ${fuzzer}.fuzz.cpp)
  target_link_libraries(tfpp_${fuzzer}_fuzzer PRIVATE tfpp::tfpp tfpp_developer_warnings)
  target_compile_options(tfpp_${fuzzer}_fuzzer PRIVATE -fsanitize=fuzzer)
  target_link_options(tfpp_${fuzzer}_fuzzer PRIVATE -fsanitize=fuzzer)
endforeach()

# Compile the loader once for both of its fuzzers.
add_library(tfpp_fuzzed_loader STATIC loader.cpp)
target_compile_definitions(tfpp_fuzzed_loader PUBLIC TFPP_SEPARATE_COMPILATION)
target_compile_options(tfpp_fuzzed_loader PRIVATE -fsanitize=fuzzer)
target_link_libraries(tfpp_fuzzed_loader PRIVATE tfpp::tfpp)
target_link_libraries(tfpp_load_fuzzer PRIVATE tfpp_fuzzed_loader)
target_link_libraries(tfpp_native_fuzzer PRIVATE tfpp_fuzzed_loader)
target_include_directories(tfpp_native_fuzzer PRIVATE ..)
