# Generated code is a target of its own, built without our warnings.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/proto)
add_library(proto STATIC)
# Most of the time for these small files goes into starting the compiler and reading headers.
set_target_properties(proto PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
file(GLOB files CONFIGURE_DEPENDS *.proto)
foreach(file ${files})
    get_filename_component(name ${file} NAME_WE)
    orrery_proto(${name})
endforeach()
# Embed the schemas again with their comments, which `orrery labs reference` prints.
add_custom_command(
    OUTPUT ${PROJECT_BINARY_DIR}/proto/schema_comments.c ${PROJECT_BINARY_DIR}/proto/schema_comments.h
    COMMAND ${PROTOC} -I${CMAKE_CURRENT_SOURCE_DIR} --include_source_info
            --descriptor_set_out=${PROJECT_BINARY_DIR}/proto/comments.desc ${files}
    COMMAND ${CMAKE_COMMAND} -DNAME=comments -DOUT=${PROJECT_BINARY_DIR}/proto
            -P ${PROJECT_SOURCE_DIR}/cmake/embed_schema.cmake
    DEPENDS ${files} ${PROJECT_SOURCE_DIR}/cmake/embed_schema.cmake VERBATIM)
target_sources(proto PRIVATE ${PROJECT_BINARY_DIR}/proto/schema_comments.c)
# The observer needs descriptor.proto to decode the schemas that nodes send.
get_filename_component(protoc_bin ${PROTOC} DIRECTORY)
find_path(PROTOBUF_INCLUDE google/protobuf/descriptor.proto HINTS ${protoc_bin}/../include REQUIRED)
add_custom_command(
    OUTPUT ${PROJECT_BINARY_DIR}/proto/google/protobuf/descriptor.pb-c.c
           ${PROJECT_BINARY_DIR}/proto/google/protobuf/descriptor.pb-c.h
    COMMAND ${PROTOC_C} -I${PROTOBUF_INCLUDE} --c_out=${PROJECT_BINARY_DIR}/proto
            ${PROTOBUF_INCLUDE}/google/protobuf/descriptor.proto
    VERBATIM)
target_sources(proto PRIVATE ${PROJECT_BINARY_DIR}/proto/google/protobuf/descriptor.pb-c.c)
target_include_directories(proto PUBLIC ${PROJECT_BINARY_DIR}/proto ${PROJECT_SOURCE_DIR}/node)
target_link_libraries(proto PUBLIC PkgConfig::PROTOBUF_C)
