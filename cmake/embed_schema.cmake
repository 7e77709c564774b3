file(READ ${OUT}/${NAME}.desc hex HEX)
# Compilers read a string literal many times faster than a list of numbers.
string(REGEX REPLACE ".." "\\\\x\\0" bytes "${hex}")
file(WRITE ${OUT}/schema_${NAME}.h
"#ifndef ORRERY_SCHEMA_${NAME}_H
#define ORRERY_SCHEMA_${NAME}_H
#include \"base/bytes.h\"
struct bytes schema_${NAME}(void); /* The FileDescriptorSet of ${NAME}.proto and its imports. */
#endif
")
file(WRITE ${OUT}/schema_${NAME}.c
"#include \"schema_${NAME}.h\"
static const uint8_t set_${NAME}[] = \"${bytes}\";
struct bytes schema_${NAME}(void)
{
    return bytes_of(set_${NAME}, sizeof set_${NAME} - 1);
}
")
