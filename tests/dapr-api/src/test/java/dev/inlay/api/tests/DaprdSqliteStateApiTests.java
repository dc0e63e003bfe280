package dev.inlay.api.tests;

import java.nio.file.Path;
import java.util.Map;

/** Verifies the expectations of {@link StateApiContract} with daprd and {@code state.sqlite}. */
class DaprdSqliteStateApiTests extends StateApiContract {

    @Override
    ApiTarget start(Path folder) {
        return DaprdTarget.start("app", folder, Map.of("statestore", "state.sqlite"), Map.of());
    }
}
