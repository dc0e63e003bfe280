package dev.inlay.testkit.secret;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.component.Component;
import dev.inlay.component.PermanentFailure;
import dev.inlay.secret.SecretStore;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.internal.component.Calls;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.util.Throwables;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/**
 * What every {@link SecretStore} promises. A store's test extends this class, makes a store with the secrets of the kit
 * and, where the defaults do not fit, overrides what differs; about 30 lines.
 *
 * <p>Every test runs on a fresh store.
 */
public abstract class SecretStoreKit implements ComponentRules {

    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----\nMIIB\"\\'$%{}\n-----END CERTIFICATE-----\n";
    private static final Map<String, String> SINGLE = Map.of(
            "password", "s3cret",
            "empty", "",
            "certificate", CERTIFICATE,
            "greeting", "grüß 你好 🔑",
            "long", "0123456789".repeat(2_000));

    private @Nullable SecretStore store;

    /**
     * A store that has exactly these secrets. The kit calls {@code init} and {@code close} on it.
     *
     * @param secrets the entries of each secret by its name. Names are small letters. Each secret has one entry under its own
     *     name, and one has several if {@link #hasSecretsWithSeveralEntries()}
     */
    protected abstract SecretStore createStore(Map<String, Map<String, String>> secrets) throws Exception;

    /** Whether a secret can have several entries, as a user name and a password. */
    protected boolean hasSecretsWithSeveralEntries() {
        return true;
    }

    /**
     * Whether a secret that does not exist reads as an empty text. Dapr's store for environment variables does that; the
     * others have no such secret.
     */
    protected boolean readsMissingSecretAsEmptyText() {
        return false;
    }

    /** A store without any secret, as in a folder that is empty or missing; null if the test has none. */
    protected @Nullable SecretStore createEmptyStore() throws Exception {
        return null;
    }

    /** A store that logs in with this password or token, which its service does not know; null if there is no login. */
    protected @Nullable SecretStore createStoreWithWrongCredentials(String credential) throws Exception {
        return null;
    }

    /**
     * Restarts the backing service with its data, and returns when it serves requests again. Null if there is no service.
     */
    protected @Nullable Runnable serverRestart() {
        return null;
    }

    @BeforeEach
    final void openStore() throws Exception {
        SecretStore created = createStore(secrets());
        store = created;
        await(created.init());
    }

    @AfterEach
    final void closeStore() {
        if (store != null) {
            await(store.close());
        }
    }

    @Override
    public final Component component() {
        return store();
    }

    private SecretStore store() {
        return Objects.requireNonNull(store, "createStore() failed");
    }

    private Map<String, Map<String, String>> secrets() {
        Map<String, Map<String, String>> secrets = new HashMap<>();
        SINGLE.forEach((name, value) -> secrets.put(name, Map.of(name, value)));
        if (hasSecretsWithSeveralEntries()) {
            secrets.put("database", Map.of("user", "shop", "password", "hunter2"));
        }
        return secrets;
    }

    @Test
    void a_secret_is_read_with_its_value_unchanged() {
        SINGLE.forEach((name, value) ->
                assertThat(result(store().get(name, Map.of()))).as(name).isEqualTo(Map.of(name, value)));
    }

    @Test
    void a_secret_is_read_with_all_its_entries() {
        assumeTrue(hasSecretsWithSeveralEntries(), "skipped: secrets of this store have one entry each");
        assertThat(result(store().get("database", Map.of()))).isEqualTo(Map.of("user", "shop", "password", "hunter2"));
    }

    @Test
    void a_missing_secret_is_no_error() {
        Map<String, String> expected = readsMissingSecretAsEmptyText() ? Map.of("missing", "") : null;
        assertThat(await(store().get("missing", Map.of()))).isEqualTo(expected);
    }

    @Test
    void all_secrets_are_read_at_once() {
        assertThat(result(store().getAll(Map.of()))).isEqualTo(secrets());
    }

    @Test
    void request_metadata_that_the_store_does_not_know_is_ignored() {
        Map<String, String> metadata = Map.of("metadata-of-another-store", "1");
        assertThat(result(store().get("password", metadata))).isEqualTo(Map.of("password", "s3cret"));
        assertThat(result(store().getAll(metadata))).isEqualTo(secrets());
    }

    @Test
    void many_reads_at_the_same_time_get_their_own_secrets() {
        Map<String, Map<String, String>> read = result(Flux.range(0, 20)
                .flatMap(round -> Flux.fromIterable(SINGLE.keySet()))
                .flatMap(name -> store().get(name, Map.of()).map(entries -> Map.entry(name, entries)))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue));
        SINGLE.forEach((name, value) -> assertThat(read).containsEntry(name, Map.of(name, value)));
    }

    @Test
    void a_store_without_secrets_is_no_error() throws Exception {
        SecretStore empty = orSkip(createEmptyStore(), "empty store");
        try {
            await(empty.init());
            assertThat(result(empty.getAll(Map.of()))).isEmpty();
        } finally {
            await(empty.close());
        }
    }

    @Test
    void wrong_credentials_are_a_permanent_failure_that_does_not_show_them() throws Exception {
        String credential = "wrong-credential-4711";
        SecretStore refused = orSkip(createStoreWithWrongCredentials(credential), "credentials");
        try {
            Throwable failure = failureOf(refused.init());
            assertThat(failure)
                    .isInstanceOfSatisfying(
                            PermanentFailure.class,
                            permanent -> assertThat(permanent.isPermanent()).isTrue());
            assertThat(Throwables.getStackTrace(failure)).doesNotContain(credential);
        } finally {
            await(refused.close());
        }
    }

    @Test
    void secrets_are_read_after_a_restart_of_the_server() {
        Runnable restart = orSkip(serverRestart(), "server to restart");
        await(store().get("password", Map.of()));
        restart.run();
        Awaitility.await("the store to be usable again")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> secrets().equals(await(store().getAll(Map.of()))));
        await(store().ping());
    }

    private static <T> T orSkip(@Nullable T optional, String what) {
        assumeTrue(optional != null, () -> "skipped: the store's test has no " + what);
        return Objects.requireNonNull(optional);
    }

    @Test
    void logs_cannot_show_secrets_by_accident() {
        assertThat(store() + " " + store().address()).doesNotContain("s3cret", "hunter2");
    }
}
