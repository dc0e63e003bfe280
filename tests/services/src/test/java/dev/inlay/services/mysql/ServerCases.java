package dev.inlay.services.mysql;

import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The tables, settings, limits and connections of a server. */
abstract class ServerCases extends DatabaseFixture {

    ServerCases(Vendor vendor) {
        super(vendor);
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
    void documentsAreReadAsTheyWereSavedInANewTableAndInAConvertedOneOfARelease() {
        TestManifest manifest = Components.manifest("StateStore", url);
        TestManifest ofRelease = manifest.with("tableName", "released");
        String setType = "ALTER TABLE " + database + ".released MODIFY value %s NOT NULL";
        components.open(ofRelease, StateStore.class);
        server.execute(setType.formatted("JSON"));
        Calls.await(components.open(ofRelease, StateStore.class).set(Stores.write("old", "{\"a\":[1,\"é😀\"]}")));
        server.execute(setType.formatted("LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"));
        StateStore converted = components.open(ofRelease, StateStore.class);
        StateStore created = components.open(manifest, StateStore.class);

        assertThat(Stores.read(converted, "old")).isEqualTo("{\"a\":[1,\"é😀\"]}");
        for (String json : List.of(
                "{\"b\":1,\"a\":2}",
                "[{\"a\":[1,2]},{\"a\":1,\"a\":2}]",
                "19.90",
                "[0.00000001,1E3]",
                "-0",
                "123456789012345678901234567890",
                "\"\\u00e9\\/\"")) {
            for (StateStore store : List.of(created, converted)) {
                Calls.await(store.set(Stores.write("key", json)));
                assertThat(Stores.read(store, "key")).isEqualTo(json);
            }
            assertThat(server.execute("SELECT value FROM " + database + ".state"))
                    .containsExactly(json);
        }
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

            own.restart(() -> {});

            Calls.await(jobs.renew().retry(3));
            assertThat(jobs.mayHaveLostWrites()).isTrue();
        }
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
