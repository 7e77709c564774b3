# Each test_NAME.c below tests/KIND is one program, and the target KIND_tests builds them all.
# ./orrery test runs them. They are also registered with CTest, so that editors can list them.
if(ORRERY_TESTS)
    pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka)
endif()

# Randomized tests divide their number of cases by SLOWNESS. Sanitized builds are slow, and the normal build already
# runs every case.
if(ORRERY_SANITIZE)
    add_compile_definitions(SLOWNESS=10)
else()
    add_compile_definitions(SLOWNESS=1)
endif()

# lld links the many test programs about ten times faster, and it rejects duplicate symbols.
include(CheckLinkerFlag)
check_linker_flag(C -fuse-ld=lld ORRERY_LLD)
if(ORRERY_LLD)
    add_link_options(-fuse-ld=lld)
endif()

# This harness acts as the agent for a single node.
if(ORRERY_TESTS OR ORRERY_BENCH)
    add_library(test_harness STATIC harness/life.c)
    target_include_directories(test_harness PUBLIC harness)
    target_compile_definitions(test_harness PRIVATE ORRERY_NODE="$<TARGET_FILE:orrery-node>")
    target_link_libraries(test_harness PRIVATE warnings PUBLIC node_base proto)
    add_dependencies(test_harness orrery-node)
endif()

# This harness acts as the user of a whole cluster.
if(ORRERY_TESTS)
    pkg_check_modules(HIREDIS REQUIRED IMPORTED_TARGET hiredis)
    add_library(test_lab STATIC harness/lab.c)
    target_include_directories(test_lab PUBLIC harness PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
    target_compile_definitions(test_lab PRIVATE ORRERY_SOURCE="${PROJECT_SOURCE_DIR}")
    target_compile_definitions(test_lab PRIVATE ORRERY="$<TARGET_FILE:orrery-observer>")
    target_link_libraries(test_lab PRIVATE warnings PkgConfig::CMOCKA)
    add_dependencies(test_lab orrery-observer orrery-node)
endif()

# This harness acts as the browser.
if(ORRERY_TESTS)
    add_library(test_page STATIC harness/page.c)
    target_include_directories(test_page PUBLIC harness PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
    target_compile_definitions(test_page PRIVATE ORRERY_NODE="$<TARGET_FILE:orrery-node>")
    add_dependencies(test_page orrery-node)
    target_link_libraries(test_page PRIVATE warnings PkgConfig::CMOCKA PUBLIC observer_web)
endif()

# A program with a protocol or module in its name may use the internals of that protocol or module.
get_property(cores GLOBAL PROPERTY ORRERY_CORES)
function(orrery_link_core_internals target)
    foreach(name ${cores})
        if("${target}_" MATCHES "_${name}_")
            target_link_libraries(${target} PRIVATE core_${name})
        endif()
    endforeach()
endfunction()

# Rows in a table of cases may leave out their last columns. For Clang, this option must follow `warnings`.
add_library(short_rows INTERFACE)
target_compile_options(short_rows INTERFACE -Wno-missing-field-initializers)

function(orrery_tests kind)
    add_custom_target(${kind}_tests)
    add_dependencies(${kind}_tests orrery-observer orrery-node toy_node)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${kind}/test_*.c)
    foreach(source ${sources})
        get_filename_component(name ${source} NAME_WE)
        add_executable(${kind}_${name} ${source})
        add_dependencies(${kind}_tests ${kind}_${name})
        target_include_directories(${kind}_${name} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
        target_compile_definitions(${kind}_${name} PRIVATE
            ORRERY_NODE="$<TARGET_FILE:orrery-node>" ORRERY="$<TARGET_FILE:orrery-observer>"
            ORRERY_TOY_NODE="$<TARGET_FILE:toy_node>" ORRERY_SOURCE="${PROJECT_SOURCE_DIR}")
        if(NOT ORRERY_SANITIZE)
            target_compile_options(${kind}_${name} PRIVATE -O1) # Compile time matters more than run time here.
        endif()
        target_link_libraries(${kind}_${name} PRIVATE warnings short_rows ${ARGN} PkgConfig::CMOCKA)
        orrery_link_core_internals(${kind}_${name})
        add_test(NAME ${kind}/${name} COMMAND ${kind}_${name})
        set_tests_properties(${kind}/${name} PROPERTIES LABELS ${kind} TIMEOUT 300)
    endforeach()
endfunction()

# The test protocols and the fake environment for one host, shared by unit tests, fuzzers and benchmarks.
add_library(toy STATIC EXCLUDE_FROM_ALL toy/toy.c toy/asker.c toy/shelf.c toy/deaf.c toy/histories.c
            toy/signpost.c)
target_include_directories(toy PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(toy PRIVATE warnings node_codec PUBLIC node_core)

# A real node that runs the test protocols. Its registry overrides the core's.
if(ORRERY_TESTS OR ORRERY_BENCH)
    add_executable(toy_node ${PROJECT_SOURCE_DIR}/node/main.c toy/registry.c)
    target_compile_definitions(toy_node PRIVATE ORRERY_VERSION="${PROJECT_VERSION}")
    target_link_libraries(toy_node PRIVATE warnings toy node_runtime)
    add_dependencies(test_harness toy_node)
endif()

# The interpreter for transcripts.
add_library(script_world STATIC EXCLUDE_FROM_ALL script/commands.c script/world.c script/print.c
            script/kafka_words.c)
target_link_libraries(script_world PRIVATE warnings toy PUBLIC node_core observer_cluster)

# tests/script/PROTOCOL/NAME.txt is a transcript, and a test of its own.
function(orrery_transcripts)
    add_executable(script_runner script/runner.c)
    target_link_libraries(script_runner PRIVATE warnings script_world all_subjects)
    add_dependencies(script_tests script_runner)
    file(GLOB transcripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/script
         script/*/*.txt)
    foreach(transcript ${transcripts})
        string(REGEX REPLACE "\\.txt$" "" name ${transcript})
        add_test(NAME script/${name}
                 COMMAND script_runner ${CMAKE_CURRENT_SOURCE_DIR}/script/${transcript})
        set_tests_properties(script/${name} PROPERTIES LABELS script TIMEOUT 60)
    endforeach()
endfunction()

set(ORRERY_UNIT_LINKS toy node_runtime observer_cli all_subjects CACHE STRING
    "What unit tests are built on: less where only some of them are wanted")
if(ORRERY_TESTS)
    orrery_tests(unit ${ORRERY_UNIT_LINKS})
    orrery_tests(script node_runtime observer_cli all_subjects)
    orrery_transcripts()
    orrery_tests(sim test_lab observer_cli all_subjects)
    foreach(toys sim_test_asks sim_test_shelves)
        target_sources(${toys} PRIVATE toy/registry.c)
        target_link_libraries(${toys} PRIVATE toy)
    endforeach()
    add_executable(narration_player narration/player.c)
    target_link_libraries(narration_player PRIVATE warnings observer_cli all_subjects)
    add_executable(story_player stories/player.c)
    target_link_libraries(story_player PRIVATE warnings observer_cli all_subjects)
    orrery_tests(cluster test_harness test_lab observer_cli all_subjects)
    orrery_tests(web test_page test_lab observer_cli all_subjects)
    orrery_tests(client test_harness observer_cli all_subjects PkgConfig::HIREDIS)
endif()

# Each tests/fuzz/fuzz_NAME.c is a fuzzer, with its seed corpus in tests/fuzz/NAME/.
if(ORRERY_FUZZ)
    add_custom_target(fuzzers)
    file(GLOB sources CONFIGURE_DEPENDS fuzz/fuzz_*.c)
    foreach(source ${sources})
        get_filename_component(name ${source} NAME_WE)
        add_executable(${name} ${source})
        add_dependencies(fuzzers ${name})
        target_link_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_libraries(${name} PRIVATE warnings toy script_world node_runtime observer_cli all_subjects)
        orrery_link_core_internals(${name})
    endforeach()
endif()

# Each tests/bench/bench_NAME.c prints one line of JSON per measurement. Benchmarks are also built with the tests, so
# that they keep compiling.
if(ORRERY_TESTS OR ORRERY_BENCH)
    file(GLOB sources CONFIGURE_DEPENDS bench/bench_*.c)
    foreach(source ${sources})
        get_filename_component(name ${source} NAME_WE)
        add_executable(${name} ${source})
        target_compile_definitions(${name} PRIVATE
            ORRERY_NODE="$<TARGET_FILE:orrery-node>" ORRERY="$<TARGET_FILE:orrery-observer>"
            ORRERY_TOY_NODE="$<TARGET_FILE:toy_node>")
        target_link_libraries(${name} PRIVATE warnings toy test_harness node_runtime observer_cli all_subjects)
        orrery_link_core_internals(${name})
    endforeach()
endif()

# Helper programs for the bench_NAME.sh scripts.
if(ORRERY_BENCH)
    add_executable(kafka_load bench/kafka_load.c)
    target_link_libraries(kafka_load PRIVATE warnings node_codec)
    add_executable(relay bench/relay.c)
    target_link_libraries(relay PRIVATE warnings)
    add_executable(copies bench/copies.c)
    target_link_libraries(copies PRIVATE warnings)
    add_executable(tokens bench/tokens.c)
    target_link_libraries(tokens PRIVATE warnings observer_ml core_tokenization)
    add_executable(seeds tab/seeds.c)
    target_link_libraries(seeds PRIVATE warnings observer_sim all_subjects)
    add_executable(transformer tab/transformer.c)
    target_include_directories(transformer PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(transformer PRIVATE warnings observer_ml m)
    add_executable(latency bench/latency.c)
    target_link_libraries(latency PRIVATE warnings Threads::Threads)
    pkg_check_modules(PQ REQUIRED IMPORTED_TARGET libpq)
    pkg_check_modules(HIREDIS REQUIRED IMPORTED_TARGET hiredis)
    add_executable(transfers bench/transfers.c bench/transfers_resp.c bench/transfers_postgres.c)
    target_link_libraries(transfers PRIVATE warnings PkgConfig::PQ PkgConfig::HIREDIS Threads::Threads)
    pkg_check_modules(NGHTTP2 REQUIRED IMPORTED_TARGET libnghttp2)
    set(etcd ${CMAKE_CURRENT_BINARY_DIR}/etcd.pb-c)
    add_custom_command(OUTPUT ${etcd}.c ${etcd}.h
        COMMAND ${PROTOC_C} -I${CMAKE_CURRENT_SOURCE_DIR}/bench --c_out=${CMAKE_CURRENT_BINARY_DIR}
                ${CMAKE_CURRENT_SOURCE_DIR}/bench/etcd.proto
        DEPENDS bench/etcd.proto VERBATIM)
    add_library(etcd_proto STATIC ${etcd}.c)
    target_include_directories(etcd_proto PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
    target_link_libraries(etcd_proto PUBLIC PkgConfig::PROTOBUF_C)
    add_executable(etcd_puts bench/etcd_puts.c bench/grpc.c)
    target_link_libraries(etcd_puts PRIVATE warnings node_base etcd_proto PkgConfig::NGHTTP2)
endif()
