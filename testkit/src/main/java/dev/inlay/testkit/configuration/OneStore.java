package dev.inlay.testkit.configuration;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentHandle;
import dev.inlay.component.ComponentLookup;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The components of a runtime that has only the store under test. */
record OneStore(ConfigurationStore store) implements ComponentLookup {

    static final String NAME = "kit";

    @Override
    public <C extends Component> ComponentHandle<C> find(Class<C> kind, String name) {
        ComponentContext context = new ComponentContext(
                NAME,
                "configuration.kit",
                "v1",
                ComponentMetadata.of(List.of(), Map.of()),
                new AppIdentity(NAME, ""),
                TimeSource.system(),
                JsonCodec.standard());
        return new ComponentHandle<>() {
            @Override
            public ComponentContext context() {
                return context;
            }

            @Override
            public C ifReady() {
                return kind.cast(store);
            }

            @Override
            public Mono<C> whenReady() {
                return Mono.just(ifReady());
            }

            @Override
            public ComponentStatus status() {
                throw new UnsupportedOperationException("a client does not ask for the status");
            }
        };
    }

    @Override
    public <C extends Component> List<ComponentHandle<C>> all(Class<C> kind) {
        return List.of(find(kind, NAME));
    }
}
