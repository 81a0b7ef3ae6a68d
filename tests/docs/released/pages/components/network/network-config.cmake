include(CMakeFindDependencyMacro)
find_dependency(tfpp)
include(${CMAKE_CURRENT_LIST_DIR}/network-targets.cmake)
