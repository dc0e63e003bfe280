package dev.inlay.internal.component;

import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.internal.time.FatalErrorException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Runs the code of components and of their client libraries. The application chooses the versions of those libraries, so any call can
 * throw a {@link LinkageError}. Reactor does not signal such an error, and the caller would wait forever.
 */
public final class ComponentCode {

    private ComponentCode() {}

    /** For the runtime: subscribes to a call of a component. An error that Reactor takes for fatal fails the call. */
    public static <T> Mono<T> guard(Mono<T> call) {
        return ApplicationCode.guard(call, ComponentCode::explain);
    }

    /** What a call fails with for an error that Reactor takes for fatal. */
    public static RuntimeException explain(Throwable fatal) {
        return fatal instanceof LinkageError error
                ? new UnlinkedLibraryException(error)
                : new FatalErrorException(fatal);
    }

    /**
     * For a component: calls its library on the subscribing thread. Many libraries find their parts through the thread's class loader,
     * which in the sidecar does not have the component's module.
     *
     * @param owner a class of that module
     */
    public static <T> Mono<T> withClassLoaderOf(Class<?> owner, Callable<T> work) {
        return Mono.fromCallable(() -> {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(owner.getClassLoader());
            try {
                return work.call();
            } catch (LinkageError e) {
                // The guard does not know of work that a library's thread has started.
                throw new UnlinkedLibraryException(e);
            } finally {
                thread.setContextClassLoader(before);
            }
        });
    }

    /** As {@link #withClassLoaderOf}, on a thread that may block. */
    public static <T> Mono<T> blocking(Class<?> owner, Callable<T> work) {
        return withClassLoaderOf(owner, work).subscribeOn(Schedulers.boundedElastic());
    }

    /** As {@link #blocking}, for a library that returns a future. A cancellation cancels the future. */
    public static <T> Mono<T> future(Class<?> owner, Callable<CompletableFuture<T>> call) {
        // Not after blocking(...), which would lose the future of a call that is cancelled while it begins.
        return Mono.defer(() -> withClassLoaderOf(owner, call).flatMap(Mono::fromFuture))
                .subscribeOn(Schedulers.boundedElastic())
                .onErrorMap(LinkageError.class, UnlinkedLibraryException::new);
    }
}
