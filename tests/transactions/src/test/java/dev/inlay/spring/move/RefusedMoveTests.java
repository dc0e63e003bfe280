package dev.inlay.spring.move;

import static dev.inlay.spring.move.MovingShop.RUNS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.spring.move.MovingShop.Placed;
import io.lettuce.core.ScriptOutputType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;

/** A move that would lose data does not happen. */
@Tag("slow")
class RefusedMoveTests extends AbstractMoveTests {

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REDIS", "CLUSTER_IN_REDIS"})
    void nothingMovesWhileTheFormerInstanceRuns(Source source, CapturedOutput output) {
        Database database = Server.POSTGRESQL.create();
        try (Shop former = start(source.properties())) {
            former.counter("c").add(5);

            assertThatThrownBy(() -> move(source, database))
                    .hasStackTraceContaining("The former instance, or another program, is still using");

            assertThat(database.count("inlay_cluster_documents")).isZero();
            assertThat(former.counter("c").add(1)).isEqualTo(6);
        }
        try (Shop member = move(source, database)) {
            assertThat(member.counter("c").add(1)).isEqualTo(7);
        }
        if (source == Source.REDIS) {
            // The probe waits longer for an answer than the progress for its first line.
            assertThat(output).contains("Still moving");
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS, FILE", "REDIS_ONLY, REDIS", "CLUSTER_IN_REDIS, REDIS"})
    void eventsAloneDoNotMoveWhileTheFormerInstanceRuns(Source source, Source from) {
        Database database = Server.POSTGRESQL.create();
        List<String> moving = Stream.concat(database.moving(from).stream(), source.connection())
                .distinct()
                .toList();
        subscribe(source, STATE_IN_REDIS);
        try (Shop former = start(source.properties(), STATE_IN_REDIS, "shop.listens=false")) {
            former.counter("c").add(5);
            former.events().publish("pubsub", "orders", new Placed(0));

            assertThatThrownBy(() -> start(moving.stream(), STATE_IN_REDIS).close())
                    .hasStackTraceContaining("The former instance, or another program, is still using");

            assertThat(database.count("inlay_cluster_documents")).isZero();
        }
        try (Shop member = start(moving.stream(), STATE_IN_REDIS)) {
            await().atMost(LIMIT).until(() -> RUNS.contains("event 0"));
            assertThat(member.counter("c").add(1)).isEqualTo(6);
        }
    }

    /** An instance without actors and jobs shows itself only by its writes. */
    @Test
    void aWriteToRedisDuringTheMoveFailsIt() {
        Database database = Server.POSTGRESQL.create();
        CompletableFuture<Shop> move = CompletableFuture.supplyAsync(() -> move(Source.REDIS, database), NEW_THREAD);
        AtomicInteger version = new AtomicInteger();
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(1)).until(() -> {
            String script = "redis.call('HSET', 'shop||session', 'data', '1', 'version', ARGV[1])"
                    + " return redis.call('EXPIRE', 'shop||session', 3600)";
            REDIS.commands().eval(script, ScriptOutputType.INTEGER, new String[0], "" + version.incrementAndGet());
            return move.isDone();
        });

        assertThatThrownBy(() -> move.join().close()).hasStackTraceContaining("has changed during the move");
    }

    @Test
    void stateInRedisIsNotLeftBehindForAConfiguredStoreElsewhere() {
        Database database = Server.POSTGRESQL.create();
        REDIS.commands().hset("shop||cart", Map.of("data", "7", "version", "1"));

        assertThatThrownBy(() -> move(Source.REDIS, database, "inlay.components.statestore.type=state.postgresql"))
                .hasStackTraceContaining("the component 'statestore' replaces that store");

        assertThat(database.count("inlay_cluster_documents")).isZero();
    }
}
