package dev.inlay.cli.workflow;

import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;

/** {@code inlay workflow retry}. */
@Command(name = "retry", description = "Runs failed workflows again under the same ids, by ids or filters.")
final class RetryWorkflows extends ChangeCommand {

    @Override
    Change change() {
        return new Change("retry", "retried", Map.of(), Set.of(Status.FAILED), Set.of(), "FAILED");
    }
}
