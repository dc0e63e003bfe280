package dev.inlay.workflow;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the status of a workflow, from {@link WorkflowClient#get} or {@link WorkflowClient#find}. It
 * contains neither the arguments nor the result; {@link WorkflowClient#result(String, Class)} returns the result.
 */
public interface WorkflowInfo {

    /** {@return the id with which the workflow was started} */
    String id();

    /** {@return the name of the workflow, as in {@link Workflow#value}} */
    String name();

    /**
     * Returns the version of the code that runs the workflow. It is a string because the SDKs of other languages allow
     * any name.
     *
     * @return the {@link Workflow#version}, or an empty string before the first step
     */
    String version();

    /** {@return the status of the workflow} */
    WorkflowStatus status();

    /** {@return the time at which the current run of the workflow was started} */
    Instant createdAt();

    /** {@return the time at which the workflow got its status} */
    Instant updatedAt();

    /** {@return the tags from the start options, and those that the code of the workflow has set} */
    Map<String, String> tags();

    /**
     * Explains why the workflow cannot continue, and how to fix that.
     *
     * @return the explanation, or {@code null} if no obstacle is known. It is always {@code null} in the results of a
     *     search
     */
    @Nullable String stuckReason();
}
