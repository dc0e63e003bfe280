package dev.inlay.internal.kotlin;

import dev.inlay.internal.time.CallerContext;
import java.util.Arrays;
import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.ThreadContextElement;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.reactive.ReactiveFlowKt;
import kotlinx.coroutines.reactor.MonoKt;
import kotlinx.coroutines.reactor.ReactorFlowKt;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Converts between coroutines and publishers. Only for methods that {@link KotlinMethods} has recognized, without a problem. */
public final class Coroutines {

    private Coroutines() {}

    /** A suspending function, as Java sees it. */
    @FunctionalInterface
    public interface Function {

        /** @param arguments the last one is the continuation */
        @Nullable Object invoke(@Nullable Object[] arguments) throws Throwable;
    }

    /** Calls a suspending function on the thread of the subscriber, as Spring does. It has the caller's context after each suspension. */
    public static Mono<Object> call(Function function, @Nullable Object[] arguments) {
        return Mono.deferContextual(caller -> MonoKt.<Object>mono(
                        Dispatchers.getUnconfined().plus(new CallerElement(caller)), (scope, continuation) -> {
                            @Nullable Object[] all = Arrays.copyOf(arguments, arguments.length + 1);
                            all[arguments.length] = continuation;
                            return Coroutines.<RuntimeException>invokeUnchecked(function, all);
                        }))
                .filter(result -> result != Unit.INSTANCE);
    }

    /** Kotlin has no checked exceptions, so its function types declare none. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> @Nullable Object invokeUnchecked(
            Function function, @Nullable Object[] arguments) throws E {
        try {
            return function.invoke(arguments);
        } catch (Throwable e) {
            throw (E) e;
        }
    }

    /**
     * Implements a suspending function.
     *
     * @return what the function must return: the result, or the marker that the continuation will get it
     */
    @SuppressWarnings("unchecked")
    public static @Nullable Object await(Mono<Object> result, boolean returnsUnit, Object continuation) {
        return MonoKt.awaitSingleOrNull(
                returnsUnit ? result.<Object>thenReturn(Unit.INSTANCE) : result, (Continuation<Object>) continuation);
    }

    @SuppressWarnings("unchecked")
    public static Flux<Object> fromFlow(Object flow) {
        return Flux.deferContextual(caller -> ReactorFlowKt.asFlux((Flow<Object>) flow, new CallerElement(caller)));
    }

    public static Object toFlow(Flux<?> values) {
        return ReactiveFlowKt.asFlow(values);
    }

    /** Binds the context of the caller to each thread on which a coroutine runs. */
    private static final class CallerElement extends AbstractCoroutineContextElement
            implements ThreadContextElement<CallerContext.Scope> {

        private static final CoroutineContext.Key<CallerElement> KEY = new CoroutineContext.Key<>() {};

        private final ContextView caller;

        CallerElement(ContextView caller) {
            super(KEY);
            this.caller = caller;
        }

        @Override
        public CallerContext.Scope updateThreadContext(CoroutineContext context) {
            return CallerContext.restore(caller);
        }

        @Override
        public void restoreThreadContext(CoroutineContext context, CallerContext.Scope scope) {
            scope.close();
        }
    }
}
