package dev.inlay.api.tests;

import java.nio.file.Path;

class InlayUnconfiguredBlocksTests extends UnconfiguredBlocksContract {

    @Override
    ApiTarget start(Path folder) {
        return new EmbeddedTarget.Setup("app", folder).start().opened();
    }
}
