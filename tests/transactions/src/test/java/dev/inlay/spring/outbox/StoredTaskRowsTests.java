package dev.inlay.spring.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.formats.Fixture;
import dev.inlay.formats.RecordedJobMethods;
import dev.inlay.formats.StoppedClock;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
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
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import reactor.core.publisher.Mono;

/** The tasks and the job with a stored context that one transaction has left in the outbox. */
class StoredTaskRowsTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final TimeSource time = StoppedClock.at("2026-11-02T09:00:00Z");
    private final DataSource h2 =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa", "");
    private final JdbcTemplate sql = new JdbcTemplate(h2);
    private final JdbcDatabase database = new JdbcDatabase(h2, false, true);
    private final ManagedRuntime runtime = new RuntimeBuilder(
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
            runtime.client(JobChanges.class).orElse(event -> Mono.error(new AssertionError(event.pubsub()))),
            time);

    private void load(String release) throws IOException, SQLException {
        try (Connection connection = h2.getConnection()) {
            new Fixture(release + "/tasks-h2.sql").loadInto(connection);
        }
        // Otherwise the relay would wait for the lease of the writer to end.
        sql.execute("DELETE FROM inlay_outbox_lease");
    }

    @AfterEach
    void stop() {
        outbox.stop().then(runtime.stop()).block(LIMIT);
        database.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"after-89d4ba38", "29c4e4d7"})
    void they_run_with_their_data_and_their_context_unless_their_key_is_taken(String release)
            throws IOException, SQLException {
        load(release);
        String tomorrow = "inlay.task:Mailer.print:key.tomorrow";
        String taken = "inlay.task:Mailer.print:key.taken";
        Instant nextYear = Instant.parse("2027-01-01T00:00:00Z");
        List<String> calls = RecordedJobMethods.addTo(runtime);
        runtime.start().then(runtime.startInbound(AppHealth.alwaysHealthy())).block(LIMIT);
        jobs.schedule(taken, JobOptions.at(nextYear));

        outbox.start().block(LIMIT);

        await().atMost(LIMIT)
                .until(() -> sql.queryForList("SELECT id FROM inlay_outbox").isEmpty());
        assertThat(requireNonNull(jobs.status(taken)).nextTime()).isEqualTo(nextYear);
        assertThat(requireNonNull(jobs.get(tomorrow)).options())
                .isEqualTo(JobOptions.at(Instant.parse("2026-11-03T08:00:00Z"))
                        .withFailurePolicy(new FailurePolicy.Constant(Duration.ofSeconds(160), 19)));
        jobs.runNow(tomorrow);
        await().atMost(LIMIT).until(() -> calls.size() >= 3);
        assertThat(calls)
                .containsExactlyInAnyOrder(
                        "Mailer.send [7,{\"subject\":\"Welcome\",\"copies\":2}] {mdc.tenant=north}",
                        "Mailer.print [\"tomorrow\"] {mdc.tenant=north}",
                        "invoice-* \"tea\" {mdc.tenant=north}");
    }
}
