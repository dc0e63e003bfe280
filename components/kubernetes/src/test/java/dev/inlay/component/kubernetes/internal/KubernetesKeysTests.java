package dev.inlay.component.kubernetes.internal;

import static dev.inlay.crypto.KeyWrapAlgorithm.A256KW;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.crypto.CryptoProvider;
import dev.inlay.crypto.UnusableKeyException;
import dev.inlay.internal.identity.Pem;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.crypto.CryptoProviderKit;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Key;
import java.security.PrivateKey;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KubernetesKeysTests extends CryptoProviderKit {

    private static final byte[] FILE_KEY = new byte[32];

    private static FakeApiServer server;

    @BeforeAll
    static void startServer(@TempDir Path account) throws IOException {
        server = new FakeApiServer(account);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @Override
    protected CryptoProvider createProvider(Map<String, Key> keys) {
        Map<String, String> entries = new HashMap<>();
        keys.forEach((name, key) -> entries.put(
                name,
                key instanceof SecretKey
                        ? Base64.getEncoder().encodeToString(key.getEncoded())
                        : Pem.block(key instanceof PrivateKey ? "PRIVATE KEY" : "PUBLIC KEY", key.getEncoded())));
        server.setSecrets("shop", Map.of("keys", entries));
        server.requests.clear();
        return new KubernetesKeys(server.store(""), "shop");
    }

    @Override
    protected String keyName(String name) {
        return "keys/" + name;
    }

    @Test
    void aNameMayHaveANamespaceAndAnEntryMayBeRawBytes() {
        // 32 bytes in UTF-8, but 16 characters.
        server.setSecrets("bank", Map.of("keys", Map.of("aes", "ü".repeat(16))));

        assertThat(result(provider().wrapKey("bank/keys/aes", A256KW, FILE_KEY)))
                .isNotEqualTo(result(provider().wrapKey("keys/aes", A256KW, FILE_KEY)));
    }

    @Test
    void aMalformedNameIsNotSentToTheServer() {
        for (String name : List.of("aes", "a/b/c/d", "../keys/aes", "shop/../aes", "keys?watch=1/aes", "/keys/aes")) {
            assertThat(failureOf(provider().wrapKey(name, A256KW, FILE_KEY))).isInstanceOf(UnusableKeyException.class);
        }
        assertThat(server.requests).isEmpty();
    }

    @Test
    void aMissingSecretAndAMissingPermissionAreToldApart() {
        assertThat(failureOf(provider().wrapKey("nothing/aes", A256KW, FILE_KEY)))
                .hasMessageContaining("is not found");
        assertThat(failureOf(provider().wrapKey("forbidden/aes", A256KW, FILE_KEY)))
                .hasMessageContaining("status 403");
    }

    @Test
    void aJsonWebKeyAsksForItsLibrary() {
        server.setSecrets("bank", Map.of("keys", Map.of("aes", "{\"kty\":\"oct\",\"k\":\"" + "A".repeat(43) + "\"}")));

        assertThat(failureOf(provider().wrapKey("bank/keys/aes", A256KW, FILE_KEY)))
                .hasMessageContaining("com.nimbusds:nimbus-jose-jwt");
    }

    @Test
    void aKubeconfigIsRefusedUnderBothNames() {
        for (String type : List.of("crypto.dapr.kubernetes.secrets", "crypto.kubernetes.secrets")) {
            assertThatThrownBy(() -> TestManifest.of(type)
                            .with("kubeconfigPath", "config")
                            .create(CryptoProvider.class))
                    .isInstanceOf(InvalidComponentException.class)
                    .hasMessageContaining("kubeconfigPath is not supported");
        }
    }
}
