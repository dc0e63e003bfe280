package dev.inlay.internal.job.model;

import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.SqlProduct;
import java.util.List;
import reactor.core.publisher.Mono;

/** The table of a scheduler, into which the transactions of the application insert their tasks if it is in their database. */
public interface TaskTable {

    /** A database of the application, as the transaction of the subscriber sees it. */
    interface Caller {

        Sql statements();

        /** Identifies the physical connection without a round trip. Empty unless it leads to such a database. */
        Mono<Object> connectionTo(SqlProduct product);

        /** Waits for work outside of the transaction, and continues where the transaction can be used. */
        <T> Mono<T> await(Mono<T> work);

        /** Whether the transaction has asked for the level serializable. False if that is only the default of its connection. */
        default boolean isSerializable() {
            return false;
        }
    }

    /** Returns what must run after the commit, and does not block. Empty if the transaction does not reach the table. */
    Mono<Runnable> insert(Caller caller, List<JobSpec> tasks);

    /** Fails with a {@link MissingRightsException} if the caller is in the database of the table, but may not complete a job there. */
    default Mono<Void> checkRights(Caller caller) {
        return Mono.empty();
    }

    /** The same table with another {@link #insert}. */
    default TaskTable inserting(TaskTable inserts) {
        return new TaskTable() {
            @Override
            public Mono<Runnable> insert(Caller caller, List<JobSpec> tasks) {
                return inserts.insert(caller, tasks);
            }

            @Override
            public Mono<Void> checkRights(Caller caller) {
                return TaskTable.this.checkRights(caller);
            }
        };
    }

    /** The user of the application's transactions may not record the results of jobs. */
    final class MissingRightsException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        public MissingRightsException(String table) {
            super(
                    "a @Durable @Transactional method completes its job in its own transaction, but the user of that transaction may not change the table "
                            + table + " (cure: GRANT SELECT, UPDATE, DELETE ON " + table
                            + " TO that user, who also needs the right to use its schema)");
        }
    }
}
