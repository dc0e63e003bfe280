package com.example.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.example.ledger.Accounts.Account;
import com.example.ledger.RunningLedger.Driver;
import com.example.runs.Server;
import dev.inlay.actor.ActorClient;
import dev.inlay.codec.TypeRef;
import dev.inlay.error.StateError;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockClient;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateOperation;
import dev.inlay.state.StateOptions;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class TransactionalStateTests extends SharedLedgers {

    private static Mono<Void> conflicts(Mono<Void> write) {
        return write.then(Mono.<Void>error(() -> new AssertionError("no conflict")))
                .onErrorComplete(EtagMismatchException.class);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void every_kind_of_write_is_committed_or_rolled_back_with_the_rows(RunningLedger ledger) {
        StateClient state = ledger.state;
        List<String> deleted = List.of("old-1", "old-2", "old-3", "old-4");
        List<String> saved = List.of("new-1", "new-2", "new-3", "new-4");
        deleted.forEach(key -> state.blocking().save(key, "old"));
        Mono<Void> writes = ledger.insert("row")
                .then(state.save("new-1", "new"))
                .then(state.saveAll(Map.of("new-2", "new", "new-3", "new")))
                .then(state.delete("old-1"))
                .then(state.deleteAll(List.of("old-2", "old-3")))
                .then(state.transaction(
                        List.of(StateOperation.upsert("new-4", "new"), StateOperation.delete("old-4"))));

        rollBack(ledger, writes);
        assertThat(ledger.hasRow("row")).isFalse();
        assertThat(saved).noneMatch(ledger::hasValue);
        assertThat(deleted).allMatch(ledger::hasValue);

        ledger.inTransaction(writes).block(LIMIT);
        assertThat(ledger.hasRow("row")).isTrue();
        assertThat(saved).allMatch(ledger::hasValue);
        assertThat(deleted).noneMatch(ledger::hasValue);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void only_the_transaction_reads_its_own_writes(RunningLedger ledger) {
        byte[] bytes = {0, '\\', '"', -1, '$', '1'};
        StateClient state = ledger.state;

        rollBack(
                ledger,
                state.saveAll(Map.of("own-bytes", bytes, "own-empty", new byte[0], "own-text", "ü'?\\"))
                        .then(state.get("own-text", String.class).single())
                        .doOnNext(text -> assertThat(text).isEqualTo("ü'?\\"))
                        .thenMany(state.getAll(
                                List.of("own-bytes", "own-empty", "own-missing"), TypeRef.of(byte[].class)))
                        .mapNotNull(StateEntry::value)
                        .collectList()
                        .doOnNext(values -> assertThat(values).containsExactlyInAnyOrder(bytes, new byte[0]))
                        .then(ledger.outside.get("own-text", String.class).hasElement())
                        .doOnNext(isVisible -> assertThat(isVisible).isFalse()));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void a_conflict_is_reported_at_the_call_and_the_transaction_goes_on(RunningLedger ledger) {
        StateClient state = ledger.state;
        state.blocking().save("contested", 1);
        StateOptions stale = StateOptions.ifMatch(
                state.blocking().entry("contested", Integer.class).orElseThrow().etag());

        ledger.inTransaction(state.save("contested", 2, stale)
                        .then(conflicts(state.save("contested", 3, stale)))
                        .then(conflicts(state.delete("contested", stale)))
                        .then(conflicts(state.save("contested", 4, StateOptions.ifAbsent())))
                        .then(conflicts(state.transaction(List.of(
                                StateOperation.upsert("bystander", 5),
                                new StateOperation.Upsert("contested", 5, StateOptions.ifAbsent())))))
                        .then(state.transaction(List.of(
                                new StateOperation.Upsert("first", 6, StateOptions.ifAbsent()),
                                StateOperation.upsert("second", 6))))
                        .then(ledger.insert("after conflicts")))
                .block(LIMIT);

        assertThat(state.blocking().get("contested", Integer.class)).contains(2);
        assertThat(ledger.hasValue("bystander")).isFalse();
        assertThat(List.of("first", "second")).allMatch(ledger::hasValue);
        assertThat(ledger.hasRow("after conflicts")).isTrue();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void losing_the_race_for_a_new_key_does_not_abort_the_transaction(RunningLedger ledger) throws Exception {
        Mono<Void> loser = ledger.inTransaction(conflicts(ledger.state.transaction(List.of(
                        new StateOperation.Upsert("raced", "loser", StateOptions.ifAbsent()),
                        StateOperation.upsert("raced-too", "loser"))))
                .then(ledger.insert("after the race")));
        CompletableFuture<Void> lost;
        try (Connection winner =
                        Objects.requireNonNull(ledger.admin.getDataSource()).getConnection();
                Statement statement = winner.createStatement()) {
            winner.setAutoCommit(false);
            statement.execute(
                    !ledger.isPostgres
                            ? "insert into state (id, value, isbinary, eTag) values ('ledger||raced', '1', false, 'e')"
                            : ledger.isV1
                                    ? "insert into inlay_state (key, value, isbinary) values ('ledger||raced', '1', false)"
                                    : "insert into inlay_state (key, value) values ('ledger||raced', '1')");
            lost = loser.subscribeOn(Schedulers.boundedElastic()).toFuture();
            await().atMost(LIMIT).until(ledger::hasStatementThatWaitsForLock);
            winner.commit();
        }

        lost.get(30, TimeUnit.SECONDS);
        assertThat(ledger.state.blocking().get("raced", Integer.class)).contains(1);
        assertThat(ledger.hasValue("raced-too")).isFalse();
        assertThat(ledger.hasRow("after the race")).isTrue();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void propagation_is_that_of_the_applications_statements(RunningLedger ledger) {
        StateClient state = ledger.state;

        ledger.inTransaction(state.save("before savepoint", 1)
                        .then(rolledBack(ledger, TransactionDefinition.PROPAGATION_NESTED, state.save("nested", 1)))
                        .then(state.save("after savepoint", 1)))
                .block(LIMIT);
        rollBack(
                ledger,
                state.save("outer", 1)
                        .then(ledger.inTransaction(
                                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW),
                                state.save("inner", 1)))
                        .then(state.save("resumed", 1)));
        rollBack(
                ledger,
                rolledBack(ledger, TransactionDefinition.PROPAGATION_NOT_SUPPORTED, state.save("suspended", 1)));

        assertThat(List.of("before savepoint", "after savepoint", "inner", "suspended"))
                .allMatch(ledger::hasValue);
        assertThat(List.of("nested", "outer", "resumed")).noneMatch(ledger::hasValue);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void a_read_only_transaction_reads_and_refuses_writes(RunningLedger ledger) {
        DefaultTransactionDefinition readOnly = new DefaultTransactionDefinition();
        readOnly.setReadOnly(true);
        ledger.state.blocking().save("constant", 1);

        assertThat(ledger.inTransaction(readOnly, ledger.state.get("constant", Integer.class))
                        .block(LIMIT))
                .isEqualTo(1);
        // MariaDB's driver does not tell the server. It also skips the rollback unless a transaction has begun.
        Mono<Void> enforce = ledger == ledger("MARIADB") ? ledger.sql("start transaction read only") : Mono.empty();
        assertThatThrownBy(() -> ledger.inTransaction(readOnly, enforce.then(ledger.state.save("constant", 2)))
                        .block(LIMIT))
                .isExactlyInstanceOf(StateStoreException.class)
                .hasMessageMatching("(?is).*read.only.*")
                .hasMessageNotContaining("insert into")
                .satisfies(error ->
                        assertThat(((StateStoreException) error).code()).isEqualTo(StateError.SAVE));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("onPostgres")
    void a_value_expires_from_the_call_and_not_from_the_beginning_of_the_transaction(RunningLedger ledger) {
        rollBack(
                ledger,
                ledger.state
                        .save("brief", 1, StateOptions.expiringAfter(Duration.ofHours(1)))
                        .then(ledger.state.entry("brief", Integer.class).single())
                        .doOnNext(entry -> assertThat(entry.expiresAt())
                                .isAfter(Instant.now().plus(Duration.ofMinutes(50))))
                        .then(ledger.sql("update inlay_state set " + (ledger.isV1 ? "expiredate" : "expires_at")
                                + " = statement_timestamp() where key = 'ledger||brief' and "
                                + (ledger.isV1 ? "expiredate" : "expires_at") + " > now() + interval '1 hour'"))
                        .then(ledger.state.get("brief", Integer.class).hasElement())
                        .doOnNext(isAlive -> assertThat(isAlive).isFalse()));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void every_store_of_the_database_takes_part_unless_the_client_leaves_the_transaction(RunningLedger ledger) {
        StateClient archive = ledger.state.store("archive");

        rollBack(ledger, archive.store("statestore").save("by name", 1).then(archive.save("archived", 1)));
        rollBack(ledger, ledger.state.immediately().save("immediate", 1));
        rollBack(ledger, ledger.outside.save("of the runtime", 1));

        assertThat(archive.blocking().get("archived", Integer.class)).isEmpty();
        assertThat(ledger.hasValue("by name")).isFalse();
        assertThat(List.of("immediate", "of the runtime")).allMatch(ledger::hasValue);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("onPostgres")
    void a_table_of_the_same_name_in_another_schema_is_refused(RunningLedger ledger) {
        ledger.admin.execute(
                "create schema tenant; create table tenant.inlay_state (like public.inlay_state including all)");

        assertThatThrownBy(() -> ledger.inTransaction(ledger.state
                                .save("tenant", 1)
                                .then(ledger.sql("set local search_path = tenant"))
                                .then(ledger.state.save("tenant", 2)))
                        .block(LIMIT))
                .isInstanceOf(StateStoreException.class)
                .hasMessageContainingAll("another database or schema", "StateClient.immediately()");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void the_state_of_an_actor_takes_no_part(RunningLedger ledger) {
        Mono<Integer> increment =
                Mono.defer(ledger.bean(ActorClient.class).proxy(CounterActor.Counter.class, "1")::increment);

        // The second call finds the actor active, so nothing moves it to another thread.
        rollBack(ledger, increment);
        rollBack(ledger, increment);

        assertThat(ledger.admin.queryForList(
                        "select " + (ledger.isV1 ? "concat(value)" : "encode(value, 'escape')")
                                + (ledger.isPostgres ? " from inlay_state where key" : " from state where id")
                                + " like 'ledger||Counter||1||%'",
                        String.class))
                .contains("2");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void a_lock_outlasts_the_rollback_of_the_transaction_that_acquired_it(RunningLedger ledger) {
        LockClient locks = ledger.bean(LockClient.class);
        CompletableFuture<HeldLock> held = new CompletableFuture<>();

        rollBack(ledger, locks.tryLock("report").doOnNext(held::complete));

        assertThat(locks.tryLock("report").block(LIMIT)).isNull();
        assertThat(held).isCompleted();
        assertThat(held.join().release().block(LIMIT)).isTrue();
    }

    @Test
    void concurrent_calls_share_a_reactive_transaction() {
        RunningLedger ledger = ledger("R2DBC_v2");

        rollBack(
                ledger,
                Flux.range(0, 50)
                        .flatMap(number -> ledger.state
                                .save("many-" + number, number)
                                .then(ledger.state.get("many-" + number, Integer.class)))
                        .count()
                        .doOnNext(count -> assertThat(count).isEqualTo(50)));

        assertThat(ledger.admin.queryForList("select key from inlay_state where key like 'ledger||many-%'"))
                .isEmpty();
    }

    @Test
    void a_query_finds_what_the_transaction_has_written() {
        String city = "$1 ? {fn x} '";
        StateQuery query = new StateQuery(
                new StateQuery.Compare(StateQuery.Operator.EQ, "city", city), List.of(), 0, null, Map.of());
        for (RunningLedger ledger : List.of(ledger("JDBC_v1"), ledger("R2DBC_v1"))) {
            rollBack(
                    ledger,
                    ledger.state
                            .save("queried", Map.of("city", city))
                            .then(ledger.state.query(query, TypeRef.of(Object.class)))
                            .doOnNext(page -> assertThat(page.entries())
                                    .extracting(StateEntry::key)
                                    .containsExactly("queried")));
        }
    }

    @Test
    void repositories_take_part() {
        for (RunningLedger ledger : List.of(ledger("JDBC_v1"), ledger("JDBC_v2"), ledger("MARIADB"), ledger("MYSQL"))) {
            Accounts accounts = ledger.bean(Accounts.class);
            Account committed = accounts.save(new Account("ann", 1, null));

            rollBack(ledger, Mono.fromRunnable(() -> {
                Account changed = accounts.save(new Account("ann", 2, committed.version()));
                assertThatThrownBy(() -> accounts.save(committed))
                        .isInstanceOf(OptimisticLockingFailureException.class);
                accounts.save(new Account("ann", 3, changed.version()));
                accounts.save(new Account("bob", 4, null));
                assertThat(accounts.findAll()).extracting(Account::balance).containsExactlyInAnyOrder(3, 4);
                accounts.deleteAll();
                assertThat(accounts.count()).isZero();
            }));

            assertThat(accounts.findAll()).containsExactly(committed);
        }
    }

    @Test
    void a_save_after_the_commit_or_on_another_thread_commits_by_itself() {
        RunningLedger ledger = ledger("JDBC_v2");

        rollBack(ledger, ledger.state.save("other thread", 1).subscribeOn(Schedulers.boundedElastic()));
        new TransactionTemplate(ledger.bean(PlatformTransactionManager.class))
                .executeWithoutResult(status ->
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void afterCommit() {
                                ledger.state.blocking().save("after commit", 1);
                                assertThat(ledger.hasValue("after commit")).isTrue();
                            }
                        }));

        assertThat(ledger.hasValue("other thread")).isTrue();
    }

    @Test
    void with_jpa_a_store_keeps_its_encryption_and_has_neither_its_policy_nor_its_outbox(@TempDir Path resources)
            throws IOException {
        Path secrets = Files.writeString(resources.resolve("secrets.json"), "{\"key\": \"" + "ab".repeat(32) + "\"}");
        Files.writeString(resources.resolve("store.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: secrets}
                spec:
                  type: secretstores.local.file
                  version: v1
                  metadata: [{name: secretsFile, value: "%s"}]
                ---
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: vault}
                spec:
                  type: state.postgresql
                  version: v2
                  initTimeout: 60s
                  metadata:
                  - {name: tablePrefix, value: vault_}
                  - {name: primaryEncryptionKey, secretKeyRef: {name: key, key: key}}
                  - {name: outboxPublishPubsub, value: pubsub}
                  - {name: outboxPublishTopic, value: entries}
                auth: {secretStore: secrets}
                ---
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata: {name: policies}
                spec:
                  policies:
                    retries:
                      again: {policy: constant, duration: 1ms, maxRetries: 2}
                  targets:
                    components:
                      vault: {outbound: {retry: again}}
                """.formatted(secrets));
        try (RunningLedger ledger = new RunningLedger(
                server,
                "jpa",
                Driver.JPA,
                "v2",
                "--inlay.state.default-store=vault",
                "--inlay.resources-paths=" + resources)) {
            Ledger.Bookings bookings = ledger.bean(Ledger.Bookings.class);
            // A sequence counts attempts that are rolled back, too.
            ledger.admin.execute(
                    "create sequence attempts; alter table vault_state add check (key <> 'ledger||refused' or nextval('attempts') < 0)");

            bookings.book("kept", () -> {});
            assertThatThrownBy(() -> bookings.book("refused", () -> {})).hasMessageContaining("check constraint");
            assertThatThrownBy(() -> bookings.book(
                            "undone",
                            () -> ledger.state.blocking().transaction(List.of(StateOperation.upsert("event", 1)))))
                    .isInstanceOf(StateStoreException.class)
                    .hasMessageContaining("cure: remove outboxPublishTopic");

            assertThat(ledger.admin.queryForList("select id from entries", String.class))
                    .containsExactly("kept");
            assertThat(ledger.admin.queryForList("select encode(value, 'escape') from vault_state", String.class))
                    .singleElement()
                    .asString()
                    .doesNotContain("booked");
            assertThat(ledger.outside.blocking().get("kept", String.class)).contains("booked");
            assertThatThrownBy(() -> ledger.outside.blocking().save("refused", 1))
                    .hasMessageContaining("check constraint");
            assertThat(ledger.admin.queryForObject("select last_value from attempts", Long.class))
                    .as("one attempt in the transaction, and three outside")
                    .isEqualTo(4);
        }
    }

    @Test
    void the_timeout_of_the_transaction_ends_a_wait_for_a_lock() {
        RunningLedger ledger = ledger("JDBC_v2");
        DefaultTransactionDefinition brief =
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        brief.setTimeout(1);
        Mono<Void> save = ledger.state.save("locked", 1);

        assertThatThrownBy(() -> rollBack(ledger, save.then(ledger.inTransaction(brief, save))))
                .isInstanceOf(StateStoreException.class);
        assertThat(ledger.hasStatementThatWaitsForLock()).isFalse();
    }

    @Test
    void only_a_transaction_in_the_database_of_the_store_is_accepted() {
        try (RunningLedger ledger = new RunningLedger(
                server,
                "elsewhere",
                Driver.JDBC,
                "v2",
                "--inlay.components.statestore.metadata.connectionString=postgres://postgres@localhost:"
                        + server.getPort() + "/postgres",
                "--ledger.second-database=" + server.getJdbcUrl("postgres", "postgres"))) {
            assertThatThrownBy(() -> rollBack(ledger, ledger.state.save("lost", 1)))
                    .hasMessageContainingAll("another database or schema", "StateClient.immediately()");

            ledger.secondDatabase()
                    .executeWithoutResult(status -> rollBack(ledger, ledger.state.save("of the outer", 1)));
            ledger.secondDatabase().executeWithoutResult(status -> {
                ledger.inTransaction(ledger.state.save("lost", 1)).block();
                status.setRollbackOnly();
            });

            assertThat(ledger.hasValue("of the outer")).isTrue();
            assertThat(ledger.hasValue("lost")).isFalse();
        }
    }

    @Test
    void a_store_in_memory_is_rolled_back_and_one_on_another_server_is_called_remotely() {
        String mariaDb = Server.MARIADB.newDatabase();
        try (RunningLedger ledger = new RunningLedger(
                mariaDb,
                Driver.JDBC,
                "state.in-memory",
                "v1",
                "--inlay.components.remote.type=state.postgresql",
                "--inlay.components.remote.init-timeout=60s",
                "--inlay.components.remote.metadata.tableName=remote",
                "--inlay.components.remote.metadata.metadataTableName=remote_metadata",
                "--inlay.components.remote.metadata.connectionString=postgres://postgres@localhost:" + server.getPort()
                        + "/postgres")) {
            StateClient state = ledger.state;
            state.blocking().saveAll(Map.of("changed", 1, "deleted", 1));

            rollBack(
                    ledger,
                    state.save("changed", 2)
                            .then(state.save("changed", 3))
                            .then(state.delete("deleted"))
                            .then(state.save("created", 1))
                            .then(state.store("remote").save("remote", 1)));
            ledger.inTransaction(state.save("kept", 1)
                            .then(rolledBack(ledger, TransactionDefinition.PROPAGATION_NESTED, state.save("kept", 2))))
                    .block(LIMIT);

            assertThat(List.of("changed", "deleted", "kept"))
                    .allSatisfy(key ->
                            assertThat(state.blocking().get(key, Integer.class)).contains(1));
            assertThat(ledger.hasValue("created")).isFalse();
            assertThat(state.blocking().store("remote").get("remote", Integer.class))
                    .contains(1);
        }
    }

    @Test
    void a_transaction_of_an_unknown_database_can_read_but_not_write() {
        RunningLedger ledger = ledger("JDBC_v2");
        BlockingStateClient state = ledger.state.blocking();
        DataSource unknown = new DriverManagerDataSource(server.getJdbcUrl("postgres", "jdbc_v2"));

        new TransactionTemplate(new JdbcTransactionManager(unknown)).executeWithoutResult(status -> {
            assertThatThrownBy(() -> state.save("unknown", 1))
                    .hasMessageContainingAll("does not know its database", "immediately()");
            state.immediately().save("unknown", 2);
            assertThat(state.get("unknown", Integer.class)).contains(2);
        });
    }
}
