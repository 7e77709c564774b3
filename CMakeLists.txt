cmake_minimum_required(VERSION 3.25)
project(orrery VERSION 1.10.0 DESCRIPTION "laboratory for distributed systems" LANGUAGES C)

option(ORRERY_WERROR "Warnings are errors" OFF)
option(ORRERY_TESTS "Build the tests" OFF)
option(ORRERY_FUZZ "Build the fuzzers (clang)" OFF)
option(ORRERY_BENCH "Build the benchmarks" OFF)
set(ORRERY_SANITIZE "" CACHE STRING "address, thread or memory: what the sanitizers look for")

set(CMAKE_C_STANDARD 11)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release)
endif()
add_compile_definitions(_GNU_SOURCE)
# Disable fused multiply-add, so that floating-point results are identical on every machine.
add_compile_options(-ffp-contract=off)
# The node's core refers to the table of protocols, which are built on the core. GNU ld resolves such a
# cycle only inside a group, whereas lld always does.
if(NOT ORRERY_TAB)
    set(CMAKE_C_LINK_EXECUTABLE
        "<CMAKE_C_COMPILER> <FLAGS> <CMAKE_C_LINK_FLAGS> <LINK_FLAGS> <OBJECTS> -o <TARGET> -Wl,--start-group <LINK_LIBRARIES> -Wl,--end-group")
endif()
# CMake otherwise pads the RUNPATH of a built program with an empty entry, and the loader takes that
# for the current directory. This matters when a library is outside the system's folders.
set(CMAKE_BUILD_WITH_INSTALL_RPATH ON)
set(CMAKE_INSTALL_RPATH_USE_LINK_PATH ON)
include(GNUInstallDirs)
include(cmake/warnings.cmake)
include(cmake/sanitizers.cmake)
include(cmake/optimization.cmake)
include(cmake/proto.cmake)
include(cmake/cores.cmake)

if(ORRERY_TAB)
    include(cmake/tab/libraries.cmake)
else()
    include(cmake/libraries.cmake)
endif()

add_subdirectory(proto)
add_subdirectory(node)
if(ORRERY_TAB)
    add_subdirectory(observer)
    return() # The native build makes the page that loads these modules.
endif()
add_subdirectory(native)
include(cmake/ui.cmake)
add_subdirectory(observer)
add_dependencies(orrery-observer orrery-native)
add_custom_target(programs DEPENDS orrery-observer orrery-node)
if(ORRERY_TESTS OR ORRERY_FUZZ OR ORRERY_BENCH)
    enable_testing()
    add_subdirectory(tests)
endif()
include(cmake/portable.cmake)
include(cmake/package.cmake)
