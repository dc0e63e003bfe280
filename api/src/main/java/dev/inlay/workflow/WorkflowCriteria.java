package dev.inlay.workflow;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of a search with {@link WorkflowClient#find}, as in
 * {@code named("Order").status(STALLED).tag("customer", "7")}. A workflow must meet all conditions. The criteria are
 * immutable, so each method that adds a condition returns a copy.
 */
public final class WorkflowCriteria {

    private final @Nullable String name;
    private final List<WorkflowStatus> statuses;
    private final Map<String, String> tags;
    private final @Nullable Instant from;
    private final @Nullable Instant until;

    private WorkflowCriteria(
            @Nullable String name,
            List<WorkflowStatus> statuses,
            Map<String, String> tags,
            @Nullable Instant from,
            @Nullable Instant until) {
        this.name = name;
        this.statuses = statuses;
        this.tags = tags;
        this.from = from;
        this.until = until;
    }

    /**
     * Returns criteria that match all workflows of this application.
     *
     * @return the new criteria
     */
    public static WorkflowCriteria all() {
        return new WorkflowCriteria(null, List.of(), Map.of(), null, null);
    }

    /**
     * Returns criteria that match the workflows with the given name.
     *
     * @param name the name, as in {@link Workflow#value}
     * @return the new criteria
     */
    public static WorkflowCriteria named(String name) {
        return new WorkflowCriteria(name, List.of(), Map.of(), null, null);
    }

    /**
     * Returns a copy of these criteria that matches only workflows with one of the given statuses.
     *
     * @param any the accepted statuses, which replace those of an earlier call
     * @return the new criteria
     */
    public WorkflowCriteria status(WorkflowStatus... any) {
        return new WorkflowCriteria(name, List.of(any), tags, from, until);
    }

    /**
     * Returns a copy of these criteria that matches only workflows with the given tag. A search can have up to 8 tags.
     *
     * @param key the name of the tag
     * @param value the value that the tag must have
     * @return the new criteria
     */
    public WorkflowCriteria tag(String key, String value) {
        Map<String, String> more = new HashMap<>(tags);
        more.put(key, value);
        return new WorkflowCriteria(name, statuses, Map.copyOf(more), from, until);
    }

    /**
     * Returns a copy of these criteria that matches only workflows that were created at or after the given time.
     *
     * @param time the earliest creation time, inclusive
     * @return the new criteria
     */
    public WorkflowCriteria createdFrom(Instant time) {
        return new WorkflowCriteria(name, statuses, tags, time, until);
    }

    /**
     * Returns a copy of these criteria that matches only workflows that were created before the given time.
     *
     * @param time the latest creation time, exclusive
     * @return the new criteria
     */
    public WorkflowCriteria createdBefore(Instant time) {
        return new WorkflowCriteria(name, statuses, tags, from, time);
    }

    /** {@return the required name, or {@code null} if any name matches} */
    public @Nullable String name() {
        return name;
    }

    /** {@return the accepted statuses, or an empty list if any status matches} */
    public List<WorkflowStatus> statuses() {
        return statuses;
    }

    /** {@return the tags that a workflow must all have} */
    public Map<String, String> tags() {
        return tags;
    }

    /** {@return the time of {@link #createdFrom}, or {@code null} if there is no lower limit} */
    public @Nullable Instant from() {
        return from;
    }

    /** {@return the time of {@link #createdBefore}, or {@code null} if there is no upper limit} */
    public @Nullable Instant until() {
        return until;
    }
}
