package dev.inlay.workflow.internal.typed;

import com.google.protobuf.StringValue;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.ScheduleTaskAction;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.TimerCreatedEvent;
import dev.inlay.protocol.internal.workflow.TimerOriginActivityRetry;
import dev.inlay.protocol.internal.workflow.TimerOriginCreateTimer;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.TaskCancellation;
import dev.inlay.workflow.internal.core.Events;
import dev.inlay.workflow.internal.core.Run;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one call of an activity, with the timers between them, as Dapr's SDKs store them. A replay follows the history instead of the
 * settings, so those can be changed. Only for the code of the workflow.
 */
final class ActivityCall implements OpenCall.Work {

    /** The name of the timer that limits an attempt in another application. In this one, the worker does. */
    private static final String TIMEOUT = "activity timeout";

    /** An activity that keeps failing is retried this rarely in the end, so that the history lasts for weeks. */
    private static final Backoff OF_STALLED = new Backoff(Duration.ofMinutes(1), Duration.ofHours(1), 2);

    /** Each attempt adds its input, its failure and a timer to the history. After these two, the activity counts as stalled. */
    private static final int MAX_QUICK_BYTES = 256 << 10;

    private static final int MIN_QUICK_ATTEMPTS = 10;

    /** The size of an attempt's events without their payloads. */
    private static final int ATTEMPT_BYTES = 400;

    private static final int NONE = -1;

    /**
     * What is called.
     *
     * @param appId empty for this application
     */
    record Request(ActivityMethod activity, String appId, String input, boolean isCompensation) {}

    private final Request request;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final Consumer<ActivityCall> onStall;
    private final Outcome outcome = new Outcome();
    private String executionId = "";
    private long jitterSeed;
    private int taskId;
    private int attempts;
    private int stalledAttempts;
    private long bytes;
    private int timeoutTimer = NONE;
    private int backoffTimer = NONE;
    private boolean isAbandoned;
    private TaskFailureDetails lastFailure = TaskFailureDetails.getDefaultInstance();

    ActivityCall(Request request, Journal journal, Dispatcher dispatcher, Consumer<ActivityCall> onStall) {
        this.request = request;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.onStall = onStall;
    }

    void begin(Run run) {
        jitterSeed = run.instanceId().hashCode();
        executionId = journal.isDecided()
                ? journal.nextRecorded().getTaskScheduled().getTaskExecutionId()
                : run.executionId() + ":" + journal.nextId();
        attempt();
    }

    private void attempt() {
        backoffTimer = NONE;
        WorkflowAction.Builder action = WorkflowAction.newBuilder();
        ScheduleTaskAction.Builder task = action.getScheduleTaskBuilder()
                .setName(request.activity().name())
                .setTaskExecutionId(executionId)
                .setInlayRetries(attempts++);
        if (!request.input().isEmpty()) {
            task.setInput(StringValue.of(request.input()));
        }
        if (!request.appId().isEmpty()) {
            action.getRouterBuilder().setTargetAppID(request.appId());
        }
        taskId = dispatcher.begin(action, this::ended);
        Duration timeout = request.appId().isEmpty() ? null : request.activity().timeout();
        if (journal.isDecided()
                ? journal.nextRecorded().getTimerCreated().getName().equals(TIMEOUT)
                : timeout != null) {
            CreateTimerAction.Builder timer = CreateTimerAction.newBuilder()
                    .setName(TIMEOUT)
                    .setCreateTimer(TimerOriginCreateTimer.getDefaultInstance());
            timeoutTimer = dispatcher.beginTimer(Objects.requireNonNullElse(timeout, Duration.ZERO), timer, () -> {
                dispatcher.forget(taskId);
                failed(Events.failure(TimeoutException.class.getName(), "it has not ended within its timeout"));
            });
        }
    }

    private void ended(HistoryEvent result) {
        dispatcher.cancelTimer(timeoutTimer);
        if (result.hasTaskFailed()) {
            failed(result.getTaskFailed().getFailureDetails());
        } else {
            outcome.complete(result.getTaskCompleted().getResult().getValue());
        }
    }

    private void failed(TaskFailureDetails failure) {
        lastFailure = failure;
        ActivityMethod activity = request.activity();
        boolean isRegular = attempts < activity.attempts()
                && !failure.getIsNonRetriable()
                && activity.isRetriedAfter(failure.getErrorType());
        TimerCreatedEvent recorded = journal.nextRecorded().getTimerCreated();
        boolean isRetried = journal.isDecided()
                ? recorded.hasActivityRetry()
                        && recorded.getActivityRetry().getTaskExecutionId().equals(executionId)
                : request.isCompensation() || (isRegular && !isAbandoned);
        if (!isRetried) {
            giveUp();
            return;
        }
        bytes += ATTEMPT_BYTES + request.input().length() + failure.getSerializedSize();
        boolean isQuick = isRegular && (attempts < MIN_QUICK_ATTEMPTS || bytes <= MAX_QUICK_BYTES);
        stalledAttempts = isQuick ? 0 : stalledAttempts + 1;
        long nanos = isRegular ? activity.backoff().after(attempts).toNanos() : 0;
        if (!isQuick) {
            nanos = Math.max(nanos, OF_STALLED.after(stalledAttempts).toNanos());
            onStall.accept(this);
        }
        CreateTimerAction.Builder timer = CreateTimerAction.newBuilder()
                .setActivityRetry(TimerOriginActivityRetry.newBuilder().setTaskExecutionId(executionId));
        // Differs between workflows, but not between two runs of a test.
        long jitter = new SplittableRandom(31 * jitterSeed + journal.nextId()).nextLong(nanos / 5 + 1);
        backoffTimer = dispatcher.beginTimer(Duration.ofNanos(nanos - jitter), timer, this::attempt);
    }

    private void giveUp() {
        outcome.fail(() -> new ActivityFailure(
                request.activity().name(), lastFailure.getErrorType(), lastFailure.getErrorMessage()));
    }

    /** No further attempt begins, unless this is a compensation. */
    @Override
    public void abandon() {
        isAbandoned = true;
        if (isInBackoff() && !request.isCompensation()) {
            dispatcher.cancelTimer(backoffTimer);
            giveUp();
        }
    }

    @Override
    public void skip() {
        dispatcher.cancelTimer(timeoutTimer);
        lastFailure = Events.failure(TaskCancellation.class.getName(), OpenCall.SKIPPED);
        giveUp();
    }

    @Override
    public int taskId() {
        return taskId;
    }

    boolean isInBackoff() {
        return backoffTimer != NONE;
    }

    /** Null unless the activity waits after the last of its quick attempts. */
    @Nullable String stall() {
        return isInBackoff() && stalledAttempts > 0
                ? (request.isCompensation() ? "the compensation '" : "the activity '")
                        + request.activity().name() + "' has failed " + attempts
                        + " times, and is retried at longer intervals, up to an hour: " + lastFailure.getErrorMessage()
                        + " (cure: remove the cause, or terminate the workflow)"
                : null;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
