package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.workflow.activation.Activation;
import dev.inlay.internal.workflow.activation.Command;
import dev.inlay.internal.workflow.activation.Input;
import dev.inlay.internal.workflow.activation.Input.Signal;
import dev.inlay.internal.workflow.activation.RecoveryReminder;
import dev.inlay.internal.workflow.activation.Request;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.SideEffect;
import dev.inlay.internal.workflow.core.Step;
import dev.inlay.internal.workflow.core.StopRules;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowException;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.internal.workflow.search.Indexer;
import dev.inlay.internal.workflow.search.PendingIndexUpdate;
import dev.inlay.protocol.internal.workflow.AttemptIds;
import dev.inlay.protocol.internal.workflow.StopReasons;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Executes the commands of one {@link Activation}, and gives it their outcomes as inputs. It takes no decisions. Thread-safe: each input is
 * a task of one {@link Serial}.
 */
final class WorkflowActor {

    /** The objects of an activation take about 2.4 KB more than those of another actor. State counts three times. */
    private static final int OWN_BYTES = 800;

    /** Below the drain timeout of actors. */
    private static final long FLUSH_TIMEOUT_SECONDS = 1;

    /** What all activations share. */
    record Parts(
            Activation.Settings settings,
            boolean compactsHistory,
            Worker worker,
            Workers workers,
            SideEffectExecutor executor,
            AttemptStops stops,
            Reminders reminders,
            StatusWatchers watchers,
            Indexer indexer,
            StuckWorkflows stuck,
            WorkflowObserver observer,
            TimeSource time) {}

    private final String id;
    private final Parts parts;
    private final TimeSource time;
    private final InstanceStore store;
    private final Activation activation;
    private final SideEffectRetries sideEffects;
    private final PendingIndexUpdate indexRow;
    private final Serial serial = new Serial(this::fail);
    private final Disposable.Swap stepWork = Disposables.swap();
    private final Disposable.Swap flushTimer = Disposables.swap();
    private final Map<Long, Consumer<Command.Reply>> senders = new HashMap<>();
    private long lastMessage;
    private volatile @Nullable WorkflowMetadata status;
    private volatile boolean wantsAllAttempts;

    WorkflowActor(ActorKey key, RuntimeActors actors, Parts parts) {
        this.id = key.id();
        this.parts = parts;
        this.time = parts.time();
        this.store = new InstanceStore(key, actors, parts.compactsHistory());
        this.activation = new Activation(id, store.state().activationId(), parts.settings());
        this.sideEffects = new SideEffectRetries(parts.executor(), parts.stuck(), this::receive, time);
        // Not queued: a commit that came between would have its row taken for written.
        this.indexRow = new PendingIndexUpdate(id, parts.indexer(), serial, () -> handle(Signal.INDEX_UPDATED));
    }

    /** Completes when the request has had its effect on the store, or needs none. */
    Mono<Void> receive(Request request) {
        return ask(request, sender -> sender.success());
    }

    Mono<StopReasons> checkStops(AttemptIds attempts) {
        Request.StopCheck check = new Request.StopCheck(attempts);
        return ask(
                check,
                sender -> sender.success(StopReasons.newBuilder()
                        .addAllReasons(check.reasonsIn(activation.instance()))
                        .build()));
    }

    private <T> Mono<T> ask(Request request, Consumer<MonoSink<T>> acknowledge) {
        return Mono.create(sender -> serial.execute(() -> {
            senders.put(
                    ++lastMessage,
                    reply -> Optional.ofNullable(reply.refusal())
                            .ifPresentOrElse(sender::error, () -> acknowledge.accept(sender)));
            handle(new Input.MailboxMessage(lastMessage, request));
        }));
    }

    /** As of the last commit; null if it is not known, or if the workflow does not exist. */
    @Nullable WorkflowMetadata status() {
        return status;
    }

    /** False if that is not known. */
    boolean wantsAllAttempts() {
        return wantsAllAttempts;
    }

    void submit(Input input) {
        serial.execute(() -> handle(input));
    }

    private void handle(Input input) {
        Throwable failure = null;
        for (Command command : activation.on(input, time.now())) {
            try {
                execute(command, activation.instance());
            } catch (RuntimeException | Error e) {
                // The other commands may be replies, which nothing would repeat.
                failure = e;
            }
        }
        if (failure != null) {
            fail(failure);
        }
    }

    private void execute(Command command, StoredInstance instance) {
        switch (command) {
            case Command.Action action -> perform(action, instance);
            case Command.Reply reply ->
                Optional.ofNullable(senders.remove(reply.message())).ifPresent(sender -> sender.accept(reply));
            case Command.Load _ -> await(store.load().map(loaded -> new Input.Loaded(loaded, indexRow.isIndexed())));
            case Command.Write write ->
                await(store.write(instance, write.commit()), () -> {
                    if (!write.isCopy()) {
                        serial.execute(() -> parts.observer().committed(instance, write.commit()));
                    }
                    submit(Signal.STORE_SUCCEEDED);
                });
            case Command.Fence fence -> awaitStore(store.checkFence(fence.stopsCreation()));
            case Command.Verify verify ->
                awaitStore(Mono.justOrEmpty(verify.lostTimer())
                        .flatMap(timer -> parts.reminders().restoreTimer(timer.run(), timer.event()))
                        .then(store.checkCurrent()));
            case Command.Purge purge -> awaitStore(purge(purge, instance));
            case Command.CreateReminder create -> {
                Duration delay = Duration.between(time.now(), create.due());
                // A workflow with pending work must not look idle until its reminder is due.
                store.state()
                        .expectCallAt(time.nanoTime()
                                + delay.minus(RecoveryReminder.DELAY).toNanos());
                await(parts.reminders().create(id, create.name(), create.due()), () -> submit(Signal.REMINDER_CREATED));
            }
            case Command.DeleteReminder delete -> deleteReminder(delete.name()).subscribe();
            case Command.CountCrash(Step step, WorkflowTask task) ->
                await(step, parts.workers().beforeRepeating(task).thenReturn(new Input.CrashCounted(step)));
            case Command.RunCode(Step step, WorkflowTask task) ->
                await(step, parts.worker().run(task).map(reply -> new Input.CodeReplied(step, reply)));
            case Command.Dispatch(Step step, List<SideEffect> effects) ->
                await(step, sideEffects.dispatch(effects).map(all -> new Input.Dispatched(step, all)));
            case Command.Perform perform ->
                sideEffects.perform(perform, () -> submit(new Input.SideEffectEnded(perform)));
            case Command.Withdraw withdraw -> sideEffects.withdraw(withdraw);
            case Command.MeasureStep measure -> parts.observer().stepEnded(measure.step());
            case Command.ReportStuck report -> parts.stuck().report(id, report.cause());
            case Command.ClearStuck clear -> parts.stuck().clear(id, clear.reason());
        }
    }

    private void perform(Command.Action action, StoredInstance instance) {
        switch (action) {
            case INSERT_INDEX_ROW -> indexRow.add(instance, true);
            case UPDATE_INDEX_ROW -> indexRow.add(instance, false);
            case REPAIR_INDEX_ROW -> indexRow.repair();
            case START_FLUSH_TIMER ->
                flushTimer.update(time.detachedScheduler()
                        .schedule(() -> submit(Signal.FLUSH_TIMER_FIRED), FLUSH_TIMEOUT_SECONDS, TimeUnit.SECONDS));
            case CANCEL_FLUSH_TIMER -> flushTimer.update(null);
            case CANCEL_STEP -> stepWork.update(null);
            case PUBLISH_STATUS -> {
                wantsAllAttempts = !StopRules.mayStop(instance);
                store.state().holds(instance.bytes() == 0 ? 0 : instance.bytes() + OWN_BYTES);
                if (instance.exists()) {
                    WorkflowMetadata current = instance.metadata();
                    status = current;
                    parts.watchers().publish(current);
                }
            }
            case STOP_UNWANTED_ATTEMPTS -> parts.stops().apply(instance);
            case CLOSE_IF_UNUSED -> store.state().endIfUnused(() -> submit(Signal.CALLS_ENDED));
            case CLOSE -> {
                status = null;
                wantsAllAttempts = false;
                flushTimer.dispose();
                stepWork.dispose();
                indexRow.withdraw();
                store.state().end();
            }
        }
    }

    private void awaitStore(Mono<Void> call) {
        await(call, () -> submit(Signal.STORE_SUCCEEDED));
    }

    private Mono<Void> purge(Command.Purge purge, StoredInstance instance) {
        WorkflowGeneration run = Objects.requireNonNull(instance.run());
        // A reminder that is left fires without an effect.
        Mono<Void> cleanUp = parts.reminders()
                .deleteAll(run, instance.history().openTasks().toList(), !purge.isByRetention())
                .onErrorComplete();
        return store.purge(instance).then(cleanUp).then(indexRow.remove()).then(deleteReminder(purge.reminder()));
    }

    private Mono<Void> deleteReminder(@Nullable String name) {
        return Mono.justOrEmpty(name)
                .flatMap(own -> parts.reminders().delete(id, own))
                .onErrorComplete();
    }

    private void await(Mono<Input> outcome) {
        outcome.subscribe(this::submit, this::submitFailure);
    }

    private void await(Mono<Void> call, Runnable onSuccess) {
        call.subscribe(null, this::submitFailure, onSuccess);
    }

    private void await(Step step, Mono<Input> outcome) {
        stepWork.replace(outcome.subscribe(this::submit, error -> submit(new Input.StepFailed(step, asStuck(error)))));
    }

    private void submitFailure(Throwable error) {
        serial.execute(() -> fail(error));
    }

    private static StuckException asStuck(Throwable error) {
        return error instanceof StuckException known
                ? known
                : new StuckException(StuckReason.NO_WORKER, ErrorMessages.of(error));
    }

    private void fail(Throwable error) {
        parts.stuck().failed(id, error);
        boolean isRefusal = error instanceof WorkflowException;
        handle(new Input.Failed(isRefusal ? error : Refusal.RETRY.exception(ErrorMessages.of(error) + ": ", error)));
    }
}
