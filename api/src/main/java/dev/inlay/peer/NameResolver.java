package dev.inlay.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import java.time.Duration;
import java.util.List;
import reactor.core.publisher.Mono;

/** A component that finds the instances of an application. */
@ComponentCategory("nameresolution")
public interface NameResolver extends Component {

    /**
     * Registers this instance until {@link #unregister()} or {@link #close()}. Does nothing by default, for resolvers whose
     * registry is filled by others.
     */
    default Mono<Void> register(AppIdentity app, PeerAddress address) {
        return Mono.empty();
    }

    /** Removes the registration, if there is one. */
    default Mono<Void> unregister() {
        return Mono.empty();
    }

    /**
     * The instances of an application, in any order. A resolver that balances the load itself returns only the selected
     * one. Empty, or an empty list, if there is none.
     *
     * @param namespace the namespace of the application; ignored by resolvers without namespaces
     */
    Mono<List<PeerAddress>> resolve(String appId, String namespace);

    /**
     * How long a result of {@link #resolve} can be cached. Meanwhile calls may go to stopped instances and not to new
     * ones. Zero disables caching.
     */
    default Duration cacheDuration() {
        return Duration.ZERO;
    }

    /**
     * Whether {@link #resolve} itself waits for instances to respond. If so, an empty result is not requested again.
     */
    default boolean isAwaitingResponses() {
        return false;
    }

    /** Called when an instance could not be reached at this address, so that a resolver with a cache can remove it. */
    default void forget(String appId, PeerAddress address) {}

    /** The app ids that are registered now, for error messages; empty if unknown. */
    default Mono<List<String>> registeredAppIds() {
        return Mono.just(List.of());
    }

    /**
     * The component type and where it looks, for error messages: {@code nameresolution.sqlite
     * (/home/me/.inlay/registry.db)}.
     */
    String describe();

    /** The same for one application, if the place depends on it. */
    default String describe(String appId, String namespace) {
        return describe();
    }
}
