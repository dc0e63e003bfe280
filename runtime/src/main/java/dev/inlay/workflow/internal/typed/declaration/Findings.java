package dev.inlay.workflow.internal.typed.declaration;

import dev.inlay.workflow.InvalidWorkflowException;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Reports the faults of a class that stop the start only with {@code inlay.workflows.strict}. */
public final class Findings {

    private Findings() {}

    public static void report(Class<?> type, List<String> problems, boolean isStrict) {
        if (isStrict && !problems.isEmpty()) {
            throw new InvalidWorkflowException(
                    type, String.join("; ", problems) + "; inlay.workflows.strict=false makes this a warning");
        }
        for (String problem : problems) {
            LoggerFactory.getLogger("dapr.runtime.wfengine")
                    .warn(
                            "{} does not work as it is written: {}. With inlay.workflows.strict=true, this stops the start",
                            type.getName(),
                            problem);
        }
    }
}
