package dev.inlay.testkit.internal;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The components of a runtime that has only the component under test, which is ready and is found under any name. */
public record OneComponent(ComponentContext context, Component component) implements ComponentLookup {

    /** For a component without metadata. */
    public static OneComponent of(String name, String type, Component component) {
        ComponentContext context = new ComponentContext(
                name,
                type,
                "v1",
                ComponentMetadata.of(List.of(), Map.of()),
                new AppIdentity(name, ""),
                TimeSource.system(),
                JsonCodec.standard());
        return new OneComponent(context, component);
    }

    @Override
    public <C extends Component> ComponentHandle<C> find(Class<C> kind, String name) {
        return new ComponentHandle<>() {
            @Override
            public ComponentContext context() {
                return context;
            }

            @Override
            public C ifReady() {
                return kind.cast(component);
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
        return List.of(find(kind, context.name()));
    }
}
