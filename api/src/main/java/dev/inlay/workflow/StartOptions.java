package dev.inlay.workflow;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options for starting a workflow: its id, its tags, its start time, and what happens if the id is in use.
 *
 * <p>Start from {@link #withId} or {@link #withRandomId}. The options are immutable, so each method that changes an
 * option returns a copy.
 */
public final class StartOptions {

    /** The highest priority in a queue. */
    public static final int MAX_PRIORITY = 100;

    /** The name of the tag in which {@link #queueKey} stores its key. */
    public static final String QUEUE_KEY = "inlay.queue-key";

    /** The name of the tag in which {@link #priority} stores the priority. */
    public static final String QUEUE_PRIORITY = "inlay.queue-priority";

    private final String id;
    private final Map<String, String> tags;
    private final @Nullable Instant startTime;
    private final boolean replacesEnded;
    private final boolean toleratesExisting;
    private final @Nullable Duration timeout;

    private StartOptions(
            String id,
            Map<String, String> tags,
            @Nullable Instant startTime,
            boolean replacesEnded,
            boolean toleratesExisting,
            @Nullable Duration timeout) {
        this.id = id;
        this.tags = tags;
        this.startTime = startTime;
        this.replacesEnded = replacesEnded;
        this.toleratesExisting = toleratesExisting;
        this.timeout = timeout;
    }

    /**
     * Returns options that start a workflow with the given id. A business id, such as that of an order, prevents the
     * same work from being started twice.
     *
     * @param id the id, which has 1 to 256 characters and contains none of {@code # ? / \ ||}
     * @return the new options
     * @throws IllegalArgumentException if the id is empty. The other rules are checked when the workflow is started
     */
    public static StartOptions withId(String id) {
        if (id.isEmpty()) {
            throw new IllegalArgumentException(
                    "the id of a workflow is empty (expected: an id, or StartOptions.withRandomId)");
        }
        return new StartOptions(id, Map.of(), null, false, false, null);
    }

    /**
     * Returns options that give each started workflow a new random id.
     *
     * @return the new options
     */
    public static StartOptions withRandomId() {
        return new StartOptions("", Map.of(), null, false, false, null);
    }

    /**
     * Returns a copy of these options with an additional tag, by which {@link WorkflowClient#find} can find the
     * workflow. {@link WorkflowContext#tag} describes the limits.
     *
     * @param key the name of the tag
     * @param value the value of the tag
     * @return the new options
     */
    public StartOptions tag(String key, String value) {
        Map<String, String> more = new HashMap<>(tags);
        more.put(key, value);
        return new StartOptions(id, Map.copyOf(more), startTime, replacesEnded, toleratesExisting, timeout);
    }

    /**
     * Returns a copy of these options that delays the start. The workflow is {@link WorkflowStatus#PENDING} until then.
     *
     * @param time the time at which the workflow takes its first step
     * @return the new options
     */
    public StartOptions startAt(Instant time) {
        return new StartOptions(id, tags, time, replacesEnded, toleratesExisting, timeout);
    }

    /**
     * Returns a copy of these options that allows the start to replace an ended workflow with the same id. Without this
     * option, an id is in use until its workflow is purged.
     *
     * @return the new options
     */
    public StartOptions replaceEnded() {
        return new StartOptions(id, tags, startTime, true, toleratesExisting, timeout);
    }

    /**
     * Returns a copy of these options that makes the start idempotent: if the id is in use, the start succeeds and has
     * no effect. Use it in event listeners and jobs, which can be called twice.
     *
     * @return the new options
     */
    public StartOptions unlessExists() {
        return new StartOptions(id, tags, startTime, replacesEnded, true, timeout);
    }

    /**
     * Returns a copy of these options with a key for the queue that {@link Workflow#queue} names. The limit
     * {@code per-key} of the queue applies to the workflows that have the same key.
     *
     * @param key the key, such as the id of a customer
     * @return the new options
     */
    public StartOptions queueKey(String key) {
        return tag(QUEUE_KEY, key);
    }

    /**
     * Returns a copy of these options with a priority in the queue that {@link Workflow#queue} names. The queue admits
     * the pending workflows with the highest priority first, also among those that wait for the same {@link #queueKey}.
     * A pending workflow that already has that key is not overtaken, but inherits the priority.
     *
     * @param priority the priority, from 0 to 100. The default is 0
     * @return the new options
     * @throws IllegalArgumentException if the priority is out of range
     */
    public StartOptions priority(int priority) {
        if (priority < 0 || priority > MAX_PRIORITY) {
            throw new IllegalArgumentException(
                    "the priority is " + priority + " (expected: 0 to " + MAX_PRIORITY + ")");
        }
        return tag(QUEUE_PRIORITY, Integer.toString(priority));
    }

    /**
     * Returns a copy of these options that overrides {@link Workflow#timeout}.
     *
     * @param limit the maximum duration of the workflow, from its start time
     * @return the new options
     * @throws IllegalArgumentException if the limit is less than a millisecond
     */
    public StartOptions timeout(Duration limit) {
        return new StartOptions(
                id, tags, startTime, replacesEnded, toleratesExisting, ActivityOptions.checked("timeout", limit));
    }

    /** {@return the maximum duration of the workflow, or {@code null} for the setting of its class} */
    public @Nullable Duration timeout() {
        return timeout;
    }

    /** {@return whether {@link #unlessExists} was chosen} */
    public boolean toleratesExisting() {
        return toleratesExisting;
    }

    /** {@return the id of the workflow, or an empty string if each start gets a random id} */
    public String id() {
        return id;
    }

    /** {@return the tags with which the workflow starts} */
    public Map<String, String> tags() {
        return tags;
    }

    /** {@return the time of the delayed start, or {@code null} if the workflow starts immediately} */
    public @Nullable Instant startTime() {
        return startTime;
    }

    /** {@return whether {@link #replaceEnded} was chosen} */
    public boolean replacesEnded() {
        return replacesEnded;
    }
}
