package dev.inlay.api.tests;

import java.nio.file.Path;

class InlayUnconfiguredBlocksTests extends UnconfiguredBlocksContract {

    @Override
    String workflowError() {
        return "UNIMPLEMENTED: this API is currently not implemented (Inlay does not have workflows; run an application that needs them with Dapr's sidecar)";
    }

    @Override
    ApiTarget start(Path folder) {
        return new EmbeddedTarget.Setup("app", folder).start().opened();
    }
}
