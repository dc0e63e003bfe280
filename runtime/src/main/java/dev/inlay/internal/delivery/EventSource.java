package dev.inlay.internal.delivery;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * What a {@link DeliveryEngine} needs from a broker. Called on any thread, also on several at a time; must not block.
 *
 * @param <E> an event with what the broker needs to acknowledge it
 */
public interface EventSource<E> {

    /** Events with the same key stay in order; null if the order does not matter. Must not call the engine. */
    @Nullable String key(E event);

    /** The bytes that the event takes in memory. Must not call the engine. */
    long size(E event);

    /** How often the event failed before it was added, so that its back-off goes on. Must not call the engine. */
    default int failures(E event) {
        return 0;
    }

    /** The handler has succeeded. Called before the next event of the key begins. */
    void acknowledge(E event);

    /** The handler has failed. */
    default AfterFailure failed(E event, Throwable error) {
        return AfterFailure.RETRY;
    }

    /** The handler has left the event to another instance, with a {@link HandBackException}. Called instead of {@link #failed}. */
    default AfterFailure handedBack(E event) {
        return AfterFailure.RETRY;
    }

    /**
     * Takes events back, to add them again after a pause, and no later event of their key before them. Until the result completes,
     * the engine passes each event that is added with this key to this method, too, with no failures. An error ends the engine.
     *
     * @param events of one key and in order, or a single one without key
     * @param failures how often the first one has failed
     */
    default Mono<Void> postpone(List<E> events, int failures, Duration pause) {
        return Mono.error(new UnsupportedOperationException("the source cannot postpone events"));
    }

    /** Like {@link #postpone}, if the first event was {@linkplain #handedBack handed back}: another instance should get it soon. */
    default Mono<Void> release(List<E> events, int failures, Duration pause) {
        return postpone(events, failures, pause);
    }

    /** The numbers of the engine may have changed, as {@link DeliveryEngine#room()}. Called often, one call at a time. */
    default void changed() {}
}
