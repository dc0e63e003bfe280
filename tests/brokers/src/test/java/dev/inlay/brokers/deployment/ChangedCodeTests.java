package dev.inlay.brokers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.brokers.deployment.Fleet.Instance;
import dev.inlay.brokers.deployment.Fleet.Item;
import dev.inlay.internal.contract.ContractChange;
import dev.inlay.internal.contract.ContractComparison;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes each {@link Change} of each {@link StoredKind} through old code, old beside new, new, a rollback and the cure. */
class ChangedCodeTests {

    @TempDir
    Path home;

    @Test
    void storedWorkEndsWithItsValuesOrWaitsAsTheCheckHasPredicted() throws IOException {
        try (Fleet fleet = new Fleet(home, Case.ALL)) {
            Instance old = fleet.start(Version.OLD);
            List<Item> forOld = fleet.store(old, Case.ALL);
            List<Item> forBoth = fleet.store(old, Case.ALL);
            List<Item> forNew = fleet.store(old, Case.ALL);
            List<Item> forCured = fleet.store(old, Case.ALL);
            fleet.release(forOld);
            fleet.awaitNone("have not ended on the old code", () -> Fleet.without(forOld, fleet.ended()));

            Instance next = fleet.start(Version.NEW);
            List<ContractChange> prediction = ContractComparison.compare(old.contract(), next.contract());
            List<Item> ofNewBesideOld = fleet.store(
                    next,
                    Case.ALL.stream()
                            .filter(each -> each.kind().isWrittenByCaller())
                            .toList());
            fleet.release(forBoth);
            fleet.release(ofNewBesideOld);
            awaitRouted(fleet, forBoth);
            awaitRouted(fleet, ofNewBesideOld);
            fleet.assertRightValues();

            fleet.stop(old);
            List<Item> forRollback = fleet.store(next, Case.ALL);
            releaseAsPredicted(fleet, next, forNew, prediction, ContractChange::newCodeWaits);

            fleet.stop(next);
            Instance back = fleet.start(Version.OLD);
            releaseAsPredicted(fleet, back, forRollback, prediction, ContractChange::oldCodeWaits);

            fleet.stop(back);
            Instance cured = fleet.start(Version.CURED);
            assertThat(ContractComparison.compare(old.contract(), cured.contract()))
                    .noneMatch(ContractChange::newCodeWaits);
            fleet.release(forCured);
            fleet.awaitNone("have not ended after the cure", () -> Fleet.without(fleet.accepted(), fleet.ended()));
            fleet.assertRightValues();
        }
    }

    /** Tasks, jobs and events reach an instance that understands them. An actor or a workflow stays on its host, and may have to wait there. */
    private static void awaitRouted(Fleet fleet, List<Item> released) {
        List<Item> routed = released.stream()
                .filter(item -> item.of().kind().compareTo(StoredKind.EVENT) <= 0)
                .toList();
        fleet.awaitNone("have not reached their version", () -> Fleet.without(routed, fleet.ended()));
    }

    private static void releaseAsPredicted(
            Fleet fleet,
            Instance only,
            List<Item> items,
            List<ContractChange> prediction,
            Predicate<ContractChange> waits) {
        List<Item> waiting = items.stream()
                .filter(item -> prediction.stream()
                        .anyMatch(change -> change.entry().contains(item.of().name()) && waits.test(change)))
                .toList();
        assertThat(waiting).isNotEmpty().hasSizeLessThan(items.size());
        fleet.release(items);
        fleet.awaitNone(
                "have not ended on the " + only.version() + " code",
                () -> Fleet.without(Fleet.without(items, waiting), fleet.ended()));
        fleet.assertRightValues();
        fleet.awaitNone("are not reported as waiting by the " + only.version() + " code", () -> {
            List<String> reported = only.printed("waiting");
            return waiting.stream()
                    .filter(item -> reported.stream()
                            .noneMatch(name -> name.contains(item.of().name())))
                    .toList();
        });
        assertThat(fleet.ended()).doesNotContainAnyElementsOf(waiting);
    }
}
