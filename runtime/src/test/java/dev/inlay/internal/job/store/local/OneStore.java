package dev.inlay.internal.job.store.local;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.state.StateStore;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Finds one store under any name. */
public record OneStore(StateStore store) implements ComponentLookup {

    @Override
    @SuppressWarnings("unchecked")
    public <C extends Component> ComponentHandle<C> find(Class<C> kind, String name) {
        return (ComponentHandle<C>) new Handle(store);
    }

    @Override
    public <C extends Component> List<ComponentHandle<C>> all(Class<C> kind) {
        return List.of();
    }

    private record Handle(StateStore store) implements ComponentHandle<StateStore> {

        @Override
        public ComponentContext context() {
            return new ComponentContext(
                    "store",
                    "state.test",
                    "v1",
                    ComponentMetadata.of(List.of(), Map.of()),
                    new AppIdentity("any", ""),
                    TimeSource.system(),
                    JsonCodec.standard());
        }

        @Override
        public StateStore ifReady() {
            return store;
        }

        @Override
        public Mono<StateStore> whenReady() {
            return Mono.just(store);
        }

        @Override
        public ComponentStatus status() {
            throw new UnsupportedOperationException();
        }
    }
}
