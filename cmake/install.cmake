# SPDX-License-Identifier: BSL-1.0
# Installs the headers, the CMake package and the pkg-config files as the component tfpp_headers.
# They need no build and are architecture-independent, so they go under include/ and share/. The
# static libraries, if they were built, are the component tfpp_libraries. tools/ installs the command
# line as the component tfpp_command.
include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME tfpp_headers)

set(package_dir ${CMAKE_INSTALL_DATADIR}/cmake/tfpp)
set(data_dir ${CMAKE_INSTALL_DATADIR}/tfpp)
set(library_dir ${CMAKE_INSTALL_LIBDIR}/tfpp/${PROJECT_VERSION})

install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright)
# Some messages name a page of the manual.
if(EXISTS ${PROJECT_SOURCE_DIR}/docs/troubleshooting.md)
  install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DOCDIR} FILES_MATCHING PATTERN "*.md"
    PATTERN architecture EXCLUDE PATTERN contributing EXCLUDE)
  install(FILES README.md CHANGELOG.md SECURITY.md DESTINATION ${CMAKE_INSTALL_DOCDIR} OPTIONAL)
endif()

# Two export files, so that `find_package(tfpp COMPONENTS core)` need not look at Boost.
install(TARGETS tfpp_core EXPORT tfpp-core-targets FILE_SET HEADERS)
install(EXPORT tfpp-core-targets NAMESPACE tfpp:: DESTINATION ${package_dir})
install(DIRECTORY src DESTINATION ${data_dir})
if(TARGET tfpp)
  install(TARGETS tfpp tfpp_terraform EXPORT tfpp-targets)
  # The installed tfpp::compiled may bring this file ready built; see tfppPrebuilt.cmake. A static or
  # object library still compiles it, because its users may have flags that rule that archive out.
  set(is_linked "$<NOT:$<IN_LIST:$<TARGET_PROPERTY:TYPE>,STATIC_LIBRARY$<SEMICOLON>OBJECT_LIBRARY>>")
  set(is_supplied "$<AND:${is_linked},$<BOOL:$<TARGET_PROPERTY:TFPP_HAS_RUN_PROGRAM>>>")
  cmake_path(APPEND installed_source $<INSTALL_PREFIX> ${data_dir} ${tfpp_terraform_source})
  target_sources(tfpp_terraform INTERFACE "$<INSTALL_INTERFACE:$<$<NOT:${is_supplied}>:${installed_source}>>")
  install(EXPORT tfpp-targets NAMESPACE tfpp:: DESTINATION ${package_dir})
endif()

# A project that contains tfpp can export a target only if the libraries that it links are in an export set.
# This set is never installed. It makes that export refer to tfpp::NAME, which find_package(tfpp) defines.
if(NOT PROJECT_IS_TOP_LEVEL)
  set(never COMPONENT tfpp_names EXCLUDE_FROM_ALL)
  foreach(name IN ITEMS compiled_core compiled_library compiled functions functions_archive)
    if(TARGET tfpp_${name})
      set_property(TARGET tfpp_${name} PROPERTY EXPORT_NAME ${name})
      install(TARGETS tfpp_${name} EXPORT tfpp-names ARCHIVE ${never} OPTIONAL)
    endif()
  endforeach()
  install(EXPORT tfpp-names NAMESPACE tfpp:: DESTINATION ${package_dir} ${never})
endif()

configure_package_config_file(cmake/tfppConfig.cmake.in tfppConfig.cmake
  INSTALL_DESTINATION ${package_dir} PATH_VARS data_dir library_dir CMAKE_INSTALL_BINDIR
  NO_SET_AND_CHECK_MACRO)
write_basic_package_version_file(tfppConfigVersion.cmake COMPATIBILITY AnyNewerVersion ARCH_INDEPENDENT)
install(FILES
  cmake/tfppAbi.cpp
  cmake/tfppCompiled.cmake
  cmake/tfppFunctions.cmake
  cmake/tfppGenerate.cmake
  cmake/tfppModules.cmake
  cmake/tfppPrebuilt.cmake
  cmake/tfppPrograms.cmake
  cmake/tfppTestMain.cpp
  ${CMAKE_CURRENT_BINARY_DIR}/tfppConfig.cmake
  ${CMAKE_CURRENT_BINARY_DIR}/tfppConfigVersion.cmake
  DESTINATION ${package_dir})

# Headers that are installed without a build must not find the archives of other sources. So both
# come with a digest: that of the archives is made when they are built.
set(digest_script ${CMAKE_CURRENT_SOURCE_DIR}/cmake/digest.cmake)
install(CODE "set(digest_file \"${CMAKE_CURRENT_BINARY_DIR}/installed/sources.txt\")
include(\"${digest_script}\")")
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/installed/sources.txt DESTINATION ${data_dir})

# abi.txt lets find_package decide whether a project can link these archives.
if(PROJECT_IS_TOP_LEVEL)
  include(cmake/tfppPrebuilt.cmake)
  tfpp_abi_of(tfpp_compiled_core abi)
  if(NOT layout=unknown IN_LIST abi)
    set(functions_archive)
    if(TARGET tfpp_functions)
      set(functions_archive $<TARGET_FILE:tfpp_functions_archive>)
      tfpp_functions_abi(libraries)
      list(APPEND abi ${libraries})
    endif()
    list(JOIN abi "\n" abi)
    file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/abi.txt "${abi}\n")
    set(digest ${CMAKE_CURRENT_BINARY_DIR}/sources.txt)
    tfpp_sources(sources ${PROJECT_SOURCE_DIR}/src core files checking tools functions)
    file(GLOB terraform_sources src/terraform/*)
    add_custom_command(OUTPUT ${digest} COMMAND ${CMAKE_COMMAND} -Ddigest_file=${digest} -P ${digest_script}
      DEPENDS ${tfpp_headers} ${sources} ${terraform_sources} VERBATIM)
    add_custom_target(tfpp_digest DEPENDS ${digest})
    add_dependencies(tfpp_compiled_core tfpp_digest)
    set(whole_archive)
    set(terraform_archive)
    if(TARGET tfpp_compiled)
      set(whole_archive $<TARGET_FILE:tfpp_compiled>)
      set(terraform_archive $<TARGET_FILE:tfpp_run_program>)
    endif()
    # `install(FILES ... OPTIONAL)` would leave an empty folder, which vcpkg rejects.
    install(CODE "set(folder \"${library_dir}\")
cmake_path(ABSOLUTE_PATH folder BASE_DIRECTORY \"\${CMAKE_INSTALL_PREFIX}\")
foreach(archive IN ITEMS \"$<TARGET_FILE:tfpp_compiled_core>\" \"${whole_archive}\" \"${functions_archive}\"
    \"${terraform_archive}\")
  if(EXISTS \"\${archive}\")
    file(INSTALL \"\${archive}\" \"${CMAKE_CURRENT_BINARY_DIR}/abi.txt\" \"${digest}\" DESTINATION \"\${folder}\")
  endif()
endforeach()" COMPONENT tfpp_libraries)
  endif()
endif()

# ${pcfiledir} makes the files relocatable for `cmake --install --prefix`. An absolute include
# directory stays absolute.
cmake_path(APPEND pkgconfig_dir ${CMAKE_INSTALL_DATADIR} pkgconfig)
cmake_path(RELATIVE_PATH CMAKE_INSTALL_PREFIX
  BASE_DIRECTORY ${CMAKE_INSTALL_PREFIX}/${pkgconfig_dir} OUTPUT_VARIABLE pc_up)
cmake_path(APPEND pc_includedir "\${prefix}" ${CMAKE_INSTALL_INCLUDEDIR})
cmake_path(APPEND pc_datadir "\${prefix}" ${data_dir})
tfpp_sources(pc_compiled "\${pkgdatadir}/src" core files checking tools)
list(JOIN pc_compiled " " pc_compiled)
tfpp_sources(pc_functions "\${pkgdatadir}/src" functions)
list(JOIN pc_functions " " pc_functions)
set(pc_files tfpp-core.pc)
if(TARGET tfpp)
  list(APPEND pc_files tfpp.pc tfpp-functions.pc tfpp-terraform.pc)
endif()
foreach(file IN LISTS pc_files)
  configure_file(cmake/${file}.in ${file} @ONLY)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${file} DESTINATION ${pkgconfig_dir})
endforeach()

# `cpack` makes a Debian package of whatever has been built.
if(PROJECT_IS_TOP_LEVEL)
  set(CPACK_GENERATOR DEB)
  set(CPACK_PACKAGE_CONTACT "The tfpp authors")
  set(CPACK_RESOURCE_FILE_LICENSE ${PROJECT_SOURCE_DIR}/LICENSE)
  set(CPACK_STRIP_FILES ON)
  set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
  set(CPACK_DEBIAN_PACKAGE_SECTION libdevel)
  set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
    "A C++23 library and a command for writing, loading and checking Terraform files.")
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
  if(TARGET tfpp)
    set(boost_suffix ${Boost_VERSION_MAJOR}.${Boost_VERSION_MINOR}-dev)
    set(CPACK_DEBIAN_PACKAGE_DEPENDS libboost-json${boost_suffix})
    # These serve tfpp::functions and a project from `tfpp init`. The packages of two Boost versions
    # conflict, so Boost.Test has a version too. Debian's compiler and CMake are too old to recommend.
    string(JOIN ", " CPACK_DEBIAN_PACKAGE_RECOMMENDS libre2-dev libyaml-dev libssl-dev zlib1g-dev libutf8proc-dev
      libboost-test${boost_suffix} make ninja-build git)
  endif()
  include(CPack)
endif()
