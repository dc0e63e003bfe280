package dev.inlay.internal.time;

/** The errors that reach a subscriber after it has terminated or cancelled. Reactor logs them unless the context has a consumer. */
public final class DroppedErrors {

    /** Reactor's key for that {@code Consumer<Throwable>}. Reactor does not publish the constant. */
    public static final String KEY = "reactor.onErrorDropped.local";

    private DroppedErrors() {}
}
