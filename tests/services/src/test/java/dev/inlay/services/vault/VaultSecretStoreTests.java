package dev.inlay.services.vault;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.secret.SecretStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.secret.SecretStoreKit;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** The kit, and what is particular to Vault, on one server. */
class VaultSecretStoreTests extends SecretStoreKit {

    private static final Map<String, String> PASSWORD = Map.of("password", "s3cret");

    @SuppressWarnings("NullAway.Init")
    private static VaultServer vault;

    private static boolean hasSecretsOfKit;

    private final List<SecretStore> opened = new ArrayList<>();

    @BeforeAll
    static void startVault(@TempDir Path folder) throws IOException {
        vault = new VaultServer(folder);
    }

    @AfterAll
    static void stopVault() {
        vault.close();
    }

    @AfterEach
    void closeStores() {
        opened.forEach(store -> await(store.close()));
    }

    private static TestManifest withoutToken() {
        return TestManifest.of("secretstores.hashicorp.vault").with("vaultAddr", vault.url());
    }

    private static TestManifest manifest() {
        return withoutToken().with("vaultToken", vault.rootToken());
    }

    private SecretStore create(TestManifest manifest) {
        SecretStore store = manifest.create(SecretStore.class);
        opened.add(store);
        return store;
    }

    private SecretStore open(TestManifest manifest) {
        SecretStore store = create(manifest);
        await(store.init());
        return store;
    }

    private SecretStore below(String prefix) {
        return open(manifest().with("vaultKVPrefix", prefix));
    }

    private void assertReads(TestManifest manifest) {
        assertThat(result(open(manifest).get("password", Map.of()))).isEqualTo(PASSWORD);
    }

    @Override
    protected SecretStore createStore(Map<String, Map<String, String>> secrets) {
        if (!hasSecretsOfKit) {
            secrets.forEach((name, entries) -> vault.write("dapr/" + name, entries));
            hasSecretsOfKit = true;
        }
        return manifest().create(SecretStore.class);
    }

    @Override
    protected SecretStore createEmptyStore() {
        return manifest().with("vaultKVPrefix", "nothing/here").create(SecretStore.class);
    }

    @Override
    protected SecretStore createStoreWithWrongCredentials(String credential) {
        return withoutToken().with("vaultToken", credential).create(SecretStore.class);
    }

    @Override
    protected Runnable serverRestart() {
        return vault::restart;
    }

    @Test
    void allSecretsIncludeThoseOfNestedFolders() {
        List<String> names = List.of("a", "a/b", "a/c/d/e", "f/g");
        names.forEach(name -> vault.write("nested/" + name, Map.of("name", name)));
        vault.write("nested-neighbour/x", PASSWORD);

        Map<String, Map<String, String>> all = result(below("nested").getAll(Map.of()));

        assertThat(all)
                .containsOnlyKeys(names)
                .allSatisfy((name, entries) -> assertThat(entries).isEqualTo(Map.of("name", name)));
    }

    @Test
    void earlierVersionsAreReadUnlessTheyAreDeletedOrDestroyed() {
        for (int version = 1; version <= 4; version++) {
            vault.write("versions/key", Map.of("n", "v" + version));
        }
        vault.post("secret/destroy/versions/key", Map.of("versions", List.of(2)));
        SecretStore store = below("versions");
        assertThat(result(store.get("key", Map.of()))).containsEntry("n", "v4");

        vault.post("secret/delete/versions/key", Map.of("versions", List.of(4)));

        assertThat(result(store.get("key", Map.of("version_id", "1")))).containsEntry("n", "v1");
        assertThat(result(store.getAll(Map.of("version_id", "3")))).isEqualTo(Map.of("key", Map.of("n", "v3")));
        for (String absent : List.of("", "0", "2", "4", "5")) {
            assertThat(await(store.get("key", Map.of("version_id", absent)))).isNull();
            assertThat(result(store.getAll(Map.of("version_id", absent)))).isEmpty();
        }
        assertThat(failureOf(store.get("key", Map.of("version_id", "1&list=true"))))
                .hasMessageContaining("version_id");
    }

    @Test
    void valuesThatAreNoStringsAreReadAsJson() {
        String json = "{\"list\":[1,\"a\"],\"none\":null,\"on\":true,\"port\":5432,\"text\":\"null\"}";
        vault.post("secret/data/types/all", "{\"data\":" + json + "}");

        assertThat(result(below("types").get("all", Map.of())))
                .isEqualTo(Map.of("list", "[1,\"a\"]", "none", "", "on", "true", "port", "5432", "text", "null"));
        SecretStore text = open(manifest().with("vaultKVPrefix", "types").with("vaultValueType", "text"));
        assertThat(result(text.get("all", Map.of()))).isEqualTo(Map.of("all", json));
    }

    @Test
    void noNameLeavesThePrefixOrChangesThePath() {
        vault.write("names/key", PASSWORD);
        vault.write("names/a%20b%2B%3F%23%25%7Bc%7D%C3%A4", Map.of("odd", "name"));
        SecretStore store = below("names");

        for (String name :
                List.of("../dapr/password", "a/../key", "./key", "/key", "key/", "a//b", "", "key\r\nX: y")) {
            assertThat(failureOf(store.get(name, Map.of()))).as(name).hasMessageContaining("not that of a secret");
        }
        for (String name : List.of("key?version=1", "key#", "%6bey", "%2e%2e%2fdapr%2fpassword", "key;x")) {
            assertThat(await(store.get(name, Map.of()))).as(name).isNull();
        }
        assertThat(result(store.getAll(Map.of())))
                .isEqualTo(Map.of("key", PASSWORD, "a b+?#%{c}ä", Map.of("odd", "name")));
    }

    @Test
    void anotherEngineIsReadWithoutPrefixAndAMissingOneIsNamed() {
        vault.mount("team/kv");
        vault.post("team/kv/data/password", Map.of("data", PASSWORD));
        TestManifest plain = manifest().with("vaultKVUsePrefix", "false");

        assertThat(result(open(plain.with("enginePath", "team/kv/")).getAll(Map.of())))
                .isEqualTo(Map.of("password", PASSWORD));
        assertThat(failureOf(open(plain.with("enginePath", "typo")).get("password", Map.of())))
                .hasMessageContainingAll("404", "enginePath");
    }

    @Test
    void anEngineOfVersion1IsNamedAndDoesNotSeemEmpty() {
        vault.post("sys/mounts/old", Map.of("type", "kv"));
        vault.post("old/dapr/password", PASSWORD);
        String token = vault.token("old", "path \"old/*\" { capabilities = [\"read\", \"list\"] }");
        SecretStore store = open(withoutToken().with("vaultToken", token).with("enginePath", "old"));

        assertThat(failureOf(store.get("password", Map.of()))).hasMessageContainingAll("'old'", "has version 1");
        assertThat(failureOf(store.getAll(Map.of()))).hasMessageContaining("has version 1");
    }

    @Test
    void aTokenThatAnAgentReplacesIsUsedAtOnce(@TempDir Path folder) throws IOException {
        String policy = "path \"secret/data/dapr/password\" { capabilities = [\"read\"] }";
        String first = vault.token("reader", policy);
        Path file = folder.resolve("token");
        SecretStore store = create(withoutToken().with("vaultTokenMountPath", file.toString()));
        assertThat(failureOf(store.init())).hasMessageContaining(file.toString());
        Files.writeString(file, first + "\n");
        await(store.init());
        assertThat(failureOf(store.get("greeting", Map.of()))).hasMessageContainingAll("permission denied", "policy");

        vault.post("auth/token/revoke", Map.of("token", first));
        assertThat(failureOf(store.ping()))
                .isNotInstanceOf(InvalidComponentException.class)
                .hasMessageContainingAll("rejects the token", file.toString())
                .hasMessageNotContaining(first);
        Files.writeString(file, vault.token("reader", policy));

        assertThat(result(store.get("password", Map.of()))).isEqualTo(PASSWORD);
    }

    @Test
    void aSealedVaultIsUnhealthyUntilItIsUnsealed() {
        SecretStore store = open(manifest());
        vault.seal();
        try {
            assertThat(failureOf(store.ping())).hasMessageContainingAll("sealed", "unseal");
            assertThat(failureOf(store.get("password", Map.of()))).hasMessageContaining("sealed");
            assertThat(failureOf(create(manifest()).init())).isNotInstanceOf(InvalidComponentException.class);
        } finally {
            vault.unseal();
        }
        await(store.ping());
        assertThat(result(store.get("password", Map.of()))).isEqualTo(PASSWORD);
    }

    @Test
    void theServerIsVerifiedByItsAuthorityAndName(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("ca.pem"), vault.authority());
        TestManifest secure = manifest().with("vaultAddr", vault.tlsUrl());
        TestManifest named = secure.with("tlsServerName", VaultServer.NAME);

        assertReads(named.with("caPem", vault.authority()));
        assertReads(named.with("caPath", folder.toString()));
        assertReads(named.with("caCert", file.toString()));
        assertReads(secure.with("skipVerify", "true"));
        for (TestManifest refused : List.of(
                named,
                named.with("skipVerify", "yes"),
                named.with("caPem", TestCertificate.create().authority()).with("caCert", file.toString()),
                secure.with("caCert", file.toString()),
                secure.with("caCert", file.toString()).with("tlsServerName", "other.test"))) {
            assertThat(failureOf(create(refused).init())).hasMessageContaining("cannot be reached with TLS");
        }
        assertThat(failureOf(create(named.with("caCert", file + ".missing")).init()))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("caCert");
    }

    /** A real standby forwards requests unless its cluster port fails, so this one is a stand-in. */
    @Test
    void theRedirectOfAStandbyIsFollowedUnlessItLoopsOrLosesTls() throws IOException {
        TestCertificate certificate = TestCertificate.create();
        AtomicReference<String> active = new AtomicReference<>(vault.url());
        HttpServer standby = HttpServer.create()
                .host("127.0.0.1")
                .handle((request, response) -> response.status(307)
                        .header("Location", active.get() + request.uri())
                        .send());
        var tls = SslContextBuilder.forServer(
                        new ByteArrayInputStream(certificate.certificate().getBytes(StandardCharsets.US_ASCII)),
                        new ByteArrayInputStream(certificate.key().getBytes(StandardCharsets.US_ASCII)))
                .build();
        DisposableServer plain = standby.bindNow();
        DisposableServer secure = standby.secure(spec -> spec.sslContext(tls)).bindNow();
        try {
            TestManifest viaPlain = manifest().with("vaultAddr", "http://127.0.0.1:" + plain.port());
            TestManifest viaSecure = manifest()
                    .with("vaultAddr", "https://127.0.0.1:" + secure.port())
                    .with("skipVerify", "true");
            assertReads(viaPlain);
            assertThat(failureOf(create(viaSecure).init())).hasMessageContaining("keeps TLS");
            active.set(vault.tlsUrl());
            assertReads(viaSecure);
            active.set("http://127.0.0.1:" + plain.port());
            assertThat(failureOf(create(viaPlain).init())).hasMessageContaining("307");
        } finally {
            plain.disposeNow(Duration.ofMinutes(1));
            secure.disposeNow(Duration.ofMinutes(1));
        }
    }

    @Test
    void aWrongManifestIsRefusedWithoutItsSecrets() {
        Map.of(
                        "not set", withoutToken(),
                        "both set", manifest().with("vaultTokenMountPath", "token"),
                        "is no token", withoutToken().with("vaultToken", "s3cret\nX-Other: 1"),
                        "vaultAddr", manifest().with("vaultAddr", "http://ann:s3cret@127.0.0.1"),
                        "vaultKVPrefix", manifest().with("vaultKVPrefix", "../other"),
                        "enginePath", manifest().with("enginePath", "a//b"),
                        "tlsServerName", manifest().with("tlsServerName", "vault:8200"))
                .forEach((cause, manifest) -> assertThatThrownBy(() -> create(manifest))
                        .isInstanceOf(InvalidComponentException.class)
                        .hasMessageContaining(cause)
                        .hasMessageNotContaining("s3cret"));
    }

    @Test
    void otherManifestsTakeTheirSecretsFromVault(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secrets.json"), "{\"found\": \"yes\"}");
        vault.write("references/files", Map.of("path", file.toString()));
        Files.writeString(folder.resolve("components.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: files}
                spec:
                  type: secretstores.local.file
                  version: v1
                  metadata: [{name: secretsFile, secretKeyRef: {name: files, key: path}}]
                auth: {secretStore: vault}
                ---
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: vault}
                spec:
                  type: secretstores.hashicorp.vault
                  version: v1
                  initTimeout: 30s
                  metadata:
                  - {name: vaultAddr, value: '%s'}
                  - {name: vaultToken, value: '%s'}
                  - {name: vaultKVPrefix, value: references}
                """.formatted(vault.url(), vault.rootToken()));
        InlayRuntime runtime = InlayRuntimes.builder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder)))
                .build();
        try {
            await(runtime.start());
            assertThat(result(runtime.secrets().get("files", "found"))).containsEntry("found", "yes");
        } finally {
            await(runtime.stop());
        }
    }
}
