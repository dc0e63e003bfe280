package dev.inlay.services.mysql;

import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.state.Concurrency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Locks, batches and the order of commits. */
abstract class TransactionCases extends DatabaseFixture {

    TransactionCases(Vendor vendor) {
        super(vendor);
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

    private List<String> lockWaits() {
        return server.execute("SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_waits'");
    }

    @Test
    void noStatementOnASmallTableOfJobsWaitsForAnUncommittedTask() throws SQLException {
        JobStore jobs = jobs();
        Instant now = Instant.now();
        String failed = JobKeys.failedOf("default", "shop");
        List<String> before = lockWaits();
        for (String queue : List.of("scheduled", "staged:scheduled")) {
            try (Connection open = openTransaction("INSERT INTO inlay_cluster_jobs VALUES ('default/shop/"
                    + job("b").key() + "', 1, 'default/shop/" + queue + "', 0, 0, 0, 0, 0, '', NULL)")) {
                for (String name : List.of("a", "c")) {
                    Mono<Trigger> claimed = jobs.create(job(name), false, null, true)
                            .then(jobs.claimDue(now, 10))
                            .map(due -> due.triggers().get(0));
                    claimed.flatMap(trigger -> jobs.finish(trigger, null))
                            .then(claimed)
                            .flatMap(trigger -> jobs.park(trigger).then(jobs.claimParked(trigger.target(), 10)))
                            .flatMap(parked -> jobs.fail(parked.get(0), null, now, "no paper"))
                            .then(jobs.failedTriggers().retry(failed, null, now))
                            .then(claimed)
                            .flatMap(trigger -> jobs.fail(trigger, null, now, "no ink"))
                            .then(jobs.failedTriggers().discard(failed, null, now))
                            .then(claimed)
                            .then(jobs.leave())
                            .then(jobs.join("one", ""))
                            .then(jobs.delete(job(name).key()))
                            .block(SOON);
                }
                open.rollback();
            }
        }

        assertThat(lockWaits()).isEqualTo(before);
    }

    @Test
    void noStatementOnASmallTableOfStateWaitsForAnUncommittedKey() throws SQLException {
        for (String collation : List.of("", "utf8mb4_unicode_ci")) {
            TestManifest manifest = Components.manifest("StateStore", url).with("tableName", "state" + collation);
            String table = database + ".state" + collation;
            components.open(manifest, StateStore.class);
            if (!collation.isEmpty()) {
                server.execute("ALTER TABLE " + table + " MODIFY id VARCHAR(255) COLLATE " + collation);
            }
            String insert = "INSERT INTO " + table + " (id, value, isbinary, eTag, expiredate) VALUES ";
            server.execute(insert + "('expired', '1', 0, '', '2001-01-01')");
            List<String> before = lockWaits();

            try (Connection open = openTransaction(insert + "('b', '1', 0, '', '2001-01-02')")) {
                StateStore store = components.open(manifest.with("cleanupInterval", "100ms"), StateStore.class);
                eventually(() ->
                        assertThat(server.execute("SELECT id FROM " + table)).isEmpty());
                for (List<String> keys : List.of(List.of("a"), List.of("a", "c"), List.of("a", "c", "d", "e", "f"))) {
                    store.transact(keys.stream()
                                    .<StoreOperation>map(
                                            key -> Stores.write(key, "1", null, Concurrency.FIRST_WRITE, null))
                                    .toList())
                            .block(SOON);
                    store.transact(keys.stream()
                                    .<StoreOperation>map(key -> Stores.write(
                                            key, "2", Stores.stored(store, key).etag(), Concurrency.FIRST_WRITE, null))
                                    .toList())
                            .then(store.transact(keys.stream()
                                    .<StoreOperation>map(key -> new StoreDelete(key))
                                    .toList()))
                            .block(SOON);
                }
                open.rollback();
            }

            assertThat(lockWaits()).as(table).isEqualTo(before);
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
    void anExpiredMessageIsNeitherDeliveredNorInTheWayOfTheNextOneWithItsKey() {
        MessageBroker broker = broker();
        Calls.await(broker.createGroup("orders", ""));
        Calls.await(broker.publish(
                new BrokerMessage("orders", new byte[] {'1'}, Map.of("ttlInSeconds", "1", BrokerMessage.KEY, "ann"))));
        Calls.await(broker.publish(message("orders", "ann", "new")));
        eventually(
                () -> assertThat(Calls.await(broker.countWaiting("orders", ""))).isOne());

        subscribe(broker, "orders");

        eventually(() -> assertThat(received).containsExactly("new"));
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
}
