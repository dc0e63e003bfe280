package dev.inlay.internal.delivery;

import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Where a message is in its broker, so that the log can say how to find one that is dropped. It is in the context of the handler,
 * because metadata would reach the application.
 */
public final class MessagePosition {

    private MessagePosition() {}

    /** @param position in the broker's terms, as {@code partition 2, offset 17} */
    public static Mono<Void> mark(Mono<Void> handling, Supplier<String> position) {
        return handling.contextWrite(context -> context.put(MessagePosition.class, position));
    }

    /** The position in parentheses, after a space; empty if the broker tells none. */
    public static String forLog(ContextView context) {
        return context.<Supplier<String>>getOrEmpty(MessagePosition.class)
                .map(position -> " (" + position.get() + ")")
                .orElse("");
    }
}
