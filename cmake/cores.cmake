# Builds the protocols and modules (see node/core/core.h). They are discovered by folder, so a new
# one needs no change here.
set(ORRERY_ONLY "." CACHE STRING "Those whose names match are built: fewer, where the others would only take time")

# Links a core's object files into a single object that exports only its core_ops table.
function(orrery_core_object name object)
    if(ORRERY_TAB) # objcopy cannot hide WebAssembly symbols, so use LLVM's tools.
        set(flags -O2) # Size matters little, because a first visit downloads only one core.
        if(object MATCHES "/ml/") # These modules spend their time in vector arithmetic.
            list(APPEND flags -msimd128)
        endif()
        target_compile_options(core_${name} PRIVATE -emit-llvm ${flags})
        set(steps COMMAND llvm-link -o ${object}.whole $<TARGET_OBJECTS:core_${name}>
                  COMMAND opt -passes=internalize,globaldce -internalize-public-api-list=${name}_ops
                          -o ${object}.bc ${object}.whole
                  COMMAND ${CMAKE_C_COMPILER} --target=${CMAKE_C_COMPILER_TARGET} ${flags} -Wno-override-module
                          -c -o ${object} ${object}.bc)
    else()
        set(steps COMMAND ${CMAKE_LINKER} -r -o ${object}.whole $<TARGET_OBJECTS:core_${name}>
                  COMMAND ${CMAKE_OBJCOPY} --keep-global-symbol=${name}_ops ${object}.whole ${object}
                  COMMAND ${CMAKE_COMMAND} -E rm ${object}.whole)
    endif()
    add_custom_command(OUTPUT ${object} ${steps} DEPENDS $<TARGET_OBJECTS:core_${name}>
                       COMMAND_EXPAND_LISTS VERBATIM)
endfunction()

# orrery_cores(LIBRARY FOLDER TABLE): each subfolder NAME of FOLDER defines `struct core_ops
# NAME_ops`. Its other symbols are hidden, so two cores can use the same function name. TABLE is a
# NULL-terminated array of pointers to these structs. A test that needs the hidden symbols links
# core_NAME.
function(orrery_cores library folder table)
    set(here ${CMAKE_CURRENT_SOURCE_DIR}/${folder})
    set(out ${CMAKE_CURRENT_BINARY_DIR}/${folder})
    file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${here} ${here}/*/*.c ${here}/*/*/*.c)
    list(FILTER sources EXCLUDE REGEX "/engine/") # The command line uses it too, so it stays visible.
    list(TRANSFORM sources REPLACE "/.*" "" OUTPUT_VARIABLE names)
    list(REMOVE_DUPLICATES names)
    list(FILTER names INCLUDE REGEX "${ORRERY_ONLY}")
    foreach(name ${names})
        list(TRANSFORM sources PREPEND ${here}/ OUTPUT_VARIABLE its)
        list(FILTER its INCLUDE REGEX "^${here}/${name}/")
        add_library(core_${name} OBJECT ${its})
        target_include_directories(core_${name} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
        target_link_libraries(core_${name} PRIVATE warnings proto)
        orrery_core_object(${name} ${out}/${name}.o)
        target_sources(${library} PRIVATE ${out}/${name}.o)
        string(APPEND declared "extern const struct core_ops ${name}_ops;\n")
        string(APPEND listed "&${name}_ops, ")
    endforeach()
    file(CONFIGURE OUTPUT ${out}/${table}.c @ONLY CONTENT
"#include \"core/core.h\"
${declared}extern const struct core_ops *const ${table}[];
const struct core_ops *const ${table}[] = {${listed}NULL};
")
    target_sources(${library} PRIVATE ${out}/${table}.c)
    set_property(GLOBAL APPEND PROPERTY ORRERY_CORES ${names})
endfunction()
