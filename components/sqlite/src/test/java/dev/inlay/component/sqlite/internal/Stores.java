package dev.inlay.component.sqlite.internal;

import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.util.Map;

/** Creates state stores that are not initialised. */
final class Stores {

    private Stores() {}

    static StateStore of(Path file, TimeSource time) {
        return of(Map.of("connectionString", file.toString()), time);
    }

    static StateStore of(Map<String, String> metadata, TimeSource time) {
        return TestManifest.of("state.sqlite")
                .named("statestore")
                .with(metadata)
                .at(time)
                .create(StateStore.class);
    }
}
