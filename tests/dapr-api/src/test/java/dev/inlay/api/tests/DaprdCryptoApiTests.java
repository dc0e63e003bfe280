package dev.inlay.api.tests;

import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Verifies the expectations with daprd, and exchanges encrypted messages with it. */
@EnabledIfEnvironmentVariable(named = "DAPR_BIN", matches = ".+", disabledReason = "DAPR_BIN is not set")
class DaprdCryptoApiTests extends CryptoApiContract {

    private @Nullable Daprd daprd;

    @Override
    int start(CryptoTarget inlay, Path folder) throws IOException {
        daprd = Daprd.withAppId("app")
                .resource("""
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: vault}
                spec: {type: crypto.dapr.localstorage, version: v1, metadata: [{name: path, value: '%s'}]}
                """.formatted(CryptoTarget.KEYS))
                .configuration("""
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata: {name: test}
                spec: {nameResolution: {component: sqlite, configuration: {connectionString: '%s'}}}
                """.formatted(folder.resolve("names.db")))
                .start(folder);
        return daprd.grpcPort();
    }

    @AfterAll
    void stopDaprd() {
        if (daprd != null) {
            daprd.close();
        }
    }
}
