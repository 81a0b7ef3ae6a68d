# SPDX-License-Identifier: BSL-1.0
# Defines the library that `tfpp_library` names, for a project that contains tfpp and installs it.
#
# That project can export a target that links the library only if the library is in exactly one export
# set. So tfpp puts it in a set of its own, unless the project installs the library itself.
if(NOT CMAKE_ARCHIVE_OUTPUT_DIRECTORY)
  set(CMAKE_ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endif()
cmake_language(CALL tfpp_add_${tfpp_library} ${PROJECT_SOURCE_DIR}/src)

# No property says whether a target is installed. But install(TARGETS) reads CMAKE_INSTALL_MESSAGE in
# the directory that defines the target, which is why each library has a directory to itself.
function(tfpp_note_install)
  if(CMAKE_CURRENT_SOURCE_DIR STREQUAL CMAKE_CURRENT_FUNCTION_LIST_DIR)
    set_property(TARGET tfpp_${tfpp_library} PROPERTY TFPP_IS_INSTALLED ON)
  endif()
endfunction()

# tfpp_name_for_export(LIBRARY): makes exports refer to tfpp::LIBRARY, which find_package(tfpp) defines.
# The export set only supplies that name, and is never installed.
function(tfpp_name_for_export library)
  get_property(is_installed TARGET tfpp_${library} PROPERTY TFPP_IS_INSTALLED)
  if(is_installed)
    return()
  endif()
  set(never COMPONENT tfpp_names EXCLUDE_FROM_ALL)
  foreach(name IN ITEMS ${library} ${library}_archive)
    if(TARGET tfpp_${name})
      set_property(TARGET tfpp_${name} PROPERTY EXPORT_NAME ${name})
      install(TARGETS tfpp_${name} EXPORT tfpp-names-${library} ARCHIVE ${never} OPTIONAL)
    endif()
  endforeach()
  install(EXPORT tfpp-names-${library} NAMESPACE tfpp:: DESTINATION share/cmake/tfpp ${never})
endfunction()

if(TARGET tfpp_${tfpp_library})
  variable_watch(CMAKE_INSTALL_MESSAGE tfpp_note_install)
  cmake_language(EVAL CODE
    "cmake_language(DEFER DIRECTORY [[${CMAKE_SOURCE_DIR}]] CALL tfpp_name_for_export ${tfpp_library})")
endif()
