package dev.inlay.internal.time;

import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.util.context.ContextView;

/**
 * Calls code of the application. It sees the {@linkplain CallerContext context of its caller}, and whatever it throws fails its call,
 * also {@linkplain FatalErrorException an error that Reactor takes for fatal}.
 */
public final class ApplicationCode {

    private ApplicationCode() {}

    /** Calls code that has ended when it returns, on this thread. Throws nothing fatal. */
    public static <T> @Nullable T call(ContextView caller, Callable<@Nullable T> code) throws Exception {
        // The guard of a caller must not end its call for an error that this code handles or ignores.
        FatalErrorGuard<?> outer = FatalErrorGuard.swap(null);
        try (CallerContext.Scope ignored = CallerContext.restore(caller)) {
            return code.call();
        } catch (RuntimeException | Error e) {
            if (Exceptions.isFatal(e)) {
                throw new FatalErrorException(e);
            }
            throw e;
        } finally {
            FatalErrorGuard.swap(outer);
        }
    }

    /** Subscribes to reactive code, with the values of the Reactor context on the thread. Signals nothing fatal. */
    public static <T> Mono<T> run(Mono<T> code) {
        return Mono.create(sink -> new FatalErrorGuard<>(sink).subscribeTo(code, true));
    }

    /** As {@link #run}, for code that takes its context from elsewhere. */
    public static <T> Mono<T> guard(Mono<T> code) {
        return Mono.create(sink -> new FatalErrorGuard<>(sink).subscribeTo(code, false));
    }

    /** The same, with a function that makes the failure for a fatal error. */
    public static <T> Mono<T> guard(Mono<T> code, UnaryOperator<Throwable> failure) {
        return Mono.create(sink -> new FatalErrorGuard<>(sink, failure, null).subscribeTo(code, false));
    }

    /** For a stream that guarded code writes or reads, while the other side has threads of its own. */
    public static <T> Flux<T> guardStream(Flux<? extends T> stream) {
        return new GuardedStream<>(stream);
    }

    /**
     * For a result that arrives on a thread of the runtime, such as the event loop of a connection. If the subscriber is code of the
     * application and throws a fatal error there, its call fails.
     */
    public static <T> Mono<T> deliver(Mono<T> result) {
        return Mono.deferContextual(context -> isGuarded(context) ? Handoff.inPlace(result) : result);
    }

    /** As {@link #deliver}, for code that has the sink: sends the signal under the guard of the sink's subscriber. */
    public static void signal(MonoSink<?> sink, Runnable signal) {
        FatalErrorGuard.signal(sink, signal);
    }

    /** Whether the subscriber with this context is code that was started by {@link #run} or {@link #guard}. */
    public static boolean isGuarded(ContextView context) {
        return FatalErrorGuard.of(context) != null;
    }
}
