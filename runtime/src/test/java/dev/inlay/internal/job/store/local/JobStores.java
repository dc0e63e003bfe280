package dev.inlay.internal.job.store.local;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.state.ActorStore;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** State stores in memory, for the tests of jobs. */
public final class JobStores {

    private static final String TYPE = "state.in-memory";

    private JobStores() {}

    public static ActorStore inMemory() {
        return new ActorStore(new OneStore(new MemoryStore()), "store");
    }

    public static RuntimeBuilder withStore(RuntimeBuilder builder, ComponentFactory... others) {
        return builder.factories(Stream.concat(Stream.of(new Factory()), Stream.of(others))
                        .toList())
                .component(ComponentManifest.of("store", TYPE, "v1", Map.of(), ResourceSource.of("the test")))
                .defaultActorStore("store");
    }

    private static final class Factory implements ComponentFactory {

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return new MemoryStore();
        }
    }
}
