package dev.inlay.spring.internal.job;

import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.spring.internal.transaction.SqlDatabase;

/** A database of the application, in whose transactions tasks are enqueued. */
interface TaskDatabase extends TaskTable.Caller {

    SqlDatabase database();
}
