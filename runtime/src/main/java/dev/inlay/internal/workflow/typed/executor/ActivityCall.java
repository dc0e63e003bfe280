package dev.inlay.internal.workflow.typed.executor;

import com.google.protobuf.StringValue;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.ReservedSteps;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.client.QueueActivities;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.internal.workflow.typed.history.FailureAnswers;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RetryState;
import dev.inlay.protocol.internal.workflow.ScheduleTaskAction;
import dev.inlay.protocol.internal.workflow.TaskCompletedEvent;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.TimerOriginActivityRetry;
import dev.inlay.protocol.internal.workflow.TimerOriginCreateTimer;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.TaskCancellation;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one call of an activity, with the timers between them. They are appended to the history as in Dapr's SDKs, until {@link Retries}
 * lets each overwrite the one before. A replay follows the history instead of the settings, so those can be changed. Only for the code of the workflow.
 */
final class ActivityCall implements OpenCall.Work {

    /** The name of the timer that limits an attempt in another application. In this one, the worker does. */
    private static final String TIMEOUT = ReservedSteps.ACTIVITY_TIMEOUT;

    /** For a compensation after its regular attempts, and for attempts that make the history grow. */
    private static final Backoff OF_STALLED = new Backoff(Duration.ofMinutes(1), Duration.ofHours(1), 2);

    /** After so many bytes of attempts, overwritten ones included, and so many attempts, the activity counts as stalled. */
    private static final int MAX_QUICK_BYTES = 256 << 10;

    private static final int MIN_QUICK_ATTEMPTS = 10;

    /** The size of an attempt's events without their payloads. */
    private static final int ATTEMPT_BYTES = 400;

    /** Of the failure in a timer that overwrites its attempt, so that it needs little more space than that. */
    private static final int MAX_KEPT_MESSAGE = 120;

    private static final int NONE = -1;

    /**
     * What is called.
     *
     * @param appId empty for this application
     * @param stamp of the input; empty for none
     * @param options what differs from the settings of the method, which the worker does not know
     */
    record Request(
            ActivityMethod activity,
            String appId,
            String input,
            String stamp,
            boolean isCompensation,
            ActivityOptions options) {}

    private final Request request;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final Retries retries;
    private final FailureAnswers failures;
    private final Outcome outcome = new Outcome();
    private String executionId = "";
    private long jitterSeed;
    private int firstTaskId;
    private int taskId;

    /** The id of the latest task that was appended. */
    private int place;

    /** Of the latest attempt, as the history has it. */
    private String stamp = "";

    private int attempts;
    private int stalledAttempts;
    private long bytes;
    private int timeoutTimer = NONE;
    private int backoffTimer = NONE;
    private boolean isAbandoned;
    private TaskFailureDetails lastFailure = TaskFailureDetails.getDefaultInstance();

    ActivityCall(Request request, Journal journal, Dispatcher dispatcher, Retries retries, FailureAnswers failures) {
        this.request = request;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.retries = retries;
        this.failures = failures;
    }

    void begin(WorkflowGeneration run) {
        firstTaskId = journal.nextId();
        jitterSeed = run.instanceId().hashCode();
        executionId = journal.isDecided()
                ? Events.callOf(journal.nextRecorded())
                : run.executionId() + ":" + journal.nextId();
        attempt();
    }

    /** Goes on from a retry that has overwritten earlier tasks, if the history has one next. */
    private boolean skipsToLatestRetry() {
        if (!journal.isDecided() || !journal.nextRecorded().hasInlayRetry()) {
            return false;
        }
        HistoryEvent task =
                journal.takeRetry(journal.nameOfActivity(request.activity().storedName()));
        RetryState state = task.getInlayRetry();
        taskId = task.getEventId();
        place = state.getPlace();
        stamp = task.getTaskScheduled().getInlayStamp();
        attempts = state.getAttempts();
        stalledAttempts = state.getStalledAttempts();
        backoffTimer = task.hasTimerCreated() && !journal.isWithdrawn(taskId) ? taskId : NONE;
        if (isInBackoff()) {
            lastFailure = Events.failure(state.getErrorType(), state.getErrorMessage());
        }
        if (stalledAttempts > 0) {
            retries.stalled.add(this);
        }
        retries.replayOverwriting();
        dispatcher.expect(taskId, task.hasTimerCreated() ? fired -> attempt() : this::ended);
        return true;
    }

    /** An attempt in another application that has a timeout is two tasks. */
    private boolean canOverwrite() {
        return retries.canOverwrite() && timeoutTimer == NONE && remoteTimeout() == null;
    }

    private @Nullable Duration remoteTimeout() {
        return request.appId().isEmpty() ? null : request.activity().timeout();
    }

    /** Decides where the next task is stored. Returns whether it overwrites the previous one. */
    private boolean follow(int previous, WorkflowAction.Builder action) {
        // A replay reads the queue from the first attempt to enter it.
        boolean isNeeded = attempts == 1 && request.activity().name().equals(QueueActivities.ENTER.name());
        if (!isNeeded && canOverwrite() && retries.overwrites(previous)) {
            action.getInlayRetryBuilder()
                    .setPlace(place)
                    .setReplacedTask(previous)
                    .setAttempts(attempts)
                    .setStalledAttempts(stalledAttempts);
        } else {
            place = journal.nextId();
        }
        return action.hasInlayRetry();
    }

    private void attempt() {
        timeoutTimer = NONE;
        if (skipsToLatestRetry()) {
            return;
        }
        stamp = journal.isDecided() ? journal.nextRecorded().getTaskScheduled().getInlayStamp() : request.stamp();
        WorkflowAction.Builder action = WorkflowAction.newBuilder();
        ScheduleTaskAction.Builder task = action.getScheduleTaskBuilder()
                .setName(journal.nameOfActivity(request.activity().storedName()))
                .setTaskExecutionId(executionId)
                .setInlayStamp(stamp)
                .setInlayRetries(attempts++);
        if (!request.input().isEmpty()) {
            task.setInput(StringValue.of(request.input()));
        }
        if (!request.appId().isEmpty()) {
            action.getRouterBuilder().setTargetAppID(request.appId());
        }
        if (request.options().timeout() != null) {
            task.getInlayTimeoutsBuilder()
                    .setTimeoutMillis(request.options().timeout().toMillis());
        }
        if (request.options().heartbeatTimeout() != null) {
            task.getInlayTimeoutsBuilder()
                    .setHeartbeatMillis(request.options().heartbeatTimeout().toMillis());
        }
        follow(backoffTimer, action);
        backoffTimer = NONE;
        taskId = dispatcher.begin(action, this::ended);
        Duration timeout = remoteTimeout();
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
            TaskCompletedEvent completed = result.getTaskCompleted();
            outcome.complete(
                    completed.getResult().getValue(),
                    completed.getInlayStamp().isEmpty() ? stamp : completed.getInlayStamp());
        }
    }

    private void failed(TaskFailureDetails failure) {
        lastFailure = failure;
        ActivityMethod activity = request.activity();
        boolean isRegular = attempts < activity.attempts()
                && !failure.getIsNonRetriable()
                && activity.isRetriedAfter(failure.getErrorType());
        HistoryEvent recorded = journal.nextRecorded();
        boolean isRetried = journal.isDecided()
                ? (recorded.getTimerCreated().hasActivityRetry() || recorded.hasInlayRetry())
                        && Events.callOf(recorded).equals(executionId)
                : request.isCompensation() || (isRegular && !isAbandoned);
        if (!isRetried) {
            giveUp();
        } else if (!skipsToLatestRetry()) {
            backOff(isRegular);
        }
    }

    private void backOff(boolean isRegular) {
        long added = (long) ATTEMPT_BYTES + request.input().length() + lastFailure.getSerializedSize();
        bytes = canOverwrite() ? attempts * added : bytes + added;
        retries.add(added);
        boolean isPolling = canOverwrite() && lastFailure.getInlayRetryAfterMillis() > 0;
        boolean isQuick = isRegular && (isPolling || attempts < MIN_QUICK_ATTEMPTS || bytes <= MAX_QUICK_BYTES);
        stalledAttempts = isQuick ? 0 : stalledAttempts + 1;
        if (!isQuick) {
            retries.stalled.add(this);
        }
        WorkflowAction.Builder action = dispatcher.timer(
                delay(isRegular),
                CreateTimerAction.newBuilder()
                        .setActivityRetry(TimerOriginActivityRetry.newBuilder().setTaskExecutionId(executionId)));
        if (follow(taskId, action)) {
            lastFailure = Events.failure(
                    lastFailure.getErrorType(), Failures.cut(lastFailure.getErrorMessage(), MAX_KEPT_MESSAGE));
            action.getInlayRetryBuilder()
                    .setActivity(request.activity().name())
                    .setErrorType(lastFailure.getErrorType())
                    .setErrorMessage(lastFailure.getErrorMessage());
        }
        backoffTimer = dispatcher.begin(action, fired -> attempt());
    }

    private Duration delay(boolean isRegular) {
        Duration chosen = Duration.ofMillis(lastFailure.getInlayRetryAfterMillis());
        long nanos = isRegular && chosen.isZero()
                ? request.activity().backoff().after(attempts).toNanos()
                : 0;
        if (stalledAttempts > 0 && !(isRegular && canOverwrite())) {
            nanos = Math.max(nanos, OF_STALLED.after(stalledAttempts).toNanos());
        }
        // Differs between workflows, but not between two runs of a test.
        Duration own = Duration.ofNanos(
                nanos - new SplittableRandom(31 * jitterSeed + journal.nextId()).nextLong(nanos / 5 + 1));
        return own.compareTo(chosen) > 0 ? own : chosen;
    }

    private void giveUp() {
        outcome.fail(() -> {
            failures.receive(firstTaskId, lastFailure, request.appId().isEmpty());
            return new ActivityFailure(
                    request.activity().name(), lastFailure.getErrorType(), lastFailure.getErrorMessage());
        });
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

    boolean hasStoppableAttempt() {
        return !isInBackoff() && !request.isCompensation() && request.appId().isEmpty();
    }

    /** Null until the quick attempts are over. A stall that came and went with each overwritten attempt would make the history grow. */
    @Nullable String stall() {
        return (isInBackoff() || taskId != place) && stalledAttempts > 0
                ? (request.isCompensation() ? "the compensation '" : "the activity '")
                        + request.activity().name() + "' has failed " + (isInBackoff() ? attempts : attempts - 1)
                        + " times, and is still retried: " + lastFailure.getErrorMessage()
                        + " (cure: remove the cause, or terminate the workflow)"
                : null;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
