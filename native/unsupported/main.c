/* On a processor that the launcher does not support, this program takes its place and gives the
 * reason in the step protocol. */
#include <stdio.h>

int main(void)
{
    (void)puts("{\"unsupported\":\"native programs can be simulated only on x86-64 processors\"}");
    return 2;
}
