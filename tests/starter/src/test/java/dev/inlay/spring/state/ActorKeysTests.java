package dev.inlay.spring.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.local.internal.secret.FileSecretStoreFactory;
import dev.inlay.component.sqlite.internal.SqliteStateStoreFactory;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** What actors leave in their store, a SQLite file: fences, and plain or encrypted values. */
class ActorKeysTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final ActorKey ACTOR = new ActorKey("Cart", "42");
    private static final String ITEMS = "shop||Cart||42||items";
    private static final String FENCE = "shop||Cart||42||inlay.activation";
    private static final String KEY = "{name: primaryEncryptionKey, secretKeyRef: {name: key, key: key}}";
    private static final String REMINDER = "shop||dapr.internal.jobs||actor||Cart||42||expire";
    private static final JobData NOTE = new JobData("", "\"no sugar\"".getBytes(UTF_8));
    private static final String FOR_DAPRD = "{name: encryptActorState, value: 'false'}";
    private static final String ENCRYPT = "{name: encryptActorState, value: 'true'}";
    private static final String MIGRATE = "{name: encryptPlainValues, value: 'true'}";
    private static final String CIPHERTEXT = "[A-Za-z0-9+/=]{40,}\\|\\|key";

    private final List<ManagedRuntime> runtimes = new ArrayList<>();
    private TimeSource time = TimeSource.system();
    private StateStore database;

    @TempDir
    Path folder;

    @BeforeEach
    void open() {
        SqliteStateStoreFactory factory = new SqliteStateStoreFactory();
        database = (StateStore) factory.create(TestManifest.of(factory)
                .with(Map.of("connectionString", folder.resolve("state.db").toString()))
                .context());
        database.init().block(LIMIT);
    }

    @AfterEach
    void close() {
        stop();
        database.close().block(LIMIT);
    }

    @Test
    void actorsWithoutStateLeaveNothingWhenTheyAreDeactivated() throws IOException {
        // So that the removal cannot time out.
        freezeTime();
        RawActorClient actors = start();
        read(actors, new ActorKey("Cart", "reader"));
        ActorKey emptied = new ActorKey("Cart", "emptied");
        change(actors, emptied, "items", "1");
        change(actors, emptied, "items", null);
        change(actors, ACTOR, "items", "1");
        assertThat(keys()).hasSize(4);

        stop();

        assertThat(keys()).containsExactlyInAnyOrder(ITEMS, FENCE);
        assertThat(entry(FENCE).expiresAt()).isBefore(time.now().plus(Duration.ofDays(31)));
    }

    @Test
    void anActivationThatEndsLeavesTheFenceOfItsSuccessor() throws IOException {
        read(start(), ACTOR);
        RawActorClient next = start();
        read(next, ACTOR);

        runtimes.remove(0).stop().block(LIMIT);

        change(next, ACTOR, "items", "1");
        assertThat(stored(ITEMS)).isEqualTo("1");
    }

    @Test
    void aRemovedFenceDoesNotLetAStaleActivationWrite() throws IOException {
        freezeTime();
        RawActorClient stale = start();
        read(stale, ACTOR);
        read(start(), ACTOR);
        runtimes.remove(1).stop().block(LIMIT);
        assertThat(keys()).isEmpty();

        assertIsStale(stale);
    }

    @Test
    void theFenceOfAnActiveActorDoesNotExpire() throws IOException {
        VirtualTimeScheduler clock = freezeTime();
        RawActorClient actors = start();
        read(actors, ACTOR);
        Instant first = entry(FENCE).expiresAt();

        clock.advanceTimeBy(Duration.ofDays(7));
        await().atMost(LIMIT).until(() -> entry(FENCE).expiresAt().isAfter(first));
        clock.advanceTimeTo(first.plusSeconds(1));

        change(actors, ACTOR, "items", "1");
        assertThat(stored(ITEMS)).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"inlay.activation", "other||inlay.activation", "|inlay.activation"})
    void anApplicationCannotChangeAFence(String key) throws IOException {
        RawActorClient actors = start();
        read(actors, ACTOR);
        String fence = stored(FENCE);

        assertThatThrownBy(() -> change(actors, ACTOR, key, "1")).hasMessageContainingAll(key, "reserved");
        assertThatThrownBy(() -> change(actors, ACTOR, key, null)).hasMessageContaining("reserved");

        assertThat(keys()).containsExactly(FENCE);
        assertThat(stored(FENCE)).isEqualTo(fence);
    }

    @Test
    void separatorsInBothAnIdAndAKeyCollideAsInDapr() throws IOException {
        RawActorClient actors = start();

        change(actors, new ActorKey("Cart", "a"), "b||items", "1");

        assertThat(read(actors, new ActorKey("Cart", "a||b"))).isEqualTo("1");
    }

    @Test
    void encryptedStateIsStillFenced() throws IOException {
        RawActorClient stale = start(KEY, ENCRYPT);
        change(stale, ACTOR, "items", "\"tea\"");
        assertThat(stored(ITEMS)).matches(CIPHERTEXT);

        assertThat(read(start(KEY, ENCRYPT), ACTOR)).isEqualTo("\"tea\"");
        assertIsStale(stale);
    }

    @Test
    void the_key_of_the_store_encrypts_state_and_reminders_and_reads_those_that_were_plain() throws IOException {
        RawActorClient shared = start(KEY, FOR_DAPRD);
        change(shared, ACTOR, "items", "\"tea\"");
        remind(shared);
        assertThat(stored(ITEMS)).isEqualTo("\"tea\"");
        assertThat(stored(REMINDER)).contains(Base64.getEncoder().encodeToString(NOTE.value()));
        stop();

        RawActorClient actors = start(KEY);
        assertThat(read(actors, ACTOR)).isEqualTo("\"tea\"");
        change(actors, ACTOR, "items", "\"milk\"");
        remind(actors);

        assertThat(stored(ITEMS)).matches(CIPHERTEXT);
        assertThat(stored(REMINDER)).doesNotContain(Base64.getEncoder().encodeToString(NOTE.value()));
        stop();
        RawActorClient sharedAgain = start(KEY, FOR_DAPRD);
        assertThat(read(sharedAgain, ACTOR)).isEqualTo("\"milk\"");
        assertThat(sharedAgain.getReminder(ACTOR, "expire").block(LIMIT).data()).isEqualTo(NOTE);
    }

    private static void remind(RawActorClient actors) {
        JobKey reminder = new JobKey(new JobTarget.Actor("Cart", "42"), "expire");
        actors.createReminder(new JobSpec(reminder, "@every 1h", "1h", null, null, NOTE, null), true)
                .block(LIMIT);
    }

    @Test
    void plainStateIsRejectedUntilItIsMigrated() throws IOException {
        RawActorClient plain = start(KEY, FOR_DAPRD);
        change(plain, ACTOR, "items", "\"tea\"");
        JobKey reminder = new JobKey(new JobTarget.Actor("Cart", "42"), "expire");
        plain.createReminder(new JobSpec(reminder, "@every 1h", "1h", null, null, JobData.NONE, null), true)
                .block(LIMIT);
        assertThat(stored(ITEMS)).isEqualTo("\"tea\"");

        start(KEY, ENCRYPT, MIGRATE);
        await().atMost(LIMIT).until(() -> stored(ITEMS).matches(CIPHERTEXT));

        // During a rolling restart, an instance that does not encrypt yet keeps its place and can read.
        assertThat(read(plain, ACTOR)).isEqualTo("\"tea\"");
        change(plain, ACTOR, "items", "\"milk\"");
        stop();
        RawActorClient strict = start(KEY, ENCRYPT);
        assertThatThrownBy(() -> read(strict, ACTOR))
                .hasMessageContaining("encryptPlainValues")
                .hasMessageNotContaining("milk");
        assertThat(strict.getReminder(ACTOR, "expire").map(JobSpec::key).block(LIMIT))
                .isEqualTo(reminder);
        assertThat(read(start(KEY, ENCRYPT, MIGRATE), ACTOR)).isEqualTo("\"milk\"");
    }

    @Test
    void encryptionOfActorsWithoutAKeyIsRefused() {
        assertThatThrownBy(() -> start(ENCRYPT))
                .isInstanceOf(InvalidManifestException.class)
                .hasMessageContainingAll("encryptActorState", "primaryEncryptionKey");
    }

    private static void assertIsStale(RawActorClient actors) {
        assertThatThrownBy(() -> change(actors, ACTOR, "items", "2"))
                .isInstanceOfSatisfying(
                        InlayException.class, e -> assertThat(e.code()).isEqualTo(ActorError.ACTIVATION_LOST));
    }

    private VirtualTimeScheduler freezeTime() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeTo(time.now());
        time = TimeSource.of(clock);
        return clock;
    }

    private List<String> keys() {
        return database.keysLike("%").collectList().block(LIMIT);
    }

    private StoredValue entry(String key) {
        return database.get(new StoreGet(key)).block(LIMIT);
    }

    private String stored(String key) {
        return new String(entry(key).value().bytes(), UTF_8);
    }

    private static String read(RawActorClient actors, ActorKey actor) {
        return activate(actors, actor)
                .then(actors.getState(actor, "items"))
                .map(stored -> new String(stored.value().bytes(), UTF_8))
                .block(LIMIT);
    }

    private static void change(RawActorClient actors, ActorKey actor, String key, String value) {
        StateChange change =
                new StateChange(key, value == null ? null : StateValue.json(value.getBytes(UTF_8)), Map.of());
        activate(actors, actor).then(actors.changeState(actor, List.of(change))).block(LIMIT);
    }

    private static Mono<byte[]> activate(RawActorClient actors, ActorKey actor) {
        return actors.invoke(actor, new InvokeRequest("", "POST", "look"))
                .flatMap(response -> response.body().toBytes(1024));
    }

    /** Starts one more instance, which believes that it is the only one. */
    private RawActorClient start(String... metadata) throws IOException {
        Path secrets =
                Files.writeString(folder.resolve("secrets.json"), "{\"key\":\"000102030405060708090a0b0c0d0e0f\"}");
        Path manifests = Files.createTempDirectory(folder, "resources");
        Files.writeString(manifests.resolve("manifests.yaml"), """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: secrets}
            spec:
              type: secretstores.local.file
              version: v1
              metadata: [{name: secretsFile, value: '%s'}]
            ---
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: statestore}
            auth: {secretStore: secrets}
            spec:
              type: state.sqlite
              version: v1
              metadata: [{name: connectionString, value: '%s'}, {name: actorStateStore, value: 'true'}, %s]
            """.formatted(
                        secrets, folder.resolve("state.db"), String.join(", ", metadata)));
        ManagedRuntime runtime = new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(manifests)))
                .withoutSecondInstanceProbe()
                .factories(List.of(new SqliteStateStoreFactory(), new FileSecretStoreFactory()))
                .time(time)
                .build();
        runtimes.add(runtime);
        byte[] configuration = "{\"entities\":[\"Cart\"],\"actorIdleTimeout\":\"2400h\"}".getBytes(UTF_8);
        runtime.start()
                .then(runtime.serve(request ->
                        Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(configuration)))))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return runtime.client(RawActorClient.class);
    }

    private void stop() {
        runtimes.forEach(runtime -> runtime.stop().block(LIMIT));
        runtimes.clear();
    }
}
