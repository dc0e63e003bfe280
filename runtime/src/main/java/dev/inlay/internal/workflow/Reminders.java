package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.workflow.activation.CommitOrder;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.protocol.internal.workflow.ActivityInvocation;
import dev.inlay.protocol.internal.workflow.DurableTimer;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The reminders of workflows. Each fires once, and is retried until it succeeds. Thread-safe. */
final class Reminders {

    /** The beginnings of Dapr's names. */
    static final String TIMER = "timer-";

    static final String RESULT = "activity-result";

    private static final String RUN_ACTIVITY = "run-activity";
    private static final String RETENTION = "retention";
    private static final FailurePolicy FOR_EVER = new FailurePolicy.Constant(Duration.ofSeconds(1), null);

    private final JobScheduler scheduler;
    private final ActorTypes types;
    private final CommitOrder order;
    private final TimeSource time;

    Reminders(JobScheduler scheduler, ActorTypes types, CommitOrder order, TimeSource time) {
        this.scheduler = scheduler;
        this.types = types;
        this.order = order;
        this.time = time;
    }

    /** Whether other instances can get the reminders. */
    boolean areShared() {
        return scheduler.isShared();
    }

    /** Only a scheduler service passes a reminder to the application that has its actor type. */
    boolean reachOtherApplications() {
        return !scheduler.addresses().isEmpty();
    }

    Mono<Void> create(String instanceId, String name, Instant due) {
        return create(types.workflow(instanceId), name, due);
    }

    Mono<Void> create(ActorKey actor, String name, Instant due) {
        return scheduler.schedule(job(key(actor, name), due, JobData.NONE), true);
    }

    Mono<Void> delete(String instanceId, String name) {
        return scheduler.delete(key(types.workflow(instanceId), name));
    }

    Mono<Void> createStartTimer(WorkflowGeneration run) {
        return create(
                run.instanceId(),
                run.startReminder(),
                Events.instant(run.start().getScheduledStartTimestamp()));
    }

    Mono<Void> createTimer(WorkflowGeneration run, HistoryEvent timer) {
        return createTimer(timerKey(run, timer), run, timer);
    }

    /** Under the name that only this run uses, so that no late write replaces the reminder again. */
    Mono<Void> restoreTimer(WorkflowGeneration run, HistoryEvent timer) {
        return createTimer(timerKey(run, timer, true), run, timer);
    }

    private Mono<Void> createTimer(JobKey key, WorkflowGeneration run, HistoryEvent timer) {
        HistoryEvent fired = Events.fired(timer, Events.instant(timer.getTimestamp()));
        JobData data = Protocol.data(DurableTimer.newBuilder()
                .setTimerEvent(fired)
                .setGeneration(run.generation())
                .build());
        return scheduler.schedule(
                job(key, Events.instant(timer.getTimerCreated().getFireAt()), data), true);
    }

    Mono<Void> deleteTimer(WorkflowGeneration run, HistoryEvent timer) {
        return scheduler.delete(timerKey(run, timer));
    }

    private JobKey timerKey(WorkflowGeneration run, HistoryEvent timer) {
        return timerKey(run, timer, order.dispatchesOnlyCommittedTasks());
    }

    /** With a name of its own for each run, a late deletion cannot hit the timer of the next run. */
    private JobKey timerKey(WorkflowGeneration run, HistoryEvent timer, boolean isDistinct) {
        return key(
                types.workflow(run.instanceId()), TIMER + timer.getEventId() + (isDistinct ? "-" + run.shortId() : ""));
    }

    Mono<Void> createActivity(WorkflowGeneration run, HistoryEvent task) {
        return createActivity(types.activity(run, task), task);
    }

    /** Leaves the reminder of the same activity as it is: replacing one that is running would run the activity again. */
    Mono<Void> createActivity(ActorKey actor, HistoryEvent task) {
        JobKey key = key(actor, RUN_ACTIVITY);
        JobSpec job = job(
                key,
                time.now(),
                Protocol.data(
                        ActivityInvocation.newBuilder().setHistoryEvent(task).build()));
        return scheduler
                .schedule(job, false)
                .onErrorResume(
                        error -> error instanceof JobSchedulerException rejected
                                && rejected.reason() == JobSchedulerException.Reason.EXISTS,
                        exists -> scheduler
                                .get(key)
                                .filter(other -> !Events.isSameActivity(
                                        taskOf(other.data().value()), task))
                                .flatMap(ofEarlierRun -> scheduler.schedule(job, true)));
    }

    /** Dapr sends and stores the event of an activity with or without an envelope. */
    static HistoryEvent taskOf(byte[] bytes) {
        // The first field is a number in the event, and a message in the envelope.
        ActivityInvocation envelope =
                bytes.length > 0 && bytes[0] == 0x0a ? Protocol.parse(ActivityInvocation.parser(), bytes) : null;
        return envelope == null ? Protocol.parse(HistoryEvent.parser(), bytes) : envelope.getHistoryEvent();
    }

    Mono<Boolean> hasActivity(WorkflowGeneration run, HistoryEvent task) {
        return scheduler
                .get(key(types.activity(run, task), RUN_ACTIVITY))
                .filter(job -> Events.isSameActivity(taskOf(job.data().value()), task))
                .hasElement();
    }

    /** Delivers the result of an activity to a workflow of any application. */
    Mono<Void> createResult(ActorKey workflow, HistoryEvent result) {
        return Mono.defer(() -> scheduler.schedule(
                job(key(workflow, RESULT + "-" + RandomIds.uuid()), time.now(), Protocol.data(result)), true));
    }

    Mono<Void> schedulePurge(String instanceId, Instant due) {
        return scheduler.schedule(job(retentionKey(instanceId), due, JobData.NONE), true);
    }

    /** Deletes what a workflow that is purged has left in this application. */
    Mono<Void> deleteAll(WorkflowGeneration run, List<HistoryEvent> openTasks, boolean withRetention) {
        Flux<JobKey> ofTasks = Flux.fromIterable(openTasks)
                .filter(task -> task.hasTimerCreated()
                        || (task.hasTaskScheduled()
                                && types.isOwn(task.getRouter().getTargetAppID())))
                .map(task ->
                        task.hasTimerCreated() ? timerKey(run, task) : key(types.activity(run, task), RUN_ACTIVITY));
        Flux<JobKey> others = Flux.concat(
                Mono.justOrEmpty(withRetention ? retentionKey(run.instanceId()) : null),
                Mono.justOrEmpty(
                        run.start().hasScheduledStartTimestamp()
                                ? key(types.workflow(run.instanceId()), run.startReminder())
                                : null));
        return ofTasks.concatWith(others).flatMap(scheduler::delete, 16).then();
    }

    private JobKey retentionKey(String instanceId) {
        return key(new ActorKey(types.retention(), instanceId), RETENTION);
    }

    private static JobKey key(ActorKey actor, String name) {
        return new JobKey(JobTarget.actor(actor.type(), actor.id()), name);
    }

    private static JobSpec job(JobKey key, Instant due, JobData data) {
        return new JobSpec(key, null, due.toString(), null, null, data, FOR_EVER);
    }
}
