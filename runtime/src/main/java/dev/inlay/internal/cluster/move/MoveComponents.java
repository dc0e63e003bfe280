package dev.inlay.internal.cluster.move;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.cluster.RunningInstances;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.state.KeyOwner;
import dev.inlay.state.StateStore;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Opens a component for the time of some work. Each has a registry of its own, because a former store has the name of its successor.
 *
 * @param registries validates components without starting them; may block
 */
record MoveComponents(Function<List<ComponentManifest>, ComponentRegistry> registries) {

    /** @param owner see {@link KeyOwner} */
    record State(
            StateStore store, ActorStore ofActors, @Nullable String owner) {}

    <C extends Component, T> Mono<T> with(Class<C> kind, ComponentManifest manifest, Function<C, Mono<T>> work) {
        return withFirst(kind, List.of(manifest), work);
    }

    /** @param manifests the component, followed by those that it needs */
    <C extends Component, T> Mono<T> withFirst(
            Class<C> kind, List<ComponentManifest> manifests, Function<C, Mono<T>> work) {
        return open(
                manifests,
                registry -> handle(registry, kind, manifests.get(0)).whenReady().flatMap(work));
    }

    <T> Mono<T> withState(ComponentManifest manifest, Function<State, Mono<T>> work) {
        return withFirstState(List.of(manifest), work);
    }

    /** @param manifests the state store, followed by those that it needs */
    <T> Mono<T> withFirstState(List<ComponentManifest> manifests, Function<State, Mono<T>> work) {
        ComponentManifest manifest = manifests.get(0);
        return open(manifests, registry -> {
            ComponentHandle<StateStore> handle = handle(registry, StateStore.class, manifest);
            ActorStore ofActors = new ActorStore(registry, manifest.name());
            return handle.whenReady()
                    .flatMap(store -> work.apply(new State(store, ofActors, KeyOwner.of(handle.context()))));
        });
    }

    private <T> Mono<T> open(List<ComponentManifest> manifests, Function<ComponentRegistry, Mono<T>> work) {
        return Mono.usingWhen(
                Mono.fromSupplier(() -> registries.apply(manifests)).subscribeOn(Schedulers.boundedElastic()),
                registry -> registry.start().then(Mono.defer(() -> work.apply(registry))),
                ComponentRegistry::close);
    }

    private static <C extends Component> ComponentHandle<C> handle(
            ComponentRegistry registry, Class<C> kind, ComponentManifest manifest) {
        return Objects.requireNonNull(registry.find(kind, manifest.name()));
    }

    /** Whether a store has a key of the application, other than that by which its instances notice each other. */
    Mono<Boolean> hasKeys(ComponentManifest store, AppIdentity app) {
        String probe = RunningInstances.probeKey(app);
        return withState(
                store,
                state -> new StateKeys(app, state.owner()).all(state.store()).any(key -> !key.equals(probe)));
    }
}
