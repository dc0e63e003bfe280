package dev.inlay.api.tests;

import java.nio.file.Path;

/** The Inlay runtime with {@code state.sqlite}. */
class SqliteStateApiTests extends StateApiContract {

    @Override
    ApiTarget start(Path folder) {
        return new EmbeddedTarget.Setup("app", folder)
                .store("statestore", "state.sqlite")
                .start()
                .opened();
    }
}
