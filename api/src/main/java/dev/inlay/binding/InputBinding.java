package dev.inlay.binding;

import reactor.core.publisher.Mono;

/** A binding through which an external system calls the application. It consumes nothing before {@link #read} is called. */
public interface InputBinding extends BindingComponent {

    /** False if the binding turns out to have no events, as a pluggable one may. Constant after {@link #init()}. */
    default boolean isReadable() {
        return true;
    }

    /** Whether an event whose handler failed is delivered again. */
    default boolean redelivers() {
        return true;
    }

    /**
     * Delivers events until it is stopped or cancelled. Events whose handlers have not completed by then are not acknowledged.
     *
     * @param stop when it completes, the binding fetches no more events, waits until the handler has finished those that it has
     *     got, and acknowledges them
     * @param handler handles an event; the event is acknowledged when the handler completes
     * @return ends when it has been stopped, the connection is lost or the component is closed; after the last two the runtime
     *     reads again
     */
    Mono<Void> read(Mono<Void> stop, Handler handler);

    /** Handles events. Called on any thread; must not block. */
    @FunctionalInterface
    interface Handler {

        /** Returns the body of the application's response, or nothing if it has none. */
        Mono<byte[]> handle(BindingEvent event);
    }
}
