package dev.inlay.internal.job.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.AppIdentity;
import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoppedClock;
import dev.inlay.internal.job.model.JobSource;
import dev.inlay.internal.job.model.MovableJob;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.OneComponent;
import dev.inlay.testkit.internal.Proxies;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The record of where the jobs of an application are. No API shows its fields, so the tests are in the package of its reader. */
@SuppressWarnings("NullAway.Init")
class StoredJobRecordTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String EPOCH = "7887ce61-7e3a-4ef3-8565-1303712d07ff";
    private static final String KEY = "shop||dapr.internal.jobs-scheduler||record";

    private StateStore store;
    private ActorStore actorStore;
    private JobRecordStore records;

    @BeforeEach
    void load(@TempDir Path folder) throws IOException, SQLException {
        Path file = folder.resolve("stored.db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            new Fixture("cedbf669/jobs-record.sql").loadInto(connection);
        }
        TestManifest manifest = TestManifest.of("state.sqlite")
                .with("connectionString", file.toString())
                .at(StoppedClock.at("2026-11-02T09:00:00Z"));
        store = manifest.create(StateStore.class);
        store.init().block(LIMIT);
        actorStore = new ActorStore(new OneComponent(manifest.context(), store), "store");
        records = new JobRecordStore(actorStore, new AppIdentity("shop", ""));
    }

    @AfterEach
    void close() {
        store.close().block(LIMIT);
    }

    @Test
    void withoutARecordABusyFileOfAnEarlierReleaseDoesNotCountAsEmpty() {
        AppIdentity app = new AppIdentity("without-record", "");
        JobScheduler unused = Proxies.proxy(JobScheduler.class, (proxy, method, arguments) -> {
            throw new AssertionError(method);
        });
        JobSource busy = new JobSource() {
            @Override
            public <T> Flux<T> forEach(Function<MovableJob, Mono<T>> action) {
                return Flux.error(new SQLException("the database file is locked"));
            }
        };
        JobMover mover = new JobMover(
                app,
                actorStore,
                unused,
                new SchedulerLocation("127.0.0.1:1", "scheduler.db"),
                new StoredJobs(actorStore, app),
                file -> busy,
                null,
                TimeSource.system());

        assertThatThrownBy(() -> mover.move().block(LIMIT)).hasMessageContaining("is locked");
    }

    @Test
    void theRecordOpensWithAllItsFields() {
        assertThat(records.read().block(LIMIT))
                .isEqualTo(new JobRecord(
                        new SchedulerLocation("127.0.0.1:46067", "run/scheduler.db"),
                        EPOCH,
                        List.of(
                                new JobUser(
                                        "cd44988c-e8c6-46e3-8695-4578292b3046", "laptop", 32500, 1798369484210L, false),
                                new JobUser(
                                        "d86abc82-8f74-4817-b91d-9ff0a43046b5",
                                        "laptop",
                                        32500,
                                        1798369484210L,
                                        true))));
    }

    /** So the release can read it after a rollback. */
    @Test
    void aChangedRecordIsStoredAsTheReleaseStoredIt() {
        String before = text();

        records.update(record -> record.withEpoch("later")).block(LIMIT);

        assertThat(text()).isEqualTo(before.replace(EPOCH, "later"));
    }

    @Test
    void aNewerRecordIsRefusedAndStaysAsItIs() {
        String newer = "{\"version\":99}";
        store.set(new StoreSet(KEY, StateValue.json(newer.getBytes(UTF_8)))).block(LIMIT);

        for (Mono<JobRecord> call : List.of(records.read(), records.update(record -> record.withEpoch("later")))) {
            assertThatThrownBy(() -> call.block(LIMIT))
                    .hasMessageContainingAll(KEY, "format version 99", "up to 1", "cure:");
        }

        assertThat(text()).isEqualTo(newer);
    }

    private String text() {
        return new String(
                requireNonNull(store.get(new StoreGet(KEY)).block(LIMIT))
                        .value()
                        .bytes(),
                UTF_8);
    }
}
