/* Collects the two diagnoses that MIT's labgob prints. They fail no test of the course, so they
 * stay warnings. One harmless value must not hide another, so each warning lists several. */
#include "subjects/workload/check_mit.h"

#include "base/lines.h"

enum { SUMMARY_BYTES_MAX = 200 };

void mit_warn_about_gob(struct run *r, const struct json *body, uint64_t event)
{
    const bool is_lowercase = json_is(json_get(body, "lowercase"), JSON_TRUE);
    const enum property_id id = is_lowercase ? PROPERTY_GOB_FIELDS : PROPERTY_GOB_DEFAULTS;
    const struct phrase value = phrase_text(bytes_str(mit_read_text(r, body, "value")));
    struct property *p = &r->properties[id];
    if (p->used) {
        if (p->summary.len < SUMMARY_BYTES_MAX &&
            !line_contains(buf_bytes(&p->summary), value.text))
            buf_printf(&p->summary, ", %s", value.text);
        return;
    }
    if (is_lowercase) {
        (void)property_warn(r, id, "gob drops lowercase fields: %s", value.text);
        property_explain(p, "A field reaches another server or the persister only if its name "
                            "begins with a capital letter.");
    } else {
        (void)property_warn(r, id, "gob decodes into non-default values: %s", value.text);
        property_explain(p, "Gob omits a field that is zero, so the receiver keeps its old value. "
                            "Use a new reply for each RPC, and decode into new variables.");
    }
    property_cite_event(p, event);
}
