package dev.inlay.spring.move;

import static dev.inlay.spring.move.MovingShop.RUNS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.internal.text.Sha256;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobStatus;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.scheduler.FailedTrigger;
import dev.inlay.scheduler.FailedTriggers;
import dev.inlay.spring.move.MovingShop.Counter;
import dev.inlay.spring.move.MovingShop.Mails;
import dev.inlay.spring.move.MovingShop.Order;
import dev.inlay.spring.move.MovingShop.Placed;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateOptions;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowCriteria;
import dev.inlay.workflow.WorkflowInfo;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.cluster.SlotHash;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** {@code inlay.cluster.move-from}, from real files and a real Redis into real databases. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class DataMoveTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration LONG_LIMIT = Duration.ofMinutes(15);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final TaskOptions LATER = TaskOptions.after(Duration.ofDays(1));
    private static final String RECORD = "move/default/shop";
    private static final String STATE_IN_REDIS = "inlay.components.statestore.type=state.redis";
    private static final int CLUSTER_BUS_OFFSET = 10_000;
    private static final Executor NEW_THREAD = task -> new Thread(task).start();
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private static EmbeddedPostgres postgres;
    private static EmbeddedRedis redis;

    @TempDir
    Path home;

    enum Source {
        FILE,
        /** With events in the file. */
        REDIS,
        /** With events in Redis, as on Kubernetes. */
        REDIS_ONLY,
        CLUSTER_IN_REDIS;

        Stream<String> connection() {
            return this == FILE
                    ? Stream.of()
                    : Stream.of("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + redis.port());
        }

        Stream<String> properties() {
            return Stream.concat(
                    connection(),
                    switch (this) {
                        case REDIS_ONLY -> Stream.of("inlay.pubsub.embedded=false");
                        case CLUSTER_IN_REDIS -> Stream.of("inlay.cluster.store=redis");
                        default -> Stream.of();
                    });
        }
    }

    enum Server {
        POSTGRESQL,
        MARIADB,
        MYSQL;

        Database create() {
            if (this == POSTGRESQL) {
                String name = "shop" + DATABASES.incrementAndGet();
                new JdbcTemplate(postgres.getPostgresDatabase()).execute("create database " + name);
                return new Database("postgresql", postgres.getJdbcUrl("postgres", name));
            }
            MySqlServer server = MySqlServer.shared(MySqlServer.Vendor.valueOf(name()));
            return new Database("mysql", server.jdbcUrl(server.createDatabase()));
        }
    }

    record Database(String store, String url) {

        Stream<String> cluster() {
            return Stream.of("spring.datasource.url=" + url, "inlay.cluster.store=" + store);
        }

        List<String> moving(Source source) {
            String from = "inlay.cluster.move-from=" + (source == Source.FILE ? "file" : "redis");
            return Stream.concat(Stream.concat(cluster(), source.connection()), Stream.of(from))
                    .toList();
        }

        JdbcTemplate jdbc() {
            return new JdbcTemplate(new DriverManagerDataSource(url));
        }

        long count(String rows) {
            return jdbc().queryForObject("select count(*) from " + rows, Long.class);
        }
    }

    record Shop(ConfigurableApplicationContext context) implements AutoCloseable {

        BlockingStateClient state() {
            return context.getBean(StateClient.class).blocking();
        }

        Counter counter(String id) {
            return context.getBean(ActorClient.class).proxy(Counter.class, id);
        }

        BlockingJobClient jobs() {
            return context.getBean(JobClient.class).blocking();
        }

        FailedTriggers failed() {
            return context.getBean(InlayRuntime.class).client(FailedTriggers.class);
        }

        List<FailedTrigger> failures() {
            return failed().list(10).block(LIMIT).triggers();
        }

        BlockingWorkflowClient workflows() {
            return context.getBean(WorkflowClient.class).blocking();
        }

        List<String> orders() {
            return workflows().find(WorkflowCriteria.named("Order"), 10).stream()
                    .map(WorkflowInfo::id)
                    .toList();
        }

        BlockingPublishClient events() {
            return context.getBean(PublishClient.class).blocking();
        }

        @Override
        public void close() {
            context.close();
        }
    }

    @BeforeAll
    static void startServers() throws IOException {
        postgres = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start();
        redis = EmbeddedRedis.start();
    }

    @AfterAll
    static void stopServers() throws IOException {
        redis.close();
        postgres.close();
    }

    @BeforeEach
    void reset() {
        redis.commands().flushall();
        RUNS.clear();
        MovingShop.isMailDown = false;
    }

    private Shop start(Stream<String> properties, String... more) {
        return new Shop(MovingShop.start(MovingShop.arguments(
                home, Stream.concat(properties, Stream.of(more)).toList())));
    }

    private Shop move(Source source, Database database, String... more) {
        return start(database.moving(source).stream(), more);
    }

    private Path stateFile() {
        return home.resolve(".inlay/state/shop.db");
    }

    private Path eventFile() {
        return home.resolve(".inlay/events.db");
    }

    private static List<String> runs(String kind) {
        return RUNS.stream().filter(run -> run.startsWith(kind)).toList();
    }

    /** The content of the files and of the application's keys in Redis. */
    private Map<String, String> sources() throws IOException {
        Map<String, String> content = new TreeMap<>();
        for (Path file : List.of(stateFile(), eventFile())) {
            if (Files.exists(file)) {
                content.put(file.toString(), Sha256.hex(new String(Files.readAllBytes(file), ISO_8859_1)));
            }
        }
        for (String key : redis.commands().keys("shop||*")) {
            Map<String, String> fields = redis.commands().hgetall(key);
            content.put(key, key.endsWith("||probe") ? fields.get("data") : new TreeMap<>(fields).toString());
        }
        content.put("orders", redis.commands().xlen("orders").toString());
        return content;
    }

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
                .doesNotContain("are kept, but not used", "were not moved", "is not in the cluster");
    }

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
        start(source.properties(), STATE_IN_REDIS).close();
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
            redis.commands().eval(script, ScriptOutputType.INTEGER, new String[0], "" + version.incrementAndGet());
            return move.isDone();
        });

        assertThatThrownBy(() -> move.join().close()).hasStackTraceContaining("has changed during the move");
    }

    /** One node is enough, because the journal depends on slots. */
    @Test
    void anInterruptedSaveInARedisClusterMovesWhole() throws IOException {
        Database database = Server.POSTGRESQL.create();
        try (EmbeddedRedis node = EmbeddedRedis.start(
                FreePorts.findPair(CLUSTER_BUS_OFFSET),
                "cluster-enabled yes",
                "cluster-config-file " + home.resolve("node.conf"),
                "cluster-announce-ip 127.0.0.1")) {
            node.commands()
                    .clusterAddSlots(IntStream.range(0, SlotHash.SLOT_COUNT).toArray());
            await().atMost(LIMIT).until(() -> node.commands().clusterInfo().contains("cluster_state:ok"));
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
        try (Shop member = start(database.cluster())) {
            assertThat(output).contains("are kept, but not used", "set inlay.cluster.move-from=file");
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

    @Test
    void aKeyThatTheClusterRefusesIsNamedAndLaterChangesOfTheSourceReplaceTheCopies() {
        Database database = Server.MARIADB.create();
        String tooLong = "z".repeat(1_000);
        try (Shop former = start(Stream.of())) {
            former.state().saveAll(Map.of("changed", "old", "deleted", "old", tooLong, "old"));
        }
        try (Shop member = start(database.cluster())) {
            member.state().save("own", "new");
        }

        assertThatThrownBy(() -> move(Source.FILE, database))
                .hasStackTraceContaining("the key 'shop||" + tooLong + "' cannot be stored");
        assertThat(database.count("inlay_state where id = 'shop||deleted'")).isOne();
        assertThatThrownBy(() -> start(database.cluster())).hasStackTraceContaining("is not complete");

        try (Shop former = start(Stream.of())) {
            former.state().save("changed", "new");
            former.state().deleteAll(List.of("deleted", tooLong));
        }
        try (Shop member = move(Source.FILE, database)) {
            assertThat(member.state().get("changed", String.class)).contains("new");
            assertThat(member.state().get("deleted", String.class)).isEmpty();
            assertThat(member.state().get("own", String.class)).contains("new");
        }
    }

    @Test
    void theStoredRecordOfAnUnfinishedMoveKeepsMembersAwayUntilItIsDeleted() {
        Database database = Server.POSTGRESQL.create();
        start(database.cluster()).close();
        database.jdbc().update("insert into inlay_cluster_documents (name, content) values (?, ?)", RECORD, """
                {"phase":"MOVING","source":"/data/shop.db","fingerprint":"0a1b","existing":3,"ended":0}""");
        assertThatThrownBy(() -> start(database.cluster()))
                .hasStackTraceContaining("from /data/shop.db into the cluster is not complete");

        database.jdbc()
                .update("update inlay_cluster_documents set content = '{\"version\":99}' where name = ?", RECORD);
        assertThatThrownBy(() -> move(Source.FILE, database)).hasStackTraceContaining("format version 99");

        database.jdbc().update("delete from inlay_cluster_documents where name = ?", RECORD);
        start(database.cluster()).close();
    }

    @Test
    void aMoveThatStopsAmongTheEventsGoesOnWithTheNextOne(CapturedOutput output) {
        Database database = Server.POSTGRESQL.create();
        try (Shop former = start(Stream.of())) {
            former.state().save("session", "ann", StateOptions.expiringAfter(HOUR));
        }
        try (Shop former = start(Stream.of(), "shop.listens=false")) {
            PublishOptions large = PublishOptions.DEFAULT.withKey("ann").withTimeToLive(HOUR);
            for (int n = 0; n < 6; n++) {
                former.events().publish("pubsub", "orders", Map.of("number", n, "text", "x".repeat(200_000)), large);
            }
        }
        start(database.cluster(), "shop.listens=false").close();
        assertThat(output).contains("Events wait for this application in " + home);
        database.jdbc().execute("alter table inlay_pubsub_messages add constraint full_disk check (id <= 3)");

        assertThatThrownBy(() -> move(Source.FILE, database)).hasStackTraceContaining("full_disk");
        assertThat(database.count("inlay_pubsub_messages where expires_at between now() + '50 min' and now() + '1 h'"))
                .isEqualTo(3);

        database.jdbc().execute("alter table inlay_pubsub_messages drop constraint full_disk");
        try (Shop member = move(Source.FILE, database)) {
            await().atMost(LIMIT).until(() -> RUNS.contains("event 5"));
            assertThat(runs("event"))
                    .isEqualTo(IntStream.range(0, 6).mapToObj(n -> "event " + n).toList());
            assertThat(member.state().get("session", String.class)).contains("ann");
        }
    }

    @Test
    void aResumedMoveDoublesNoEventOfATopicThatIsInTheFileAndInRedis() {
        Database database = Server.POSTGRESQL.create();
        leaveEvents(Source.REDIS, 0, 2);
        leaveEvents(Source.REDIS_ONLY, 2, 5);
        start(database.cluster(), "shop.listens=false").close();
        database.jdbc().execute("alter table inlay_pubsub_messages add constraint full_disk check (id <= 3)");
        assertThatThrownBy(() -> move(Source.REDIS, database)).hasStackTraceContaining("full_disk");
        assertThat(database.count("inlay_pubsub_messages")).isEqualTo(3);
        database.jdbc().execute("alter table inlay_pubsub_messages drop constraint full_disk");

        move(Source.REDIS, database, "shop.listens=false").close();

        assertThat(database.count("inlay_pubsub_messages")).isEqualTo(5);
        assertEventsArrive(database, 5);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void theEventsInAFileFollowIfAnInstanceWithoutItHasMovedFromRedis(
            Server server, @TempDir Path otherHome, CapturedOutput output) {
        Database database = server.create();
        leaveEvents(Source.REDIS, 0, 3);
        ConfigurableApplicationContext other =
                MovingShop.start(MovingShop.arguments(otherHome, database.moving(Source.REDIS)));
        try (other) {
            assertThat(output).contains("This instance does not have " + otherHome);

            move(Source.REDIS, database, "shop.listens=false").close();
            await().atMost(LIMIT).until(() -> RUNS.contains("event 2"));
            move(Source.REDIS, database, "shop.listens=false").close();
        }
        assertEventsArrive(database, 3);
        assertThat(output)
                .containsOnlyOnce("waiting events: 3; dead letters: 0")
                .doesNotContain("may not be in the cluster");

        try (Shop former = start(Source.REDIS.properties(), "shop.listens=false")) {
            former.events().publish("pubsub", "orders", new Placed(3));
        }
        move(Source.REDIS, database).close();
        assertThat(output).contains(eventFile() + " may not be in the cluster");
    }

    @Test
    void anInstanceWithoutTheFileNeitherBeginsAMoveOfItsEventsAloneNorResumesOne(@TempDir Path otherHome) {
        Database database = Server.POSTGRESQL.create();
        leaveEvents(Source.REDIS, 0, 2);
        String lack = "This instance does not have " + otherHome.resolve(".inlay/events.db");
        List<String> eventsAlone = new ArrayList<>(database.moving(Source.FILE));
        eventsAlone.addAll(List.of(STATE_IN_REDIS, "inlay.cluster.init-timeout=5s"));
        Source.REDIS.connection().forEach(eventsAlone::add);
        assertThatThrownBy(() -> MovingShop.start(MovingShop.arguments(otherHome, eventsAlone)))
                .hasStackTraceContaining(lack);

        start(database.cluster(), "shop.listens=false").close();
        database.jdbc().execute("alter table inlay_pubsub_messages add constraint full_disk check (id <= 1)");
        assertThatThrownBy(() -> move(Source.REDIS, database)).hasStackTraceContaining("full_disk");
        database.jdbc().execute("alter table inlay_pubsub_messages drop constraint full_disk");
        List<String> resuming = new ArrayList<>(database.moving(Source.REDIS));
        resuming.add("inlay.cluster.init-timeout=5s");
        assertThatThrownBy(() -> MovingShop.start(MovingShop.arguments(otherHome, resuming)))
                .hasStackTraceContaining(lack);
    }

    /** Each is so large that it is copied in a transaction of its own. */
    private void leaveEvents(Source source, int first, int end) {
        start(source.properties()).close();
        try (Shop former = start(source.properties(), "shop.listens=false")) {
            for (int n = first; n < end; n++) {
                Map<String, Object> event = Map.of("number", n, "text", "x".repeat(200_000));
                former.events().publish("pubsub", "orders", event, PublishOptions.DEFAULT.withKey("ann"));
            }
        }
    }

    private void assertEventsArrive(Database database, int count) {
        Shop member = start(database.cluster());
        try (member) {
            await().atMost(LIMIT).until(() -> database.count("inlay_pubsub_messages") == 0);
        }
        assertThat(runs("event"))
                .isEqualTo(IntStream.range(0, count).mapToObj(n -> "event " + n).toList());
    }

    @Test
    void anInstanceWithoutTheFileWaitsForTheOneThatHasIt(@TempDir Path otherHome, CapturedOutput output) {
        Database database = Server.POSTGRESQL.create();
        Path file = home.resolve("own.db");
        try (Shop former = start(Stream.of(), "inlay.state.path=" + file)) {
            former.state().save("cart", "tea");
        }
        assertThatThrownBy(() -> move(Source.FILE, database, "inlay.cluster.init-timeout=5s"))
                .hasStackTraceContaining("This instance does not have " + stateFile());
        int seen = output.length();

        CompletableFuture<Shop> other = CompletableFuture.supplyAsync(
                () -> new Shop(MovingShop.start(MovingShop.arguments(otherHome, database.moving(Source.FILE)))),
                NEW_THREAD);
        await().atMost(LIMIT).until(() -> output.toString().indexOf("Waiting for another instance", seen) > 0);
        move(Source.FILE, database, "inlay.state.path=" + file).close();
        try (Shop member = other.join()) {
            assertThat(member.state().get("cart", String.class)).contains("tea");
        }

        try (Shop former = start(Stream.of(), "inlay.state.path=" + file)) {
            former.state().save("cart", "coffee");
        }
        move(Source.FILE, database, "inlay.state.path=" + file).close();
        assertThat(output).contains("What has been written to " + file + " is not in the cluster");
    }

    @ParameterizedTest
    @CsvSource({"FILE, POSTGRESQL", "REDIS, MARIADB"})
    void moreDataThanTheHeapHoldsMovesAlthoughTheProcessIsKilled(Source source, Server server) {
        int keys = Integer.getInteger("inlay.move.keys", 40_000);
        int heapMb = keys < 1_000_000 ? 128 : 256;
        Database database = server.create();
        start(source.properties()).close();
        fill(source, keys, (int) Math.max(300, ((long) heapMb << 20) / keys + 1));
        List<String> command = ChildProcess.javaCommand(
                List.of("-Xmx" + heapMb + "m", "-XX:+ExitOnOutOfMemoryError"),
                MovingShop.class,
                MovingShop.arguments(home, database.moving(source)));

        try (ChildProcess first = ChildProcess.start(command, Map.of(), home.resolve("first.log"))) {
            await().atMost(LONG_LIMIT)
                    .pollInterval(Duration.ofMillis(100))
                    .ignoreExceptionsInstanceOf(DataAccessException.class)
                    .until(() -> {
                        first.checkAlive();
                        return database.count("(select 1 from inlay_state limit " + keys / 10 + ") s") == keys / 10;
                    });
            first.handle().destroyForcibly();
            first.handle().onExit().join();
        }
        assertThat(database.count("inlay_state")).isLessThan(keys);
        try (ChildProcess second = ChildProcess.start(command, Map.of(), home.resolve("second.log"))) {
            assertThat(second.handle().onExit()).succeedsWithin(LONG_LIMIT);
            second.lines().forEach(System.out::println);
            assertThat(String.join("\n", second.lines()))
                    .contains("Resuming the move", "Moved the data")
                    .contains("Keys of state, actors and workflows: " + keys + ";");
        }

        assertThat(database.count("inlay_state s where s.%s like 'shop||key-%%'"
                        .formatted(server == Server.POSTGRESQL ? "key" : "id")))
                .isEqualTo(keys);
    }

    /** Together, the values are larger than the heap. */
    private void fill(Source source, int keys, int length) {
        String value = '"' + "x".repeat(length) + '"';
        if (source == Source.FILE) {
            new JdbcTemplate(new DriverManagerDataSource("jdbc:sqlite:" + stateFile()))
                    .update(
                            "with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < ?)"
                                    + " insert into state (key, value, is_binary, etag) select 'shop||key-' || n, ?, false, n from numbers",
                            keys,
                            value);
            return;
        }
        String script =
                "for n = ARGV[1], ARGV[2] do redis.call('HSET', 'shop||key-' .. n, 'data', ARGV[3], 'version', 1) end";
        for (int first = 1; first <= keys; first += 10_000) {
            String last = Integer.toString(Math.min(keys, first + 9_999));
            redis.commands().eval(script, ScriptOutputType.STATUS, new String[0], "" + first, last, value);
        }
    }
}
