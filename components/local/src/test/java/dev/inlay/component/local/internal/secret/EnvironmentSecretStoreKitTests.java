package dev.inlay.component.local.internal.secret;

import dev.inlay.secret.SecretStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.secret.SecretStoreKit;
import java.util.HashMap;
import java.util.Map;

class EnvironmentSecretStoreKitTests extends SecretStoreKit {

    @Override
    protected SecretStore createStore(Map<String, Map<String, String>> secrets) {
        Map<String, String> variables = new HashMap<>();
        secrets.values().forEach(variables::putAll);
        return TestManifest.of(new EnvironmentSecretStoreFactory(variables)).create(SecretStore.class);
    }

    @Override
    protected boolean hasSecretsWithSeveralEntries() {
        return false;
    }

    @Override
    protected boolean readsMissingSecretAsEmptyText() {
        return true;
    }
}
