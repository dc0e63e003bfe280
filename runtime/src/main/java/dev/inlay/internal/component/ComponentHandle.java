package dev.inlay.internal.component;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentStatus;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * A component whose lifecycle the runtime manages.
 *
 * @param <C> the component's interface
 */
public interface ComponentHandle<C extends Component> {

    /** Its name, type, version and metadata. */
    ComponentContext context();

    /** The component if it is ready, otherwise null. Cheap enough for every call. */
    @Nullable C ifReady();

    /**
     * Waits for the component. Fails with {@link ComponentInitException} if it does not become ready within its init
     * timeout.
     */
    Mono<C> whenReady();

    ComponentStatus status();

    /** Starts a component that waits for its first use. Completes and fails as the start of the runtime would have. */
    default Mono<Void> startIfDeferred() {
        return Mono.empty();
    }

    /** The same call. If it fails and the component runs without one of its secrets, the log names that secret. */
    default <T> Mono<T> explainingFailure(Mono<T> call) {
        return call;
    }

    /**
     * Lets a user of the component finish before it is closed, when it has been deleted or replaced. Without effect when the
     * runtime stops: its building blocks have finished by then.
     *
     * @param release asks the user to finish, and completes when it has
     * @return to be disposed of when the component is no longer used
     */
    default Disposable beforeClose(Mono<Void> release) {
        return Disposables.disposed();
    }
}
