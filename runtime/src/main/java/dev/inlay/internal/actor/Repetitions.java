package dev.inlay.internal.actor;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.time.TimeSource;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Arguments for Reactor's {@code repeatWhen}. */
public final class Repetitions {

    private Repetitions() {}

    /** Repeats for ever, with a pause that grows. */
    public static Function<Flux<Long>, Publisher<?>> after(Backoff backoff, TimeSource time) {
        return ends -> ends.index()
                .concatMap(end -> Mono.delay(backoff.after((int) Math.min(end.getT1() + 1, 100)), time.scheduler()));
    }
}
