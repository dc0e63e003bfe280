package dev.inlay.spring.move;

import static dev.inlay.spring.move.MovingShop.RUNS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.text.Sha256;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobStatus;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.spring.move.MovingShop.Mails;
import dev.inlay.spring.move.MovingShop.Order;
import dev.inlay.spring.move.MovingShop.Placed;
import dev.inlay.state.StateOptions;
import dev.inlay.testkit.internal.server.RedisNodes;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;

/** What arrives in the cluster. */
@Tag("slow")
class DataMoveTests extends AbstractMoveTests {

    @ParameterizedTest
    @CsvSource({
        "FILE, POSTGRESQL",
        "FILE, MARIADB",
        "FILE, MYSQL",
        "REDIS, MYSQL",
        "REDIS_ONLY, POSTGRESQL",
        "CLUSTER_IN_REDIS, MARIADB"
    })
    void everyKindOfDataMovesOnceAndTheSourceStaysAsItIs(Source source, Server server, CapturedOutput output)
            throws IOException {
        Database database = server.create();
        Instant expiry;
        String task;
        JobStatus waiting;
        JobStatus report;
        FailedTrigger failure;
        try (Shop former = start(source.properties())) {
            former.state().save("cart", Map.of("tea", 2));
            former.state().save("session", "ann", StateOptions.expiringAfter(HOUR));
            expiry = Instant.now().plus(HOUR);
            former.counter("c").add(5);
            former.workflows().start(Order.class, "o", order -> order.run("tea"));
            task = former.jobs().enqueue(Mails.class, mails -> mails.send("later"), LATER);
            former.jobs().schedule("report", JobOptions.every(HOUR));
            former.jobs().pause("report");
            MovingShop.isMailDown = true;
            former.jobs().enqueue(Mails.class, mails -> mails.send("failed"));
            former.events().publish("pubsub", "orders", "no order");
            await().atMost(LIMIT)
                    .until(() -> former.failures().size() == 1
                            && former.orders().size() == 1
                            && RUNS.contains("dead letter no order"));
            waiting = former.jobs().status(task);
            report = former.jobs().status("report");
            failure = former.failures().get(0);
        }
        try (Shop former = start(source.properties(), "shop.listens=false")) {
            PublishOptions ordered = PublishOptions.DEFAULT.withKey("ann");
            IntStream.range(0, 20).forEach(n -> former.events().publish("pubsub", "orders", new Placed(n), ordered));
            former.events().publish("pubsub", "orders", new Placed(20), ordered.withTimeToLive(HOUR));
        }
        MovingShop.isMailDown = false;
        RUNS.clear();
        Map<String, String> before = sources();

        try (Shop member = move(source, database)) {
            // Before a call could create it again.
            await().atMost(LIMIT).until(() -> RUNS.contains("reminder"));
            assertThat(member.state().get("cart", Map.class)).contains(Map.of("tea", 2));
            assertThat(member.state()
                            .entry("session", String.class)
                            .orElseThrow()
                            .expiresAt())
                    .isCloseTo(expiry, within(3, ChronoUnit.SECONDS));
            assertThat(member.counter("c").add(1)).isEqualTo(6);
            assertThat(member.jobs().status(task)).isEqualTo(waiting);
            assertThat(member.jobs().status("report")).isEqualTo(report);
            assertThat(member.failures())
                    .singleElement()
                    .usingRecursiveComparison()
                    .withEqualsForType((one, other) -> one.toEpochMilli() == other.toEpochMilli(), Instant.class)
                    .isEqualTo(failure);
            assertThat(member.orders()).containsExactly("o");
            assertThat(database.count("inlay_pubsub_messages m join inlay_pubsub_groups g on g.id = m.group_id"
                            + " where g.name = 'inlay-dead-letters'"))
                    .isOne();

            member.workflows().signal(Order.class, "o", Order::pay);
            member.failed().retry(null).block(LIMIT);
            member.jobs().runNow(task);
            assertThat(member.workflows().result("o", String.class)).isEqualTo("tea");
            await().atMost(LIMIT)
                    .until(() -> runs("mail").size() == 2 && runs("event").size() == 21);
            assertThat(runs("mail")).containsExactlyInAnyOrder("mail later", "mail failed");
            assertThat(runs("event"))
                    .isEqualTo(
                            IntStream.range(0, 21).mapToObj(n -> "event " + n).toList());
            member.state().delete("cart");
        }
        try (Shop member = move(source, database)) {
            assertThat(member.state().get("cart", Map.class)).isEmpty();
        }

        assertThat(sources()).isEqualTo(before);
        assertThat(output)
                .contains(
                        "workflows: 1; jobs, tasks and reminders: ",
                        "failed jobs: 1; waiting events: 21; dead letters: 1")
                .contains("is not moved again")
                .doesNotContain("were not moved", "is not in the cluster", "are not moved here");
    }

    /** The content of the files and of the application's keys in Redis. */
    private Map<String, String> sources() throws IOException {
        Map<String, String> content = new TreeMap<>();
        for (Path file : List.of(stateFile(), eventFile())) {
            if (Files.exists(file)) {
                content.put(file.toString(), Sha256.hex(new String(Files.readAllBytes(file), ISO_8859_1)));
            }
        }
        for (String key : REDIS.commands().keys("shop||*")) {
            Map<String, String> fields = REDIS.commands().hgetall(key);
            content.put(key, key.endsWith("||probe") ? fields.get("data") : new TreeMap<>(fields).toString());
        }
        content.put("orders", REDIS.commands().xlen("orders").toString());
        return content;
    }

    @ParameterizedTest
    @CsvSource({
        "statestore, state.redis, MARIADB",
        "statestore, state.postgresql, POSTGRESQL",
        "actors, state.postgresql, POSTGRESQL"
    })
    void theJobsOfAFormerClusterMoveAlthoughTheStoreForActorsIsConfigured(
            String name, String type, Server server, CapturedOutput output) {
        Database database = server.create();
        String[] configured = {
            "inlay.components." + name + ".type=" + type,
            "inlay.components." + name + ".metadata.actorStateStore=true",
            "inlay.components." + name + ".metadata.tableName=own_state",
            "inlay.components." + name + ".metadata.metadataTableName=own_metadata"
        };
        String task;
        JobStatus report;
        Stream<String> inRedis = Stream.concat(
                Source.CLUSTER_IN_REDIS.properties(), Stream.of("spring.datasource.url=" + database.url()));
        try (Shop former = start(inRedis, configured)) {
            former.counter("c").add(5);
            task = former.jobs().enqueue(Mails.class, mails -> mails.send("later"), LATER);
            former.jobs().schedule("report", JobOptions.every(HOUR));
            former.jobs().pause("report");
            MovingShop.isMailDown = true;
            former.jobs().enqueue(Mails.class, mails -> mails.send("failed"));
            await().atMost(LIMIT).until(() -> former.failures().size() == 1);
            report = former.jobs().status("report");
        }
        MovingShop.isMailDown = false;
        RUNS.clear();

        try (Shop member = move(Source.CLUSTER_IN_REDIS, database, configured)) {
            assertThat(member.jobs().status("report")).isEqualTo(report);
            assertThat(member.failures()).hasSize(1);
            member.jobs().runNow(task);
            await().atMost(LIMIT).until(() -> RUNS.contains("reminder") && RUNS.contains("mail later"));
            assertThat(member.counter("c").add(1)).isEqualTo(6);
        }
        assertThat(output).contains("failed jobs: 1").doesNotContain("are not moved here");
    }

    @Test
    void jobsThatAFormerClusterHasOnAnotherServerAreNamed(CapturedOutput output) throws IOException {
        try (EmbeddedRedis other = EmbeddedRedis.start();
                Shop former = start(
                        Source.CLUSTER_IN_REDIS.properties(),
                        STATE_IN_REDIS,
                        "inlay.cluster.metadata.redisHost=" + other.address())) {
            former.jobs().schedule("report", JobOptions.every(HOUR));
        }

        Shop member = move(Source.REDIS, Server.POSTGRESQL.create(), STATE_IN_REDIS);
        try (member) {
            await().atMost(LIMIT)
                    .until(() -> output.toString().contains("(inlay.cluster.store=redis) are not moved here"));
        }
    }

    /** One node is enough, because the journal depends on slots. */
    @Test
    void anInterruptedSaveInARedisClusterMovesWhole() throws IOException {
        Database database = Server.POSTGRESQL.create();
        try (EmbeddedRedis node = RedisNodes.start(home.resolve("node.conf"), EmbeddedRedis::start)) {
            RedisNodes.formCluster(node);
            String cart = "shop||Cart||42||";
            node.commands().hset(cart + "total", Map.of("data", "7", "version", "2"));
            node.commands().hset(cart + "coupon", Map.of("data", "1", "version", "1"));
            String writes = "1,1000,1000,%1$stotal,set,,7,,,1000,%1$scoupon,del,,,,,1000,%1$sitem,set,,8,,,1000";
            node.commands()
                    .rpush(
                            "{" + cart + "inlay.activation}inlay.journal",
                            writes.formatted(cart).split(","));

            start(
                            database.cluster(),
                            "inlay.cluster.move-from=redis",
                            "spring.data.redis.cluster.nodes=" + node.address())
                    .close();
        }

        assertThat(database.jdbc()
                        .queryForList(
                                "select key || '=' || convert_from(value, 'UTF8') from inlay_state where key like 'shop||Cart||%'",
                                String.class))
                .containsExactlyInAnyOrder("shop||Cart||42||total=7", "shop||Cart||42||item=8");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void whatTheClusterHasAlreadyIsKeptAndNamed(Server server, CapturedOutput output) {
        Database database = server.create();
        try (Shop former = start(Stream.of())) {
            former.state().saveAll(Map.of("both", "old", "former", "old"));
            former.counter("both").add(5);
            former.workflows().start(Order.class, "both", order -> order.run("old"));
            former.jobs().schedule("report", JobOptions.every(HOUR));
        }
        JobStatus report;
        try (Shop member = start(database.cluster(), WITHOUT_MOVE)) {
            member.state().save("both", "new");
            member.counter("both").add(100);
            member.workflows().start(Order.class, "both", order -> order.run("new"));
            member.jobs().schedule("report", JobOptions.every(HOUR.multipliedBy(2)));
            report = member.jobs().status("report");

            assertThatThrownBy(() -> move(Source.FILE, database))
                    .hasStackTraceContaining("Instances of this application are running in the cluster");
        }

        try (Shop member = move(Source.FILE, database)) {
            assertThat(member.state().get("both", String.class)).contains("new");
            assertThat(member.state().get("former", String.class)).contains("old");
            assertThat(member.counter("both").add(0)).isEqualTo(100);
            assertThat(member.jobs().status("report")).isEqualTo(report);
            member.workflows().signal(Order.class, "both", Order::pay);
            assertThat(member.workflows().result("both", String.class)).isEqualTo("new");
        }
        assertThat(output).contains("were not moved, because the cluster has its own");
        assertThat(database.count("inlay_state s where s.%s like '%%dapr.internal.move%%'"
                        .formatted(server == Server.POSTGRESQL ? "key" : "id")))
                .isZero();
    }
}
