# SPDX-License-Identifier: BSL-1.0
# Debian has no Boost for mingw-w64. This package builds the two libraries from the host's headers.
if(TARGET Boost::json)
  return()
endif()

# The link exposes Boost without the host's other headers.
find_path(host_include boost/json/src.hpp HINTS ENV BOOST_ROOT PATHS /usr/local /usr
  PATH_SUFFIXES include REQUIRED)
set(folder ${CMAKE_BINARY_DIR}/boost)
file(MAKE_DIRECTORY ${folder})
file(CREATE_LINK ${host_include}/boost ${folder}/boost SYMBOLIC)

function(boost_library name text)
  file(CONFIGURE OUTPUT ${folder}/${name}.cpp CONTENT "${text}\n")
  add_library(boost_${name} STATIC ${folder}/${name}.cpp)
  target_compile_features(boost_${name} PUBLIC cxx_std_23)
  target_include_directories(boost_${name} SYSTEM PUBLIC ${folder})
  add_library(Boost::${name} ALIAS boost_${name})
endfunction()

boost_library(json "#include <boost/json/src.hpp>")
# For a project from `tfpp init`, tfpp_add_test supplies what `main` calls.
set(framework "#include <boost/test/included/unit_test.hpp>")
if(PROJECT_NAME STREQUAL tfpp)
  set(framework "#define BOOST_TEST_MODULE tfpp\n${framework}
#include \"${CMAKE_CURRENT_LIST_DIR}/../../support/case_report.hpp\"")
endif()
boost_library(unit_test_framework "${framework}")
