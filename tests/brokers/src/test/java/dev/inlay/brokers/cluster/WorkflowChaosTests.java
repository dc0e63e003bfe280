package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.brokers.cluster.WorkflowLoad.Start;
import dev.inlay.protocol.internal.workflow.GetInstanceRequest;
import dev.inlay.protocol.internal.workflow.GetInstanceResponse;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three instances run workflows through a rolling restart, SIGSTOP, kill -9 and a crash of their database. Each fault hits while activities
 * are running. With {@code -Dinlay.workflows.count=5000} all instances are restarted, the killed one is replaced, and the faults last
 * longer. {@code -Dinlay.workflows.modes=fast,reminders} gives the modes of the instances in turn.
 */
class WorkflowChaosTests {

    private static final int COUNT = Integer.getInteger("inlay.workflows.count", 200);
    private static final boolean IS_LONG = COUNT >= 1_000;

    /** An activity that was sent before its result was stored can reach a worker after it. */
    private static final Duration IN_TRANSIT = Duration.ofSeconds(5);

    @TempDir
    private static Path application;

    @TempDir
    private Path folder;

    private final WorkflowLoad load = new WorkflowLoad();
    private final ActivityLog activities = new ActivityLog();
    private final List<WorkflowService> all = new ArrayList<>();
    private final List<WorkflowService> running = new ArrayList<>();
    private final Instant begin = Instant.now();

    private AutoCloseable server;
    private Database database;
    private List<String> modes;
    private int pausedInstance;
    private Instant resumed;

    private record Database(String name, int port, List<String> properties, Action kill, Action restart) {}

    private interface Action {
        void run() throws IOException;
    }

    @BeforeAll
    static void install() throws Exception {
        OrderService.install(application);
    }

    @AfterEach
    void stop() throws Exception {
        load.close();
        System.out.println("Failed calls: " + load.failures());
        for (WorkflowService instance : all) {
            System.out.println(instance.process.port + ":\n" + String.join("\n", instance.process.problems()));
            instance.close();
        }
        server.close();
    }

    @ParameterizedTest
    @EnumSource
    void onSqlNoneIsLostOrStuck(ChaosDatabase.Kind kind) throws Exception {
        ChaosDatabase sql = kind.start(folder);
        server = sql;
        database = new Database(kind.name(), sql.port(), sql.propertiesAt(sql.port()), sql::kill, sql::restart);
        runFaults("fast");
    }

    @Test
    void onRedisNoneIsLostOrStuck() throws Exception {
        int port = FreePorts.find();
        Path data = Files.createDirectory(folder.resolve("data"));
        Action start = () -> server = EmbeddedRedis.start(port, "dir " + data, "appendonly yes", "appendfsync always");
        start.run();
        List<String> properties = List.of(
                "--spring.data.redis.host=127.0.0.1",
                "--spring.data.redis.port=" + port,
                "--inlay.cluster.store=redis");
        database = new Database("Redis", port, properties, () -> killRedis(port), start);
        runFaults("reminders,fast");
    }

    private void killRedis(int port) throws IOException {
        ((EmbeddedRedis) server).close();
        FreePorts.awaitFree(port);
    }

    private void runFaults(String defaultModes) throws Exception {
        modes = List.of(
                System.getProperty("inlay.workflows.modes", defaultModes).split(",", -1));
        assertThat(modes).isSubsetOf("fast", "reminders");
        List.of(launch(), launch(), launch()).forEach(this::admit);
        // The faults take about as long as the starts.
        load.start(10 + COUNT / 100);
        recover("the start");

        for (WorkflowService old : List.copyOf(running.subList(0, IS_LONG ? 3 : 1))) {
            replace(old);
        }
        suspend(running.get(0));
        kill(running.get(1));
        if (IS_LONG) {
            admitAnother();
        }
        restartDatabase();

        Map<String, String> completed = awaitOutputs(load.finish(COUNT));
        report("the last workflow");
        assertTheIndexHas(completed);
        assertNoRecordedActivityRanAgain();
        report("the index");
    }

    private WorkflowService launch() throws IOException {
        List<String> properties = new ArrayList<>(database.properties());
        properties.add("--inlay.workflows.dapr-reminders="
                + modes.get(all.size() % modes.size()).equals("reminders"));
        WorkflowService instance = new WorkflowService(application, folder, database.port(), properties);
        all.add(instance);
        return instance;
    }

    private void admit(WorkflowService instance) {
        instance.connectWorker(activities);
        running.add(instance);
        load.add(instance);
    }

    private void admitAnother() throws IOException {
        WorkflowService instance = launch();
        // With few cores, a JVM takes minutes to start beside the load.
        load.pauseFor(instance.process::awaitReady);
        admit(instance);
    }

    /** Returns when the instance is running an activity, which stays in flight until its worker releases it. */
    private static void holdActivities(WorkflowService instance) {
        instance.worker().hold();
        await("an activity in flight")
                .atMost(WorkflowLoad.PATIENCE)
                .until(() -> !instance.worker().held().isEmpty());
    }

    private void replace(WorkflowService old) throws Exception {
        admitAnother();
        holdActivities(old);
        running.remove(old);
        load.remove(old);
        old.process.signal("TERM");
        // So the activities end after their workflows have moved, and within the grace period.
        sleep(3);
        old.worker().release();
        old.process.awaitExit();
        recover("SIGTERM");
    }

    private void suspend(WorkflowService victim) throws Exception {
        holdActivities(victim);
        load.remove(victim);
        victim.process.signal("STOP");
        recover("SIGSTOP");
        if (IS_LONG) {
            await("a repetition by another instance")
                    .atMost(WorkflowLoad.PATIENCE)
                    .until(() -> victim.worker().held().stream().allMatch(activities::ranAgain));
        }
        victim.worker().release();
        victim.process.signal("CONT");
        load.add(victim);
        recover("SIGCONT");
        pausedInstance = victim.process.port;
        resumed = Instant.now();
    }

    private void kill(WorkflowService victim) throws Exception {
        holdActivities(victim);
        victim.process.signal("KILL");
        running.remove(victim);
        load.remove(victim);
        recover("kill -9");
    }

    private void restartDatabase() throws IOException {
        running.forEach(WorkflowChaosTests::holdActivities);
        database.kill().run();
        running.forEach(instance -> instance.worker().release());
        // Longer than a lease in the long form.
        sleep(IS_LONG ? 7 : 1);
        database.restart().run();
        recover("the restart of the database");
    }

    private static void sleep(int seconds) {
        await().atMost(WorkflowLoad.PATIENCE)
                .pollDelay(Duration.ofSeconds(seconds))
                .until(() -> true);
    }

    private void recover(String fault) {
        load.awaitRecovery();
        report(fault);
    }

    private void report(String stage) {
        System.out.printf(
                "%s, %d s, after %s: %d starts acknowledged, %d activities, %d repetitions%n",
                database.name(),
                Duration.between(begin, Instant.now()).toSeconds(),
                stage,
                load.acknowledged(),
                activities.activities(),
                activities.repetitions());
    }

    /** Reading a status activates nothing, so it does not help a workflow that is stuck. Returns the statuses, also of children. */
    private Map<String, String> awaitOutputs(List<Start> starts) throws Exception {
        Map<String, String> completed = new HashMap<>();
        List<Start> open = new ArrayList<>(starts);
        try {
            await().atMost(WorkflowLoad.PATIENCE.plusMillis(10L * starts.size()))
                    .pollInterval(Duration.ofMillis(500))
                    .pollInSameThread()
                    .ignoreException(StatusRuntimeException.class)
                    .until(() -> {
                        for (var each = open.iterator(); each.hasNext(); ) {
                            if (isSettled(each.next(), completed)) {
                                each.remove();
                            }
                        }
                        return open.isEmpty();
                    });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "stuck: " + open + "\n"
                            + running.get(0).describe(open.get(0).id()),
                    e);
        }
        return completed;
    }

    /** A start that was not acknowledged may be missing, but not stuck. */
    private boolean isSettled(Start start, Map<String, String> completed) {
        GetInstanceResponse found = running.get(0)
                .client()
                .getInstance(GetInstanceRequest.newBuilder()
                        .setInstanceId(start.id())
                        .setGetInputsAndOutputs(true)
                        .build());
        if (!found.getExists()) {
            assertThat(start.isAcknowledged()).as("%s is lost", start).isFalse();
            return true;
        } else if (found.getWorkflowState().getWorkflowStatus() != OrchestrationStatus.ORCHESTRATION_STATUS_COMPLETED) {
            return false;
        }
        assertThat(found.getWorkflowState().getOutput().getValue())
                .isEqualTo(start.workflow().output(start.id()));
        completed.put(start.id(), "COMPLETED");
        if (start.workflow() == LoadWorkflow.PARENT) {
            completed.put(start.id() + "-child", "COMPLETED");
        }
        return true;
    }

    private void assertTheIndexHas(Map<String, String> statuses) {
        await().atMost(WorkflowLoad.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreException(IOException.class)
                .untilAsserted(() -> {
                    Map<String, String> index = running.get(0).search();
                    assertThat(Stream.concat(statuses.keySet().stream(), index.keySet().stream())
                                    .distinct()
                                    .filter(id -> !statuses.getOrDefault(id, "").equals(index.get(id)))
                                    .map(id -> id + " is " + index.get(id)))
                            .as("wrong in the index")
                            .isEmpty();
                });
    }

    private void assertNoRecordedActivityRanAgain() {
        assertThat(activities.recordedResults()).isGreaterThan(COUNT);
        assertThat(activities.repetitions())
                .as("those of the killed instance are repeated")
                .isPositive();
        assertThat(activities.replacedResults()).isEmpty();
        // What an instance was about to send when it was stopped arrives after the pause.
        assertThat(activities.runsAfterTheirResult(IN_TRANSIT))
                .filteredOn(run -> run.instance() != pausedInstance || run.at().isAfter(resumed.plus(IN_TRANSIT)))
                .as("runs of activities whose result was in the history")
                .isEmpty();
    }
}
