package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.inbox.InboxTable;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.time.TimeSource;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The statements of {@link SharedTableTransactionTests} that only InnoDB needs, through R2DBC. */
@Tag("slow")
class R2dbcMariaDbTests {

    /** Below the time for which InnoDB waits for a lock. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final List<String> SIMILAR = List.of("a", "a ", "A", "á", "😀");

    private final MySqlServer server = MySqlServer.shared();
    private final String name = server.createDatabase();
    private final ConnectionFactory connections = ConnectionFactories.get(
            ConnectionFactoryOptions.parse("r2dbc:mariadb://127.0.0.1:" + server.port() + "/" + name)
                    .mutate()
                    .option(ConnectionFactoryOptions.USER, "shop")
                    .option(ConnectionFactoryOptions.PASSWORD, MySqlServer.PASSWORD)
                    .build());
    private final R2dbcDatabase database = new R2dbcDatabase(connections, TimeSource.system());
    private final TransactionalOperator transactions =
            TransactionalOperator.create(new R2dbcTransactionManager(connections));
    private final OutboxTable outbox =
            new OutboxTable(database, new OutboxSettings("shop", "inlay_outbox", any -> true, LIMIT, any -> false));
    private final InboxTable inbox =
            new InboxTable(database, "shop", "inlay_inbox", true, Duration.ofDays(7), TimeSource.system());

    @BeforeEach
    void createTables() {
        outbox.initialize().then(inbox.start()).block(LIMIT);
    }

    @AfterEach
    void stop() {
        inbox.stop().block(LIMIT);
    }

    private Mono<Boolean> firstTime(String id) {
        return InboxTable.add(id, List.of(inbox));
    }

    private static PublishRequest event(String key) {
        return new PublishRequest(
                "pubsub",
                "orders",
                new byte[] {1},
                "text/plain",
                Map.of(BrokerMessage.KEY, key),
                MessageHeaders.builder().build());
    }

    @Test
    void rowsAreDeletedBesideAnOpenTransaction() throws SQLException {
        transactions
                .transactional(
                        outbox.addAll(SIMILAR.stream().map(key -> event(key)).toList(), Instant.EPOCH))
                .block(LIMIT);
        server.execute("INSERT INTO " + name + ".inlay_inbox VALUES ('shop', 'old', 1)");

        try (Connection open = server.connect();
                Statement statement = open.createStatement()) {
            open.setCatalog(name);
            open.setAutoCommit(false);
            statement.execute("INSERT INTO inlay_inbox VALUES ('shop', 'open', 2)");
            statement.execute("UPDATE inlay_outbox SET error = 'locked' WHERE id = " + SIMILAR.size());

            assertThat(outbox.newest().block(LIMIT).groups())
                    .containsExactly(new OutboxPoll.Rows("pubsub", true, SIMILAR.size(), SIMILAR.size()));
            assertThat(outbox.keysWithEvents("pubsub", SIMILAR).block(LIMIT)).hasSameElementsAs(SIMILAR);
            List<Long> ids = Objects.requireNonNull(outbox.next("pubsub", 0, Map.of((long) SIMILAR.size(), "😀"))
                            .block(LIMIT))
                    .events()
                    .stream()
                    .map(StoredEvent::id)
                    .toList();
            outbox.delete(ids).then(inbox.deleteOld()).block(LIMIT);
        }

        assertThat(server.execute("SELECT message_key FROM " + name + ".inlay_outbox"))
                .containsExactly("😀");
        assertThat(server.execute("SELECT id FROM " + name + ".inlay_inbox")).isEmpty();
    }

    @Test
    void theInboxTellsSimilarIdsApart() {
        Mono<List<Boolean>> answers = Flux.fromIterable(SIMILAR)
                .concatMap(id -> transactions.transactional(firstTime(id)))
                .collectList();

        assertThat(answers.block(LIMIT)).containsOnly(true);
        assertThat(answers.block(LIMIT)).containsOnly(false);
    }

    @Test
    void aTransactionThatWasRolledBackInACallRefusesFurtherWrites() {
        DatabaseClient sql = DatabaseClient.create(connections);
        Mono<?> rival = Mono.fromCallable(
                        () -> server.execute("INSERT INTO " + name + ".inlay_inbox VALUES ('shop', 'raced', 1 << 60)"))
                .subscribeOn(Schedulers.boundedElastic());
        Mono<Boolean> work = sql.sql("SET innodb_snapshot_isolation = ON")
                .then()
                .then(firstTime("first half"))
                .then(sql.sql("SELECT id FROM inlay_inbox").then())
                .then(rival)
                .then(firstTime("raced").onErrorComplete())
                .then(firstTime("second half"));

        assertThatThrownBy(() -> transactions.transactional(work).block(LIMIT)).hasStackTraceContaining("READ ONLY");

        assertThat(server.execute("SELECT id FROM " + name + ".inlay_inbox")).containsExactly("raced");
    }
}
