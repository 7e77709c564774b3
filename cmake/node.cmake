# Sets NODE and NPM to the programs that build the page.
set(minimum_node_version 18)

function(check_node result program)
    execute_process(COMMAND ${program} --version OUTPUT_VARIABLE version ERROR_QUIET)
    string(REGEX MATCH "[0-9]+" version "${version}")
    if(NOT version GREATER_EQUAL minimum_node_version)
        set(${result} FALSE PARENT_SCOPE)
    endif()
endfunction()

# WSL adds Windows' folders to the PATH, and the npm in those installs packages for Windows.
function(check_npm result program)
    cmake_path(GET program PARENT_PATH folder)
    if(NOT IS_ABSOLUTE "${program}" OR EXISTS "${folder}/node.exe" OR EXISTS "${folder}/npm.cmd")
        set(${result} FALSE PARENT_SCOPE)
    endif()
endfunction()

# find_program alone would accept a cached path without checking it.
function(find_checked_program variable check) # NAME...
    set(usable TRUE)
    cmake_language(CALL ${check} usable "${${variable}}")
    if(NOT usable)
        unset(${variable} CACHE)
        find_program(${variable} NAMES ${ARGN} VALIDATOR ${check})
    endif()
endfunction()

find_checked_program(NODE check_node node nodejs)
find_checked_program(NPM check_npm npm)
if(NOT NODE OR NOT NPM)
    message(FATAL_ERROR "The page needs Node.js ${minimum_node_version} or newer and npm, both for Linux. "
                        "Run ./orrery to install them, or add -DORRERY_PAGE=OFF to build without the page.")
endif()
