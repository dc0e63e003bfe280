package dev.inlay.component.pluggable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.secret.SecretStore;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.secret.SecretStoreKit;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluggableSecretStoreTests extends SecretStoreKit {

    @TempDir
    Path folder;

    private @Nullable ComponentProcess process;

    @Override
    protected SecretStore createStore(Map<String, Map<String, String>> secrets) {
        process = ComponentProcess.start(folder, "vault", new SecretService(secrets));
        return ComponentProcess.manifest(folder, "secretstores.vault")
                .with("vault", "main")
                .create(SecretStore.class);
    }

    @AfterEach
    void stopProcess() {
        Objects.requireNonNull(process).close();
    }

    @Test
    void the_message_of_the_component_explains_why_it_cannot_be_initialised() {
        SecretStore store =
                ComponentProcess.manifest(folder, "secretstores.vault").create(SecretStore.class);
        assertThat(Calls.failureOf(store.init()))
                .hasMessage("rpc error: code = InvalidArgument desc = metadata vault is missing");
        Calls.await(store.close());
    }
}
