if(ORRERY_SANITIZE STREQUAL "address")
    set(sanitizers -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
elseif(ORRERY_SANITIZE STREQUAL "thread")
    set(sanitizers -fsanitize=thread -fno-omit-frame-pointer)
elseif(ORRERY_SANITIZE STREQUAL "memory")
    set(sanitizers -fsanitize=memory -fno-omit-frame-pointer)
elseif(ORRERY_SANITIZE)
    message(FATAL_ERROR "ORRERY_SANITIZE is address, thread or memory, not '${ORRERY_SANITIZE}'")
endif()
add_compile_options(${sanitizers})
add_link_options(${sanitizers})

if(ORRERY_SANITIZE STREQUAL "address")
    # A position-independent test program has 20 MB of relocations, which slow both its link and its start.
    add_link_options(-no-pie)
endif()

if(ORRERY_SANITIZE)
    # Optimizing instrumented code triples its compile time, which pays only where tests spend their time.
    set(hot "$<FILTER:$<TARGET_PROPERTY:NAME>,INCLUDE,^(node_(base|core|modules|store)|observer_history|core_(attention|backpropagation|tokenization))$>")
    add_compile_options("$<IF:$<BOOL:${hot}>,-O1,-O0>")
endif()

if(ORRERY_FUZZ)
    # A fuzzer steers by the branches that were taken. Recording them is slow, and the sanitized
    # tests share this build, so it is left out of targets that no fuzzer drives.
    set(not_fuzzed "^(unit_|script_test|observer_(figure|terminal|sim|ml)$|core_(attention|backpropagation|tokenization)$)")
    set(fuzzed "$<FILTER:$<TARGET_PROPERTY:NAME>,EXCLUDE,${not_fuzzed}>")
    add_compile_options("$<$<BOOL:${fuzzed}>:-fsanitize=fuzzer-no-link>")
endif()
