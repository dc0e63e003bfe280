package dev.inlay.controlplane.scheduler.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.testkit.internal.job.TestJobs;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Damaged jobs in a real database. */
@SuppressWarnings("NullAway.Init")
class DamagedJobTests {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00.123456Z");

    @TempDir
    Path folder;

    private String url;
    private JdbcJobStore store;

    private void open() {
        url = "jdbc:sqlite:" + folder.resolve("jobs.db");
        store = new JdbcJobStore(url, new Properties());
        get(store.join("scheduler-0", "host-0:50006"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static <T> T get(Mono<T> call) {
        return Objects.requireNonNull(call.block(Duration.ofSeconds(30)));
    }

    private Trigger create(String appId, String name, int bytes, boolean isClaimed) {
        Trigger trigger = TestJobs.trigger(name, TestJobs.ofApp(appId), NOW);
        Any data = Any.newBuilder()
                .setTypeUrl("zeros")
                .setValue(ByteString.copyFrom(new byte[bytes]))
                .build();
        get(store.create(trigger, isClaimed, data, true));
        return trigger;
    }

    @Test
    void aRowThatCannotBeReadStopsNoOthers() throws Exception {
        open();
        damage("definition", create("shop", "definition", 1, false));
        damage("data", create("shop", "data", 1, false));
        create("shop", "whole", 1, false);

        List<Trigger> claimed = get(store.claimDue(NOW, 10)).triggers();

        assertThat(claimed).extracting(each -> each.job().getName()).containsExactlyInAnyOrder("data", "whole");
        assertThat(claimed).allMatch(each -> each.dataBytes() > 0);
        assertThat(get(store.load(claimed))).filteredOn(Optional::isPresent).hasSize(1);
    }

    private void damage(String column, Trigger job) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement update =
                        connection.prepareStatement("update inlay_jobs set " + column + " = x'ff' where job_key = ?")) {
            update.setString(1, job.key());
            assertThat(update.executeUpdate()).isEqualTo(1);
        }
    }
}
