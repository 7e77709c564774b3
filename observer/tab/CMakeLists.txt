# The stack comes first in memory, so an overflow traps instead of corrupting data. Linking with -O0
# keeps clang from running wasm-opt, which saves only 1% and would make the module depend on whether
# wasm-opt is installed.
set(link_options -O0 -Wl,-z,stack-size=1048576 -Wl,--stack-first -Wl,--strip-all -Wl,--compress-relocations)
list(APPEND link_options -Wl,--wrap=close) # See locks.c.

# The parts of the command line and the web server that export a recording.
add_library(tab_export OBJECT ../cli/recordings/export.c ../cli/common/export_html.c ../cli/common/options.c ../web/single.c ../web/unzip.c)
target_link_libraries(tab_export PRIVATE warnings PUBLIC observer_lab PkgConfig::ZLIB)

# The modules that ./orrery site puts into its folder. The workbench's module is the observer plus the code that
# tests a learner's program. It is a separate download, so that a first visit stays small.
add_executable(orrery.wasm $<TARGET_OBJECTS:observer_tab>)
add_executable(workbench.wasm $<TARGET_OBJECTS:observer_tab> $<TARGET_OBJECTS:observer_workbench> ../cli/programs/try_report.c)
target_link_libraries(workbench.wasm PRIVATE observer_course)
add_dependencies(orrery.wasm workbench.wasm)
foreach(module orrery.wasm workbench.wasm)
    set_target_properties(${module} PROPERTIES LINKER_LANGUAGE C)
    target_link_libraries(${module} PRIVATE warnings commit tab_export all_subjects)
    # At 512 MiB an allocation fails and the page reports it, before a phone would kill the tab.
    target_link_options(${module} PRIVATE -mexec-model=reactor -Wl,--max-memory=536870912 ${link_options})
endforeach()

# wasi-libc defines lseek() as a macro that uses this extension.
set_source_files_properties(../storage/notebook.c TARGET_DIRECTORY observer_storage
                            PROPERTIES COMPILE_OPTIONS -Wno-gnu-statement-expression)

# ./orrery test tab runs this module in Node.js to check the pinned links in WebAssembly.
add_executable(links.wasm EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/tab/links.c)
target_include_directories(links.wasm PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(links.wasm PRIVATE warnings observer_sim observer_tab all_subjects)
target_link_options(links.wasm PRIVATE ${link_options})

# ./orrery bench site measures the simulator's speed with this module.
add_executable(seeds.wasm EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/tab/seeds.c)
target_link_libraries(seeds.wasm PRIVATE warnings observer_sim observer_tab all_subjects)
target_link_options(seeds.wasm PRIVATE ${link_options})

# ./orrery test tab also checks that DistilBERT's engine gives the same bits as in native code.
add_executable(transformer.wasm EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/tab/transformer.c)
target_include_directories(transformer.wasm PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(transformer.wasm PRIVATE warnings observer_ml)
target_link_options(transformer.wasm PRIVATE -O0 -Wl,-z,stack-size=1048576)
add_dependencies(seeds.wasm links.wasm transformer.wasm)
