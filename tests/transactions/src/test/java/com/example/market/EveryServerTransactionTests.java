package com.example.market;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.example.market.Market.Offer;
import com.example.runs.Access;
import com.example.runs.Instance;
import com.example.runs.Server;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskOptions;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateOperation;
import dev.inlay.state.StateOptions;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionTemplate;

/** A member of a cluster in the application's database, whose transactions have the default isolation level of the server. */
@Tag("slow")
class EveryServerTransactionTests {

    /** Below the time for which InnoDB waits for a lock. */
    private static final Duration SOON = Duration.ofSeconds(15);

    private static final Map<Server, Instance> APPS = new EnumMap<>(Server.class);
    private static final ContainerDriver CONTAINERS = new ContainerDriver();
    private static final Executor NEW_THREAD = work -> new Thread(work).start();

    @TempDir
    static Path home;

    private Instance app;
    private BlockingStateClient state;
    private JdbcTemplate sql;

    private void use(Server server) {
        app = APPS.computeIfAbsent(server, absent -> {
            RecordingPool pool = new RecordingPool();
            pool.setJdbcUrl(server == Server.MYSQL ? CONTAINERS.urlFor(server.newDatabase()) : server.newDatabase());
            Access access = server == Server.MARIADB ? Access.JPA : Access.JDBC;
            return Instance.start(Market.class, access, pool, home.resolve(server.name()));
        });
        state = app.bean(StateClient.class).blocking();
        sql = app.bean(JdbcTemplate.class);
    }

    @BeforeAll
    static void registerDriver() throws SQLException {
        DriverManager.registerDriver(CONTAINERS);
    }

    @AfterAll
    static void stop() throws SQLException {
        for (Instance app : APPS.values()) {
            RecordingPool pool = app.bean(RecordingPool.class);
            app.close();
            pool.close();
        }
        APPS.clear();
        DriverManager.deregisterDriver(CONTAINERS);
    }

    private void inTransaction(Runnable work) {
        app.notes().inTransaction(work);
    }

    private static void elsewhere(Runnable work) {
        assertThat(CompletableFuture.runAsync(work, NEW_THREAD)).succeedsWithin(SOON);
    }

    private void send(String name) {
        Offer offer = Offer.of(name);
        app.bean(PublishClient.class).blocking().publish("pubsub", "offers", offer);
        app.jobs()
                .enqueue(
                        Market.Stall.class,
                        stall -> stall.display(offer),
                        TaskOptions.now().withKey(name));
        app.workflows().start(Market.Sale.class, name, sale -> sale.run(offer));
    }

    private void awaitArrival(String name) {
        eventually(() -> assertThat(app.bean(Market.Arrivals.class).all)
                .containsAll(Stream.of("event ", "task ", "activity ")
                        .map(way -> way + Offer.of(name))
                        .toList()));
    }

    /** Every kind of write, on keys that have a value and on keys that have none. */
    private void writeState(String name) {
        StateOptions stale = StateOptions.ifMatch("00000000-0000-0000-0000-000000000000");
        state.delete(name + " absent");
        state.save(name, 1, StateOptions.ifAbsent());
        state.save(name, 2, StateOptions.ifMatch(etag(name)));
        state.save(name + " brief", 1, StateOptions.expiringAfter(Duration.ofHours(1)));
        state.transaction(List.of(
                new StateOperation.Upsert(name + " new", 1, StateOptions.ifAbsent()),
                StateOperation.delete(name + " brief")));
        for (Runnable conflict : List.<Runnable>of(
                () -> state.save(name + " missing", 1, stale),
                () -> state.delete(name + " missing too", stale),
                () -> state.save(name, 3, StateOptions.ifAbsent()),
                () -> state.transaction(List.of(
                        StateOperation.upsert(name + " a bystander", 1),
                        new StateOperation.Upsert(name + " new", 2, StateOptions.ifAbsent()))))) {
            assertThatThrownBy(conflict::run).isInstanceOf(EtagMismatchException.class);
        }
    }

    private String etag(String key) {
        return state.entry(key, Integer.class).orElseThrow().etag();
    }

    @ParameterizedTest
    @EnumSource
    void nothingWaitsForAnOpenTransactionThatHasUsedEveryClient(Server server) {
        use(server);
        Inbox inbox = app.bean(Inbox.class);

        inTransaction(() -> {
            send("import");
            writeState("import");
            inbox.firstTime("import");
            for (String name : List.of("before the import", "import too", "later")) {
                elsewhere(() -> {
                    inTransaction(() -> {
                        send(name);
                        writeState(name);
                        assertThat(inbox.firstTime(name)).isTrue();
                    });
                    writeState(name + " alone");
                });
                awaitArrival(name);
                app.workflows().result(name, Void.class);
                app.workflows().purge(name);
            }
        });

        awaitArrival("import");
    }

    /** InnoDB locks the rows that it reads, and the row of the open transaction follows that of the key. */
    @ParameterizedTest
    @EnumSource
    void noDuplicateWaitsForAnOpenTransactionWithItsKey(Server server) {
        use(server);
        for (OnDuplicate choice : List.of(OnDuplicate.REPLACE, OnDuplicate.RUN_AGAIN)) {
            TaskOptions options = TaskOptions.now().withKey(choice.name()).onDuplicate(choice);

            inTransaction(() -> {
                display(choice + " open", options);
                elsewhere(() -> inTransaction(() -> display(choice + " committed", options)));
                awaitDisplay(choice + " committed");
                elsewhere(() -> display(choice + " alone", options));
                awaitDisplay(choice + " alone");
            });

            awaitDisplay(choice + " open");
        }
    }

    private void display(String name, TaskOptions options) {
        app.jobs().enqueue(Market.Stall.class, stall -> stall.display(Offer.of(name)), options);
    }

    private void awaitDisplay(String name) {
        await().atMost(SOON).until(() -> app.bean(Market.Arrivals.class).all.contains("task " + Offer.of(name)));
    }

    @ParameterizedTest
    @EnumSource
    void aRollbackAndASavepointUndoTheCallsOfEveryClient(Server server) {
        use(server);
        Inbox inbox = app.bean(Inbox.class);
        Consumer<String> write = name -> {
            send(name);
            state.save(name, 1);
            inbox.firstTime(name);
        };
        TransactionTemplate transactions =
                new TransactionTemplate(new JdbcTransactionManager(app.bean(RecordingPool.class)));
        transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);

        transactions.executeWithoutResult(outer -> {
            write.accept("undone whole");
            outer.setRollbackOnly();
        });
        transactions.executeWithoutResult(outer -> {
            transactions.executeWithoutResult(nested -> {
                write.accept("undone part");
                nested.setRollbackOnly();
            });
            write.accept("kept");
        });

        awaitArrival("kept");
        assertThat(app.bean(Market.Arrivals.class).all).noneMatch(arrival -> arrival.contains("undone"));
        inTransaction(() -> assertThat(List.of("undone whole", "undone part", "kept"))
                .filteredOn(name -> state.get(name, Integer.class).isPresent() || !inbox.firstTime(name))
                .containsExactly("kept"));
    }

    @ParameterizedTest
    @EnumSource
    void stateIsReadAsItWasSaved(Server server) {
        use(server);
        state.save("alone", Offer.of("tea"));
        state.transaction(List.of(StateOperation.upsert("batched", Offer.of("tea")), StateOperation.delete("none")));
        inTransaction(() -> state.save("joined", Offer.of("tea")));

        assertThat(List.of("alone", "batched", "joined"))
                .allSatisfy(key -> assertThat(state.get(key, Offer.class).orElseThrow())
                        .hasToString(Offer.of("tea").toString()));
    }

    @ParameterizedTest
    @EnumSource
    void similarNamesAreDifferentKeysTasksWorkflowsAndLocks(Server server) {
        use(server);
        List<String> names = List.of("name", "name ", "Name", "náme");

        inTransaction(() -> names.forEach(name -> {
            send(name);
            state.save(name, name, StateOptions.ifAbsent());
        }));

        for (String name : names) {
            awaitArrival(name);
            assertThat(state.get(name, String.class)).contains(name);
        }
        List<HeldLock> locks = names.stream()
                .map(name -> app.bean(LockClient.class).tryLock(name).block(SOON))
                .toList();
        assertThat(locks).doesNotContainNull().allSatisfy(lock -> lock.release().block(SOON));
    }

    @Test
    void aUrlOfTestcontainersStartsOneContainer() {
        use(Server.MYSQL);

        assertThat(CONTAINERS.started)
                .containsExactly(app.bean(RecordingPool.class).getJdbcUrl());
    }

    /** The loop of the guide, for a key that may have no value. Returns its rounds. */
    private int increment(String key, Runnable afterFirstRead) {
        for (int round = 1; round < 10; round++) {
            Optional<StateEntry<Integer>> before = state.entry(key, Integer.class);
            if (round == 1) {
                elsewhere(afterFirstRead);
            }
            try {
                state.save(
                        key,
                        before.map(StateEntry::value).orElse(0) + 1,
                        before.map(entry -> StateOptions.ifMatch(entry.etag())).orElse(StateOptions.ifAbsent()));
                return round;
            } catch (EtagMismatchException conflict) {
                // Another request was faster.
            }
        }
        throw new AssertionError("the loop does not end");
    }

    @ParameterizedTest
    @EnumSource
    void theLoopWithAnEtagEndsInATransactionAfterOneConflict(Server server) {
        use(server);
        state.saveAll(Map.of("changed", 1, "deleted", 1));

        inTransaction(() -> {
            assertThat(increment("changed", () -> state.save("changed", 10))).isEqualTo(2);
            assertThat(increment("created", () -> state.save("created", 10))).isEqualTo(2);
            assertThat(increment("deleted", () -> state.delete("deleted"))).isEqualTo(2);
        });

        assertThat(Stream.of("changed", "created", "deleted")
                        .map(key -> state.get(key, Integer.class).orElseThrow()))
                .containsExactly(11, 11, 1);
    }

    @ParameterizedTest
    @EnumSource
    void aConflictOfSeveralOperationsShowsThePresentValuesAndKeepsTheirEtags(Server server) {
        use(server);
        state.saveAll(Map.of("left", 1, "right", 1));
        String[] etags = new String[2];

        inTransaction(() -> {
            List<StateOperation> outdated = Stream.of("left", "right")
                    .<StateOperation>map(key -> new StateOperation.Upsert(key, 3, StateOptions.ifMatch(etag(key))))
                    .toList();
            elsewhere(() -> {
                state.saveAll(Map.of("left", 2, "right", 2));
                etags[0] = etag("left");
                etags[1] = etag("right");
            });
            assertThatThrownBy(() -> state.transaction(outdated)).isInstanceOf(EtagMismatchException.class);
            assertThat(List.of(etag("left"), etag("right"))).containsExactly(etags);
        });

        assertThat(List.of(etag("left"), etag("right"))).containsExactly(etags);
    }

    /** Catches every failure of a call and of a later statement, and tries to commit. */
    private Throwable goOnAfter(String subject, Runnable call) {
        return catchThrowable(() -> inTransaction(() -> {
            sql.update("INSERT INTO notes VALUES (?, ?, 1)", subject + 1, subject);
            var unusedFirst = catchThrowable(call::run);
            var unusedSecond =
                    catchThrowable(() -> sql.update("INSERT INTO notes VALUES (?, ?, 2)", subject + 2, subject));
        }));
    }

    @ParameterizedTest
    @EnumSource
    void theVictimOfADeadlockCommitsNothingEvenIfItCatchesTheException(Server server) {
        use(server);
        CyclicBarrier bothHaveOneKey = new CyclicBarrier(2);

        List<CompletableFuture<Throwable>> rivals = Stream.of("ab", "ba")
                .map(keys -> CompletableFuture.supplyAsync(
                        () -> goOnAfter(keys, () -> {
                            state.save("rival " + keys.charAt(0), keys);
                            assertThatCode(() -> bothHaveOneKey.await(SOON.toSeconds(), TimeUnit.SECONDS))
                                    .doesNotThrowAnyException();
                            state.save("rival " + keys.charAt(1), keys);
                        }),
                        NEW_THREAD))
                .toList();

        rivals.forEach(rival -> assertThat(rival).succeedsWithin(SOON));
        assertThat(List.of(app.notes().runsOf("ab"), app.notes().runsOf("ba")))
                .containsExactlyInAnyOrder(List.of(1, 2), List.of());
    }

    /** The default from MariaDB 11.6.2. */
    @Test
    void aConflictWithSnapshotIsolationFailsTheTransactionEvenIfItCatchesTheException() {
        use(Server.MARIADB);
        Inbox inbox = app.bean(Inbox.class);
        state.save("snapshot", 1);
        Map<String, Runnable> conflicts = Map.of(
                "state", () -> increment("snapshot", () -> state.save("snapshot", 10)),
                "inbox",
                        () -> {
                            app.notes().runsOf("any");
                            elsewhere(() -> inTransaction(() -> inbox.firstTime("snapshot")));
                            inbox.firstTime("snapshot");
                        });

        conflicts.forEach((subject, conflict) -> {
            Throwable[] ofCall = new Throwable[1];
            Throwable ofCommit = goOnAfter(subject, () -> {
                sql.execute("SET innodb_snapshot_isolation = ON");
                ofCall[0] = catchThrowable(conflict::run);
                sql.execute("SET innodb_snapshot_isolation = OFF");
            });

            assertThat(ofCall[0]).as(subject).hasStackTraceContaining("Record has changed");
            assertThat(ofCommit).isInstanceOf(UnexpectedRollbackException.class);
            assertThat(app.notes().runsOf(subject)).isEmpty();
        });
        assertThat(state.get("snapshot", Integer.class)).contains(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void noStatementOnAConnectionOfTheApplicationEndsItsMultiplexingInProxySql(Server server) {
        use(server);

        inTransaction(() -> {
            send("proxied");
            writeState("proxied");
            app.bean(Inbox.class).firstTime("proxied");
        });
        awaitArrival("proxied");

        assertThat(app.bean(RecordingPool.class).statements)
                .noneMatch(statement -> statement.contains("@"))
                .filteredOn(statement -> statement.matches("(?is)SET (?!innodb_snapshot_isolation).*"))
                .isNotEmpty()
                .allMatch(statement -> statement.matches("SET sql_mode = '[A-Z_,]*', time_zone = '[^']+'"));
    }
}
