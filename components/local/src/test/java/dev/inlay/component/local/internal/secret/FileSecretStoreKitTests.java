package dev.inlay.component.local.internal.secret;

import dev.inlay.codec.JsonCodec;
import dev.inlay.secret.SecretStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.secret.SecretStoreKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

class FileSecretStoreKitTests extends SecretStoreKit {

    @TempDir
    Path folder;

    @Override
    protected SecretStore createStore(Map<String, Map<String, String>> secrets) throws IOException {
        Path file =
                Files.write(folder.resolve("secrets.json"), JsonCodec.standard().encode(secrets));
        return TestManifest.of("secretstores.local.file")
                .with("secretsFile", file.toString())
                .with("multiValued", "true")
                .create(SecretStore.class);
    }
}
