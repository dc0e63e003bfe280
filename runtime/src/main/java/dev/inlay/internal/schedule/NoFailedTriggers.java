package dev.inlay.internal.schedule;

import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The failed triggers of a runtime without a scheduler. */
enum NoFailedTriggers implements FailedTriggers {
    INSTANCE;

    private static <T> Mono<T> disabled() {
        return Mono.error(() -> new JobSchedulerException(Reason.DISABLED, "scheduler clients are disabled", null));
    }

    @Override
    public Mono<Page> list(int limit) {
        return disabled();
    }

    @Override
    public Mono<Integer> retry(@Nullable String id) {
        return disabled();
    }

    @Override
    public Mono<Integer> discard(@Nullable String id) {
        return disabled();
    }
}
