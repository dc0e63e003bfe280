package dev.inlay.brokers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.brokers.deployment.Fleet.Instance;
import dev.inlay.brokers.deployment.Fleet.Item;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A web tier and workers are deployed, rolled back, stopped and killed in an order that the seed gives, while they store and read work. */
class DeploymentSimulationTests {

    private static final int STEPS = Integer.getInteger("inlay.deployments.steps", 8);
    private static final String WEB_TIER = "--inlay.cluster.role=client";

    private final Random random = new Random(Long.getLong("inlay.seed", 1));

    @TempDir
    Path home;

    @Test
    void noAcceptedWorkIsLostOrRunsWithOtherValues() throws IOException {
        List<Case> cases = twoChangesOfEachKind();
        try (Fleet fleet = new Fleet(home, cases)) {
            Deque<Instance> workers = new ArrayDeque<>(List.of(fleet.start(Version.OLD)));
            Instance web = fleet.start(Version.OLD, WEB_TIER);
            Version newest = Version.OLD;
            for (int step = 0; step < STEPS; step++) {
                // Any version that was deployed before, or the next one.
                Version version = Version.values()[random.nextInt(Math.min(newest.ordinal() + 2, 3))];
                newest = Collections.max(List.of(newest, version));
                work(fleet, cases);
                if (random.nextInt(3) == 0) {
                    end(fleet, web);
                    web = fleet.start(version, WEB_TIER);
                } else {
                    // Without a worker for a while, or with two.
                    while (workers.size() > random.nextInt(2)) {
                        end(fleet, workers.remove());
                    }
                    workers.add(fleet.start(version));
                }
            }
            work(fleet, cases);
            if (newest == Version.OLD) {
                fleet.stop(fleet.start(Version.NEW));
            }
            List<Instance> earlier = fleet.running();
            fleet.start(Version.CURED);
            earlier.forEach(instance -> end(fleet, instance));

            List<Item> accepted = fleet.accepted();
            assertThat(accepted).hasSizeGreaterThan(STEPS * cases.size() / 4);
            fleet.release(accepted);
            fleet.awaitNone("were accepted, and have not ended", () -> Fleet.without(accepted, fleet.ended()));
            fleet.assertRightValues();
        }
    }

    private List<Case> twoChangesOfEachKind() {
        return Stream.of(StoredKind.values())
                .flatMap(kind -> {
                    List<Change> changes = new ArrayList<>(List.of(Change.values()));
                    Collections.shuffle(changes, random);
                    return changes.stream().limit(2).map(change -> new Case(change, kind));
                })
                .toList();
    }

    /** Returns while most of the new items are still being stored, so that the next fault strikes among them. */
    private void work(Fleet fleet, List<Case> cases) {
        // With a source of its own, because the number of accepted items depends on the machine's speed.
        Random choice = new Random(random.nextLong());
        fleet.release(
                fleet.accepted().stream().filter(item -> choice.nextBoolean()).toList());
        for (Instance creator : fleet.running()) {
            List<Item> tasks = fleet.order(creator, cases, EnumSet.allOf(Version.class)).stream()
                    .filter(item -> item.of().kind() == StoredKind.TASK_FIELD)
                    .toList();
            fleet.awaitNone("are not stored", () -> Fleet.without(tasks, fleet.accepted()));
        }
    }

    private void end(Fleet fleet, Instance instance) {
        if (random.nextBoolean()) {
            fleet.kill(instance);
        } else {
            fleet.stop(instance);
        }
    }
}
