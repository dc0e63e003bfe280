package dev.inlay.component.redis.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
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
import dev.inlay.internal.state.JournaledStore;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import io.lettuce.core.ScriptOutputType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Whole runtimes whose actors have their state in a Redis Cluster. Each runtime believes that it is the only one. */
@Tag("slow")
class ClusterJournalTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final ActorKey ACTOR = new ActorKey("Cart", "42");
    private static final String PREFIX = "shop||Cart||42||";
    private static final String FENCE = PREFIX + "inlay.activation";
    private static final String JOURNAL = "{" + FENCE + "}inlay.journal";

    private static TestCluster cluster;

    private final List<ManagedRuntime> runtimes = new ArrayList<>();

    /** The names of a value on the node of the fence, and of one on the other node. */
    private final String near = name(true);

    private final String far = name(false);

    @BeforeAll
    static void startCluster(@TempDir Path folder) throws IOException {
        cluster = TestCluster.start(folder);
    }

    @AfterAll
    static void stopCluster() throws IOException {
        cluster.close();
    }

    @AfterEach
    void stop() {
        refuseWritesOfFarNode(false);
        runtimes.forEach(runtime -> runtime.stop().block(LIMIT));
        cluster.left().commands().flushall();
        cluster.right().commands().flushall();
    }

    @ParameterizedTest
    @ValueSource(strings = {"42", "{42}", "4}2", "{}", "{42", "日本"})
    void anActorReadsAndWritesTheKeysOfDapr(String id) {
        ActorKey actor = new ActorKey("Cart", id);
        String key = "shop||Cart||" + id + "||items";
        cluster.nodeOf(key).commands().hset(key, Map.of("data", "1", "version", "7"));
        RawActorClient actors = activate(start(), actor);
        assertThat(read(actors, actor, "items").block(LIMIT)).isEqualTo(Map.of("items", "1"));

        actors.changeState(actor, List.of(set("items", "2"), set("total", "3"), set("gone", "4"), delete("gone")))
                .block(LIMIT);

        assertThat(cluster.nodeOf(key).commands().hgetall(key)).isEqualTo(Map.of("data", "2", "version", "8"));
        assertThat(read(actors, actor, "items", "total", "gone").block(LIMIT))
                .isEqualTo(Map.of("items", "2", "total", "3"));
    }

    @Test
    void aStaleActivationWritesNothing() {
        RawActorClient stale = activate(start(), ACTOR);
        setBoth(stale, "1").block(LIMIT);
        RawActorClient current = activate(start(), ACTOR);
        setBoth(current, "2").block(LIMIT);

        assertThatThrownBy(() -> setBoth(stale, "3").block(LIMIT))
                .isInstanceOfSatisfying(
                        InlayException.class, e -> assertThat(e.code()).isEqualTo(ActorError.ACTIVATION_LOST));
        assertBoth(current, "2");
    }

    @Test
    void anInterruptedTransactionIsFinishedBeforeTheNextActivationReads() {
        interruptTransaction();

        assertBoth(activate(start(), ACTOR), "2");
        assertThat(cluster.nodeOf(JOURNAL).commands().llen(JOURNAL)).isEqualTo(3);
        assertThat(cluster.nodeOf(JOURNAL).commands().ttl(JOURNAL)).isPositive();
    }

    @Test
    void aWriteThatArrivesLateOverwritesNothing() {
        interruptTransaction();
        String stamp = cluster.nodeOf(JOURNAL).commands().lindex(JOURNAL, 1);
        RawActorClient next = activate(start(), ACTOR);
        setBoth(next, "3").block(LIMIT);

        applyToFar("2", stamp);
        assertBoth(next, "3");

        cluster.nodeOf(PREFIX + far).commands().del(ClusterJournal.beside(PREFIX + far, "inlay.stamp"));
        String anHourEarlier = Long.toString(Long.parseLong(stamp) - 3_600_000_000L);
        assertThatThrownBy(() -> applyToFar("2", anHourEarlier)).hasMessageContaining("too old");
        assertBoth(next, "3");
    }

    @Test
    void aStoredJournalIsFinishedHoweverOldItIs() {
        cluster.nodeOf(JOURNAL)
                .commands()
                .rpush(JOURNAL, "1", "1000", "1000", PREFIX + far, "set", "", "5", "", "600", "7000");

        assertThat(read(activate(start(), ACTOR), ACTOR, far).block(LIMIT)).isEqualTo(Map.of(far, "5"));
        assertThat(cluster.nodeOf(PREFIX + far).commands().hget(PREFIX + far, "version"))
                .isEqualTo("7001");
        assertThat(cluster.nodeOf(PREFIX + far).commands().ttl(PREFIX + far)).isBetween(1L, 600L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"42", "{42}", "4}2", "{}", "{42", "日本"})
    void theJournalsOfOneApplicationAreFinishedWithoutTheirActors(String id) {
        for (String app : List.of("shop", "other")) {
            String actor = app + "||Cart||" + id + "||";
            String journal = ClusterJournal.beside(actor + "inlay.activation", "inlay.journal");
            cluster.nodeOf(journal)
                    .commands()
                    .rpush(journal, "1", "1000", "1000", actor + "total", "set", "", "5", "", "", "7000");
        }
        StateStore store = TestRedis.store(Map.of("redisHost", cluster.left().address(), "redisType", "cluster"));
        store.init().block(LIMIT);
        try {
            ((JournaledStore) store).finishTransactions("shop||").block(LIMIT);

            assertThat(store.keysLike("%||total").collectList().block(LIMIT))
                    .containsExactly("shop||Cart||" + id + "||total");
        } finally {
            store.close().block(LIMIT);
        }
    }

    @Test
    void aJournalOfANewerFormatIsRefusedAndKept() {
        cluster.nodeOf(JOURNAL).commands().rpush(JOURNAL, "99", "1", "1", "unknown");
        RawActorClient actors = activate(start(), ACTOR);

        assertThatThrownBy(() -> read(actors, ACTOR, far).block(LIMIT)).hasMessageContaining("version 99");
        assertThat(cluster.nodeOf(JOURNAL).commands().llen(JOURNAL)).isEqualTo(4);
    }

    @Test
    void aWrongEtagInAnySlotRejectsTheWholeTransaction() {
        RawActorClient actors = activate(start(), ACTOR);
        setBoth(actors, "1").block(LIMIT);
        String etag = actors.getState(ACTOR, far).map(StoredValue::etag).block(LIMIT);
        actors.changeState(ACTOR, List.of(set(near, "2"), new StateChange(far, json("2"), etag, Map.of())))
                .block(LIMIT);

        assertThatThrownBy(() -> actors.changeState(
                                ACTOR, List.of(set(near, "3"), new StateChange(far, json("3"), etag, Map.of())))
                        .block(LIMIT))
                .hasMessageContaining("etag");
        assertBoth(actors, "2");
    }

    @Test
    void activationsThatCompeteLoseNoUpdateAndLeaveNoPartOfATransaction() {
        List<RawActorClient> all = List.of(start(), start(), start());
        setBoth(activate(all.get(0), ACTOR), "0").block(LIMIT);
        AtomicInteger confirmed = new AtomicInteger();

        Flux.fromIterable(all)
                .flatMap(actors -> Flux.range(0, 200)
                        .concatMap(i -> increment(actors)
                                .doOnSuccess(done -> confirmed.incrementAndGet())
                                .onErrorComplete(error -> error instanceof InlayException known
                                        && known.code() == ActorError.ACTIVATION_LOST)))
                .blockLast(LIMIT);

        assertThat(confirmed).hasPositiveValue();
        assertBoth(activate(start(), ACTOR), confirmed.toString());
    }

    @Test
    void aSaveSucceedsWhileTheSlotOfItsJournalMigrates() {
        RawActorClient actors = activate(start(), ACTOR);
        setBoth(actors, "1").block(LIMIT);

        whileMigrating(FENCE, () -> setBoth(actors, "2").block(LIMIT));

        assertBoth(actors, "2");
    }

    @Test
    void aSaveWaitsForAMigratingSlotThatHasOnlySomeOfItsKeys() {
        String key = PREFIX + far;
        cluster.nodeOf(key).commands().hset(key, Map.of("data", "1", "version", "7"));
        List<TestRedis> nodes = List.of(cluster.left(), cluster.right());
        nodes.forEach(node -> node.commands().configResetstat());
        RawActorClient actors = activate(start(), ACTOR);
        Mono<Void> saved = setBoth(actors, "2").cache();

        whileMigrating(key, () -> {
            saved.onErrorComplete().subscribe();
            await("a refusal")
                    .atMost(LIMIT)
                    .until(() -> nodes.stream()
                            .anyMatch(node -> node.commands().info("errorstats").contains("TRYAGAIN")));
        });

        saved.block(LIMIT);
        assertBoth(actors, "2");
    }

    /** Begins to move the slot of a key to the other node, and abandons that after the action. */
    private static void whileMigrating(String key, Runnable action) {
        int slot = PlannedTransaction.slotOf(key);
        TestRedis from = cluster.nodeOf(key);
        TestRedis to = from.equals(cluster.left()) ? cluster.right() : cluster.left();
        try {
            to.commands().clusterSetSlotImporting(slot, from.commands().clusterMyId());
            from.commands().clusterSetSlotMigrating(slot, to.commands().clusterMyId());
            action.run();
        } finally {
            from.commands().clusterSetSlotStable(slot);
            to.commands().clusterSetSlotStable(slot);
        }
    }

    @Test
    void remindersSurviveARestart() {
        JobKey key = new JobKey(new JobTarget.Actor("Cart", "42"), "expire");
        start().createReminder(new JobSpec(key, "@every 1h", "1h", null, null, JobData.NONE, null), true)
                .block(LIMIT);
        runtimes.remove(0).stop().block(LIMIT);

        assertThat(start().getReminder(ACTOR, "expire").map(JobSpec::key).block(LIMIT))
                .isEqualTo(key);
    }

    private Mono<Void> increment(RawActorClient actors) {
        return call(actors, ACTOR)
                .then(read(actors, ACTOR, near, far))
                .flatMap(values -> actors.changeState(
                        ACTOR,
                        values.entrySet().stream()
                                .map(value ->
                                        set(value.getKey(), Integer.toString(Integer.parseInt(value.getValue()) + 1)))
                                .toList()));
    }

    /** Leaves "2" in the near value and "1" in the far one. */
    private void interruptTransaction() {
        RawActorClient actors = activate(start(), ACTOR);
        setBoth(actors, "1").block(LIMIT);
        refuseWritesOfFarNode(true);
        assertThatThrownBy(() -> setBoth(actors, "2").block(LIMIT)).isInstanceOf(InlayException.class);
        runtimes.remove(0).stop().block(LIMIT);
        refuseWritesOfFarNode(false);
        assertThat(cluster.nodeOf(PREFIX + far).commands().hget(PREFIX + far, "data"))
                .isEqualTo("1");
    }

    private void refuseWritesOfFarNode(boolean refuses) {
        cluster.nodeOf(PREFIX + far).commands().configSet("min-replicas-to-write", refuses ? "1" : "0");
    }

    private void applyToFar(String value, String stamp) {
        String key = PREFIX + far;
        cluster.nodeOf(key)
                .commands()
                .eval(
                        LuaScript.withTransact("apply.lua"),
                        ScriptOutputType.INTEGER,
                        new String[] {key, ClusterJournal.beside(key, "inlay.stamp")},
                        "set",
                        "",
                        value,
                        "",
                        "",
                        "1000",
                        stamp,
                        "3600");
    }

    private static String name(boolean isNear) {
        return IntStream.range(0, 100)
                .mapToObj(i -> "value" + i)
                .filter(name -> cluster.nodeOf(PREFIX + name).equals(cluster.nodeOf(FENCE)) == isNear)
                .findFirst()
                .orElseThrow();
    }

    private Mono<Void> setBoth(RawActorClient actors, String value) {
        return actors.changeState(ACTOR, List.of(set(near, value), set(far, value)));
    }

    private void assertBoth(RawActorClient actors, String value) {
        assertThat(read(actors, ACTOR, near, far).block(LIMIT)).isEqualTo(Map.of(near, value, far, value));
    }

    private static Mono<Map<String, String>> read(RawActorClient actors, ActorKey actor, String... names) {
        return actors.getState(actor, List.of(names)).map(found -> {
            Map<String, String> texts = new HashMap<>();
            found.forEach(
                    (name, stored) -> texts.put(name, new String(stored.value().bytes(), UTF_8)));
            return texts;
        });
    }

    private static StateChange set(String name, String value) {
        return new StateChange(name, json(value), Map.of());
    }

    private static StateChange delete(String name) {
        return new StateChange(name, null, Map.of());
    }

    private static StateValue json(String text) {
        return StateValue.json(text.getBytes(UTF_8));
    }

    private static RawActorClient activate(RawActorClient actors, ActorKey actor) {
        call(actors, actor).block(LIMIT);
        return actors;
    }

    private static Mono<Void> call(RawActorClient actors, ActorKey actor) {
        return actors.invoke(actor, new InvokeRequest("", "POST", "look"))
                .flatMap(response -> response.body().toBytes(1024))
                .then();
    }

    private RawActorClient start() {
        Map<String, String> metadata =
                Map.of("redisHost", cluster.left().address(), "redisType", "cluster", "actorStateStore", "true");
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
                .withoutSecondInstanceProbe()
                .factories(List.of(new RedisStateStoreFactory()))
                .component(ComponentManifest.of(
                        "statestore", "state.redis", "v1", metadata, ResourceSource.of("the test")))
                .build();
        runtimes.add(runtime);
        byte[] configuration = "{\"entities\":[\"Cart\"]}".getBytes(UTF_8);
        runtime.start()
                .then(runtime.serve(request ->
                        Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(configuration)))))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return runtime.client(RawActorClient.class);
    }
}
