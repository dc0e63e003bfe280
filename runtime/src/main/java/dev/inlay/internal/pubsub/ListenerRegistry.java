package dev.inlay.internal.pubsub;

import dev.inlay.internal.contract.Contracts;
import java.lang.reflect.Type;
import java.util.Map;

/** Makes the listeners of this process part of the application's contract. A client of the runtime. */
public interface ListenerRegistry {

    /**
     * Declares the routes of a subscription that has been registered, and checks their events from now on.
     *
     * @param dataTypes what the application reads the data as, by the paths of the routes
     */
    void declare(Subscription subscription, Map<String, Type> dataTypes, Contracts contracts);
}
