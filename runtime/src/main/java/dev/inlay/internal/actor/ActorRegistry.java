package dev.inlay.internal.actor;

import java.util.Collection;
import reactor.core.Disposable;

/** Receives the actors that an application hosts. Thread-safe. */
public interface ActorRegistry {

    /**
     * Registers actor types. Their actors are called as soon as the application accepts calls.
     *
     * @param host calls the actors
     * @return unregisters them. Their calls in progress end, and their actors move to other instances
     */
    Disposable register(Collection<ActorType> types, ActorHost host);
}
