# SPDX-License-Identifier: BSL-1.0
# tfpp_add_compiled(FOLDER): defines tfpp::compiled, a static library of the code that is expensive
# to compile, from the sources in FOLDER. The consuming project builds it with its own compiler and
# flags, and only if a target links it.
function(tfpp_add_compiled folder)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  add_library(tfpp_compiled STATIC EXCLUDE_FROM_ALL ${sources})
  # It may become part of a shared library.
  set_target_properties(tfpp_compiled PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_definitions(tfpp_compiled PUBLIC TFPP_SEPARATE_COMPILATION)
  target_link_libraries(tfpp_compiled PUBLIC tfpp::tfpp)
  # Unoptimized objects have more sections than the default Windows format allows.
  if(MINGW)
    target_compile_options(tfpp_compiled PRIVATE -Wa,-mbig-obj)
  endif()
  # With its default inlining limits, g++ leaves parts of Boost.JSON's parser out of line, which
  # makes loading 10 % slower.
  set_source_files_properties(${folder}/load.cpp ${folder}/schema.cpp PROPERTIES COMPILE_OPTIONS
    "$<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition;--param=inline-unit-growth=400;--param=max-inline-insns-single=400>")
  add_library(tfpp::compiled ALIAS tfpp_compiled)
endfunction()
