/* Serves the web page that shows an `orrery try` test while it runs on real processes. */
#ifndef ORRERY_CLI_TRY_PAGE_H
#define ORRERY_CLI_TRY_PAGE_H

#include "runs/runs.h"

struct try_page {
    struct uv_loop_s *loop;
    struct runs *runs;
    struct web *web;
    struct timer *linger;
    int32_t wait_ms; /* After the run has ended, how much longer to wait for a browser. */
    char url[400];
    bool closing;
    void (*closed)(void *ctx);
    void *ctx;
};

/* Serves the page and starts the run that `session` describes. Set page->closed before the call.
 * Returns false and sets `why` on failure. Close and free the page even after a failure. */
bool try_page_open(struct try_page *page, struct uv_loop_s *loop, uint64_t port,
                   const struct session_options *session, char *why, size_t why_size);
/* Call this when the run ends. The page is served until the last browser disconnects. With
 * `expects_visit`, it also waits for a user who has had no time to open the URL. */
void try_page_close_when_unused(struct try_page *page, bool expects_visit);
void try_page_close(struct try_page *page); /* Stops serving the page and ends the run. */
void try_page_free(struct try_page *page);  /* Call this after the event loop has returned. */

#endif
