package dev.inlay.spring.internal.test;

import dev.inlay.internal.job.run.TaskRecorder.Recorded;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt.Outcome;
import dev.inlay.spring.test.EnqueuedTask;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One call of {@code enqueue}, and its state. Guarded by its {@link TaskLog}. */
public final class TaskEntry {

    private static final int MAX_SHOWN_CHARACTERS = 300;

    enum State {
        REFUSED("enqueue has failed"),
        UNCOMMITTED("its transaction has not committed"),
        ROLLED_BACK("its transaction was rolled back"),
        STORING(""),
        DROPPED("another task had its key"),
        REPLACED("a later task with its key has replaced it"),
        STORED("");

        private final String reason;

        State(String reason) {
            this.reason = reason;
        }
    }

    final String name;
    public final Recorded call;
    final TaskOptions options;
    final Instant time;

    /** Until the client has accepted the task. */
    State state = State.REFUSED;

    Outcome outcome = Outcome.ENQUEUED;

    /** Whether the transaction of the task belongs to the current thread, and may still commit. Null unless Spring binds it to a thread. */
    @Nullable BooleanSupplier isInOwnTransaction;

    /** Its transaction has committed, so the scheduler is about to get the task. */
    boolean isCommitted;

    TaskEntry(String name, Recorded call, TaskOptions options, Instant time) {
        this.name = name;
        this.call = call;
        this.options = options;
        this.time = time;
    }

    /**
     * A test sees the tasks of its own transaction, as it sees the rows. A committed task counts also if the scheduler is slow to get it, or
     * {@code assertNotEnqueued} would pass.
     */
    public boolean isEnqueued() {
        return state == State.STORED
                || isOnItsWay()
                || (state == State.UNCOMMITTED && isInOwnTransaction != null && isInOwnTransaction.getAsBoolean());
    }

    boolean isOnItsWay() {
        return state == State.STORING || (state == State.UNCOMMITTED && isCommitted);
    }

    /** Arguments are equal if their JSON is, or if the objects are, such as sets in another order. */
    public boolean isCallOf(Recorded other) {
        return call.method().name().equals(other.method().name())
                && (Arrays.equals(call.arguments(), other.arguments())
                        || Arrays.deepEquals(argumentsOf(call), argumentsOf(other)));
    }

    /** The due time must be the same, and each other option that is expected. */
    public boolean has(TaskOptions expected) {
        return options.dueTime(time).equals(expected.dueTime(time))
                && isAsExpected(options.key(), expected.key())
                && isAsExpected(options.label(), expected.label())
                && isAsExpected(options.concurrencyKey(), expected.concurrencyKey())
                && isAsExpected(options.choiceForDuplicate(), expected.choiceForDuplicate());
    }

    private static boolean isAsExpected(@Nullable Object actual, @Nullable Object expected) {
        return expected == null || expected.equals(actual);
    }

    private @Nullable Object[] argumentsOf(Recorded recorded) {
        return recorded.method().arguments().apply(name, recorded.arguments());
    }

    public EnqueuedTask toTask() {
        return new EnqueuedTask(
                name,
                call.method().name(),
                Collections.unmodifiableList(Arrays.asList(argumentsOf(call))),
                options.dueTime(time),
                options,
                outcome);
    }

    public static String describe(Recorded call) {
        String list = new String(call.arguments(), StandardCharsets.UTF_8);
        String arguments = list.substring(1, list.length() - 1);
        return call.method().name() + "("
                + (arguments.length() > MAX_SHOWN_CHARACTERS
                        ? arguments.substring(0, MAX_SHOWN_CHARACTERS) + "..."
                        : arguments)
                + ")";
    }

    @Override
    public String toString() {
        return describe(call) + " with " + options + ", due at " + options.dueTime(time)
                + (isEnqueued() ? "" : " (does not count, because " + state.reason + ")");
    }
}
