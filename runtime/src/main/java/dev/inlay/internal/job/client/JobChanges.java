package dev.inlay.internal.job.client;

import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.time.TimeSource;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Changes of jobs that an outbox stores with a transaction, and applies after its commit. They have the form of events, all with the
 * same key, so an outbox keeps them in order. Thread-safe.
 */
public interface JobChanges {

    /** In the place of the name of a broker. A release that does not know it finds no such component, and keeps the events. */
    String DESTINATION = "inlay:jobs";

    /** The same for background tasks. Only the events of tasks that may replace each other share a key. */
    String TASKS = "inlay:tasks";

    /** A client that offers each change to an outbox. It does not leave the caller's thread before it does so. */
    JobClient client(JobOutbox outbox);

    /** The same for named jobs. Tasks go to the caller's transaction, or else to the turn of the calling actor. */
    JobClient client(JobOutbox outbox, TaskSink.Source transactions);

    /** No transaction reaches it unless the scheduler is that of a cluster on PostgreSQL or MySQL. */
    TaskTable taskTable();

    /** See {@link TaskTable#checkRights}. */
    Mono<Void> checkRights(TaskTable.Caller caller);

    /** The clock from which delays count. */
    TimeSource time();

    /** Makes a change. One that the scheduler finds invalid is logged and skipped, because it would block all later ones for good. */
    Mono<Void> apply(PublishRequest change);

    /** Sends what an outbox has stored: changes of jobs to the scheduler, and events to the function. */
    default Function<PublishRequest, Mono<Void>> orElse(Function<PublishRequest, Mono<Void>> broker) {
        return stored -> stored.pubsub().equals(DESTINATION) || stored.pubsub().equals(TASKS)
                ? apply(stored)
                : broker.apply(stored);
    }
}
