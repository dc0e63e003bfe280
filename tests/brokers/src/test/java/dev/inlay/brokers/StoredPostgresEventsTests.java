package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.PermanentFailure;
import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoredEventsKit;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Flux;

@ExtendWith(SharedPostgres.class)
@SuppressWarnings("NullAway.Init")
class StoredPostgresEventsTests extends StoredEventsKit {

    private final PostgresServer server;

    private String database;
    private JdbcTemplate sql;

    StoredPostgresEventsTests(PostgresServer server) {
        this.server = server;
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = server.createDatabase();
        sql = new JdbcTemplate(server.database(database));
    }

    @Override
    protected TestManifest load() throws IOException, SQLException {
        try (Connection connection = server.database(database).getConnection()) {
            new Fixture("9b05492e/events-postgresql.sql").loadInto(connection);
        }
        // The server's clock cannot be set, so the times move: the lease has ended a minute ago.
        sql.execute("update inlay_pubsub_messages set due_at = due_at + age, expires_at = expires_at + age from"
                + " (select now() - max(due_at) - interval '1 minute' as age from inlay_pubsub_messages) as fixture");
        return manifest();
    }

    private TestManifest manifest() {
        return TestManifest.of("pubsub.postgresql")
                .with("connectionString", server.url(database))
                .with("timeout", "60s");
    }

    @Test
    void newer_tables_are_refused_for_good_and_stay_as_they_are() throws Exception {
        MessageBroker broker = load().create(MessageBroker.class);
        sql.execute("insert into inlay_pubsub_version values (99)");
        String rows = "select row_to_json(m)::text from inlay_pubsub_messages m";
        List<String> before = sql.queryForList(rows, String.class);

        assertThatThrownBy(() -> broker.init().block(LIMIT))
                .hasMessageContainingAll(database, "inlay_pubsub_messages", "format version 99", "up to 1", "cure:")
                .isInstanceOfSatisfying(PermanentFailure.class, failure -> assertThat(failure.isPermanent())
                        .isTrue());

        broker.close().block(LIMIT);
        assertThat(sql.queryForList(rows, String.class)).hasSize(4).isEqualTo(before);
    }

    @Test
    void instances_that_start_at_once_create_the_tables_of_the_release() throws Exception {
        List<MessageBroker> brokers = Stream.generate(() -> manifest().create(MessageBroker.class))
                .limit(6)
                .toList();
        try {
            Flux.fromIterable(brokers).flatMap(MessageBroker::init).blockLast(LIMIT);
        } finally {
            Flux.fromIterable(brokers).flatMap(MessageBroker::close).blockLast(LIMIT);
        }
        List<String> created = layout();

        createDatabase();
        load();
        assertThat(created).contains("version 1").isEqualTo(layout());
    }

    private List<String> layout() {
        return sql.queryForList(
                "select concat_ws(' ', table_name, column_name, data_type, is_nullable, column_default)"
                        + " from information_schema.columns where table_schema = 'public'"
                        + " union all select indexdef from pg_indexes where schemaname = 'public'"
                        + " union all select 'version ' || step from inlay_pubsub_version order by 1",
                String.class);
    }
}
