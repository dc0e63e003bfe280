package dev.inlay.api.tests;

import java.nio.file.Path;
import java.util.Map;

/** Verifies the expectations of {@link SecretsAndMetadataContract} with daprd. */
class DaprdSecretsAndMetadataTests extends SecretsAndMetadataContract {

    @Override
    ApiTarget start(Path folder) {
        return DaprdTarget.start("app", folder, Map.of("statestore", "state.in-memory"), Map.of());
    }
}
