package dev.inlay.internal.workflow;

import dev.inlay.internal.actor.Repetitions;
import dev.inlay.internal.concurrent.LazyRetry;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Retries and polls the calls of workflow clients, until the engine closes. Thread-safe. */
record ClientRetries(Messenger messenger, StatusWatchers watchers, TimeSource time) {

    /** The host of a workflow reports each commit. A poll finds what it has missed, and works without a host. */
    private static final Backoff POLL = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(16), 2);

    private static final Duration CLOSE_DELAY = Duration.ofMillis(500);

    /** Enough for placement to learn of a worker that has just connected, and short enough for a misspelt app id. */
    private static final Duration REMOTE_HOST_WAIT = Duration.ofSeconds(3);

    <T> Mono<T> patiently(Mono<T> call) {
        return retried(
                call, Workflows.MAX_WAIT, "no instance of the application has a workflow worker (cure: start one): ");
    }

    /** The same for a call of another application. */
    <T> Mono<T> patiently(String appId, Mono<T> call) {
        return retried(
                call,
                REMOTE_HOST_WAIT,
                "no workflow worker is connected for app '" + appId
                        + "' (cure: check the app id, and start a worker there): ");
    }

    private <T> Mono<T> retried(Mono<T> call, Duration hostWait, String withoutHost) {
        return Mono.defer(() -> {
            long start = time.nanoTime();
            Mono<T> retried = LazyRetry.of(
                    call,
                    messenger.untilAnswered(error ->
                            time.since(start).compareTo(Messenger.hasNoHost(error) ? hostWait : Workflows.MAX_WAIT)
                                    < 0));
            return Mono.firstWithSignal(retried, failureAfterClose())
                    .onErrorMap(Messenger::hasNoHost, error -> Refusal.RETRY.exception(withoutHost, error));
        });
    }

    /** For a purge that is retried: the reply to an earlier attempt may have been lost. */
    static <T> Mono<T> purgedOnce(Mono<T> purge) {
        AtomicInteger failures = new AtomicInteger();
        return purge.doOnError(error -> failures.addAndGet(Messenger.hasNoHost(error) ? 0 : 1))
                .onErrorComplete(error -> failures.get() > 1 && Refusal.of(error) == Refusal.NOT_FOUND);
    }

    /**
     * See {@link WorkflowOperations#awaitUnlessPurged}.
     *
     * @param watch turns a poll into all later statuses
     */
    static Mono<WorkflowMetadata> firstUnlessPurged(
            Mono<WorkflowMetadata> status,
            Function<Mono<WorkflowMetadata>, Flux<WorkflowMetadata>> watch,
            Predicate<WorkflowMetadata> condition) {
        WorkflowMetadata purged = WorkflowMetadata.getDefaultInstance();
        return watch.apply(status.defaultIfEmpty(purged))
                .filter(each -> each.equals(purged) || condition.test(each))
                .next()
                .filter(each -> !each.equals(purged));
    }

    Flux<WorkflowMetadata> polled(Mono<WorkflowMetadata> poll) {
        return poll.onErrorComplete(Messenger::isTransient).repeatWhen(Repetitions.after(POLL, time));
    }

    /** The API would wait for a call until the process is ended by force. One that another instance answers promptly still succeeds. */
    <T> Mono<T> failureAfterClose() {
        return watchers.closed()
                .then(Mono.delay(CLOSE_DELAY, time.scheduler()))
                .then(Mono.error(() -> Refusal.RETRY.exception("the runtime is stopping: ", null)));
    }
}
