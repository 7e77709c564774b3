#include "ml/distilbert/engine/withheld.h"

#include <stddef.h>

static const uint16_t withheld[] = {
#include "withheld.inc"
};

bool token_is_withheld(uint32_t id)
{
    for (size_t i = 0; i < sizeof withheld / sizeof *withheld; i++)
        if (withheld[i] == id)
            return true;
    return false;
}
