package dev.inlay.testkit.component;

import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.testkit.binding.InputBindingKit;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** The kit of output bindings runs with the bindings in the module of local components; that of input bindings has no such user. */
class BindingKitsTests {

    @Test
    void a_queue_passes_the_kit_of_input_bindings_without_skipped_tests() {
        KitRun.of(Correct.class).assertPasses();
    }

    @Test
    void a_binding_that_does_not_wait_for_its_handler_fails() {
        KitRun.of(Hasty.class).assertFails("a_stop_waits_for_the_handler_and_acknowledges_its_event");
    }

    static class Correct extends InputBindingKit {

        final Queue<byte[]> queue = new ConcurrentLinkedQueue<>();

        @Override
        protected void send(byte[] payload) {
            queue.add(payload);
        }

        Mono<Void> endOf(Mono<Void> reading, Mono<Void> stop) {
            return reading;
        }

        @Override
        protected InputBinding createBinding() {
            AtomicBoolean isClosed = new AtomicBoolean();
            return new InputBinding() {
                @Override
                public Mono<Void> read(Mono<Void> stop, Handler handler) {
                    AtomicBoolean isStopped = new AtomicBoolean();
                    stop.subscribe(null, null, () -> isStopped.set(true));
                    return endOf(
                            Mono.fromSupplier(queue::peek)
                                    .flatMap(data -> handler.handle(new BindingEvent(data, Map.of()))
                                            .then(Mono.fromSupplier(queue::remove)))
                                    .onErrorComplete()
                                    .then(Mono.delay(Duration.ofMillis(1)))
                                    .repeat(() -> !isStopped.get() && !isClosed.get())
                                    .then(),
                            stop);
                }

                @Override
                public Mono<Void> close() {
                    return Mono.fromRunnable(() -> isClosed.set(true));
                }
            };
        }
    }

    static class Hasty extends Correct {

        @Override
        Mono<Void> endOf(Mono<Void> reading, Mono<Void> stop) {
            return reading.or(stop);
        }
    }
}
