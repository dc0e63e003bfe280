package dev.inlay.spring.internal.job;

import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.outbox.Outbox;
import dev.inlay.spring.internal.outbox.OutboxRelay;
import dev.inlay.spring.internal.transaction.CallerConnection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores the background tasks of a transaction that does not reach the table of jobs. Thread-safe.
 *
 * @param outbox null if it is disabled
 * @param isIsolated whether tasks wait in memory instead, as in a test
 */
record TaskOutbox(@Nullable Outbox outbox, boolean isIsolated, JobChanges changes) {

    private static final Logger LOG = LoggerFactory.getLogger(TaskOutbox.class);

    static IllegalStateException refusal(String cause, String cure) {
        return CallerErrors.cannotJoinTransaction("a background task", cause, cure, "JobClient.immediately()");
    }

    /** Returns what must run after the commit. */
    Mono<Runnable> insert(TaskDatabase caller, List<PublishRequest> tasks) {
        if (isIsolated) {
            return Mono.just(() -> Flux.fromIterable(tasks)
                    .flatMap(changes::apply)
                    .subscribe(null, error -> LOG.warn("A task was not enqueued: {}", ErrorMessages.of(error))));
        }
        return enabled().flatMap(present -> present.relayOf(caller.database()).storeAll(tasks));
    }

    /** The relay for a given connection. */
    Mono<OutboxRelay> relayOf(CallerConnection given) {
        return enabled().flatMap(present -> present.relayOf(given));
    }

    private Mono<Outbox> enabled() {
        return Mono.justOrEmpty(outbox)
                .switchIfEmpty(Mono.error(() -> refusal(
                        "the jobs are not in its database, and the outbox is disabled",
                        "set inlay.outbox.enabled=true")));
    }
}
