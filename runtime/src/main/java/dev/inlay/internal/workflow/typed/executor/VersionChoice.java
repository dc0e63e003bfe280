package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import java.util.List;

/** Chooses the class for a run. May block. */
final class VersionChoice {

    private VersionChoice() {}

    /**
     * @param recorded the version in the history; empty before the first step
     * @throws StuckException if this instance has no class that may run it
     */
    static WorkflowClass of(Catalog catalog, WorkflowGeneration run, String recorded) {
        WorkflowClass found = catalog.find(run.name(), recorded);
        int lowest = run.call().getVersion();
        if (found == null) {
            throw new StuckException(
                    StuckReason.MISMATCH,
                    "there is no @Workflow class for '" + run.name() + "'"
                            + (recorded.isEmpty() ? "" : " with the version " + recorded)
                            + " (cure: deploy it until its workflows have ended)");
        } else if (!recorded.isEmpty() || lowest == 0 || found.version() == lowest) {
            return found;
        } else if (found.version() < lowest) {
            throw new StuckException(
                    StuckReason.MISMATCH,
                    "it was started for version " + lowest + " of '" + run.name()
                            + "', but its instance has only version " + found.version()
                            + " (cure: none during a rolling deployment; otherwise deploy version " + lowest
                            + ", or terminate the workflow)");
        }
        List<WorkflowClass> candidates = catalog.versionsOf(run.name()).stream()
                .filter(each -> each.version() >= lowest)
                .toList();
        // If none reads the input, the highest says why.
        return candidates.size() == 1
                ? found
                : candidates.stream()
                        .filter(each -> readsInput(catalog, each, run))
                        .findFirst()
                        .orElse(found);
    }

    private static boolean readsInput(Catalog catalog, WorkflowClass type, WorkflowGeneration run) {
        return catalog.readerOf(type, type.runHandler())
                .canRead(run.call().getStamp(), run.start().getInput().getValue(), catalog.codec());
    }
}
