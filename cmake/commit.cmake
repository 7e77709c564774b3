# Writes OUTPUT, a C file with the Git commit of the folder SOURCE. OUTPUT.d lists the files that Git
# changes with each commit or checkout, so that Ninja runs this script only then.
set(commit "")
set(watched "${CMAKE_CURRENT_LIST_FILE}")
if(EXISTS "${SOURCE}/.git") # Otherwise, Git might report a repository that surrounds the sources.
    execute_process(COMMAND git -C "${SOURCE}" rev-parse --absolute-git-dir --short=10 HEAD
                    OUTPUT_VARIABLE answer ERROR_QUIET)
    if(answer MATCHES "^([^\n]+)\n([0-9a-f]+)\n")
        set(commit ${CMAKE_MATCH_2})
        foreach(file HEAD logs/HEAD)
            if(EXISTS "${CMAKE_MATCH_1}/${file}")
                list(APPEND watched "${CMAKE_MATCH_1}/${file}")
            endif()
        endforeach()
    endif()
endif()

file(CONFIGURE OUTPUT "${OUTPUT}" @ONLY CONTENT [=[
char *version_commit(void)
{
    static char commit[] = "@commit@";
    return commit;
}
]=])
list(PREPEND watched "${OUTPUT}:")
list(TRANSFORM watched REPLACE " " "\\\\ ")
list(JOIN watched " " rule)
file(WRITE "${OUTPUT}.d" "${rule}\n")
