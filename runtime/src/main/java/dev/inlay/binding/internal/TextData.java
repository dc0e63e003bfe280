package dev.inlay.binding.internal;

import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Marks the calls of bindings whose data are known to be text in UTF-8, and not bytes that the caller has encoded. */
public final class TextData {

    private TextData() {}

    /** Marks the call of a binding. */
    public static <T> Mono<T> mark(Mono<T> call) {
        return call.contextWrite(context -> context.put(TextData.class, true));
    }

    /** Whether the call with this context is marked. */
    public static boolean isMarked(ContextView context) {
        return context.hasKey(TextData.class);
    }
}
