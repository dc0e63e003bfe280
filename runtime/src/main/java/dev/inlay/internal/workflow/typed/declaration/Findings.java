package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.workflow.InvalidWorkflowException;
import java.util.List;

/** Reports the faults of a class together, which stops the start. */
public final class Findings {

    private Findings() {}

    public static void report(Class<?> type, List<String> problems) {
        if (!problems.isEmpty()) {
            throw new InvalidWorkflowException(type, String.join("; ", problems));
        }
    }
}
