package dev.inlay.component.local.internal.secret;

import dev.inlay.secret.SecretStore;
import dev.inlay.testkit.component.TestManifest;
import java.nio.file.Path;
import java.util.Map;

/** Creates secret stores that are not initialised. */
final class SecretStores {

    private SecretStores() {}

    static SecretStore ofFile(Path file, Map<String, String> metadata) {
        return TestManifest.of("secretstores.local.file")
                .with(metadata)
                .with("secretsFile", file.toString())
                .create(SecretStore.class);
    }

    static SecretStore ofEnvironment(Map<String, String> environment, Map<String, String> metadata) {
        return TestManifest.of(new EnvironmentSecretStoreFactory(environment))
                .with(metadata)
                .create(SecretStore.class);
    }
}
