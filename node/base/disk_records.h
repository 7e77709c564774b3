/* The types of the records in the log behind a user's disk service. A replacement is one record, so
 * a power failure keeps all of it or none of it. */
#ifndef ORRERY_BASE_DISK_RECORDS_H
#define ORRERY_BASE_DISK_RECORDS_H

enum { DISK_RECORD_APPEND = 1, DISK_RECORD_REPLACE = 2 };

#endif
