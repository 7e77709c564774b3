/* Checks a figure against what the page can draw, so that a figure that passes its check also works
 * there. The build takes the lists from observer/ui. */
#ifndef ORRERY_LAB_GUIDE_PAGE_PARTS_H
#define ORRERY_LAB_GUIDE_PAGE_PARTS_H

#include "lab/guide/figure_file.h"

/* Adds an error to the file for a missing drawing, or for a part in `show` that its stage lacks. */
void figure_check_page_parts(struct figure_file *f);

#endif
