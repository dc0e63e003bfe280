package dev.inlay.spring.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.local.internal.secret.FileSecretStoreFactory;
import dev.inlay.component.redis.internal.RedisStateStoreFactory;
import dev.inlay.component.sqlite.internal.SqliteStateStoreFactory;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.encryption.AesKey;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.state.ActorStateAccess;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateOptions;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.Proxies;
import dev.inlay.testkit.redis.EmbeddedRedis;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A store with plain values gets an encryption key. On a SQLite file and a redis-server. */
@ExtendWith(OutputCaptureExtension.class)
class EncryptionMigrationTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String KEY = "- {name: primaryEncryptionKey, secretKeyRef: {name: key, key: key}}";
    private static final String MIGRATE = "- {name: encryptPlainValues, value: 'true'}";
    private static final String FINISHED = "all values are encrypted";
    private static final String CIPHERTEXT = "[A-Za-z0-9+/=]{40,}\\|\\|key";

    private static @Nullable EmbeddedRedis server;

    /** By key: what happens once, after the runtime has read the value and before it gets it. */
    private final Map<String, Mono<Void>> afterRead = new ConcurrentHashMap<>();

    private ComponentFactory factory = new SqliteStateStoreFactory();
    private Map<String, String> connection = Map.of();
    private boolean listsKeys = true;
    private boolean reloads;
    private Keyring keys = Keyring.NONE;
    private TimeSource time = TimeSource.system();
    private @Nullable StateStore database;
    private @Nullable InlayRuntime runtime;

    @TempDir
    Path folder;

    @BeforeAll
    static void startRedis() throws IOException {
        server = EmbeddedRedis.start();
    }

    @AfterAll
    static void stopRedis() throws IOException {
        redis().close();
    }

    @AfterEach
    void close() {
        stop();
        database().close().block(LIMIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "redis"})
    void plainValuesAreRejectedUntilTheyAreMigrated(String type, CapturedOutput log) throws IOException {
        open(type);
        put("shop||order", "{\"items\":3}");
        put("shop||text", "\"secret||too\"");

        BlockingStateClient before = start(store("statestore", KEY));
        assertThat(log).contains("rejects plain ones");
        assertThatExceptionOfType(StateStoreException.class)
                .isThrownBy(() -> before.get("text", String.class))
                .withMessageContaining("encryptPlainValues")
                .withMessageNotContaining("too");

        start(store("statestore", KEY, MIGRATE));
        awaitLog(log, FINISHED + ", 2 of them");
        assertThat(List.of(stored("shop||order"), stored("shop||text"))).allMatch(text -> text.matches(CIPHERTEXT));

        BlockingStateClient after = start(store("statestore", KEY));
        assertThat(after.get("order", Map.class)).contains(Map.of("items", 3));
        assertThat(after.get("text", String.class)).contains("secret||too");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "redis"})
    void fencesJobsOtherApplicationsAndOtherKeysKeepTheirValues(String type, CapturedOutput log) throws IOException {
        open(type);
        Map<String, String> untouched = Map.of(
                "shop||Cart||ann||inlay.activation",
                "[1]",
                "shop||dapr.internal.default.shop.workflow||7||metadata",
                "0",
                "shop||dapr.internal.jobs-index||x",
                "[]",
                "shops||order",
                "2",
                "SHOP||order",
                "3",
                "shop||foreign",
                "aYCe29iDK69S6PdaZpJ9/wXV1Eh1G/+n50SWTQpw1hOqSw==||unknown");
        untouched.forEach(this::put);
        start(store("statestore", KEY, MIGRATE));
        awaitLog(log, FINISHED + ", 0 of them");
        untouched.forEach((key, value) -> assertThat(stored(key)).isEqualTo(value));
    }

    @Test
    void the_key_of_the_application_rewrites_older_values_after_the_deployment_until_none_is_left(CapturedOutput log)
            throws IOException {
        open("sqlite");
        VirtualTimeScheduler clock = freezeTime();
        AesKey former = AesKey.of("01".repeat(16));
        AesKey current = AesKey.of("02".repeat(32));
        keys = Keyring.of(current, List.of(former));
        List<String> older = List.of(
                "shop||order",
                "shop||Cart||ann||items",
                "shop||dapr.internal.default.shop.workflow||7||history-000000");
        older.forEach(key -> put(key, "1"));
        put("shop||order", Keyring.of(former, List.of()).encrypt("1"));
        String store = store("statestore", "- {name: actorStateStore, value: 'true'}");

        assertThat(start(store).get("order", Integer.class)).contains(1);
        assertThat(stored("shop||order")).endsWith(former.fingerprint());
        awaitMinutes(clock, () -> log.toString().contains(FINISHED + ", 3 of them"));
        older.forEach(key -> assertThat(stored(key)).endsWith(current.fingerprint()));
        assertThat(isRecordedAsFinished()).isFalse();

        keys = Keyring.of(current, List.of());
        assertThat(start(store).get("order", Integer.class)).contains(1);
        awaitMinutes(clock, this::isRecordedAsFinished);

        keys = keys.forReading();
        start(store);
        await().atMost(LIMIT).until(() -> !isRecordedAsFinished());
    }

    private boolean isRecordedAsFinished() {
        return database()
                        .get(new StoreGet("dapr.internal.encryption||default/shop"))
                        .block(LIMIT)
                != null;
    }

    private static void awaitMinutes(VirtualTimeScheduler clock, BooleanSupplier condition) {
        await().atMost(LIMIT).until(() -> {
            clock.advanceTimeBy(Duration.ofMinutes(10));
            return condition.getAsBoolean();
        });
    }

    @Test
    void another_store_in_the_same_database_leaves_the_actors_that_daprd_shares(CapturedOutput log) throws IOException {
        open("sqlite");
        keys = Keyring.of(AesKey.of("02".repeat(32)), List.of());
        put("shop||Cart||ann||items", "[1]");

        start(store("statestore", MIGRATE)
                + store(
                        "actors",
                        "- {name: actorStateStore, value: 'true'}",
                        "- {name: encryptActorState, value: 'false'}"));

        awaitLog(log, FINISHED + ", 0 of them");
        assertThat(stored("shop||Cart||ann||items")).isEqualTo("[1]");
    }

    @Test
    void encrypted_metadata_of_a_workflow_become_plain_so_that_its_commits_can_expect_them() throws IOException {
        open("sqlite");
        keys = Keyring.of(AesKey.of("02".repeat(32)), List.of());
        String key = "shop||dapr.internal.default.shop.workflow||7||metadata";
        put(key, keys.encrypt("counters"));
        start(store("statestore"));
        ComponentLookup components =
                ManagedRuntime.of(Objects.requireNonNull(runtime)).api(mock()).components();
        ActorStateAccess actors = new ActorStateAccess(
                new ActorStore(components, "statestore"), components, ResiliencyPolicies.none(), Telemetry.none());

        assertThat(actors.get(List.of(new StoreGet(key), new StoreGet(key + "-other")))
                        .block(LIMIT))
                .extractingByKey(key)
                .extracting(stored -> new String(stored.value().bytes(), UTF_8))
                .isEqualTo("counters");
        assertThat(stored(key)).isEqualTo("counters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "redis"})
    void concurrentWritesAndDeletesWin(String type, CapturedOutput log) throws IOException {
        open(type);
        put("shop||changed", "1");
        put("shop||deleted", "1");
        afterRead.put("shop||changed", database().set(new StoreSet("shop||changed", value("2"))));
        afterRead.put("shop||deleted", database().delete(new StoreDelete("shop||deleted")));
        BlockingStateClient state = start(store("statestore", KEY, MIGRATE));
        awaitLog(log, FINISHED + ", 1 of them");
        assertThat(stored("shop||changed")).matches(CIPHERTEXT);
        assertThat(state.get("changed", Integer.class)).contains(2);
        assertThat(state.get("deleted", Integer.class)).isEmpty();
    }

    @Test
    void sqliteKeepsTheExpiry(CapturedOutput log) throws IOException {
        open("sqlite");
        putForAnHour("shop||session");
        put("shop||order", "1");
        Instant expiry = Objects.requireNonNull(entry("shop||session").expiresAt());
        freezeTime();
        start(store("statestore", KEY, MIGRATE));
        awaitLog(log, FINISHED + ", 2 of them");
        assertThat(entry("shop||session").expiresAt()).isCloseTo(expiry, within(1, ChronoUnit.SECONDS));
        assertThat(entry("shop||order").expiresAt()).isNull();
    }

    @Test
    void redisKeepsTheExpiryDespiteADefault(CapturedOutput log) throws IOException {
        open("redis");
        putForAnHour("shop||session");
        put("shop||order", "1");
        start(store("statestore", KEY, MIGRATE, "- {name: ttlInSeconds, value: '86400'}"));
        awaitLog(log, FINISHED + ", 2 of them");
        assertThat(redis().commands().ttl("shop||session")).isBetween(1L, 3600L);
        assertThat(redis().commands().ttl("shop||order")).isEqualTo(-1);
    }

    @Test
    void anInterruptedMigrationServesBothFormsAndContinuesAtTheNextStart(CapturedOutput log) throws IOException {
        open("sqlite");
        put("shop||done", "1");
        put("shop||open", "2");
        afterRead.put("shop||open", Mono.never());
        BlockingStateClient state = start(store("statestore", KEY, MIGRATE));
        await().atMost(LIMIT)
                .until(() -> afterRead.isEmpty() && stored("shop||done").matches(CIPHERTEXT));
        assertThat(state.getAll(List.of("done", "open"), TypeRef.of(Integer.class)))
                .extracting(StateEntry::value)
                .containsExactlyInAnyOrder(1, 2);
        stop();
        assertThat(log).doesNotContain(FINISHED);

        start(store("statestore", KEY, MIGRATE));
        awaitLog(log, FINISHED + ", 1 of them");
        assertThat(stored("shop||open")).matches(CIPHERTEXT);
    }

    @Test
    void aPassIsRetriedIfTheStoreIsUnavailable(CapturedOutput log) throws IOException {
        open("sqlite");
        put("shop||order", "1");
        afterRead.put("shop||order", Mono.error(new IOException("connection reset")));
        VirtualTimeScheduler clock = freezeTime();
        start(store("statestore", KEY, MIGRATE));
        awaitLog(log, "is retried in 10 s");
        await().atMost(LIMIT).until(() -> {
            clock.advanceTimeBy(Duration.ofSeconds(10));
            return log.getAll().contains(FINISHED);
        });
        assertThat(stored("shop||order")).matches(CIPHERTEXT);
    }

    @Test
    void valuesThatMayBelongToOthersAreLeftAndReported(CapturedOutput log) throws IOException {
        open("redis");
        put("shop||shared", "1");
        redis().commands().set("shop||cache", "of another program");
        BlockingStateClient state = start(store("statestore", KEY, MIGRATE) + store("open"));
        awaitLog(log, "but 2 were left");
        assertThat(log)
                .contains("state store open reads it without a key", "shop||cache (it has no ETag)")
                .doesNotContain(FINISHED);
        assertThat(state.store("open").get("shared", Integer.class)).contains(1);
        assertThat(redis().commands().get("shop||cache")).isEqualTo("of another program");
    }

    @Test
    void aStoreThatCannotListKeysEncryptsWhatIsRead(CapturedOutput log) throws IOException {
        open("sqlite");
        listsKeys = false;
        put("shop||one", "1");
        put("shop||two", "2");
        BlockingStateClient state = start(store("statestore", KEY, MIGRATE));
        awaitLog(log, "cannot list its keys");
        StateEntry<Integer> read = state.entry("one", Integer.class).orElseThrow();
        assertThat(read.value()).isEqualTo(1);
        assertThat(state.getAll(List.of("two"), TypeRef.of(Integer.class)))
                .extracting(StateEntry::value)
                .containsExactly(2);
        assertThat(List.of(stored("shop||one"), stored("shop||two"))).allMatch(text -> text.matches(CIPHERTEXT));
        state.save("one", 3, StateOptions.ifMatch(Objects.requireNonNull(read.etag())));
        assertThat(state.get("one", Integer.class)).contains(3);
    }

    @Test
    void aReloadBeginsAndEndsTheMigration(CapturedOutput log) throws IOException {
        open("sqlite");
        reloads = true;
        put("shop||order", "1");
        BlockingStateClient state = start(store("statestore", KEY));
        write(store("statestore", KEY, MIGRATE));
        awaitLog(log, FINISHED + ", 1 of them");

        put("shop||late", "2");
        write(store("statestore", KEY));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThatExceptionOfType(StateStoreException.class)
                        .isThrownBy(() -> state.get("late", Integer.class))
                        .withMessageContaining("it is not encrypted"));
        assertThat(state.get("order", Integer.class)).contains(1);
    }

    @Test
    void aMigrationWithoutAKeyFailsTheStart() {
        open("sqlite");
        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(() -> start(store("statestore", MIGRATE)))
                .withMessageContainingAll("encryptPlainValues", "primaryEncryptionKey");
    }

    private static EmbeddedRedis redis() {
        return Objects.requireNonNull(server);
    }

    /** Opens the database directly, without prefix and encryption. */
    private void open(String type) {
        if (type.equals("redis")) {
            redis().commands().flushall();
            factory = new RedisStateStoreFactory();
            connection = Map.of("redisHost", redis().address());
        } else {
            connection = Map.of("connectionString", folder.resolve("state.db").toString());
        }
        database = (StateStore)
                factory.create(TestManifest.of(factory).with(connection).context());
        database.init().block(LIMIT);
    }

    private VirtualTimeScheduler freezeTime() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeTo(time.now());
        time = TimeSource.of(clock);
        return clock;
    }

    private StateStore database() {
        return Objects.requireNonNull(database);
    }

    private static StateValue value(String text) {
        return StateValue.raw(text.getBytes(UTF_8));
    }

    private void put(String key, String text) {
        database().set(new StoreSet(key, value(text))).block(LIMIT);
    }

    private void putForAnHour(String key) {
        database()
                .set(new StoreSet(
                        key,
                        value("1"),
                        null,
                        Concurrency.UNSPECIFIED,
                        Consistency.UNSPECIFIED,
                        Duration.ofHours(1),
                        Map.of()))
                .block(LIMIT);
    }

    private StoredValue entry(String key) {
        return Objects.requireNonNull(database().get(new StoreGet(key)).block(LIMIT));
    }

    private String stored(String key) {
        return new String(entry(key).value().bytes(), UTF_8);
    }

    private static void awaitLog(CapturedOutput log, String text) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(log).contains(text));
    }

    private String store(String name, String... metadata) {
        Map.Entry<String, String> address = connection.entrySet().iterator().next();
        return """
            ---
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: %s}
            auth: {secretStore: secrets}
            spec:
              type: %s
              version: v1
              metadata:
              - {name: %s, value: '%s'}
              %s
            """.formatted(name, factory.type(), address.getKey(), address.getValue(), String.join("\n  ", metadata));
    }

    private Path write(String stores) throws IOException {
        Path secrets = folder.resolve("secrets.json");
        if (!Files.exists(secrets)) {
            Files.writeString(secrets, "{\"key\":\"000102030405060708090a0b0c0d0e0f\"}");
        }
        Path draft = Files.writeString(folder.resolve("draft"), """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: secrets}
            spec:
              type: secretstores.local.file
              version: v1
              metadata:
              - {name: secretsFile, value: '%s'}
            """.formatted(secrets) + stores);
        Path manifests = Files.createDirectories(folder.resolve("resources"));
        Files.move(draft, manifests.resolve("manifests.yaml"), StandardCopyOption.ATOMIC_MOVE);
        return manifests;
    }

    /** Starts the application, or restarts it with other stores. */
    private BlockingStateClient start(String stores) throws IOException {
        stop();
        Path manifests = write(stores);
        RuntimeBuilder builder = new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(manifests)))
                .factories(List.of(new InterferingFactory(), new FileSecretStoreFactory()))
                .encryption(keys, false)
                .time(time);
        InlayRuntime started =
                (reloads ? builder.hotReload(mock(ReloadListener.class), Duration.ofMillis(100)) : builder).build();
        runtime = started;
        started.start()
                .then(ManagedRuntime.of(started).startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return started.client(StateClient.class).blocking();
    }

    private void stop() {
        if (runtime != null) {
            runtime.stop().block(LIMIT);
            runtime = null;
        }
    }

    /** Creates the real store, and applies {@link #afterRead} and {@link #listsKeys}. */
    private final class InterferingFactory implements ComponentFactory {

        @Override
        public String type() {
            return factory.type();
        }

        @Override
        public List<MetadataField> fields() {
            return factory.fields();
        }

        @Override
        public Component create(ComponentContext context) {
            StateStore store = (StateStore) factory.create(context);
            return Proxies.proxy(StateStore.class, (proxy, method, arguments) -> {
                if (method.getName().equals("get") && arguments[0] instanceof StoreGet read) {
                    return store.get(read)
                            .delayUntil(
                                    found -> Objects.requireNonNullElse(afterRead.remove(read.key()), Mono.empty()));
                }
                return method.getName().equals("features") && !listsKeys
                        ? Set.of(StateFeature.ETAG)
                        : method.invoke(store, arguments);
            });
        }
    }
}
