package dev.inlay.internal.job.client;

import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.PublishRequest;
import java.sql.Connection;
import java.util.List;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** The transaction of a caller, which keeps background tasks until its commit. */
public interface TaskSink {

    /** Finds the transactions of callers. */
    interface Source {

        /** Empty if the subscriber is in no transaction. Stays on its thread. */
        Mono<TaskSink> current();

        /** See {@link JobClient#withConnection}. */
        default JobClient clientWith(Connection connection) {
            throw CallerErrors.cannotJoinConnection();
        }
    }

    /** @param events the same tasks in the form for an outbox */
    Mono<Void> add(List<JobSpec> tasks, Supplier<List<PublishRequest>> events);

    /** Waits for a read outside of the transaction, and continues where the transaction can be used. */
    <T> Mono<T> await(Mono<T> read);

    /** Whether {@link #add} completes on the thread of its subscriber. */
    default boolean staysOnThread() {
        return true;
    }
}
