package dev.inlay.binding.internal;

import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Marks a call whose data are the content itself. Callers of Dapr's API write bytes as base64 or as a JSON string, so bindings
 * that store content have to guess. A bean that passes bytes or an object leaves nothing to guess.
 */
public final class ExactData {

    private ExactData() {}

    /** Marks the call of a binding. */
    public static <T> Mono<T> mark(Mono<T> call) {
        return call.contextWrite(context -> context.put(ExactData.class, true));
    }

    /** Runs the work of a binding, and tells it whether the call is marked. */
    public static <T> Mono<T> ask(Function<Boolean, Mono<T>> work) {
        return Mono.deferContextual(context -> work.apply(context.hasKey(ExactData.class)));
    }
}
