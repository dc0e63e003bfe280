package dev.inlay.internal.job.control;

import reactor.core.publisher.Mono;

/** Executes {@link ControlCall}s where the jobs of this application are. Calls fail with {@code JobSchedulerException}. Thread-safe. */
public interface JobControl {

    <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request);
}
