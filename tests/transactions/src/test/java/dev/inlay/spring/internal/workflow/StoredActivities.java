package dev.inlay.spring.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.formats.Fixture;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The table of activities as a release left it: with a call that has a result, one that has none, and one whose attempt has failed. */
public final class StoredActivities {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Instant WRITTEN = Instant.parse("2026-11-02T08:00:00Z");

    private static final String WITH_RESULT = "11111111-1111-3111-8111-111111111111";
    private static final String WITHOUT_RESULT = "22222222-2222-3222-8222-222222222222";
    private static final String FAILED = "33333333-3333-3333-8333-333333333333";

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final DataSource source;
    private final JdbcTemplate sql;

    public StoredActivities(DataSource source, String product) throws IOException, SQLException {
        this.source = source;
        this.sql = new JdbcTemplate(source);
        try (Connection connection = source.getConnection()) {
            new Fixture("after-cedbf669/activities-" + product + ".sql").loadInto(connection);
        }
    }

    public void assertOpensWhole(SqlDatabase database) {
        clock.advanceTimeTo(WRITTEN.plus(Duration.ofDays(7)).minusSeconds(1));
        ActivityTable table = table(database);
        table.start().block(LIMIT);

        assertThat(attempt(table, WITH_RESULT, 4)).isEqualTo("{\"city\":\"東京\"}");
        assertThat(attempt(table, WITHOUT_RESULT, 2)).isEmpty();
        assertThatThrownBy(() -> attempt(table, FAILED, 7)).hasMessageContaining("has already failed");
        assertThat(attempt(table, FAILED, 8)).isEqualTo("new");

        // The call that has just committed is the only one that is younger than a week.
        clock.advanceTimeBy(Duration.ofHours(1));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(calls()).containsExactly(FAILED));
        table.stop().block(LIMIT);

        sql.execute("CREATE TABLE inlay_activities_version (version INTEGER PRIMARY KEY)");
        sql.execute("INSERT INTO inlay_activities_version VALUES (99)");
        assertThatThrownBy(() -> table(database).start().block(LIMIT))
                .isInstanceOf(NewerFormatException.class)
                .hasMessageContainingAll("inlay_activities", "format version 99", "up to 1", "cure:");
    }

    private ActivityTable table(SqlDatabase database) {
        return new ActivityTable(database, "shop", false, Keyring.NONE, TimeSource.of(clock));
    }

    private @Nullable String attempt(ActivityTable table, String key, int taskId) {
        return new TransactionTemplate(new JdbcTransactionManager(source))
                .execute(status -> table.run(key, taskId, Mono.just("new")).block(LIMIT));
    }

    private List<String> calls() {
        return sql.queryForList("SELECT id FROM inlay_activities", String.class);
    }
}
