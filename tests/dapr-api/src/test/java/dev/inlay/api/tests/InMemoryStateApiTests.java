package dev.inlay.api.tests;

import java.nio.file.Path;

/** The Inlay runtime with {@code state.in-memory}. */
class InMemoryStateApiTests extends StateApiContract {

    @Override
    ApiTarget start(Path folder) {
        return new EmbeddedTarget.Setup("app", folder)
                .store("statestore", "state.in-memory")
                .start()
                .opened();
    }

    @Override
    boolean supportsQueries() {
        return true;
    }
}
