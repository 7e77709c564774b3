# The launcher shares its process with the user's program, so it links none of Orrery's libraries
# and cannot be instrumented.
set_directory_properties(PROPERTIES COMPILE_OPTIONS "" LINK_OPTIONS "")

if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64 AND CMAKE_SIZEOF_VOID_P EQUAL 8)
    file(GLOB sources CONFIGURE_DEPENDS *.c x86_64/*.c)
    add_library(native_objects OBJECT ${sources})
    # The stack protector reads thread-local storage, which the signal handler has to switch first.
    target_compile_options(native_objects PRIVATE -O2 -mfsgsbase -fno-stack-protector)

    # The names of the system calls come from the C library's header.
    execute_process(COMMAND ${CMAKE_C_COMPILER} -E -dM -include sys/syscall.h -x c /dev/null
                    OUTPUT_VARIABLE macros COMMAND_ERROR_IS_FATAL ANY)
    string(REGEX MATCHALL "SYS_[a-z0-9_]+ __NR" names "${macros}")
    list(SORT names)
    list(TRANSFORM names REPLACE "SYS_(.+) __NR" "[SYS_\\1] = \"\\1\",\n")
    string(JOIN "" names ${names})
    file(CONFIGURE OUTPUT call_names.inc CONTENT "${names}")
else()
    add_library(native_objects OBJECT unsupported/main.c)
endif()
set_target_properties(native_objects PROPERTIES POSITION_INDEPENDENT_CODE ON)
target_include_directories(native_objects PRIVATE . ${CMAKE_CURRENT_BINARY_DIR} ${PROJECT_SOURCE_DIR}/observer)
target_link_libraries(native_objects PRIVATE warnings)

add_executable(orrery-native $<TARGET_OBJECTS:native_objects>)
# The seccomp filter recognizes the launcher by its high addresses, which requires -pie. The exported
# symbols let gdb find its breakpoints after the package has been stripped.
target_link_options(orrery-native PRIVATE -pie -rdynamic LINKER:-z,now)
set_target_properties(orrery-native PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
install(TARGETS orrery-native RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
