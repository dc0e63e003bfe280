package dev.inlay.internal.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ch.qos.logback.classic.Level;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.SecretSource;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A reference to a secret that cannot be resolved keeps its component from starting, unless it is a part of a login. */
class UnresolvedSecretsTests {

    private static final AppIdentity APP = new AppIdentity("app", "");
    private static final String VAULT = "metadata: {name: vault}\nspec: {type: secretstores.fake}";

    private final VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();
    private final LogLines log = new LogLines("dev.inlay.internal.component");
    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final AtomicInteger failuresOfVault = new AtomicInteger();
    private boolean needsPassword;
    private @Nullable ComponentRegistry registry;

    @AfterEach
    void close() {
        if (registry != null) {
            await(registry.close());
        }
        log.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {name: none}            | secret 'none', which secret store 'vault' does not have
            {name: db, key: none}   | key 'none' of secret 'db' in secret store 'vault', which only has blank, word
            {name: db, key: blank}  | key 'blank' of secret 'db' in secret store 'vault', which is empty
            {name: forbidden}       | secret 'forbidden', which cannot be read from secret store 'vault': denied
            """)
    void aComponentStartsWithoutAMissingSecretAndWithAWarning(String reference, String problem) {
        start(VAULT, database("vault", reference));

        assertThat(logins).containsExactly("null");
        assertThat(log.at(Level.WARN))
                .containsOnlyOnce(
                        "component db (state.fake) starts without a secret: spec.metadata[password] refers to "
                                + problem + " (test.yaml)");
    }

    @ParameterizedTest
    @CsvSource({"none, fallback", "blank, fallback", "word, sesame"})
    void theValueBesideAReferenceIsUsedIfTheSecretHasNone(String key, String password) {
        start(VAULT, database("vault", "{name: db, key: " + key + "}, value: fallback"));

        assertThat(logins).containsExactly(password);
    }

    @Test
    void aStoreThatFailsBrieflyIsAskedAgain() {
        failuresOfVault.set(2);

        start(VAULT, database("vault", "{name: db, key: word}"));

        assertThat(logins).containsExactly("sesame");
    }

    @Test
    void aRefusedLoginNamesTheReference() {
        needsPassword = true;

        assertThatExceptionOfType(ComponentInitException.class)
                .isThrownBy(() -> start(VAULT, database("vault", "{name: none}")))
                .withMessageContaining(
                        "login refused; probably because spec.metadata[password] refers to secret 'none'");
    }

    @Test
    void failingCallsNameTheReferenceOnce() {
        start(VAULT, database("vault", "{name: none}"));

        for (int call = 0; call < 2; call++) {
            await(database()
                    .explainingFailure(Mono.error(new IllegalStateException("401")))
                    .onErrorComplete());
        }

        assertThat(log.at(Level.WARN))
                .filteredOn(line -> line.startsWith("a call of db (state.fake) has failed"))
                .singleElement()
                .asString()
                .contains("secret 'none'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            vautl      | names 'vautl', which is not defined (did you mean vault?)
            kubernetes | names 'kubernetes', which is not defined
            """)
    void theApplicationStartsWithoutAComponentWhoseStoreIsMissing(String store, String problem) {
        start(VAULT, database(store, "{name: db, key: word}"));

        assertThat(logins).isEmpty();
        assertThat(database().status().state()).isEqualTo(ComponentStatus.State.FAILED);
        assertThat(log.at(Level.WARN)).singleElement().asString().contains("is not loaded", problem);
        assertThatExceptionOfType(ComponentInitException.class)
                .isThrownBy(() -> await(database().whenReady()))
                .withMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({"'', null", "', value: fallback', fallback"})
    void aComponentThatNamesNoStoreStartsWithoutItsSecret(String value, String password) {
        start(VAULT, database("null", "{name: db, key: word}" + value));

        assertThat(logins).containsExactly(password);
        assertThat(log.at(Level.WARN))
                .singleElement()
                .asString()
                .contains("starts without a secret", "spec.metadata[password]", "auth.secretStore: is missing");
    }

    @Test
    void theApplicationStartsWithoutAComponentThatNamesNoStoreAndIsRefused() {
        needsPassword = true;

        start(database("null", "{name: db, key: word}"));

        assertThat(database().status().state()).isEqualTo(ComponentStatus.State.FAILED);
        assertThat(database().status().problem()).contains("login refused", "auth.secretStore: is missing");
    }

    @Test
    void theApplicationStartsWithoutAComponentThatNamesNoStoreAndIsInvalidWithoutItsSecret() {
        start(component("db", "state.fake", "password", "{name: db}}, {name: user, value: shop", "null"));

        assertThat(logins).isEmpty();
        assertThat(database().status().problem()).contains("is not loaded", "auth.secretStore: is missing");
    }

    @Test
    void theApplicationStartsWithoutASecretStoreThatNamesNoStoreAndWithoutItsUsers() {
        needsPassword = true;

        start(component("vault", "secretstores.fake", "token", "{name: t}", "null"), database("vault", "{name: none}"));

        assertThat(database().status().problem()).contains("component vault", "auth.secretStore: is missing");
    }

    @Test
    void aComponentThatNamesNoStoreGetsItsSecretWhenTheDefaultStoreAppears() {
        String database = database("null", "{name: db, key: word}");
        start(database);

        reload(database, VAULT.replace("vault", "kubernetes"));

        assertThat(logins).containsExactly("null", "sesame");
    }

    @Test
    void theApplicationStartsWithoutAComponentWhoseStoreIsNotLoaded() {
        start(component("vault", "secretstores.fake", "token", "{name: t}", "other"), database("vault", "{name: db}"));

        assertThat(database().status().problem()).contains("component vault", "names 'other'");
    }

    @Test
    void aComponentIsNotLoadedWithoutASecretThatIsNoPartOfALogin() {
        start(component("db", "state.fake", "host", "{name: none}, value: localhost", "null"));

        assertThat(logins).isEmpty();
        assertThat(database().status().problem()).contains("is not loaded", "spec.metadata[host]");
    }

    @Test
    void aComponentStartsWhenItsStoreAppearsAndRunsOnWhenThatIsDeleted() {
        String database = database("vault", "{name: db, key: word}");
        start(database);

        reload(database, VAULT);
        reload(database);

        assertThat(logins).containsExactly("sesame");
        assertThat(database().ifReady()).isNotNull();
    }

    @Test
    void aChangeToAMissingStoreLeavesTheRunningComponentInUse() {
        start(VAULT, database("vault", "{name: db, key: word}"));

        reload(VAULT, database("vautl", "{name: db, key: word}"));

        assertThat(database().ifReady()).isNotNull();
        assertThat(Objects.requireNonNull(registry).statuses().get(1).problem()).contains("names 'vautl'");
    }

    @Test
    void aKeyThatTheOperatorHasNotFoundNeedsNoStore() {
        Resource sent = new ClusterResourceReader(APP)
                .read(ResourceKind.COMPONENT, "dapr.io/v1alpha1", """
                        {"metadata": {"name": "db"}, "spec": {"type": "state.fake",
                          "metadata": [{"name": "password", "secretKeyRef": {"name": "db", "key": "none"}}]}}
                        """.getBytes(StandardCharsets.UTF_8))
                .resource();

        registry = new ComponentRegistry(check(List.of(Objects.requireNonNull(sent))));
        await(registry.start());

        assertThat(logins).containsExactly("null");
        assertThat(log.at(Level.WARN)).singleElement().asString().contains("key 'none' of secret 'db'");
    }

    @ParameterizedTest
    @CsvSource({
        "state.fake, primaryEncryptionKey",
        "state.fake, enableTLS",
        "state.fake, caCert",
        "pubsub.fake, subscriptionScopes",
        "secretstores.fake, prefix",
        "middleware.http.fake, audience",
        "crypto.fake, jwks"
    })
    void aMissingSecretThatProtectsSomethingStopsTheStart(String type, String field) {
        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(() -> start(component("db", type, field, "{name: none}", "vault")))
                .withMessageContaining("names 'vault', which is not defined");
        assertThatExceptionOfType(ComponentInitException.class)
                .isThrownBy(() -> start(VAULT, component("db", type, field, "{name: none}", "vault")))
                .withMessageContaining("spec.metadata[" + field + "] refers to secret 'none'");
        assertThat(logins).isEmpty();
    }

    private static String database(String store, String reference) {
        return component("db", "state.fake", "password", reference, store);
    }

    private static String component(String name, String type, String field, String reference, String store) {
        return """
                metadata: {name: %s}
                spec: {type: %s, metadata: [{name: %s, secretKeyRef: %s}]}
                auth: {secretStore: %s}
                """.formatted(name, type, field, reference, store);
    }

    private ComponentHandle<Component> database() {
        return Objects.requireNonNull(Objects.requireNonNull(registry).find(Component.class, "db"));
    }

    private void start(String... manifests) {
        registry = new ComponentRegistry(check(read(manifests)));
        await(registry.start());
    }

    private void reload(String... manifests) {
        List<Throwable> failures = new ArrayList<>();
        await(Objects.requireNonNull(registry).reload(check(read(manifests)), failures::add));
        assertThat(failures).isEmpty();
    }

    private void await(Mono<?> work) {
        Mono<?> result = work.cache();
        result.onErrorComplete().subscribe();
        scheduler.advanceTimeBy(Duration.ofSeconds(6));
        result.block(Duration.ZERO);
    }

    private static List<Resource> read(String... manifests) {
        List<Fault> faults = new ArrayList<>();
        List<Resource> resources = Stream.of(manifests)
                .map(text ->
                        ("apiVersion: dapr.io/v1alpha1\nkind: Component\n" + text).getBytes(StandardCharsets.UTF_8))
                .flatMap(bytes -> new ResourceLoader(APP).parse("test.yaml", bytes, faults).stream())
                .toList();
        assertThat(faults).isEmpty();
        return resources;
    }

    private ValidatedComponents check(List<Resource> resources) {
        return ComponentRegistry.builder(APP, TimeSource.of(scheduler), JsonCodec.standard())
                .factories(Stream.of(
                                "state.fake", "pubsub.fake", "secretstores.fake", "middleware.http.fake", "crypto.fake")
                        .<ComponentFactory>map(Factory::new)
                        .toList())
                .manifests(ComponentResources.allOf(resources))
                .check();
    }

    private final class Factory implements ComponentFactory {

        private final String type;

        Factory(String type) {
            this.type = type;
        }

        @Override
        public String type() {
            return type;
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public boolean acceptsUnknownFields() {
            return true;
        }

        @Override
        public Component create(ComponentContext context) {
            String password = context.metadata().find("password");
            if (password == null && context.metadata().find("user") != null) {
                throw new InvalidComponentException("a user needs a password");
            }
            return context.name().equals("db") ? new Database(password) : new Vault();
        }
    }

    private final class Vault implements SecretSource {

        @Override
        public Mono<Void> init() {
            return Mono.empty();
        }

        @Override
        public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
            if (name.equals("forbidden") || failuresOfVault.getAndDecrement() > 0) {
                return Mono.error(new IllegalStateException("denied"));
            }
            return name.equals("db") ? Mono.just(Map.of("word", "sesame", "blank", "")) : Mono.empty();
        }
    }

    private final class Database implements Component {

        private final @Nullable String password;

        Database(@Nullable String password) {
            this.password = password;
        }

        @Override
        public Mono<Void> init() {
            return needsPassword && password == null
                    ? Mono.error(new InvalidComponentException("login refused"))
                    : Mono.fromRunnable(() -> logins.add(String.valueOf(password)));
        }
    }
}
