package dev.inlay.brokers;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.postgres.internal.PostgresStateStoreFactory;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.TestManifest;
import java.util.Map;

/** Makes stores of both versions; {@link TestManifest} takes the first one. */
final class PostgresStores {

    private PostgresStores() {}

    static StateStore create(String version, Map<String, String> metadata) {
        PostgresStateStoreFactory factory = new PostgresStateStoreFactory();
        ComponentContext first = TestManifest.of(factory).with(metadata).context();
        return (StateStore) factory.create(new ComponentContext(
                first.name(), first.type(), version, first.metadata(), first.app(), first.time(), first.json()));
    }
}
