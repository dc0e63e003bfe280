package dev.inlay.internal.call;

import dev.inlay.internal.kotlin.Coroutines;
import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** How a method returns its result. */
public enum ReturnStyle {
    VALUE,
    /** As a {@link CompletionStage}. The method may block before it returns that. */
    STAGE,
    /** As a {@link Future} that is no stage. */
    FUTURE,
    PUBLISHER,
    /** As Kotlin's {@code Flow}. */
    FLOW,
    /** It is a suspending function of Kotlin. */
    SUSPENDING;

    /** A call of a method, which throws what the method throws. */
    @FunctionalInterface
    public interface Code {

        /** @param arguments for a suspending function, the last one is the continuation */
        @Nullable Object invoke(@Nullable Object[] arguments) throws Exception;
    }

    public static ReturnStyle of(Method method) {
        Class<?> type = method.getReturnType();
        if (KotlinMethods.isSuspending(method)) {
            return SUSPENDING;
        } else if (KotlinMethods.isFlow(type)) {
            return FLOW;
        } else if (Publisher.class.isAssignableFrom(type)) {
            return PUBLISHER;
        } else if (CompletionStage.class.isAssignableFrom(type)) {
            return STAGE;
        }
        return Future.class.isAssignableFrom(type) ? FUTURE : VALUE;
    }

    /** Whether the method must not block. */
    public boolean isReactive() {
        return this == PUBLISHER || this == FLOW || this == SUSPENDING;
    }

    /** Calls a reactive method for each subscription. Several values become a list. */
    @SuppressWarnings("unchecked")
    public Mono<Object> toMono(Code code, @Nullable Object[] arguments) {
        if (this == SUSPENDING) {
            return Coroutines.call(code::invoke, arguments);
        }
        return Mono.fromCallable(() -> code.invoke(arguments))
                .flatMap(result -> result instanceof Mono<?> mono
                        ? mono
                        : (this == FLOW ? Coroutines.fromFlow(result) : Flux.from((Publisher<Object>) result))
                                .collectList());
    }

    /** Only a thread can wait for a future that is no stage. Cancelling such a future interrupts its work. */
    static @Nullable Object awaitPlainFuture(@Nullable Object result) throws Exception {
        if (result instanceof CompletionStage<?> || !(result instanceof Future<?> future)) {
            return result;
        }
        try {
            return future.get();
        } catch (InterruptedException e) {
            future.cancel(true);
            throw e;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception thrown ? thrown : e;
        }
    }
}
