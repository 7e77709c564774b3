# Writes page_part_lists.h, which tells the check of a guide's figures what the page can draw.
set(parts_file ${PROJECT_SOURCE_DIR}/observer/ui/src/stages/parts.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${parts_file})
file(STRINGS ${parts_file} stage_parts REGEX "^[^#]")
list(JOIN stage_parts " \",\n    \"" stage_parts)

set(drawings_folder ${PROJECT_SOURCE_DIR}/observer/ui/src/guide/drawings)
file(GLOB drawings CONFIGURE_DEPENDS RELATIVE ${drawings_folder} ${drawings_folder}/*.svelte)
list(TRANSFORM drawings REPLACE "[.]svelte$" "")
list(JOIN drawings " " drawings)

file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/page_parts/page_part_lists.h @ONLY CONTENT [=[
static const char drawings[] = " @drawings@ ";
static const char *const stage_parts[] = {
    "@stage_parts@ "};
]=])
set_source_files_properties(lab/guide/page_parts.c PROPERTIES INCLUDE_DIRECTORIES ${CMAKE_CURRENT_BINARY_DIR}/page_parts)
