package dev.inlay.internal.component;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.encryption.Keyring;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** Finds components by interface and name. Thread-safe and cheap. */
public interface ComponentLookup {

    /** The component with this interface and name; null if there is none. */
    <C extends Component> @Nullable ComponentHandle<C> find(Class<C> kind, String name);

    /** All components with this interface, in the order of their manifests. */
    <C extends Component> List<ComponentHandle<C>> all(Class<C> kind);

    /** The status of each component, also of those that cannot be used. */
    default List<ComponentStatus> statuses() {
        return List.of();
    }

    /** Checks whether the backing service of a component responds. Fails if it does not, or if there is no such component. */
    default Mono<Void> ping(String name) {
        return Mono.error(() -> notFoundError(Component.class, name));
    }

    /**
     * Calls the listener whenever other components can be found than before, until the result is disposed of. New
     * components have not started yet, so a listener that waits for one can use it as soon as it is ready.
     */
    default Disposable onChange(Runnable listener) {
        return Disposables.disposed();
    }

    /** See {@link ComponentMetadata#applicationKeys}. */
    default Keyring applicationKeys() {
        return Keyring.NONE;
    }

    /** No components. */
    static ComponentLookup none() {
        return NoComponents.INSTANCE;
    }

    /**
     * The error for a component that {@link #find} does not find. Lists the existing names. Becomes the cause of errors
     * whose texts are Dapr's.
     */
    default <C extends Component> InlayException notFoundError(Class<C> kind, String name) {
        List<String> names =
                all(kind).stream().map(handle -> handle.context().name()).toList();
        return new InlayException(
                CommonError.BAD_REQUEST,
                "there is no such component as '" + name + "'" + SimilarNames.hint(name, names)
                        + (names.isEmpty()
                                ? ", nor any other of this kind (cure: describe one in a manifest or in properties)"
                                : " (there are: " + String.join(", ", names) + ")"));
    }
}
