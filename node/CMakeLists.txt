# Each folder is a library. target_link_libraries declares the allowed dependencies, and the tidy
# tests enforce them.
function(node_layer name)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${name}/*.c)
    if(ORRERY_TAB) # The browser has only simulated clients, which do not use compression.
        list(FILTER sources EXCLUDE REGEX "/codec/compression[.]c$")
    endif()
    if(NOT sources)
        add_library(node_${name} INTERFACE)
        target_link_libraries(node_${name} INTERFACE ${ARGN})
        target_include_directories(node_${name} INTERFACE ${CMAKE_CURRENT_SOURCE_DIR})
        return()
    endif()
    add_library(node_${name} STATIC ${sources})
    set_target_properties(node_${name} PROPERTIES LINKER_LANGUAGE C)
    target_include_directories(node_${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(node_${name} PRIVATE warnings PUBLIC ${ARGN})
    if(ORRERY_TAB AND name MATCHES "^(base|codec|core|machine|modules|store)$")
        target_compile_options(node_${name} PRIVATE -O2)
    endif()
endfunction()

node_layer(base m PkgConfig::PROTOBUF_C)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64) # GCC 12 crashes when it vectorizes a loop in this file.
    set_source_files_properties(base/message_compare.c PROPERTIES COMPILE_OPTIONS -fno-tree-vectorize)
endif()
node_layer(modules node_base PkgConfig::ZLIB)
node_layer(codec node_base PkgConfig::ZLIB PkgConfig::ZSTD PkgConfig::LZ4 PkgConfig::SNAPPY PkgConfig::YAJL)
node_layer(core node_base proto)
node_layer(store node_core)
node_layer(machine node_core node_codec)
node_layer(kafka node_core node_codec)
add_library(node_protocols STATIC)
target_link_libraries(node_protocols PUBLIC node_core node_modules node_codec node_machine node_kafka)
orrery_cores(node_protocols protocols protocols_all)

if(ORRERY_TAB)
    return() # The remaining targets need real processes.
endif()

# The core's registry lists the protocols, which are built on the core. CMake resolves this cycle by repeating the
# archives, which wasm-ld 19 rejects, so the WebAssembly modules link node_protocols themselves.
target_link_libraries(node_core INTERFACE node_protocols)

node_layer(clients node_core node_codec)
node_layer(seal node_base PkgConfig::SODIUM)
node_layer(watch node_base)
node_layer(runtime node_store node_clients node_seal node_watch PkgConfig::UV Threads::Threads)

add_executable(orrery-node main.c)
set_target_properties(orrery-node PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
target_compile_definitions(orrery-node PRIVATE ORRERY_VERSION="${PROJECT_VERSION}")
target_link_libraries(orrery-node PRIVATE warnings node_runtime)
install(TARGETS orrery-node RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
