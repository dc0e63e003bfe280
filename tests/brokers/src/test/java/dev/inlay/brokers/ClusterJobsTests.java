package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.RuntimeOptions;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.component.postgres.internal.PostgresClusterStoreFactory;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.job.client.DeclaredJobs;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.scheduler.ClusterJobScheduler;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.testkit.internal.controlplane.FakeScheduler;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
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
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The jobs of runtimes that form a cluster on a real server. */
@SuppressWarnings("NullAway.Init")
class ClusterJobsTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Nobody is evicted by mistake on a busy machine. */
    private static final Duration LEASE = Duration.ofSeconds(5);

    private static final JobKey REPORT = new JobKey(JobTarget.APPLICATION, "report");

    private static PostgresServer server;

    private final List<ManagedRuntime> runtimes = new ArrayList<>();
    private final List<String> runs = new CopyOnWriteArrayList<>();
    private final Sinks.Empty<Void> release = Sinks.empty();
    private String database;

    @BeforeAll
    static void startServer() throws IOException {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = server.createDatabase();
    }

    @AfterEach
    void stopRuntimes() {
        release.tryEmitEmpty();
        Flux.fromIterable(runtimes).flatMap(ManagedRuntime::stop).blockLast(LIMIT);
    }

    private ComponentManifest component(String name, String type, String version, int port) {
        return ComponentManifest.of(
                        name,
                        type,
                        version,
                        type.startsWith("state")
                                ? Map.of("connectionString", server.url(database), "actorStateStore", "true")
                                : Map.of("connectionString", server.url(database), "port", Integer.toString(port)),
                        ResourceSource.of("the test"))
                .withInitTimeout(LIMIT);
    }

    private RuntimeBuilder alone() {
        return new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withGracePeriod(LIMIT))
                .factories(Stream.concat(
                                ServiceLoader.load(ComponentFactory.class).stream()
                                        .map(ServiceLoader.Provider::get),
                                Stream.of(new PostgresClusterStoreFactory()))
                        .toList())
                .component(component("statestore", "state.postgresql", "v2", server.port()));
    }

    private RuntimeBuilder member() {
        return member(server.port(), LEASE);
    }

    private RuntimeBuilder member(int port, Duration lease) {
        return alone().cluster(
                        new ClusterSettings(component("cluster", "cluster.postgresql", "v1", port), lease, null));
    }

    /** Jobs whose names begin with {@code long} run until they are released. */
    private ManagedRuntime start(RuntimeBuilder builder) {
        ManagedRuntime runtime = builder.build();
        runtimes.add(runtime);
        runtime.client(JobClient.class).handleAll("", TypeRef.of(String.class), (name, data) -> {
            runs.add(name);
            return name.startsWith("long") ? release.asMono() : Mono.empty();
        });
        runtime.start()
                .then(runtime.serve(null))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return runtime;
    }

    private void stop(ManagedRuntime runtime) {
        runtimes.remove(runtime);
        runtime.stop().block(LIMIT);
    }

    private static void schedule(ManagedRuntime runtime, String name, Duration delay) {
        runtime.client(JobClient.class).schedule(name, JobOptions.after(delay)).block(LIMIT);
    }

    private static List<JobSpec> jobs(ManagedRuntime runtime) {
        return Objects.requireNonNull(
                runtime.client(RawJobClient.class).list().collectList().block(LIMIT));
    }

    private long number(String query) throws SQLException {
        try (Connection connection = server.database(database).getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    private long rows(String table) throws SQLException {
        return number("select count(*) from inlay_cluster_" + table);
    }

    /** The table also has the history of the runs, which outlives the jobs. */
    private long storedJobs() throws SQLException {
        return number("select count(*) from inlay_cluster_jobs where queue not like '%document'");
    }

    private static void until(Callable<Boolean> condition) {
        Awaitility.await().pollInterval(Duration.ofMillis(20)).atMost(LIMIT).until(condition);
    }

    @Test
    void eachJobRunsOnceDuringARollingRestart() throws SQLException {
        ManagedRuntime first = start(member());
        assertThat(rows("scheduler_replicas")).as("there is no job yet").isZero();
        schedule(first, "long", Duration.ZERO);
        until(() -> runs.contains("long"));
        ManagedRuntime second = start(member());
        Flux.range(0, 200)
                .flatMap(i ->
                        first.client(JobClient.class).schedule("job-" + i, JobOptions.after(Duration.ofMillis(5L * i))))
                .blockLast(LIMIT);

        runtimes.remove(first);
        CompletableFuture<Void> stopped = first.stop().toFuture();
        start(member());
        stop(second);
        until(() -> storedJobs() == 1);
        assertThat(stopped).isNotDone();
        release.tryEmitEmpty();

        assertThat(stopped).succeedsWithin(LIMIT);
        assertThat(storedJobs()).isZero();
        assertThat(runs).hasSize(201).doesNotHaveDuplicates();
    }

    @Test
    @Tag("slow")
    void aRestartOfTheDatabaseRepeatsNoTriggerInProgress() throws Exception {
        ManagedRuntime first = start(member());
        ManagedRuntime second = start(member());
        schedule(first, "long-1", Duration.ZERO);
        schedule(second, "long-2", Duration.ZERO);
        schedule(first, "lost", Duration.ofHours(1));
        until(() -> runs.size() == 2);
        // A claim whose reply has not arrived. Its delivery shows that the restart has been noticed.
        number(
                "update inlay_cluster_jobs set queue = (select queue from inlay_cluster_jobs where job_key like '%long-1')"
                        + " where job_key like '%lost' returning 1");

        server.kill();
        server.restart();

        until(() -> runs.contains("lost"));
        release.tryEmitEmpty();
        until(() -> storedJobs() == 0);
        assertThat(runs).containsExactlyInAnyOrder("long-1", "long-2", "lost");
    }

    @Test
    @Tag("slow")
    void anotherInstanceRepeatsTheTriggerOfOneThatIsCutOff() throws Exception {
        Duration lease = Duration.ofSeconds(1);
        try (TcpProxy network = TcpProxy.to(server.port())) {
            schedule(start(member(network.port(), lease)), "long", Duration.ZERO);
            until(() -> runs.size() == 1);

            network.swallowReplies();
            start(member(server.port(), lease));

            until(() -> runs.size() > 1);
            network.passReplies();
            network.cut();
            release.tryEmitEmpty();
            until(() -> storedJobs() == 0);
            stopRuntimes();
            runtimes.clear();
        }
    }

    @Test
    void eachReminderFiresAfterTheInstanceThatRegisteredItHasStopped() {
        ManagedRuntime first = host();
        host();
        Flux.range(0, 20)
                .map(id -> new JobSpec(
                        new JobKey(JobTarget.actor("Cart", "" + id), "expire"),
                        null,
                        "500ms",
                        null,
                        null,
                        JobData.NONE,
                        null))
                .flatMap(reminder -> first.client(RawActorClient.class).createReminder(reminder, true))
                .blockLast(LIMIT);

        stop(first);
        host();

        until(() -> storedJobs() == 0);
        assertThat(runs).hasSize(20).doesNotHaveDuplicates();
    }

    /** An application with actors of the type {@code Cart}. */
    private ManagedRuntime host() {
        ManagedRuntime runtime = member().build();
        runtimes.add(runtime);
        byte[] configuration = "{\"entities\":[\"Cart\"]}".getBytes(StandardCharsets.UTF_8);
        runtime.start()
                .then(runtime.serve(request -> Mono.fromSupplier(() -> {
                    if (request.method().contains("/remind/")) {
                        runs.add(request.method());
                    }
                    return new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(configuration));
                })))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return runtime;
    }

    /** Has four triggers left, of which the next is due in an hour. */
    private Instant scheduleReport(ManagedRuntime runtime) {
        Instant first = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        RawJobClient jobs = runtime.client(RawJobClient.class);
        jobs.schedule(new JobSpec(REPORT, "@every 1h", first.toString(), null, 5, JobData.NONE, null), false)
                .block(LIMIT);
        Instant next = first.plus(Duration.ofHours(1));
        until(() -> next.equals(jobs.nextTime(jobs(runtime).get(0))));
        return next;
    }

    @Test
    void jobsMoveIntoTheClusterAndBackWithTheirProgress() throws SQLException {
        ManagedRuntime single = start(alone());
        Instant next = scheduleReport(single);
        ManagedRuntime early = start(member());
        assertThat(jobs(early)).as("the single instance still runs").isEmpty();
        stop(early);
        stop(single);

        ManagedRuntime member = start(member());
        assertThat(jobs(member))
                .singleElement()
                .returns(next.toString(), JobSpec::dueTime)
                .returns(4, JobSpec::repeats);
        stop(member);
        ManagedRuntime unaware = start(alone());
        assertThat(jobs(unaware)).isEmpty();
        stop(unaware);

        assertThat(jobs(start(member().leaveCluster(true))))
                .singleElement()
                .returns(next.toString(), JobSpec::dueTime)
                .returns(4, JobSpec::repeats);
        assertThat(storedJobs() + rows("members")).isZero();
        assertThat(runs).containsExactly("report");
    }

    @Test
    @Tag("slow")
    void jobsMoveOnToTheControlPlaneWhenTheLastMemberHasStopped() throws SQLException {
        ManagedRuntime member = start(member());
        Instant next = scheduleReport(member);
        try (FakeScheduler scheduler = new FakeScheduler()) {
            ManagedRuntime successor = start(member().scheduler(ServiceAddresses.parse(scheduler.address())));
            assertThat(jobs(successor)).isEmpty();
            assertThat(successor.clusterStatus()).isNull();

            stop(member);

            until(() -> storedJobs() == 0);
            assertThat(jobs(successor))
                    .singleElement()
                    .returns(next.toString(), JobSpec::dueTime)
                    .returns(4, JobSpec::repeats);
            stop(successor);
        }
    }

    @Test
    void instancesThatDeclareTheSameScheduleShareOneJob() {
        List<ManagedRuntime> instances = List.of(start(member()), start(member()));

        Flux.fromIterable(instances)
                .flatMap(each -> each.client(DeclaredJobs.class).start(Map.of("report", "@every 1h")))
                .blockLast(LIMIT);
        // A version without the method does not take it for the only instance.
        start(member()).client(DeclaredJobs.class).start(Map.of()).block(LIMIT);

        assertThat(jobs(instances.get(0)))
                .extracting(job -> job.key().name())
                .containsExactly(ReservedJobs.REGISTRY, "report");
        runtimes.forEach(each -> each.client(DeclaredJobs.class).stop());
    }

    @Test
    void aJobThatIsTooLargeIsRefused() {
        JobData data = new JobData("", new byte[(int) (Runtime.getRuntime().maxMemory() / 16 + 1)]);
        JobScheduler scheduler =
                new ClusterJobScheduler(Mono.never(), new AppIdentity("shop", ""), LEASE, LIMIT, TimeSource.system());

        assertThatThrownBy(() -> scheduler
                        .schedule(new JobSpec(REPORT, null, "1h", null, null, data, null), true)
                        .block(LIMIT))
                .hasMessageContaining("1/16 of the heap");
    }
}
