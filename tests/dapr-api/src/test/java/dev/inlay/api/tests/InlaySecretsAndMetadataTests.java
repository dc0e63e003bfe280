package dev.inlay.api.tests;

import java.nio.file.Path;

class InlaySecretsAndMetadataTests extends SecretsAndMetadataContract {

    @Override
    ApiTarget start(Path folder) {
        return new EmbeddedTarget.Setup("app", folder)
                .store("statestore", "state.in-memory")
                .start()
                .opened();
    }
}
