#include "sim/world/modules.h"

#include "base/errors.h"
#include "core/listing.h"
#include "core/registry.h"
#include "ml/distilbert/engine/weights.h"
#include "ml/modules.h"
#include "sim/world/files.h"

#include <stdio.h>

const struct core_ops *sim_find(const char *name)
{
    const struct core_ops *ops = registry_find(name);
    return ops ? ops : module_find(name);
}

void sim_unknown(const char *name, char *why, size_t why_size)
{
    const struct core_ops *ops;
    struct buf names = {0};
    for (uint32_t i = 0; (ops = registry_at(i)); i++)
        buf_printf(&names, " %s", ops->name);
    for (uint32_t i = 0; (ops = module_at(i)); i++)
        buf_printf(&names, " %s", ops->name);
    (void)snprintf(why, why_size, "there is no protocol called %.60s; the protocols are%.*s", name,
                   (int)names.len, (const char *)names.base);
    buf_free(&names);
}

bool sim_module(const char *name)
{
    return module_find(name) != NULL;
}

static size_t count(const struct cluster_group *groups, size_t n, bool modules)
{
    size_t found = 0;
    for (size_t g = 0; g < n; g++)
        for (size_t i = 0; i < groups[g].n_instances; i++)
            found += sim_module(groups[g].instances[i].protocol) == modules;
    return found;
}

bool sim_has_modules(const struct cluster_group *groups, size_t n)
{
    return count(groups, n, true) > 0;
}

bool sim_unmixed(const struct cluster_group *groups, size_t n, char *why, size_t why_size)
{
    if (count(groups, n, true) == 0 || count(groups, n, false) == 0)
        return true;
    (void)snprintf(why, why_size,
                   "a cluster cannot mix AI modules, which run inside the observer, with protocols "
                   "that run as nodes");
    return false;
}

static bool module_lacks_data(const struct core_ops *ops, char *why, size_t why_size)
{
    const struct core_file *files[FILES_MAX] = {0};
    const char *missing = NULL;
    struct weights weights;
    for (size_t i = 0; ops && ops->files && ops->files[i]; i++) {
        files[i] = sim_file(ops->files[i]);
        missing = files[i] ? missing : ops->files[i];
    }
    if (ops && ops->files == weight_files) {
        const char *problem = weights_open(&weights, files);
        (void)snprintf(why, why_size, "it needs DistilBERT, but %s", problem ? problem : "");
        return problem != NULL;
    }
    if (missing)
        (void)snprintf(why, why_size, "it needs the data file %s, which is not installed here",
                       missing);
    return missing != NULL;
}

bool sim_lacks_data(const struct cluster_group *groups, size_t n, char *why, size_t why_size)
{
    for (size_t g = 0; g < n; g++)
        for (size_t i = 0; i < groups[g].n_instances; i++)
            if (module_lacks_data(module_find(groups[g].instances[i].protocol), why, why_size))
                return true;
    return false;
}

void sim_modules_print(void)
{
    const struct core_ops *ops;
    for (uint32_t i = 0; (ops = module_at(i)); i++) {
        (void)fputs("  ", stdout);
        listing_line(stdout, ops);
    }
}

int sim_module_refuses(const Orrery__Command *command, char *why, size_t why_size)
{
    const char *what;
    switch (command->verb_case) {
    case ORRERY__COMMAND__VERB_KILL:
    case ORRERY__COMMAND__VERB_POWER:
    case ORRERY__COMMAND__VERB_DISK:
        what = "this module runs inside the observer and has no process or disk: use 'restart' to "
               "start it over";
        break;
    case ORRERY__COMMAND__VERB_CUT:
    case ORRERY__COMMAND__VERB_LINK:
    case ORRERY__COMMAND__VERB_HOLD:
    case ORRERY__COMMAND__VERB_DELIVER:
        what = "a module sends no messages: use 'pace 0' to pause it and 'do n1 VERB' to step it "
               "by hand";
        break;
    default:
        return 0;
    }
    (void)snprintf(why, why_size, "%s", what);
    return ERROR_UNSUPPORTED;
}

bool sim_needs_program(const char *name, char *why, size_t why_size)
{
    const struct core_ops *ops = registry_find(name);
    if (ops && ops->routed)
        (void)snprintf(why, why_size, "%s", REGISTRY_NEEDS_PROGRAM);
    return ops && ops->routed;
}
