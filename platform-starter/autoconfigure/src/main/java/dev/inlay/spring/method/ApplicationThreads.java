package dev.inlay.spring.method;

import dev.inlay.annotation.InternalApi;
import dev.inlay.spring.internal.VirtualThreads;
import dev.inlay.time.internal.DetachedThreads;
import org.springframework.core.env.Environment;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Threads for code of the application that may block.
 *
 * @deprecated Inlay sizes its threads by the admission of background work, and has no replacement for this class
 */
@Deprecated
@InternalApi
public final class ApplicationThreads {

    private static final int IDLE_THREAD_SECONDS = 60;

    private ApplicationThreads() {}

    /** Creates virtual threads if the application uses them, otherwise a pool. */
    public static Scheduler create(String name, Environment environment) {
        return VirtualThreads.orPool(
                name,
                environment,
                size -> Schedulers.newBoundedElastic(
                        size, Integer.MAX_VALUE, DetachedThreads.factory(name), IDLE_THREAD_SECONDS));
    }
}
