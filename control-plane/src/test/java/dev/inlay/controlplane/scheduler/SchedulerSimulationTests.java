package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.protocol.internal.scheduler.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replicas that share the work in virtual time. {@code -Dinlay.scheduler.hours=1000} simulates longer, {@code
 * -Dinlay.scheduler.seed=…} repeats one run.
 */
@Tag("slow")
class SchedulerSimulationTests {

    private static final Duration SIMULATED = Duration.ofHours(Integer.getInteger("inlay.scheduler.hours", 10));
    private static final int STEPS = 400;
    private static final int REPLICAS = 3;
    private static final int APPS = 3;
    private static final int JOBS = 40;
    private static final MethodOffer[] METHODS = {
        new MethodOffer("limited", List.of("job-1*"), true, 4, 3),
        new MethodOffer("free", List.of("job-2*"), false, 3, 0)
    };

    private static Job every(String period) {
        return Job.newBuilder().setSchedule("@every " + period).build();
    }

    private static Job after(String delay) {
        return Job.newBuilder().setDueTime(delay).build();
    }

    @Test
    void triggersEachDueTimeOnceWhileNothingFails() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.calmDown();
        SimulatedCluster.Replica first = cluster.replica("scheduler-0");
        SimulatedCluster.Replica second = cluster.replica("scheduler-1");
        cluster.run(Duration.ofSeconds(1));
        first.connect("shop");
        second.connect("shop");
        first.create("often", "shop", every("10s"));
        second.create("once", "shop", after("5s"));
        second.create("now", "shop", after("0s"));

        cluster.run(Duration.ofSeconds(61));

        assertThat(cluster.deliveries("often")).containsExactly(1, 1, 1, 1, 1, 1);
        assertThat(cluster.deliveries("once")).containsExactly(1);
        assertThat(cluster.deliveries("now")).containsExactly(1);
        assertThat(cluster.violations()).isEmpty();
    }

    @Test
    void jobsReachTheOnlyInstanceWithTheirHandlerEvenIfItsDatabaseIsSlower() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.calmDown();
        SimulatedCluster.Replica old = cluster.replica("old-0");
        old.connect("shop").decline();
        cluster.replica("old-1").connect("shop").decline();
        SimulatedCluster.Replica upgraded = cluster.replica("new");
        upgraded.connect("shop");
        upgraded.pause(Duration.ofMillis(20));
        cluster.run(Duration.ofSeconds(3));
        old.create("added", "shop", every("10s"));

        cluster.run(Duration.ofSeconds(65));

        assertThat(cluster.deliveries("added")).containsExactly(1, 1, 1, 1, 1, 1);
        assertThat(cluster.violations()).isEmpty();
    }

    @Test
    void triggersOnceForAllDueTimesThatPassedWhileNoReplicaRan() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.calmDown();
        SimulatedCluster.Replica before = cluster.replica("scheduler-0");
        cluster.run(Duration.ofSeconds(1));
        before.create("often", "shop", every("10s"));
        cluster.run(Duration.ofSeconds(5));
        before.crash();
        cluster.run(Duration.ofMinutes(10));

        cluster.replica("scheduler-0").connect("shop");
        cluster.run(Duration.ofSeconds(21));

        assertThat(cluster.deliveries("often"))
                .as("one for the past, and one for each period since")
                .containsExactly(1, 1, 1);
    }

    @Test
    void anotherReplicaGoesOnWithinSecondsAfterACrash() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.calmDown();
        SimulatedCluster.Replica crashed = cluster.replica("scheduler-0");
        SimulatedCluster.Replica survivor = cluster.replica("scheduler-1");
        cluster.run(Duration.ofSeconds(2));
        for (int i = 0; i < 100; i++) {
            crashed.create("job-" + i, "shop", after("1s"));
        }
        crashed.connect("shop");
        cluster.run(Duration.ofMillis(1_020));
        crashed.crash();
        survivor.connect("shop");

        cluster.run(Duration.ofSeconds(8));

        assertThat(cluster.late()).isEmpty();
        assertThat(cluster.violations()).isEmpty();
    }

    @Test
    void aJobIsTriggeredThoughTheReplyWasLostWithWhichTheDatabaseAssignedIt() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.calmDown();
        SimulatedCluster.Replica replica = cluster.replica("scheduler-0");
        cluster.run(Duration.ofSeconds(2));
        replica.connect("shop");
        for (int i = 0; i < 50; i++) {
            replica.create("job-" + i, "shop", after(i * 100 + "ms"));
            cluster.run(Duration.ofMillis(100));
            replica.loseReply();
        }
        cluster.run(Duration.ofSeconds(5));
        assertThat(cluster.late()).isEmpty();
        assertThat(cluster.violations()).isEmpty();
    }

    @Test
    void losesNoJobAndRepeatsNoneAfterItsResultWhateverFails() {
        Long only = Long.getLong("inlay.scheduler.seed");
        long seed = only == null ? new Random(Long.getLong("inlay.seed", 1)).nextLong(1L << 40) : only;
        Duration simulated = simulate(seed);
        while (only == null && simulated.compareTo(SIMULATED) < 0) {
            simulated = simulated.plus(simulate(++seed));
        }
    }

    private static Duration simulate(long seed) {
        Random random = new Random(seed);
        SimulatedCluster cluster = new SimulatedCluster(seed);
        List<SimulatedCluster.Replica> replicas = new ArrayList<>();
        for (int i = 0; i < REPLICAS; i++) {
            replicas.add(cluster.replica("scheduler-" + i));
        }
        List<SimulatedCluster.App> apps = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            act(cluster, replicas, apps, random);
            cluster.run(Duration.ofMillis(random.nextInt(1_000)));
        }

        cluster.calmDown();
        apps.forEach(SimulatedCluster.App::disconnect);
        for (int i = 0; i < REPLICAS; i++) {
            replicas.get(i).pause(Duration.ZERO);
            if (replicas.get(i).isDown()) {
                replicas.set(i, cluster.replica("scheduler-" + i));
            }
        }
        // One replica has all applications; the others must leave their jobs to it.
        for (int app = 0; app < APPS; app++) {
            replicas.get(0).connect("app-" + app, METHODS);
        }
        cluster.run(Duration.ofMinutes(2));
        assertThat(cluster.late()).as("lost, seed %d", seed).isEmpty();
        assertThat(cluster.violations()).as("seed %d", seed).isEmpty();
        return Duration.between(Instant.EPOCH, cluster.now());
    }

    private static void act(
            SimulatedCluster cluster,
            List<SimulatedCluster.Replica> replicas,
            List<SimulatedCluster.App> apps,
            Random random) {
        int index = random.nextInt(REPLICAS);
        SimulatedCluster.Replica replica = replicas.get(index);
        String name = "job-" + random.nextInt(JOBS);
        String app = "app-" + random.nextInt(APPS);
        if (replica.isDown()) {
            replicas.set(index, cluster.replica("scheduler-" + index));
            return;
        }
        switch (random.nextInt(20)) {
            case 0 -> replica.crash();
            case 1 -> replica.stop();
            case 2 -> replica.pause(Duration.ofSeconds(random.nextInt(9)));
            case 3 -> replica.pause(Duration.ZERO);
            case 4 -> replica.loseReply();
            case 5, 6, 7, 8 -> apps.add(random.nextInt(4) == 0 ? replica.connect(app) : replica.connect(app, METHODS));
            case 9, 10 -> {
                apps.removeIf(SimulatedCluster.App::isClosed);
                if (!apps.isEmpty()) {
                    apps.remove(random.nextInt(apps.size())).disconnect();
                }
            }
            case 11 -> replica.delete(name, app);
            case 12, 13 -> replica.create(name, app, every(1 + random.nextInt(20) + "s"));
            default -> replica.create(name, app, after(random.nextInt(5_000) + "ms"));
        }
    }
}
