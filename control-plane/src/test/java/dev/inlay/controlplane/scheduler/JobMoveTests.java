package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.process.internal.log.LogOutput;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** An application that is started with and without a scheduler whose jobs are in a file. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class JobMoveTests {

    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final String JOBS = "shop||dapr.internal.jobs||";
    private static final String RECORD = "shop||dapr.internal.jobs-scheduler||record";
    private static final JobTarget CART = JobTarget.actor("Cart", "42");
    private static final JobData DATA = new JobData("", "{\"item\":\"tea\"}".getBytes(StandardCharsets.UTF_8));
    private static final FailurePolicy POLICY = new FailurePolicy.Constant(Duration.ofSeconds(7), 9);

    @TempDir
    Path folder;

    private final int port = FreePorts.find();
    private final LoopResources loops = LoopResources.create("test", 1, 2, true);
    private final DurableStore store = new DurableStore();
    private final List<ManagedRuntime> runtimes = new ArrayList<>();
    private Path file;
    private SchedulerServer scheduler;

    @BeforeEach
    void startScheduler() {
        TimeSource time = TimeSource.system();
        file = folder.resolve("my jobs.db");
        scheduler = new SchedulerServer(
                new SchedulerOptions(
                        "scheduler-0",
                        new InetSocketAddress("127.0.0.1", port),
                        "127.0.0.1:" + port,
                        false,
                        false,
                        "jdbc:sqlite:" + file,
                        new Properties()),
                null,
                null,
                new ProcessReadiness(time),
                new ProcessExit(LogOutput.to(OutputStream.nullOutputStream(), time), code -> {}),
                new SchedulerMetrics(new ProgramMetrics()),
                loops,
                time);
        scheduler.start();
    }

    @AfterEach
    void stop() {
        runtimes.forEach(JobMoveTests::stop);
        if (scheduler.isRunning()) {
            scheduler.stop();
        }
        loops.dispose();
    }

    private static void stop(ManagedRuntime runtime) {
        runtime.stop().block(LIMIT);
    }

    private ManagedRuntime alone() {
        return start("shop", "local", null);
    }

    private ManagedRuntime withScheduler() {
        return start("shop", "127.0.0.1:" + port, file.toString());
    }

    private ManagedRuntime start(String appId, String address, @Nullable String database) {
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of(appId).withHostAddress("127.0.0.1"))
                .withoutSecondInstanceProbe()
                .factories(List.of(store))
                .component(ComponentManifest.of(
                        "statestore",
                        "state.durable",
                        "v1",
                        Map.of("actorStateStore", "true"),
                        ResourceSource.of("the test")))
                .scheduler(ServiceAddresses.parse(address))
                .schedulerFile(database)
                .build();
        runtimes.add(runtime);
        byte[] configuration = "{\"entities\":[\"Cart\"]}".getBytes(StandardCharsets.UTF_8);
        runtime.start()
                .then(runtime.serve(request ->
                        Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(configuration)))))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return runtime;
    }

    private static void schedule(ManagedRuntime runtime, String... names) {
        for (String name : names) {
            JobSpec job = new JobSpec(new JobKey(JobTarget.APPLICATION, name), null, "1h", null, null, DATA, null);
            runtime.client(RawJobClient.class).schedule(job, false).block(LIMIT);
        }
    }

    private static List<JobSpec> jobs(ManagedRuntime runtime) {
        return Objects.requireNonNull(
                runtime.client(RawJobClient.class).list().collectList().block(LIMIT));
    }

    private static List<String> names(ManagedRuntime runtime) {
        return jobs(runtime).stream().map(job -> job.key().name()).sorted().toList();
    }

    private static void remind(ManagedRuntime runtime, JobTarget actor) {
        JobSpec reminder = new JobSpec(new JobKey(actor, "expire"), null, "30m", null, null, DATA, POLICY);
        runtime.client(RawActorClient.class).createReminder(reminder, true).block(LIMIT);
    }

    private static JobSpec reminder(ManagedRuntime runtime) {
        return Objects.requireNonNull(runtime.client(RawActorClient.class)
                .getReminder(new ActorKey("Cart", "42"), "expire")
                .block(LIMIT));
    }

    private static @Nullable String epoch(ManagedRuntime runtime) {
        return runtime.client(RawActorClient.class).reminderEpoch().block(LIMIT);
    }

    private List<String> inStore() {
        return store.values.keySet().stream()
                .filter(key -> key.startsWith(JOBS))
                .toList();
    }

    private String stored(String key) {
        return new String(Objects.requireNonNull(store.values.get(key)).value().bytes(), StandardCharsets.UTF_8);
    }

    private long query(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    private long inFile() throws SQLException {
        return query("select count(*) from inlay_jobs where queue <> 'document'");
    }

    /** Has five triggers, of which the first is due at once. */
    private static void scheduleReport(ManagedRuntime runtime, Instant first) {
        JobSpec job = new JobSpec(
                new JobKey(JobTarget.APPLICATION, "report"), "@every 1h", first.toString(), "30h", 5, DATA, POLICY);
        runtime.client(RawJobClient.class).schedule(job, false).block(LIMIT);
    }

    private static JobSpec restOfReport(Instant first) {
        return new JobSpec(
                new JobKey(JobTarget.APPLICATION, "report"),
                "@every 1h",
                first.plus(Duration.ofHours(1)).toString(),
                first.plus(Duration.ofHours(30)).toString(),
                4,
                DATA,
                POLICY);
    }

    private static void assertReminderKeepsItsTime(ManagedRuntime runtime, Instant from, Instant to) {
        JobSpec moved = reminder(runtime);
        assertThat(Instant.parse(moved.dueTime()).minus(Duration.ofMinutes(30))).isBetween(from, to);
        assertThat(moved.data()).isEqualTo(DATA);
        assertThat(moved.failurePolicy()).isEqualTo(POLICY);
    }

    @Test
    void jobsAndRemindersMoveToTheSchedulerWithTheirProgress() {
        Instant first = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        ManagedRuntime before = alone();
        scheduleReport(before, first);
        remind(before, CART);
        Instant created = Instant.now();
        await().atMost(LIMIT).until(() -> stored(JOBS + "app||report").contains("\"triggered\":1"));
        stop(before);

        ManagedRuntime after = withScheduler();

        assertThat(jobs(after)).containsExactly(restOfReport(first));
        assertReminderKeepsItsTime(after, first, created);
        assertThat(inStore()).isEmpty();
        assertThat(epoch(after)).isEmpty();
    }

    @Test
    void theyMoveBackWithTheirProgressAfterTheSchedulerHasEnded() throws SQLException {
        Instant first = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        ManagedRuntime before = withScheduler();
        ManagedRuntime other = start("other", "127.0.0.1:" + port, file.toString());
        scheduleReport(before, first);
        remind(before, CART);
        Instant created = Instant.now();
        schedule(other, "foreign");
        remind(other, JobTarget.actor("Cart", "1"));
        await().atMost(LIMIT).until(() -> query("select max(triggered) from inlay_jobs") == 1);
        stop(before);
        stop(other);
        scheduler.stop();

        ManagedRuntime after = alone();

        assertThat(jobs(after)).containsExactly(restOfReport(first));
        assertReminderKeepsItsTime(after, first, created);
        assertThat(inStore()).hasSize(2);
        assertThat(inFile())
                .as("the job and the reminder of the other application")
                .isEqualTo(2);
        assertThat(epoch(after)).isEmpty();
    }

    @Test
    void aMoveToTheSchedulerThatIsInterruptedIsFinishedByTheNextStart() throws SQLException {
        ManagedRuntime before = alone();
        schedule(before, "a", "b", "c");
        stop(before);
        store.failing = StoreDelete.class::isInstance;
        ManagedRuntime interrupted = withScheduler();
        assertThat(names(interrupted)).hasSize(1);
        stop(interrupted);
        assertThat(inStore()).hasSize(3);
        store.failing = operation -> false;

        assertThat(names(withScheduler())).containsExactly("a", "b", "c");
        assertThat(inStore()).isEmpty();
        assertThat(inFile()).isEqualTo(3);
    }

    @Test
    void aMoveBackThatIsInterruptedIsFinishedByTheNextStart() throws SQLException {
        ManagedRuntime before = withScheduler();
        schedule(before, "a", "b", "c");
        stop(before);
        store.failing = operation -> operation.key().equals(JOBS + "app||b");
        ManagedRuntime interrupted = alone();
        assertThat(names(interrupted)).containsExactly("a");
        stop(interrupted);
        assertThat(inFile()).isEqualTo(2);
        store.failing = operation -> false;

        assertThat(names(alone())).containsExactly("a", "b", "c");
        assertThat(inFile()).isZero();
    }

    @Test
    void anInstanceThatKeepsItsJobsItselfKeepsThemUntilItStops() {
        ManagedRuntime earlier = alone();
        schedule(earlier, "a");
        stop(earlier);
        // As after an upgrade.
        store.values.remove(RECORD);
        ManagedRuntime running = alone();
        assertThat(names(running)).containsExactly("a");

        ManagedRuntime next = withScheduler();
        assertThat(names(next)).isEmpty();
        assertThat(inStore()).hasSize(1);

        stop(running);
        await().atMost(LIMIT).until(() -> names(next).contains("a") && inStore().isEmpty());
    }

    @Test
    void instancesWithTheSchedulerKeepTheirJobsUntilTheLastOneStops() throws SQLException {
        ManagedRuntime first = withScheduler();
        schedule(first, "a");
        ManagedRuntime second = withScheduler();
        assertThat(names(second)).containsExactly("a");
        stop(first);

        ManagedRuntime next = alone();
        assertThat(names(next)).isEmpty();
        assertThat(inFile()).isOne();

        stop(second);
        stop(next);
        assertThat(names(alone())).containsExactly("a");
    }

    @Test
    void anInstanceThatWasKilledDoesNotKeepItsJobs() {
        ManagedRuntime killed = withScheduler();
        schedule(killed, "a");
        // Its process id now belongs to a later process.
        String record = stored(RECORD).replaceAll("\"started\":\\d+", "\"started\":1");
        stop(killed);
        store.values.put(RECORD, new StoredValue(StateValue.json(record.getBytes(StandardCharsets.UTF_8)), "x"));

        assertThat(names(alone())).containsExactly("a");
    }

    @Test
    void jobsThatCannotBeMovedStayAndBeginANewEpoch() throws SQLException {
        ManagedRuntime before = start("shop", "127.0.0.1:" + port, null);
        schedule(before, "a");
        stop(before);

        ManagedRuntime after = alone();
        String epoch = epoch(after);
        assertThat(names(after)).isEmpty();
        stop(after);

        assertThat(inFile()).isOne();
        assertThat(epoch).isNotEmpty().isEqualTo(epoch(alone()));
    }

    @Test
    void aFileOfALaterReleaseIsLeftAsItIs() throws SQLException {
        ManagedRuntime before = withScheduler();
        schedule(before, "a");
        stop(before);
        scheduler.stop();
        assertThat(query("update inlay_scheduler_version set version = 99 returning version"))
                .isEqualTo(99);

        assertThat(epoch(alone())).isNotEmpty();
        assertThat(inFile()).isOne();
    }

    @Test
    void theSameSchedulerUnderAnotherNameLosesNoJob() {
        ManagedRuntime before = withScheduler();
        schedule(before, "a");
        stop(before);

        assertThat(names(start("shop", "127.0.0.1:" + port, null))).containsExactly("a");
    }

    @Test
    void anApplicationWithoutJobsWritesNothing() {
        assertThat(names(alone())).isEmpty();
        assertThat(names(withScheduler())).isEmpty();
        assertThat(store.values).isEmpty();
    }
}
