/* The parts of `orrery model`, which installs and runs the pretrained DistilBERT model. A function
 * that returns an int returns an exit code, and has printed a message unless that is EXIT_DONE. */
#ifndef ORRERY_CLI_MODEL_H
#define ORRERY_CLI_MODEL_H

#include "base/bytes.h"
#include "ml/distilbert/engine/weights.h"

#include <limits.h>

enum { MEGABYTE = 1000000, REPORT_EVERY_MS = 100 };

/* A file whose contents are pinned. */
struct hub_file {
    const char *name;
    size_t size;
    const char *sha256;
};

/* An interrupted download leaves its file at `path`, so that the next one can resume. */
struct download {
    const struct hub_file *file;
    char url[PATH_MAX], path[PATH_MAX + NAME_MAX];
    bool json; /* Progress is also printed as lines of JSON. */
    size_t reported_mb;
};

size_t download_received(const struct download *d); /* In bytes, including earlier runs. */
void download_report(struct download *d);
int download_run(struct download *d); /* The caller verifies the size and the contents. */

struct download hub_plan_download(const struct hub_file *file, const char *folder, bool json);
/* These three verify a file and map it into memory. */
int hub_download(struct download *d, struct bytes *into);
int hub_read_copy(const struct hub_file *file, const char *folder, struct bytes *into);
bool hub_read_cached(const struct hub_file *file, struct bytes *into);

extern const struct character_range model_characters[CHARACTER_RANGES];
/* Converts the verified model.safetensors and vocab.txt into zeroed structs. */
void model_pack(struct bytes safetensors, struct bytes vocabulary, struct token_table *tokens,
                struct lower_weights *lower, struct upper_weights *upper);

/* Downloads the model, unless `from` names a folder that has it or it is in the Hugging Face cache.
 */
int model_install(const char *from, bool json);
/* Returns NULL, or an error message if the model is missing or damaged. */
const char *model_open(struct weights *weights);

#endif
