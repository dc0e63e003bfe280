package dev.inlay.services.mysql;

import static dev.inlay.testkit.component.Calls.failureOf;
import static dev.inlay.testkit.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.cluster.internal.ClusterStore;
import dev.inlay.cluster.internal.MemberStore.Acknowledgement;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import dev.inlay.testkit.component.Calls;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What MySQL and MariaDB do in another way than PostgreSQL, on a new database of each. */
abstract class DifferenceCases {

    private static final Duration HOUR = Duration.ofHours(1);

    /** Below the timeout of a call, and of a wait for a lock. */
    private static final Duration SOON = Duration.ofSeconds(15);

    private static final List<String> SIMILAR = List.of("cafe", "Cafe", "cafe ", "café", "😀", "😁", "it's");

    @RegisterExtension
    final Components components = new Components();

    private final Vendor vendor;
    private final MySqlServer server;
    private final String database;
    private final String url;
    private final List<Disposable> subscriptions = new ArrayList<>();
    private final List<String> received = new CopyOnWriteArrayList<>();

    DifferenceCases(Vendor vendor) {
        this.vendor = vendor;
        this.server = MySqlServer.shared(vendor);
        this.database = server.createDatabase();
        this.url = server.jdbcUrl(database);
    }

    @AfterEach
    void unsubscribe() {
        subscriptions.forEach(Disposable::dispose);
    }

    private ClusterStore cluster(String itsUrl) {
        return components.open(Components.manifest("ClusterStore", itsUrl), ClusterStore.class);
    }

    private JobStore jobs() {
        JobStore jobs = cluster(url).jobs("default", "shop");
        Calls.await(jobs.join("one", ""));
        return jobs;
    }

    private MessageBroker broker() {
        return components.open(Components.manifest("Broker", url), MessageBroker.class);
    }

    private static Trigger job(String name) {
        return TestJobs.trigger(name, TestJobs.ofApp("shop"), Instant.EPOCH.plusSeconds(1));
    }

    private static BrokerMessage message(String topic, String key, String text) {
        return new BrokerMessage(
                topic,
                text.getBytes(StandardCharsets.UTF_8),
                key.isEmpty() ? Map.of() : Map.of(BrokerMessage.KEY, key));
    }

    /** The handler of the key {@code stuck} never ends. */
    private void subscribe(MessageBroker broker, String topic) {
        Calls.await(broker.createGroup(topic, ""));
        subscriptions.add(broker.subscribe(
                        SubscribeRequest.of(topic),
                        message -> "stuck".equals(message.key())
                                ? Mono.never()
                                : Mono.fromRunnable(
                                        () -> received.add(new String(message.data(), StandardCharsets.UTF_8))))
                .subscribe());
    }

    private static void eventually(ThrowingRunnable assertions) {
        Awaitility.await().atMost(Calls.TIMEOUT).untilAsserted(assertions);
    }

    /** One of the application, with the server's isolation level, repeatable read. */
    private Connection openTransaction(String statement) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
        try (Statement each = connection.createStatement()) {
            each.execute(statement);
        }
        return connection;
    }

    @Test
    void instancesCreateTheTablesTogetherAndCompleteAMigrationThatHasCrashed() {
        for (int round = 0; round < 2; round++) {
            List<ClusterStore> stores = Stream.generate(
                            () -> Components.manifest("ClusterStore", url).create(ClusterStore.class))
                    .limit(4)
                    .toList();
            Calls.await(Flux.fromIterable(stores).flatMap(ClusterStore::init).then());
            assertThat(result(stores.get(0).jobs("default", "shop").create(job("a"), false, null, false)))
                    .isTrue();
            stores.forEach(store -> Calls.await(store.close()));

            server.execute("DROP TABLE " + database + ".inlay_cluster_jobs; DELETE FROM " + database
                    + ".inlay_cluster_version");
        }
    }

    @Test
    void aConnectionStringCanNameADatabaseWithAHyphen() {
        LockStore locks = components.open(
                TestManifest.of("lock.mysql")
                        .with("connectionString", MySqlServer.dsn(server.port()) + database + "-eu"),
                LockStore.class);

        Calls.await(locks.tryLock("door", "ann", HOUR));

        assertThat(server.execute("SELECT owner FROM `" + database + "-eu`.inlay_locks"))
                .containsExactly("ann");
    }

    @Test
    void aTableWithoutTransactionsOrOfTheApplicationIsRefused() {
        cluster(url);
        server.execute("ALTER TABLE " + database + ".inlay_cluster_list ENGINE = MyISAM");
        server.execute("CREATE TABLE " + database + ".inlay_locks (door int primary key)");

        assertThatThrownBy(() -> cluster(url))
                .hasMessageContainingAll("MyISAM", "ALTER TABLE `inlay_cluster_list` ENGINE = InnoDB");
        assertThatThrownBy(() -> components.open(Components.manifest("LockStore", url), LockStore.class))
                .hasMessageContainingAll("inlay_locks", "tablePrefix");
    }

    @Test
    void aServerWhoseBinaryLogHasStatementsIsRefused(@TempDir Path folder) throws Exception {
        try (MySqlServer logging =
                new MySqlServer(vendor, folder, false, "--log-bin=log", "--binlog-format=STATEMENT")) {
            String itsUrl = logging.jdbcUrl(logging.createDatabase());

            assertThatThrownBy(() -> cluster(itsUrl)).hasMessageContaining("binlog_format=STATEMENT");
        }
    }

    @Test
    void aUserWithoutDdlRightsIsGivenTheStatementsAndWorksAfterThem() {
        server.execute("CREATE USER IF NOT EXISTS porter@'%' IDENTIFIED BY '" + MySqlServer.PASSWORD + "'");
        server.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON " + database + ".* TO porter@'%'");
        String ofPorter = url.replace("user=shop", "user=porter");

        String message = catchThrowable(() -> cluster(ofPorter)).getMessage();
        server.execute("USE " + database + ";"
                + message.substring(message.indexOf("statements:") + 11, message.lastIndexOf(';')));

        assertThat(result(cluster(ofPorter).put("member", "{}", HOUR))).isFalse();
    }

    @Test
    void namesThatACollationWouldMixUpStayApart() {
        ClusterStore cluster = cluster(url);
        JobStore jobs = jobs();
        LockStore locks = components.open(Components.manifest("LockStore", url), LockStore.class);
        MessageBroker broker = broker();
        SIMILAR.forEach(name -> Calls.await(broker.createGroup(name, name)));

        for (String name : SIMILAR) {
            assertThat(result(cluster.put(name, name, HOUR))).as(name).isFalse();
            assertThat(result(cluster.replaceDocument(name, "", name))).isEqualTo(name);
            assertThat(result(cluster.replaceDocument(name, name + " ", "other")))
                    .isEqualTo(name);
            assertThat(result(jobs.create(job(name), false, null, false)))
                    .as(name)
                    .isTrue();
            assertThat(Calls.await(locks.tryLock(name, "owner", HOUR))).as(name).isPositive();
            assertThat(result(locks.renew(name, "Owner ", HOUR))).isFalse();
            Calls.await(broker.publish(message(name, "", name)));
        }

        assertThat(result(jobs.claimDue(Instant.now(), 100)).triggers())
                .extracting(Trigger::key)
                .containsExactlyInAnyOrderElementsOf(
                        SIMILAR.stream().map(name -> job(name).key()).toList());
        SIMILAR.forEach(
                name -> assertThat(result(broker.countWaiting(name, name))).isOne());
    }

    @Test
    void aNameThatNoIndexCanHoldIsRefusedAndNotCut() {
        JobStore jobs = jobs();

        JobStore ofLongApp = cluster(url).jobs("default", "a".repeat(2_300));
        Trigger longest = job("東".repeat(160));

        assertThat(result(jobs.create(longest, false, null, false))).isTrue();
        assertThat(failureOf(ofLongApp.create(longest, false, null, false))).hasMessageContaining("at most 2700");
        assertThat(failureOf(broker().createGroup("t".repeat(1_537), "shop"))).hasMessageContaining("at most 1536");
    }

    @Test
    void dataAboveThePacketLimitFailAloneAndNameTheSetting() {
        MessageBroker broker = broker();
        subscribe(broker, "orders");
        String large = "x".repeat(5 << 20);

        List<String> failures = result(Flux.just("first", large, "last")
                .flatMap(text -> broker.publish(message("orders", "", text))
                        .then(Mono.<String>empty())
                        .onErrorResume(error -> Mono.just(error.getMessage())))
                .collectList());

        assertThat(failures).singleElement().asString().contains("max_allowed_packet");
        eventually(() -> assertThat(received).containsExactlyInAnyOrder("first", "last"));
        Any data = Any.newBuilder().setValue(ByteString.copyFromUtf8(large)).build();
        assertThat(failureOf(jobs().create(job("large"), false, data, true)))
                .hasMessageContaining("max_allowed_packet");
    }

    @Test
    void aConnectionThatTheServerHasClosedAsIdleFailsNoWrite() {
        ClusterStore cluster = cluster(url + "&sessionVariables=wait_timeout=1");
        Calls.await(cluster.put("member", "{}", HOUR));

        eventually(() -> assertThat(
                        server.execute("SELECT id FROM information_schema.processlist WHERE db = '" + database + "'"))
                .isEmpty());

        assertThat(result(cluster.put("member", "{}", HOUR))).isTrue();
    }

    @Test
    void anInstanceThatStopsBeforeItsCommitBlocksTheOthersForSeconds() throws IOException {
        ClusterStore healthy = cluster(url);
        try (TcpProxy network = TcpProxy.to(server.port())) {
            ClusterStore stopped = cluster(vendor.url(network.port(), database) + "&sslMode="
                    + (vendor == Vendor.MYSQL ? "DISABLED" : "disable"));
            AtomicBoolean hasStopped = new AtomicBoolean();
            network.alterRequests(bytes -> {
                hasStopped.compareAndSet(
                        false, new String(bytes, StandardCharsets.ISO_8859_1).endsWith("autocommit = 1"));
                return hasStopped.get() ? new byte[0] : bytes;
            });
            subscriptions.add(
                    stopped.put("stopped", "{}", HOUR).onErrorComplete().subscribe());
            eventually(() -> assertThat(hasStopped).isTrue());

            healthy.put("healthy", "{}", HOUR).block(SOON);

            assertThat(result(healthy.list()).rows()).extracting("id").containsExactly("healthy");
        }
    }

    @Test
    void aUserWhoMayWriteOnAReplicaNoticesThatTheServerIsReadOnly() {
        ClusterStore cluster = cluster(url.replaceFirst("user=.*", "user=root"));
        JobStore jobs = cluster.jobs("default", "shop");
        Calls.await(cluster.put("member", "{}", HOUR).then(jobs.join("one", "")));
        server.execute("SET GLOBAL read_only = 1");
        try {
            assertThat(failureOf(cluster.renew("member", HOUR, Acknowledgement.NONE)))
                    .hasMessageContaining("read-only");
            assertThat(failureOf(jobs.renew())).hasMessageContaining("read-only");
        } finally {
            server.execute("SET GLOBAL read_only = 0");
        }
        assertThat(result(cluster.renew("member", HOUR, Acknowledgement.NONE)).hasExpired())
                .isFalse();
    }

    @Test
    void aRestartOfTheServerTellsTheSchedulerThatCommitsMayBeLost(@TempDir Path folder) throws Exception {
        try (MySqlServer own = new MySqlServer(vendor, folder, false)) {
            JobStore jobs = cluster(own.jdbcUrl(own.createDatabase())).jobs("default", "shop");
            Calls.await(jobs.join("one", "").then(jobs.renew()));
            assertThat(jobs.mayHaveLostWrites()).isFalse();

            // The time of the start has whole seconds.
            own.restart(
                    () -> Awaitility.await().pollDelay(Duration.ofSeconds(1)).until(() -> true));

            Calls.await(jobs.renew().retry(3));
            assertThat(jobs.mayHaveLostWrites()).isTrue();
        }
    }

    @Test
    void theUncommittedTasksOfAnApplicationDelayNoOtherJob() throws SQLException {
        JobStore jobs = jobs();
        Stream.of("a1", "a2", "a3", "a4", "a5", "a6", "c")
                .forEach(name -> Calls.await(jobs.create(job(name), false, null, true)));
        String key = "default/shop/" + job("b").key();

        try (Connection open = openTransaction("INSERT INTO inlay_cluster_jobs VALUES ('" + key
                + "', 1, 'default/shop/scheduled', 0, 0, 0, 0, 0, '', NULL)")) {
            jobs.deleteAll(job("a").key()).block(SOON);
            List<Trigger> claimed = jobs.claimDue(Instant.now(), 10).block(SOON).triggers();
            jobs.fail(claimed.get(0), null, Instant.now(), "no paper")
                    .then(jobs.leave())
                    .block(SOON);

            assertThat(claimed).extracting(Trigger::key).containsExactly(job("c").key());
            open.rollback();
        }
    }

    @Test
    void aKeyThatAnApplicationHasLockedDelaysOnlyItsOwnWriters() throws SQLException {
        StateStore store = components.open(Components.manifest("StateStore", url), StateStore.class);
        Calls.await(store.set(Stores.write("locked", "0")));

        try (Connection open = openTransaction("SELECT 1 FROM state WHERE id = 'locked' FOR UPDATE")) {
            CompletableFuture<Void> waiting = Flux.range(0, 20)
                    .flatMap(each -> each % 5 == 0
                            ? store.transact(List.of(Stores.write("locked", "1"), Stores.write("with" + each, "1")))
                            : store.set(Stores.write("locked", "1")))
                    .then()
                    .toFuture();

            Flux.range(0, 20)
                    .concatMap(each -> store.transact(List.of(Stores.write("a" + each, "1"), Stores.write("z", "1"))))
                    .blockLast(SOON);

            assertThat(waiting).isNotDone();
            open.commit();
            assertThat(waiting).succeedsWithin(Calls.TIMEOUT);
        }
        assertThat(Stores.read(store, "locked")).isEqualTo("1");
    }

    @Test
    void theTextsOfABatchStayTextWhetherOrNotBackslashesEscape() {
        List<String> texts = List.of("it's", "\\", "\\'); DELETE FROM state; -- ", "?;", "{fn now()}", "東京😀", "a\0b");
        for (String mode : List.of("ANSI_QUOTES", "NO_BACKSLASH_ESCAPES")) {
            String withMode = url + "&sessionVariables=sql_mode=" + mode;
            StateStore store = components.open(Components.manifest("StateStore", withMode), StateStore.class);
            String value = "\"" + mode + " it's \\\\ ; é\"";

            Calls.await(store.transact(texts.stream()
                    .<StoreOperation>map(text -> Stores.write(text, value))
                    .toList()));
            texts.forEach(text -> assertThat(Stores.read(store, text)).as(text).isEqualTo(value));

            Calls.await(store.transact(texts.stream()
                    .<StoreOperation>map(text -> new StoreDelete(text))
                    .toList()));
            assertThat(server.execute("SELECT id FROM " + database + ".state")).isEmpty();
        }
    }

    @Test
    void aBatchWhoseLastStatementFailsLeavesNothingBehindAlsoOnADataSourceThatIgnoresProperties() {
        for (TestManifest manifest :
                List.of(Components.manifest("StateStore", url), Components.withFixedSettings("StateStore", url))) {
            StateStore store = components.open(manifest, StateStore.class);
            Calls.await(store.transact(List.of(Stores.write("a", "1"), Stores.write("kept", "1"))));
            server.execute("CREATE TRIGGER IF NOT EXISTS " + database + ".guard BEFORE DELETE ON " + database
                    + ".state FOR EACH ROW SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'guarded'");

            assertThat(failureOf(store.transact(List.of(Stores.write("a", "2"), new StoreDelete("kept")))))
                    .hasMessageContaining("guarded");

            assertThat(Stores.read(store, "a")).isEqualTo("1");
        }
    }

    @Test
    void eachJobOfABatchGetsItsOwnResultOnADataSourceThatIgnoresProperties() {
        JobStore jobs = components
                .open(Components.withFixedSettings("ClusterStore", url), ClusterStore.class)
                .jobs("default", "shop");

        assertThat(result(Flux.range(0, 100)
                        .flatMap(each -> jobs.create(job("job" + each / 2), false, null, false))
                        .filter(isNew -> isNew)
                        .count()))
                .isEqualTo(50);
    }

    @Test
    void theComponentsOfAnInstanceOpenAtMostNineConnections() {
        StateStore store = components.open(Components.manifest("StateStore", url), StateStore.class);
        LockStore locks = components.open(Components.manifest("LockStore", url), LockStore.class);
        MessageBroker broker = broker();
        JobStore jobs = jobs();

        Calls.await(Flux.range(0, 300)
                .flatMap(each -> Mono.when(
                        store.set(Stores.write("key" + each, "1")),
                        locks.tryLock("door" + each, "ann", HOUR),
                        broker.publish(message("orders", "", "text")),
                        jobs.create(job("job" + each), false, null, false)))
                .then());

        assertThat(server.execute("SELECT id FROM information_schema.processlist WHERE db = '" + database + "'"))
                .hasSizeBetween(2, 9);
    }

    @Test
    void aMessageWhoseIdIsCommittedAfterAHigherOneIsDelivered() throws SQLException {
        MessageBroker broker = broker();
        subscribe(broker, "orders");

        try (Connection open = openTransaction(
                "INSERT INTO inlay_pubsub_messages VALUES (NULL, 1, 2147483648, 0, 0, 1, 6, NULL, '{}', 'late')")) {
            Calls.await(broker.publish(message("orders", "", "early")));
            eventually(() -> assertThat(received).containsExactly("early"));
            open.commit();
        }

        eventually(() -> assertThat(received).containsExactly("early", "late"));
    }

    @Test
    void aBurstReachesTwoInstancesOnceAndInOrderBehindTheBacklogOfAStuckKey() {
        MessageBroker publisher = broker();
        Calls.await(publisher.createGroup("orders", ""));
        Calls.await(Flux.range(0, 1_500)
                .flatMap(each -> publisher.publish(message("orders", "stuck", "never")))
                .then());
        subscribe(broker(), "orders");
        subscribe(broker(), "orders");
        List<String> keys = IntStream.range(0, 40)
                .mapToObj(each -> each == 0 ? "" : "key" + each)
                .toList();

        Calls.await(Flux.fromIterable(keys)
                .flatMap(key -> Flux.range(0, 50)
                        .concatMap(each -> publisher.publish(message("orders", key, key + "/" + each))))
                .then());

        eventually(() -> assertThat(received.size()).isEqualTo(2_000));
        assertThat(received).doesNotHaveDuplicates();
        for (String key : keys.subList(1, keys.size())) {
            assertThat(received)
                    .filteredOn(text -> text.startsWith(key + "/"))
                    .isEqualTo(IntStream.range(0, 50)
                            .mapToObj(each -> key + "/" + each)
                            .toList());
        }
    }

    @Test
    void aDeadlockInABatchLeavesNoneOfItsJobsBehind() throws Exception {
        JobStore jobs = jobs();
        List<String> names = List.of("a", "b", "c", "d", "e");
        Function<String, String> insert = name -> "INSERT IGNORE INTO inlay_cluster_jobs VALUES ('default/shop/"
                + job(name).key() + "', 1, 'other', 0, 0, 0, 0, 0, '', NULL)";
        String waits = "SELECT 1 FROM information_schema.processlist WHERE db = '" + database
                + "' AND info LIKE 'insert ignore%||";

        try (Connection first = openTransaction(insert.apply("first"));
                Connection rival = openTransaction(insert.apply("b"));
                Statement statements = rival.createStatement()) {
            // InnoDB rolls back the transaction that has changed less.
            for (int each = 0; each < 20; each++) {
                statements.execute(insert.apply("weight" + each));
            }
            // The jobs gather in one batch while this one waits.
            subscriptions.add(jobs.create(job("first"), false, null, false).subscribe());
            eventually(() -> assertThat(server.execute(waits + "first%'")).isNotEmpty());
            CompletableFuture<List<Boolean>> created = Flux.fromIterable(names)
                    .flatMap(name -> jobs.create(job(name), false, null, false))
                    .collectList()
                    .toFuture();
            first.rollback();
            eventually(() -> assertThat(server.execute(waits + "b%'")).isNotEmpty());
            statements.execute(insert.apply("a"));
            rival.rollback();

            assertThat(created.get(SOON.toSeconds(), TimeUnit.SECONDS))
                    .hasSize(5)
                    .containsOnly(true);
        }
    }

    @Test
    void aConnectionThatTheDriverHasReplacedIsNotUsed() {
        String hosts = "jdbc:mariadb:sequential://127.0.0.1:" + server.port() + ",127.0.0.1:" + server.port() + "/"
                + url.substring(url.indexOf('?'));
        LockStore locks =
                components.open(Components.manifest("LockStore", hosts).with("schemaName", database), LockStore.class);

        for (long idleMillis : List.of(0, 700)) {
            server.execute("SELECT id FROM information_schema.processlist WHERE db = '" + database + "'")
                    .forEach(id -> server.execute("KILL " + id));
            Awaitility.await().pollDelay(Duration.ofMillis(idleMillis)).until(() -> true);

            assertThat(result(locks.tryLock("after " + idleMillis, "ann", HOUR).retry(1)))
                    .isPositive();
        }
    }
}
