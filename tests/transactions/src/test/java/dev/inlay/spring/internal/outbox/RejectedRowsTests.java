package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import reactor.core.publisher.Mono;

/** The ids of undelivered messages in an application with several databases. */
class RejectedRowsTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final List<JdbcDatabase> databases = new ArrayList<>();

    @AfterEach
    void close() {
        databases.forEach(JdbcDatabase::close);
    }

    /** Its table does not exist yet, so each query fails. */
    private OutboxRelay relay() {
        JdbcDatabase database = new JdbcDatabase(
                new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"), false, true);
        databases.add(database);
        return new OutboxRelay(
                database,
                new OutboxSettings("shop", "inlay_outbox", any -> true, Duration.ofSeconds(1), pubsub -> false),
                event -> Mono.empty(),
                TimeSource.system());
    }

    /** All such rows have the same id and time. */
    private OutboxRelay withDeadLetter(String key) {
        OutboxRelay relay = relay();
        PublishRequest event = new PublishRequest(
                "pubsub", "orders", new byte[0], "text/plain", Map.of("partitionKey", key), MessageHeaders.empty());
        relay.table().initialize().block(LIMIT);
        relay.table().addAndCommit(event, Instant.EPOCH).block(LIMIT);
        relay.table().keepAsDeadLetter(1, "too large").block(LIMIT);
        return relay;
    }

    private static List<String> ids(OutboxRelay relay) {
        return relay.table()
                .undelivered("pubsub")
                .map(message -> message.id())
                .collectList()
                .block(LIMIT);
    }

    @Test
    void an_id_means_the_same_row_in_any_order_of_the_databases() {
        OutboxRelay east = withDeadLetter("east");
        OutboxRelay west = withDeadLetter("west");
        String id = ids(west).get(0);

        assertThat(new RejectedRows(List.of(east, west)).discard(id).block(LIMIT))
                .isTrue();
        assertThat(new RejectedRows(List.of(west, east)).discard(id).block(LIMIT))
                .isFalse();

        assertThat(ids(west)).isEmpty();
        assertThat(ids(east)).hasSize(1);
    }

    @Test
    void a_database_that_fails_does_not_hide_the_row_of_another() {
        OutboxRelay east = withDeadLetter("east");

        assertThat(new RejectedRows(List.of(relay(), east))
                        .redeliver(ids(east).get(0))
                        .block(LIMIT))
                .isTrue();

        assertThat(ids(east)).isEmpty();
    }
}
