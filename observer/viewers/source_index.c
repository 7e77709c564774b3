#include "viewers/source_index.h"

#include "base/must.h"
#include "cluster/installed.h"
#include "core/pattern.h"
#include "registry/subject.h"
#include "storage/files.h"
#include "timeline/pattern/pattern.h"
#include "timeline/schema/clean.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { INDEX_BYTES_MAX = 16 << 20, SITE_BYTES_MAX = 64 << 10 };
static const uint64_t first_site_blob = UINT64_C(1) << 32;

Orrery__SourceIndex *source_index_read(const char *protocol)
{
    char folder[PATH_MAX], path[PATH_MAX + 100], why[200];
    struct buf packed = {0};
    Orrery__SourceIndex *index = NULL;
    /* Accept only known protocol names in the path, because the name may come from an untrusted
     * recording. */
    if (!subject_find(protocol))
        return NULL;
    installed_folder("data", folder, sizeof folder);
    (void)snprintf(path, sizeof path, "%s/%.80s.source", folder, protocol);
    if (file_read(path, INDEX_BYTES_MAX, &packed, why, sizeof why))
        index = orrery__source_index__unpack(NULL, packed.len, packed.base);
    buf_free(&packed);
    return index;
}

/* Compiles the pattern against only this event's protocol and type, because two protocols on one
 * node may use the same type name. */
static bool compile_for_event(struct timeline *t, const struct entry *e, const char *pattern,
                              struct buf *packed)
{
    const Orrery__Start *start = timeline_start_of(t, e->node, e->boot);
    Orrery__Start narrowed = *start;
    char why[200], hidden[] = "";
    while ((*narrowed.instances)->number != e->head.instance)
        narrowed.instances++;
    narrowed.n_instances = 1;
    narrowed.types = must_alloc(start->n_types + 1, sizeof(char *));
    for (size_t i = 0; i < start->n_types; i++)
        narrowed.types[i] = i + 1 == e->head.kind ? start->types[i] : hidden;
    bool compiled =
        pattern_compile(pattern, timeline_schema(t), &narrowed, packed, why, sizeof why);
    free(narrowed.types);
    return compiled;
}

/* Returns whether the event matches the pattern. A pattern does not match if it names a field that
 * an older recording lacks. */
static bool matches_pattern(struct timeline *t, const struct entry *e, const char *pattern)
{
    struct buf packed = {0};
    Orrery__Pattern *compiled = NULL;
    if (!*pattern)
        return true;
    if (compile_for_event(t, e, pattern, &packed))
        compiled = orrery__pattern__unpack(NULL, packed.len, packed.base);
    bool matches = compiled && pattern_match(compiled, e->event);
    orrery__pattern__free_unpacked(compiled, NULL);
    buf_free(&packed);
    return matches;
}

/* Adds a source location to the result and resolves its function indexes. Skips it if an index is
 * invalid. */
static void add_source_location(struct source_lookup *lookup, Orrery__SourceSite *site)
{
    for (size_t i = 0; i < site->n_frames; i++)
        if (site->frames[i]->function_index >= lookup->index->n_functions)
            return;
    for (size_t i = 0; i < site->n_frames; i++)
        site->frames[i]->function = lookup->index->functions[site->frames[i]->function_index];
    if (site->n_frames > 0)
        lookup->source.sites[lookup->source.n_sites++] = site;
}

static bool comes_from_runtime(const struct entry *e)
{
    return e->head.body == ORRERY__EVENT__BODY_DROP || e->head.body == ORRERY__EVENT__BODY_HELD ||
           e->head.body == ORRERY__EVENT__BODY_HALT || e->head.body == ORRERY__EVENT__BODY_STOP ||
           e->head.body == ORRERY__EVENT__BODY_TORN;
}

void source_save_program_site(struct timeline *t, uint64_t event, const Orrery__SourceSite *site)
{
    struct buf packed = {0};
    orrery__source_site__pack(site,
                              buf_extend(&packed, orrery__source_site__get_packed_size(site)));
    (void)timeline_put_blob(t, first_site_blob + event, site->base.descriptor->name,
                            buf_bytes(&packed));
    buf_free(&packed);
}

static bool find_program_site(struct source_lookup *lookup, struct timeline *t, uint64_t event)
{
    struct buf type = {0}, body = {0};
    if (timeline_blob(t, first_site_blob + event, &type, &body) == 0 && body.len < SITE_BYTES_MAX)
        lookup->saved = orrery__source_site__unpack(NULL, body.len, body.base);
    buf_free(&type);
    buf_free(&body);
    bool valid = lookup->saved && lookup->saved->n_frames > 0;
    for (size_t i = 0; valid && i < lookup->saved->n_frames; i++)
        valid = lookup->saved->frames[i]->function != NULL;
    if (!valid)
        return false;
    clean_message(&lookup->saved->base);
    lookup->source.sites = must_alloc(1, sizeof(Orrery__SourceSite *));
    lookup->source.sites[lookup->source.n_sites++] = lookup->saved;
    return true;
}

/* Finds the source locations that match the event, and returns the note to show with them. */
static const char *find_source_locations(struct source_lookup *lookup, struct timeline *t,
                                         const struct entry *e)
{
    if (find_program_site(lookup, t, e->ordinal))
        return "This is the code behind the event, as your program was at the time of the test.";
    if (e->node == 0)
        return "This event comes from a command or from the observer, so no protocol code "
               "produced it.";
    const Orrery__Instance *instance = timeline_instance(t, e);
    if (!instance || comes_from_runtime(e))
        return "This event comes from the node's runtime, so no protocol code produced it.";
    if (strcmp(instance->protocol, "external") == 0)
        return "This node runs your own program. To find the code behind this event in a simulated "
               "run, use 'orrery debug'.";
    const Orrery__SourceIndex *index = lookup->index = source_index_read(instance->protocol);
    if (!index)
        return "The source code of this protocol could not be loaded.";
    Orrery__Source *source = &lookup->source;
    source->sites = must_alloc(index->n_sites + 1, sizeof(Orrery__SourceSite *));
    for (size_t i = 0; i < index->n_sites; i++)
        if (!index->sites[i]->general && matches_pattern(t, e, index->sites[i]->pattern))
            add_source_location(lookup, index->sites[i]);
    if (source->n_sites > 1)
        return "Several places in this version of Orrery match the event, which does not record "
               "which of them ran.";
    if (source->n_sites == 1)
        return "This is the code behind the event in this version of Orrery.";
    for (size_t i = 0; i < index->n_sites && source->n_sites == 0; i++)
        if (index->sites[i]->general && matches_pattern(t, e, index->sites[i]->pattern))
            add_source_location(lookup, index->sites[i]);
    return "In this version of Orrery, the work on this event starts in the following function.";
}

static bool mentions_edition(const Orrery__SourceFunction *f)
{
    for (size_t i = 0; f && i < f->n_lines; i++)
        for (size_t k = 0; k < f->lines[i]->n_tokens; k++)
            if (strstr(f->lines[i]->tokens[k]->text, "edition"))
                return true;
    return false;
}

static bool shows_edition_guard(const struct source_lookup *lookup)
{
    for (size_t i = 0; lookup->index && i < lookup->source.n_sites; i++)
        for (size_t k = 0; k < lookup->source.sites[i]->n_frames; k++)
            if (mentions_edition(lookup->source.sites[i]->frames[k]->function))
                return true;
    return false;
}

void source_lookup_event(struct source_lookup *lookup, struct timeline *t, const struct entry *e)
{
    *lookup = (struct source_lookup){.source = ORRERY__SOURCE__INIT};
    struct buf note = {0};
    buf_printf(&note, "%s", find_source_locations(lookup, t, e));
    if (shows_edition_guard(lookup))
        buf_printf(&note, " A branch for an older edition keeps a fixed bug so that old recordings "
                          "still replay, and new runs never take it.");
    buf_append(&note, bytes_of("", 1));
    lookup->source.note = (char *)note.base;
}

void source_lookup_free(struct source_lookup *lookup)
{
    for (size_t i = 0; lookup->index && i < lookup->source.n_sites; i++)
        for (size_t k = 0; k < lookup->source.sites[i]->n_frames; k++)
            lookup->source.sites[i]->frames[k]->function = NULL;
    free(lookup->source.sites);
    free(lookup->source.note);
    orrery__source_site__free_unpacked(lookup->saved, NULL);
    orrery__source_index__free_unpacked(lookup->index, NULL);
}
