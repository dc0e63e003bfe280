package dev.inlay.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class CallStopTests {

    private final CallStop stop = new CallStop();
    private final Sinks.One<Throwable> reasons = Sinks.one();
    private final TimeoutException reason = new TimeoutException();

    @Test
    void a_stopped_method_is_interrupted_and_fails_only_when_it_has_returned() {
        List<Object> seen = new ArrayList<>();
        Mono<Object> call = Mono.fromCallable(() -> stop.run(() -> {
            reasons.tryEmitValue(reason);
            return seen.add(Thread.interrupted());
        }));

        stop.on(reasons.asMono(), call.then(), thread -> Mono.fromRunnable(() -> seen.add(thread)))
                .subscribe(null, seen::add);

        assertThat(seen).containsExactly(Thread.currentThread(), true, reason);
    }

    @Test
    void a_stopped_publisher_is_cancelled() {
        List<Object> seen = new ArrayList<>();
        stop.on(reasons.asMono(), Mono.<Void>never().doOnCancel(() -> seen.add("cancelled")), thread -> Mono.empty())
                .subscribe(null, seen::add);

        reasons.tryEmitValue(reason);

        assertThat(seen).containsExactly("cancelled", reason);
    }
}
