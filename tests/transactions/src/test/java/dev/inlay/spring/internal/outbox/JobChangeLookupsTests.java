package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.client.JobOutbox;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.job.JobChangeLookups;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class JobChangeLookupsTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static PublishRequest change(String topic) {
        return new PublishRequest(
                JobChanges.DESTINATION, topic, new byte[1], "application/json", Map.of(), MessageHeaders.empty());
    }

    @Test
    void each_of_thousands_of_simultaneous_lookups_gets_its_own_answer() {
        try (JdbcDatabase database =
                new JdbcDatabase(new DriverManagerDataSource("jdbc:h2:mem:lookups;DB_CLOSE_DELAY=-1"), false, true)) {
            OutboxTable table = new OutboxTable(
                    database, new OutboxSettings("shop", "inlay_outbox", any -> true, LIMIT, any -> false));
            JobChangeLookups lookups = new JobChangeLookups(table);
            Mono<List<Integer>> found = Flux.range(0, 2000)
                    .flatMap(job -> lookups.hasChange("job" + job).mapNotNull(waits -> waits ? job : null), 2000)
                    .collectList();
            table.initialize().block(LIMIT);
            assertThat(lookups.hasChange(JobOutbox.ANY_JOB).block(LIMIT)).isFalse();

            table.addAndCommit(change("job1500"), Instant.EPOCH).block(LIMIT);
            assertThat(found.block(LIMIT)).containsExactly(1500);
            assertThat(lookups.hasChange(JobOutbox.ANY_JOB).block(LIMIT)).isTrue();

            table.addAndCommit(change(JobOutbox.ANY_JOB), Instant.EPOCH).block(LIMIT);
            assertThat(found.block(LIMIT)).hasSize(2000);
        }
    }
}
