package dev.inlay.component.kubernetes.internal;

import dev.inlay.secret.SecretStore;
import dev.inlay.testkit.secret.SecretStoreKit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KubernetesSecretStoreKitTests extends SecretStoreKit {

    @TempDir
    Path account;

    private @Nullable FakeApiServer server;

    @Override
    protected SecretStore createStore(Map<String, Map<String, String>> secrets) throws IOException {
        FakeApiServer started = new FakeApiServer(account);
        server = started;
        started.setSecrets("shop", secrets);
        return started.store("shop");
    }

    @AfterEach
    void stopServer() {
        if (server != null) {
            server.close();
        }
    }
}
