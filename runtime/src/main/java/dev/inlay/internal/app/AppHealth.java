package dev.inlay.internal.app;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Whether an application is healthy. Thread-safe. */
public interface AppHealth {

    /** Whether it is healthy now. */
    boolean isHealthy();

    /**
     * Emits the current state, then every change. Whoever delivers messages to the application starts and stops by it.
     * Completes when the health checks stop.
     */
    Flux<Boolean> states();

    /** Completes as soon as the application is healthy. */
    default Mono<Void> awaitHealthy() {
        return states().filter(healthy -> healthy).next().then();
    }

    /** The health of an application without health checks. */
    static AppHealth alwaysHealthy() {
        return AlwaysHealthy.INSTANCE;
    }

    enum AlwaysHealthy implements AppHealth {
        INSTANCE;

        @Override
        public boolean isHealthy() {
            return true;
        }

        @Override
        public Flux<Boolean> states() {
            return Flux.just(true);
        }
    }
}
