package dev.inlay.spring.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoppedClock;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.spring.internal.outbox.Outbox;
import dev.inlay.spring.internal.outbox.OutboxSettings;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import reactor.core.publisher.Mono;

/** The changes of jobs that a release has committed in one transaction, and not relayed. */
@SuppressWarnings("NullAway.Init")
class StoredJobChangesTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final JobOptions EARLIER = JobOptions.at(Instant.parse("2027-01-01T00:00:00Z"));

    private final TimeSource time = StoppedClock.at("2026-11-02T09:00:00Z");
    private final DataSource h2 =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa", "");
    private final JdbcTemplate sql = new JdbcTemplate(h2);
    private final JdbcDatabase database = new JdbcDatabase(h2, false, true);
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final InlayRuntime runtime = new RuntimeBuilder(
                    RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
            .time(time)
            .component(ComponentManifest.of(
                    "store", "state.in-memory", "v1", Map.of("actorStateStore", "true"), ResourceSource.of("test")))
            .build();
    private final BlockingJobClient jobs = runtime.client(JobClient.class).blocking();
    private final Outbox outbox = new Outbox(
            List.of(database),
            new OutboxSettings("shop", "inlay_outbox", any -> false, Duration.ofSeconds(1), pubsub -> false),
            runtime.client(EventPreparation.class),
            runtime.client(RawPublishClient.class),
            change -> runtime.client(JobChanges.class)
                    .orElse(event -> Mono.error(new AssertionError(event.pubsub())))
                    .apply(change)
                    .doOnError(failures::add),
            time);

    @BeforeEach
    void load() throws IOException, SQLException {
        try (Connection connection = h2.getConnection()) {
            new Fixture("cedbf669/job-changes-h2.sql").loadInto(connection);
        }
        // Otherwise the relay would wait for the lease of the release to end.
        sql.execute("DELETE FROM inlay_outbox_lease");
        runtime.start().block(LIMIT);
        List.of("expire-1", "東京", "kept", "deleted").forEach(name -> jobs.schedule(name, EARLIER, "first"));
    }

    @AfterEach
    void stop() {
        outbox.stop().then(runtime.stop()).block(LIMIT);
        database.close();
    }

    @Test
    void the_changes_are_made_in_order_with_all_their_fields() {
        outbox.start().block(LIMIT);

        await().pollInterval(Duration.ofMillis(10))
                .atMost(LIMIT)
                .until(() -> waiting().isEmpty());

        assertThat(jobs.list())
                .extracting(ScheduledJob::name, ScheduledJob::options, job -> job.data(Object.class))
                .containsExactlyInAnyOrder(
                        tuple(
                                "東京",
                                JobOptions.every(Duration.ofHours(1))
                                        .startingAt(Instant.parse("2026-11-03T08:00:00Z"))
                                        .until(Instant.parse("2026-12-03T08:00:00Z"))
                                        .withRepeats(24)
                                        .withFailurePolicy(new FailurePolicy.Constant(Duration.ofMillis(90_500), 7)),
                                Map.of("name", "tea", "price", 3)),
                        tuple(
                                "expire-2",
                                JobOptions.at(Instant.parse("2026-11-04T08:00:00Z"))
                                        .withFailurePolicy(new FailurePolicy.Drop()),
                                "second"),
                        tuple("kept", EARLIER, "first"));
    }

    @Test
    void a_newer_change_waits_and_so_do_the_later_ones() {
        sql.update("UPDATE inlay_outbox SET data = ? WHERE id = 1", (Object) "{\"version\":99}".getBytes(UTF_8));
        List<byte[]> before = waiting();

        outbox.start().block(LIMIT);
        await().pollInterval(Duration.ofMillis(10)).atMost(LIMIT).until(() -> !failures.isEmpty());
        outbox.stop().block(LIMIT);

        assertThat(failures.get(0))
                .hasMessageContainingAll("a change of a job", "format version 99", "up to 1", "cure:");
        assertThat(waiting()).hasSize(5).containsExactlyElementsOf(before);
        assertThat(jobs.list()).hasSize(4).extracting(ScheduledJob::options).containsOnly(EARLIER);
    }

    private List<byte[]> waiting() {
        return sql.queryForList("SELECT data FROM inlay_outbox WHERE rejected = 0 ORDER BY id", byte[].class);
    }
}
