package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.RuntimeOptions;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.lock.RawLockClient;
import dev.inlay.lock.LockClient;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.internal.server.RedisNodes;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** What the release stores only in a Redis Cluster, beside a key in its slot. Slow, because a node accepts no write in its first two seconds. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class StoredRedisSlotsTests {

    private static final String CART = "shop||Cart||42||";

    @AutoClose
    private static EmbeddedRedis node;

    private ManagedRuntime runtime;

    /** One node is enough: it refuses a script with keys of two slots, as each node does. */
    @BeforeAll
    static void startCluster(@TempDir Path folder) throws IOException {
        node = RedisNodes.start(folder.resolve("node.conf"), EmbeddedRedis::start);
        RedisNodes.formCluster(node);
    }

    @AfterEach
    void stop() {
        runtime.stop().block(LIMIT);
    }

    @Test
    void anUnfinishedSaveOfTheReleaseIsFinishedBeforeTheActorReads() throws IOException {
        start("cedbf669/actor-journal.redis", "state.redis", Map.of("actorStateStore", "true"));
        byte[] configuration = "{\"entities\":[\"Cart\"]}".getBytes(UTF_8);
        runtime.serve(request ->
                        Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(configuration))))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        RawActorClient actors = runtime.client(RawActorClient.class);
        ActorKey cart = new ActorKey("Cart", "42");

        Map<String, StoredValue> state = actors.invoke(cart, new InvokeRequest("", "POST", "look"))
                .flatMap(response -> response.body().toBytes(configuration.length))
                .then(actors.getState(cart, List.of("total", "coupon", "owner", "item")))
                .block(LIMIT);

        assertThat(requireNonNull(state).entrySet())
                .extracting(
                        Map.Entry::getKey,
                        found -> new String(found.getValue().value().bytes(), UTF_8),
                        found -> found.getValue().etag())
                .containsExactlyInAnyOrder(
                        tuple("total", "7", "91121763441002"),
                        tuple("owner", "\"ann\"", "42403515459001"),
                        tuple("item", "\"Grüntee\"", "98032618835001"));
        assertThat(node.commands().ttl(CART + "item")).isBetween(86_000L, 86_400L);
        assertThat(node.commands().ttl(CART + "total")).isEqualTo(-1);
        assertThat(node.commands().llen("{" + CART + "inlay.activation}inlay.journal"))
                .as("the header alone")
                .isEqualTo(3);
    }

    @Test
    void aLockKeepsItsOwnerAndTheFencingTokensOfItsSlotContinue() throws IOException {
        start("cedbf669/locks-cluster.redis", "lock.redis", Map.of());
        // A token is at least the server's time in microseconds, so the stored one must be ahead to show that it was
        // read.
        long last = node.commands().incrby("inlay:lock-token{6693}", TimeUnit.DAYS.toMicros(36_500));

        assertThat(runtime.client(RawLockClient.class)
                        .unlock("store", "Zürich", "ann")
                        .block(LIMIT))
                .isEqualTo(UnlockStatus.SUCCESS);
        assertThat(runtime.client(LockClient.class)
                        .store("store")
                        .withLock("Zürich", LIMIT, held -> Mono.just(held.fencingToken()))
                        .block(LIMIT))
                .isEqualTo(last + 1);
    }

    private void start(String fixture, String type, Map<String, String> more) throws IOException {
        node.commands().flushall();
        RedisScript.load(new Fixture(fixture), node);
        Map<String, String> metadata = new HashMap<>(more);
        metadata.putAll(Map.of("redisHost", node.address(), "redisType", "cluster"));
        runtime = new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withInternalListenAddress("127.0.0.1"))
                .time(StoppedClock.at("2026-11-02T08:00:00Z"))
                .component(ComponentManifest.of("store", type, "v1", metadata, ResourceSource.of("test"))
                        .withInitTimeout(LIMIT))
                .build();
        runtime.start().block(LIMIT);
    }
}
