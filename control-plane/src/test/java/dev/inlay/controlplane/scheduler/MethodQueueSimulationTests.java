package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.testkit.internal.job.TestJobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue of a method with several replicas, in virtual time. */
class MethodQueueSimulationTests {

    private static MethodOffer mail(int capacity, int concurrency) {
        return new MethodOffer("mail", List.of("mail-*"), true, capacity, concurrency);
    }

    private static void backlog(SimulatedCluster cluster, SimulatedCluster.Replica replica, int count) {
        cluster.calmDown();
        cluster.run(Duration.ofSeconds(2));
        for (int i = 0; i < count; i++) {
            replica.create(
                    "mail-" + i,
                    "shop",
                    Job.newBuilder().setDueTime(i % 2 + "s").build());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void theLimitHoldsThroughCrashesRestartsAndLostReplies(int limit) {
        SimulatedCluster cluster = new SimulatedCluster(limit);

        withFaults(cluster, new Random(limit), mail(2, limit), first -> backlog(cluster, first, 300));

        assertThat(cluster.mostRunning()).isEqualTo(limit);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "1, 3", "3, 0"})
    void theLimitOfEachKeyHoldsThroughCrashesRestartsAndLostReplies(int limitPerKey, int limit) {
        SimulatedCluster cluster = new SimulatedCluster(limitPerKey);
        MethodOffer mail = new MethodOffer("mail", List.of(), true, 4, limit, limitPerKey);

        withFaults(cluster, new Random(limitPerKey + limit), mail, first -> {
            backlog(cluster, first, 0);
            IntStream.range(0, 400).forEach(i -> enqueue(first, i % 5 == 0 ? "" : "key" + i % 5, i % 2));
        });

        assertThat(cluster.mostRunningPerKey()).isEqualTo(limitPerKey);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aJobThatEveryReplicaSchedulesAgainDoesNotRunBesideItself(int seed) {
        SimulatedCluster cluster = new SimulatedCluster(seed);
        Random random = new Random(seed);

        withFaults(cluster, random, mail(4, 0), first -> backlog(cluster, first, 0), replica -> {
            replica.create("mail-1", "shop", Job.newBuilder().setDueTime("0s").build());
        });

        assertThat(cluster.deliveries("mail-1")).hasSizeGreaterThan(20);
        assertThat(cluster.mostRunning()).isOne();
    }

    @Test
    void aTaskWaitsForNoBacklogOfAnotherKeyOrWithoutAKey() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        SimulatedCluster.Replica replica = cluster.replica("only");
        replica.connect("shop", new MethodOffer("mail", List.of(), true, 1, 0, 5));
        backlog(cluster, replica, 0);
        IntStream.range(0, 300).forEach(i -> enqueue(replica, i % 2 == 0 ? "big" : "", 0));
        cluster.run(Duration.ofSeconds(1));

        List<String> others = List.of(enqueue(replica, "a", 0), enqueue(replica, "z", 0));
        cluster.run(Duration.ofSeconds(3));

        assertThat(others)
                .allSatisfy(task -> assertThat(cluster.deliveries(task)).containsExactly(1));
    }

    private static String enqueue(SimulatedCluster.Replica replica, String concurrencyKey, int delaySeconds) {
        String name = TaskNames.of("mail", null);
        replica.create(
                name,
                TestJobs.ofApp("shop").toBuilder()
                        .setConcurrencyKey(concurrencyKey)
                        .build(),
                Job.newBuilder().setDueTime(delaySeconds + "s").build());
        return name;
    }

    /** Three replicas work off a backlog. */
    private static void withFaults(
            SimulatedCluster cluster, Random random, MethodOffer method, Consumer<SimulatedCluster.Replica> fill) {
        withFaults(cluster, random, method, fill, replica -> {});
    }

    /** @param afterFault gets the replica of each fault, or its successor */
    private static void withFaults(
            SimulatedCluster cluster,
            Random random,
            MethodOffer method,
            Consumer<SimulatedCluster.Replica> fill,
            Consumer<SimulatedCluster.Replica> afterFault) {
        List<SimulatedCluster.Replica> replicas = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            replicas.add(cluster.replica("first-" + i));
            replicas.get(i).connect("shop", method);
        }
        fill.accept(replicas.get(0));
        cluster.run(Duration.ofSeconds(3));
        for (int step = 0; step < 100; step++) {
            int index = random.nextInt(3);
            switch (random.nextInt(10)) {
                case 0 -> replicas.get(index).crash();
                case 1 -> replicas.get(index).stop();
                default -> replicas.get(index).loseReply();
            }
            if (replicas.get(index).isDown()) {
                replicas.set(index, cluster.replica("next-" + step));
                replicas.get(index).connect("shop", method);
            }
            afterFault.accept(replicas.get(index));
            cluster.run(Duration.ofMillis(random.nextInt(600)));
        }
        cluster.run(Duration.ofSeconds(70));

        assertThat(cluster.late()).isEmpty();
        assertThat(cluster.violations()).isEmpty();
    }

    @Test
    void workersShareTheBacklogOfAnInstanceThatOnlyEnqueues() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        SimulatedCluster.Replica web = cluster.replica("web");
        SimulatedCluster.App enqueuing = web.connect("shop", mail(0, 0));
        SimulatedCluster.App first = cluster.replica("first").connect("shop", mail(2, 0));
        SimulatedCluster.App second = cluster.replica("second").connect("shop", mail(2, 0));
        backlog(cluster, web, 400);
        cluster.run(Duration.ofSeconds(30));

        assertThat(enqueuing.received()).isZero();
        assertThat(first.received()).isBetween(140, 260).isEqualTo(400 - second.received());
    }

    @Test
    void theJobsOfAMethodMoveOnWhenNoInstanceHasItAndItsTasksStay() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        SimulatedCluster.Replica old = cluster.replica("old");
        old.connect("shop", mail(0, 0));
        backlog(cluster, old, 10);
        old.create(
                TaskNames.of("mail", "1"),
                "shop",
                Job.newBuilder().setDueTime("0s").build());
        cluster.run(Duration.ofSeconds(2));
        SimulatedCluster.App renamed =
                cluster.replica("new").connect("shop", new MethodOffer("all", List.of("*"), false, 2, 0));
        cluster.run(Duration.ofMinutes(5));
        assertThat(renamed.received()).isZero();

        old.stop();
        cluster.run(Duration.ofSeconds(90));
        assertThat(renamed.received()).isEqualTo(10);
        assertThat(cluster.late()).singleElement().asString().contains("inlay.task:mail:key.1");
    }
}
