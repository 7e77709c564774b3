# Finds the system's libraries. The WebAssembly build compiles them from source instead (see
# cmake/tab/libraries.cmake).
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
pkg_check_modules(UV REQUIRED IMPORTED_TARGET libuv>=1.44)
pkg_check_modules(PROTOBUF_C REQUIRED IMPORTED_TARGET libprotobuf-c)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)
pkg_check_modules(LIBZIP REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(WEBSOCKETS REQUIRED IMPORTED_TARGET libwebsockets)
pkg_check_modules(NCURSES REQUIRED IMPORTED_TARGET ncursesw)
pkg_check_modules(YAJL REQUIRED IMPORTED_TARGET yajl)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)

# YAJL's headers include each other as yajl/NAME.h, but its pkg-config file names the yajl folder itself.
list(TRANSFORM YAJL_INCLUDE_DIRS REPLACE "/yajl$" "" OUTPUT_VARIABLE yajl_parents)
target_include_directories(PkgConfig::YAJL INTERFACE ${yajl_parents})

# Snappy's makers ship no pkg-config file, and only some distributions add one.
pkg_check_modules(SNAPPY QUIET IMPORTED_TARGET snappy)
if(NOT SNAPPY_FOUND)
    find_path(SNAPPY_INCLUDE snappy-c.h HINTS ${ZSTD_INCLUDEDIR} REQUIRED)
    find_library(SNAPPY_LIBRARY snappy HINTS ${ZSTD_LIBDIR} REQUIRED)
    add_library(PkgConfig::SNAPPY INTERFACE IMPORTED)
    target_include_directories(PkgConfig::SNAPPY INTERFACE ${SNAPPY_INCLUDE})
    target_link_libraries(PkgConfig::SNAPPY INTERFACE ${SNAPPY_LIBRARY})
endif()
