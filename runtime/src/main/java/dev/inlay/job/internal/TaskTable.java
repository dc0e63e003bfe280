package dev.inlay.job.internal;

import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.scheduler.Job;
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
    }

    /** Returns what must run after the commit, and does not block. Empty if the transaction does not reach the table. */
    Mono<Runnable> insert(Caller caller, List<Job> tasks);
}
