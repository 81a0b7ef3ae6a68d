cmake_minimum_required(VERSION 4.4)
project(network LANGUAGES CXX)
find_package(tfpp REQUIRED)

add_library(network STATIC subnet.cpp)
add_library(acme::network ALIAS network)
target_sources(network PUBLIC FILE_SET HEADERS BASE_DIRS include FILES include/network/subnet.hpp)
target_link_libraries(network PUBLIC tfpp::compiled_library)

# Only subnet.cpp uses the classes, so they are not installed.
tfpp_generate(network_types SCHEMA aws.json INCLUDE aws_subnet)
target_link_libraries(network PRIVATE $<BUILD_INTERFACE:network_types>)

# Only find_package needs these lines.
install(TARGETS network EXPORT network FILE_SET HEADERS)
install(EXPORT network NAMESPACE acme:: FILE network-targets.cmake DESTINATION lib/cmake/network)
install(FILES network-config.cmake DESTINATION lib/cmake/network)
