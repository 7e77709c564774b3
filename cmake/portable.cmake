# Statically linked copies of the programs, for a tarball that runs on any Linux system. They reuse
# this build's objects. Only the web server is compiled again, because it needs its own libwebsockets:
# the distributions' builds load libuv support as a plugin, which a static program cannot do.
set(ORRERY_WEBSOCKETS_SOURCE "" CACHE PATH "The sources of libwebsockets, which './orrery package' fetches")
set(ORRERY_LIBZIP_SOURCE "" CACHE PATH "The sources of libzip, which './orrery package' fetches")
if(NOT EXISTS "${ORRERY_WEBSOCKETS_SOURCE}/CMakeLists.txt" OR NOT EXISTS "${ORRERY_LIBZIP_SOURCE}/CMakeLists.txt")
    return()
endif()

include(ExternalProject)
set(portable ${PROJECT_BINARY_DIR}/portable)
set(websockets ${portable}/websockets)
find_path(UV_INCLUDE uv.h HINTS ${UV_INCLUDE_DIRS} ${UV_INCLUDEDIR} REQUIRED)
find_library(UV_ARCHIVE NAMES libuv_a.a libuv.a HINTS ${UV_LIBRARY_DIRS} REQUIRED)
ExternalProject_Add(static_websockets
    SOURCE_DIR ${ORRERY_WEBSOCKETS_SOURCE}
    BINARY_DIR ${websockets}
    CMAKE_ARGS -DCMAKE_BUILD_TYPE=Release -DCMAKE_C_COMPILER=${CMAKE_C_COMPILER} -DDISABLE_WERROR=ON
               -DCMAKE_POLICY_VERSION_MINIMUM=3.5 # CMake 4 refuses the older version that these sources ask for.
               -DLWS_WITH_SHARED=OFF -DLWS_WITHOUT_TESTAPPS=ON -DLWS_WITHOUT_CLIENT=ON
               -DLWS_WITH_SSL=OFF -DLWS_WITH_HTTP2=OFF -DLWS_HAVE_LIBCAP=OFF
               -DLWS_WITH_LIBUV=ON -DLWS_WITH_EVLIB_PLUGINS=OFF
               -DLWS_LIBUV_INCLUDE_DIRS=${UV_INCLUDE} -DLWS_LIBUV_LIBRARIES=${UV_ARCHIVE}
    INSTALL_COMMAND ""
    BUILD_BYPRODUCTS ${websockets}/lib/libwebsockets.a
    EXCLUDE_FROM_ALL ON)

# Debian ships no static libzip. This build leaves out the methods that Orrery refuses, so it needs only zlib.
set(libzip ${portable}/libzip)
find_path(ZLIB_INCLUDE zlib.h HINTS ${ZLIB_INCLUDE_DIRS} ${ZLIB_INCLUDEDIR} REQUIRED)
find_library(ZLIB_ARCHIVE NAMES libz.a HINTS ${ZLIB_LIBRARY_DIRS} ${UV_LIBRARY_DIRS} REQUIRED)
ExternalProject_Add(static_libzip
    SOURCE_DIR ${ORRERY_LIBZIP_SOURCE}
    BINARY_DIR ${libzip}
    CMAKE_ARGS --no-warn-unused-cli -DCMAKE_BUILD_TYPE=Release -DCMAKE_C_COMPILER=${CMAKE_C_COMPILER}
               -DCMAKE_POLICY_VERSION_MINIMUM=3.5 -DBUILD_SHARED_LIBS=OFF -DBUILD_TOOLS=OFF -DBUILD_REGRESS=OFF
               -DBUILD_EXAMPLES=OFF -DBUILD_DOC=OFF -DBUILD_OSSFUZZ=OFF
               -DENABLE_GNUTLS=OFF -DENABLE_MBEDTLS=OFF -DENABLE_OPENSSL=OFF -DENABLE_COMMONCRYPTO=OFF
               -DENABLE_BZIP2=OFF -DENABLE_LZMA=OFF -DENABLE_ZSTD=OFF
               -DZLIB_INCLUDE_DIR=${ZLIB_INCLUDE} -DZLIB_LIBRARY=${ZLIB_ARCHIVE}
    INSTALL_COMMAND ""
    BUILD_BYPRODUCTS ${libzip}/lib/libzip.a
    EXCLUDE_FROM_ALL ON)

file(CONFIGURE OUTPUT ${portable}/name_services.c CONTENT [=[
#include <nss.h>

/* Other name services are shared libraries of the host, which may not match our C library. */
__attribute__((constructor)) static void use_built_in_name_services(void)
{
    __nss_configure_lookup("passwd", "files");
    __nss_configure_lookup("hosts", "files dns");
}
]=])

# portable_program(NAME LIKE FOLDERS SOURCE...): compiled like the target LIKE, and linked with the
# libraries that FOLDERS define.
function(portable_program name like folders)
    set(target portable-${name})
    add_executable(${target} EXCLUDE_FROM_ALL ${ARGN} ${portable}/name_services.c)
    set_target_properties(${target} PROPERTIES OUTPUT_NAME ${name} RUNTIME_OUTPUT_DIRECTORY ${portable}
                                               EXPORT_COMPILE_COMMANDS OFF)
    target_include_directories(${target} PRIVATE ${websockets}/include $<TARGET_PROPERTY:${like},INCLUDE_DIRECTORIES>)
    target_compile_definitions(${target} PRIVATE $<TARGET_PROPERTY:${like},COMPILE_DEFINITIONS>)
    foreach(folder ${folders})
        get_property(libraries DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
        foreach(library ${libraries})
            get_target_property(type ${library} TYPE)
            if(type STREQUAL STATIC_LIBRARY AND NOT library STREQUAL like)
                target_link_libraries(${target} PRIVATE $<TARGET_FILE:${library}>)
                add_dependencies(${target} ${library})
            endif()
        endforeach()
    endforeach()
    target_link_directories(${target} PRIVATE ${UV_LIBRARY_DIRS})
    target_link_options(${target} PRIVATE -static -s)
    target_link_libraries(${target} PRIVATE ${UV_ARCHIVE} protobuf-c zstd z lz4 snappy sodium yajl_s yaml
                                            utf8proc ncursesw tinfo stdc++ m)
endfunction()

file(GLOB web_sources CONFIGURE_DEPENDS observer/web/*.c)
portable_program(orrery-node orrery-node "proto;node" node/main.c)
portable_program(orrery observer_web "proto;node;observer" observer/main.c ${web_sources}
                 $<TARGET_OBJECTS:subject_table>)
target_link_libraries(portable-orrery PRIVATE commit observer_page ${websockets}/lib/libwebsockets.a
                                              ${libzip}/lib/libzip.a)
add_dependencies(portable-orrery static_websockets static_libzip)
# The launcher keeps its symbols, on which `orrery debug` sets breakpoints.
add_executable(portable-orrery-native EXCLUDE_FROM_ALL $<TARGET_OBJECTS:native_objects>)
set_target_properties(portable-orrery-native PROPERTIES OUTPUT_NAME orrery-native RUNTIME_OUTPUT_DIRECTORY ${portable})
target_link_options(portable-orrery-native PRIVATE -static-pie LINKER:--strip-debug)
add_custom_target(portable DEPENDS portable-orrery portable-orrery-node portable-orrery-native)
