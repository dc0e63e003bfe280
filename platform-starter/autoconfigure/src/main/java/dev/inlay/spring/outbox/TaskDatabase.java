package dev.inlay.spring.outbox;

import dev.inlay.job.internal.TaskTable;

/** A database of the application, in whose transactions tasks are enqueued. */
interface TaskDatabase extends TaskTable.Caller {

    SqlDatabase database();
}
