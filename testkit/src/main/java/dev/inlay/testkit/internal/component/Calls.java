package dev.inlay.testkit.internal.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Awaits results of components. Each call is made on a thread that must not block, as the runtime's event loops: Reactor
 * rejects {@code block()} there, and BlockHound, if it is on the class path, every other blocking call.
 */
public final class Calls {

    /** Longer than any component may take in a test. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    static {
        // Reactor searches the class path for context-propagation once, which must not happen in a call.
        Mono.empty().contextCapture().block();
    }

    private Calls() {}

    /** The same call on a thread that must not block. */
    public static <T> Mono<T> nonBlocking(Mono<T> call) {
        return call.subscribeOn(Schedulers.parallel());
    }

    /** The result of a call; null if it completes without one. Throws what the call fails with. */
    public static <T> @Nullable T await(Mono<T> call) {
        return nonBlocking(call).block(TIMEOUT);
    }

    /** The result of a call that must have one. */
    public static <T> T result(Mono<T> call) {
        return nonBlocking(call)
                .blockOptional(TIMEOUT)
                .orElseThrow(() -> new AssertionError("the call completed without a result (expected: one)"));
    }

    /** What a call fails with. A call that succeeds fails the test. */
    public static Throwable failureOf(Mono<?> call) {
        Throwable failure = catchThrowable(() -> await(call));
        assertThat(failure).as("the failure of a call that must fail").isNotNull();
        return failure;
    }
}
