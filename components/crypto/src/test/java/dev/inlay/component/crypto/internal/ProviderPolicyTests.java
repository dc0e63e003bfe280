package dev.inlay.component.crypto.internal;

import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.CryptoProvider;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.crypto.UnusableKeyException;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.internal.network.metrics.DaprMetrics;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** What the runtime does around a provider such as a key vault. */
class ProviderPolicyTests {

    private static final EncryptOptions KEY = EncryptOptions.of("key", KeyWrapAlgorithm.A256KW);
    private static final byte[] DATA = {1, 2, 3};

    private final Vault vault = new Vault();
    private final DaprMetrics metrics =
            new DaprMetrics(new AppIdentity("shop", ""), MetricSettings.defaults(), TimeSource.system());

    @TempDir
    Path folder;

    private InlayRuntime runtime;
    private CryptoClient crypto;

    @BeforeEach
    void start() throws IOException {
        writeComponent("vault");
        Files.writeString(folder.resolve("policies.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata: {name: policies}
                spec:
                  policies:
                    retries:
                      DefaultCryptoComponentOutboundRetryPolicy: {policy: constant, duration: 1ms, maxRetries: 2}
                """);
        runtime = new RuntimeBuilder(RuntimeOptions.of("shop").withResourcesPaths(List.of(folder)))
                .factories(List.of(vault))
                .metrics(metrics)
                .hotReload(vault, Duration.ofMillis(50))
                .build();
        runtime.start().block(Calls.TIMEOUT);
        crypto = runtime.client(CryptoClient.class);
    }

    private void writeComponent(String name) throws IOException {
        Path draft = Files.writeString(folder.resolve("draft"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: %s}
                spec: {type: crypto.test, version: v1}
                """.formatted(name));
        Files.move(draft, folder.resolve("vault.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    @AfterEach
    void stop() {
        runtime.stop().block(Calls.TIMEOUT);
    }

    @Test
    void eachAlgorithmReachesTheProviderAndHasItsNumberInTheHeader() {
        for (KeyWrapAlgorithm algorithm : KeyWrapAlgorithm.values()) {
            byte[] message = result(crypto.encrypt("vault", EncryptOptions.of("key", algorithm), DATA));

            assertThat(new String(message, UTF_8)).contains("\"kw\":" + (algorithm.ordinal() + 1));
            assertThat(result(crypto.decrypt("vault", message))).isEqualTo(DATA);
        }
    }

    @Test
    void anOutageIsRetriedButNotAMissingOrWrongKeyAndAllAreCounted() {
        vault.outages.set(2);
        byte[] message = result(crypto.encrypt("vault", KEY, DATA));
        assertThat(vault.calls).hasValue(3);

        assertThat(failureOf(crypto.decrypt("vault", "missing", message))).hasMessageEndingWith("no such key");
        assertThat(failureOf(crypto.decrypt("vault", "wrong", message))).hasMessageEndingWith("signature");
        assertThat(vault.calls).hasValue(5);

        vault.outages.set(3);
        assertThat(failureOf(crypto.decrypt("vault", message))).hasMessageEndingWith("the vault is down");
        String count = "dapr_component_crypto_count\\{.*component=\"vault\".*operation=\"crypto_op\",success=";
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .untilAsserted(() -> assertThat(metrics.scrape())
                        .containsPattern(count + "\"true\"} 1")
                        .containsPattern(count + "\"false\"} 3"));
    }

    @Test
    void providersComeAndGoWithTheirManifests() throws IOException {
        byte[] message = result(crypto.encrypt("vault", KEY, DATA));

        writeComponent("renamed");

        Awaitility.await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            assertThat(result(crypto.decrypt("renamed", message))).isEqualTo(DATA);
            assertThat(failureOf(crypto.decrypt("vault", message)))
                    .hasMessage(
                            "could not decrypt with a key of 'vault': there is no such component as 'vault' (there are: renamed)");
        });
    }

    /** Wraps a key by changing a byte by the algorithm. */
    private static final class Vault implements ComponentFactory, CryptoProvider, ReloadListener {

        final AtomicInteger calls = new AtomicInteger();
        final AtomicInteger outages = new AtomicInteger();

        @Override
        public String type() {
            return "crypto.test";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public CryptoProvider create(ComponentContext context) {
            return this;
        }

        @Override
        public Mono<byte[]> wrapKey(String keyName, KeyWrapAlgorithm algorithm, byte[] fileKey) {
            calls.incrementAndGet();
            if (outages.getAndDecrement() > 0) {
                return Mono.error(new IOException("the vault is down"));
            } else if (keyName.equals("missing")) {
                return Mono.error(new UnusableKeyException("no such key"));
            }
            byte[] changed = fileKey.clone();
            changed[algorithm.ordinal()] ^= 1;
            return keyName.equals("wrong") ? Mono.empty() : Mono.just(changed);
        }

        @Override
        public Mono<byte[]> unwrapKey(String keyName, KeyWrapAlgorithm algorithm, byte[] wrappedKey) {
            return wrapKey(keyName, algorithm, wrappedKey);
        }

        @Override
        public void restartNeeded(List<ResourceChange> changes) {}

        @Override
        public void componentFailed(Throwable failure) {}
    }
}
