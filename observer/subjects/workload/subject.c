#include "subjects/workload/workload.h"

static const char *const guests[] = {"external", "service", NULL};

const struct subject subject_workload = {
    .name = "workload",
    .guests = guests,
    .checker = &workload_checker,
    .role = "clients",
    .no_detector = true,
};
