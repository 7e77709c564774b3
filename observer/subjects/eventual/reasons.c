/* The rules that `orrery why` uses for eventual consistency. See timeline/why/reason.h. */
#include "subjects/eventual/eventual.h"

#include <stddef.h>

const struct reason eventual_reasons[] = {
    /* Link a write to any fault that was blocking messages. The fault did not cause the write, but
     * it explains why the replicas diverge. */
    {.of = "eventual.Changed",
     .awaited = "",
     .mark = "write",
     .say = "{node} accepted a write without contacting any other replica"},
    {.of = "eventual.Confirmed",
     .because = "eventual.Changed node=$node",
     .mark = "acknowledged",
     .say = "{node} acknowledged the write as soon as it was on its own disk"},
    {.of = "eventual.Told",
     .because = "eventual.Merged node=$node | eventual.Changed node=$node",
     .mark = "read",
     .say = "{node} replied with the value it held at that moment"},

    {.of = "eventual.Merged now.kind=LATEST",
     .because = "eventual.Changed node=$from",
     .mark = "latest",
     .say =
         "{node} merged the state of {from as node} and kept the value with the latest timestamp",
     .detail = "each timestamp came from the writer's own clock"},
    {.of = "eventual.Merged now.kind=SET",
     .because = "eventual.Changed node=$from",
     .mark = "merged",
     .say = "{node} merged the state of {from as node}",
     .detail = "a remove deletes only the adds that it has observed"},
    {.of = "eventual.Merged",
     .because = "eventual.Changed node=$from",
     .mark = "merged",
     .say = "{node} merged the state of {from as node}",
     .detail = "it added what it was missing and kept what it already had"},
    {.of = "eventual.Dealt",
     .because = "eventual.Merged node=$node",
     .mark = "reordered",
     .say = "{node} merged the same updates again in {orders} different orders"},
    {.of = NULL},
};
