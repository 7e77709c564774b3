/* The parts of `orrery model`, which installs and runs the pretrained DistilBERT model. A function
 * that returns an int returns an exit code, and has printed a message unless that is EXIT_DONE. */
#ifndef ORRERY_CLI_MODEL_H
#define ORRERY_CLI_MODEL_H

#include "base/bytes.h"
#include "ml/distilbert/engine/weights.h"

/* A file of the pinned revision on Hugging Face. */
struct hub_file {
    const char *name;
    size_t size;
    const char *sha256;
};

/* These two map a file into memory and verify it. A download goes to an unnamed file in `scratch`,
 * so an interruption leaves nothing behind. With `json`, progress is printed as lines of JSON. */
int hub_download(const struct hub_file *file, const char *scratch, bool json, struct bytes *into);
int hub_read_copy(const struct hub_file *file, const char *folder, struct bytes *into);

extern const struct character_range model_characters[CHARACTER_RANGES];
/* Converts the verified model.safetensors and vocab.txt into zeroed structs. */
void model_pack(struct bytes safetensors, struct bytes vocabulary, struct token_table *tokens,
                struct lower_weights *lower, struct upper_weights *upper);

/* Downloads the model, unless `from` names a folder that has it. */
int model_install(const char *from, bool json);
/* Returns NULL, or an error message if the model is missing or damaged. */
const char *model_open(struct weights *weights);

#endif
