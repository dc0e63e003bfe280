package dev.inlay.internal.cluster;

import dev.inlay.internal.cluster.ClusterSettings.Calls;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Makes sure of the mailbox table before a member joins. */
final class MailboxSetup {

    /** The result applies until the next start, so a broken connection must not decide it. A missing right delays the start by all retries. */
    private static final int RETRIES = 3;

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);

    private MailboxSetup() {}

    /**
     * Returns how this member can make its calls. A member that has chosen the network needs no table: it uses the mailbox only with members
     * that have made sure of one.
     */
    static Mono<Calls> possibleCalls(Calls chosen, Mono<Void> createTable, TimeSource time) {
        if (chosen == Calls.NETWORK) {
            return Mono.just(chosen);
        }
        return createTable
                .retryWhen(Retry.backoff(RETRIES, FIRST_BACKOFF)
                        .scheduler(time.scheduler())
                        .onRetryExhaustedThrow((retry, last) -> last.failure()))
                .thenReturn(chosen)
                .onErrorResume(error -> chosen == Calls.AUTO, error -> {
                    LoggerFactory.getLogger(Cluster.class)
                            .warn(
                                    "Instances that cannot connect to each other cannot use the database instead, because the mailbox table is"
                                            + " missing (cure: run Inlay's migration, or set inlay.cluster.calls=network): {}",
                                    ErrorMessages.of(error));
                    return Mono.just(Calls.NETWORK);
                });
    }
}
