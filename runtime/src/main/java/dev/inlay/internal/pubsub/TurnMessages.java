package dev.inlay.internal.pubsub;

import dev.inlay.pubsub.PublishRequest;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Leads from the clients of an application to the actor whose method calls them, which commits their events, changes of jobs and calls of
 * workflows with its state. One object serves one call of a method. Thread-safe.
 */
public final class TurnMessages {

    private static final ThreadLocal<@Nullable TurnMessages> CURRENT = new ThreadLocal<>();

    private volatile @Nullable Consumer<PublishRequest> turn;

    /** @param turn null for a method that commits nothing. It hides the turn of a calling actor */
    public TurnMessages(@Nullable Consumer<PublishRequest> turn) {
        this.turn = turn;
    }

    /** For a method that returns a publisher. */
    public Context addTo(Context context) {
        return context.put(TurnMessages.class, this);
    }

    /** Calls the method on this thread. */
    public @Nullable Object call(Callable<@Nullable Object> method) throws Exception {
        TurnMessages outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return method.call();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Work that the method has left behind must not join a later turn. */
    public void end() {
        turn = null;
    }

    /** Null unless a subscriber with this context, on this thread, is in a method of an actor that may commit. */
    public static @Nullable Consumer<PublishRequest> of(ContextView subscriber) {
        TurnMessages call = subscriber.getOrDefault(TurnMessages.class, CURRENT.get());
        return call == null ? null : call.turn;
    }

    /** Gives an event to the subscriber's turn, or else to the broker. */
    public static Mono<Void> publish(
            PublishRequest event, EventPreparation events, Function<PublishRequest, Mono<Void>> broker) {
        return Mono.deferContextual(subscriber -> {
            Consumer<PublishRequest> turn = of(subscriber);
            return turn == null
                    ? broker.apply(event)
                    : events.prepare(event).doOnNext(turn).then();
        });
    }

    /** Gives a change of a job to the subscriber's turn, and tells whether there is one. */
    public static Mono<Boolean> offer(Supplier<PublishRequest> change) {
        return Mono.deferContextual(subscriber -> {
            Consumer<PublishRequest> turn = of(subscriber);
            return turn == null ? Mono.just(false) : offer(turn, change);
        });
    }

    /** Gives a message to this turn, which sends the message once the turn is saved. The result is always true. */
    public static Mono<Boolean> offer(Consumer<PublishRequest> turn, Supplier<PublishRequest> message) {
        return Mono.fromSupplier(message).doOnNext(turn).thenReturn(true);
    }
}
