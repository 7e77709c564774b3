#include "lab/catalog/challenges.h"

#include "lab/catalog/chapter.h"
#include "lab/catalog/checklist.h"
#include "lab/file/message.h"
#include "lab/file/saved_text.h"
#include "lab/guide/markdown.h"
#include "storage/files.h"

#include <stdio.h>
#include <string.h>

/* Returns NULL if the file has errors or lacks the key. Most figures have no challenges, and the
 * catalog has no time to parse them all. */
static void *read_if_it_has(const char *key, const char *path,
                            const ProtobufCMessageDescriptor *type)
{
    struct buf saved = {0}, text = {0};
    struct lab_file file = {0};
    char why[400];
    if (file_read(path, LAB_FILE_MAX, &saved, why, sizeof why))
        saved_text_normalize(buf_bytes(&saved), &text);
    buf_append(&text, bytes_of("", 1));
    void *message = strstr((const char *)text.base, key)
                        ? lab_read_as(&file, path, buf_bytes(&saved), type)
                        : NULL;
    if (message && file.n_faults) {
        protobuf_c_message_free_unpacked(message, NULL);
        message = NULL;
    }
    lab_file_free(&file);
    buf_free(&saved);
    buf_free(&text);
    return message;
}

static void add_figure(Orrery__Checklist *list, const char *lab_path, const char *lab,
                       const char *figure)
{
    char path[LAB_PATH_MAX], name[ITEM_ID_MAX];
    lab_part_path(lab_path, "figures", figure, path);
    Orrery__FigureFile *file = read_if_it_has("challenges", path, &orrery__figure_file__descriptor);
    for (size_t i = 0; file && file->editable && i < file->editable->n_challenges; i++) {
        const Edit__Challenge *challenge = file->editable->challenges[i];
        Orrery__ChecklistItem item = ORRERY__CHECKLIST_ITEM__INIT;
        (void)snprintf(name, sizeof name, "%s/%s/%s", lab, figure, challenge->name);
        item.kind = ITEM_KIND(CHALLENGE);
        item.name = name;
        item.title = challenge->say;
        if (lab_name_ok(challenge->name))
            MESSAGE_APPEND(list, items, message_copy(&item.base));
    }
    orrery__figure_file__free_unpacked(file, NULL);
}

Orrery__Checklist *challenges_list(const char *path, const char *lab)
{
    char summary[LAB_PATH_MAX], why[LAB_PATH_MAX + 200];
    /* The browser version has a summary, so that it need not download the figures. */
    lab_part_path(path, "summaries/figures", "challenges", summary);
    Orrery__Checklist *list = read_if_it_has("items", summary, &orrery__checklist__descriptor);
    for (size_t i = 0; list && i < list->n_items; i++)
        list->items[i]->kind = ITEM_KIND(CHALLENGE);
    if (list)
        return list;
    Orrery__Lab *text = message_copy(&((Orrery__Lab)ORRERY__LAB__INIT).base);
    Orrery__Guide *guide = message_copy(&((Orrery__Guide)ORRERY__GUIDE__INIT).base);
    if (lab_load_guide(path, text, why, sizeof why))
        markdown_split(text->guide, guide, NULL);
    for (size_t i = 0; i < guide->n_blocks; i++) {
        const char *figure = guide->blocks[i]->figure;
        if (*figure && !list)
            list = message_copy(&((Orrery__Checklist)ORRERY__CHECKLIST__INIT).base);
        if (lab_name_ok(figure))
            add_figure(list, path, lab, figure);
    }
    orrery__guide__free_unpacked(guide, NULL);
    orrery__lab__free_unpacked(text, NULL);
    return list;
}
