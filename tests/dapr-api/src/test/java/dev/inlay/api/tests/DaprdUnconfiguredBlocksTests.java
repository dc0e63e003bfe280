package dev.inlay.api.tests;

import java.nio.file.Path;
import java.util.Map;

/** Verifies the expectations of {@link UnconfiguredBlocksContract} with daprd. */
class DaprdUnconfiguredBlocksTests extends UnconfiguredBlocksContract {

    @Override
    ApiTarget start(Path folder) {
        return DaprdTarget.start("app", folder, Map.of(), Map.of());
    }
}
