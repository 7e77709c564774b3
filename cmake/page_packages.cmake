# cmake -DUI= -DDIR= -DNPM= -DFOR_TESTS= -P: installs npm's packages in DIR, unless they are there already.
# Most of them serve only tests, benchmarks and the static site, so a user's first build leaves those out.
set(record ${DIR}/node_modules/.orrery)
file(SHA256 ${UI}/package-lock.json everything)
set(wanted ${everything})
set(selection --include=dev)
if(NOT FOR_TESTS)
    set(wanted "${everything} without tests")
    set(selection --omit=dev)
endif()

set(installed "")
# Under WSL, Windows' npm may have filled this folder with programs that Linux cannot run.
file(GLOB for_windows ${DIR}/node_modules/@esbuild/win32-*)
if(EXISTS ${record} AND NOT for_windows)
    file(READ ${record} installed)
endif()
if(installed STREQUAL wanted OR installed STREQUAL everything)
    return()
endif()

file(MAKE_DIRECTORY ${DIR})
foreach(file package.json package-lock.json .npmrc)
    file(COPY_FILE ${UI}/${file} ${DIR}/${file})
endforeach()
include(${CMAKE_CURRENT_LIST_DIR}/node.cmake)
execute_process(COMMAND ${NPM} ci ${selection} --ignore-scripts --prefer-offline --no-progress --loglevel=error
                WORKING_DIRECTORY ${DIR} COMMAND_ERROR_IS_FATAL ANY)
file(WRITE ${record} "${wanted}")
