package dev.inlay.internal.workflow;

import com.google.protobuf.StringValue;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.FencedState;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.time.Handoff;
import dev.inlay.internal.workflow.core.QueueChange;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.MethodCall;
import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.QueueState;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One activation of a queue. It keeps the state in memory, and commits the calls that arrive during a write together, as one {@link QueueChange}
 * in one fenced write. Only then are callers answered and workflows told. After a failure the activation ends.
 *
 * <p>While anybody waits, a reminder checks the holders: it takes the permits of those that have ended, and admits again those that were not told.
 * Thread-safe.
 */
final class QueueActor {

    private static final String STATE = "queue";
    private static final int MAX_CALLS = 8;
    private static final int MAX_RECENT_TICKETS = 2_000;

    /** The memory of a call that waits, with the longest id. */
    private static final int CALL_BYTES = 2 << 10;

    /** What all activations share. */
    record Parts(Reminders reminders, Queues queues, Workflows workflows, TimeSource time) {}

    private record Call(Function<QueueChange, Mono<Void>> action, AtomicReference<QueueChange> committed) {}

    private final ActorKey key;
    private final FencedState store;
    private final Parts parts;
    private final TimeSource time;
    private final Batcher<Call> calls;

    /** Whether there is a timer for the next admission. If it is lost, the check admits. */
    private final AtomicBoolean isAdvancing = new AtomicBoolean();

    /** The ids of the tickets that have entered or left lately. A late reservation for one would keep its place until a check. Only for batches. */
    private final Set<String> recentTickets = new LinkedHashSet<>();

    private volatile @Nullable QueueState stored;
    private volatile boolean hasEnded;

    QueueActor(ActorKey key, FencedState store, Parts parts) {
        this.key = key;
        this.store = store;
        this.parts = parts;
        this.time = parts.time();
        this.calls = Batcher.<Call>builder("a queue of workflows", call -> CALL_BYTES, this::commit)
                .batchCount(QueueChange.MAX_CALLS)
                .resultsOn(time.detachedScheduler())
                .build();
    }

    /** Returns whether the workflow has a permit. */
    Mono<Boolean> enter(QueueRequest request) {
        return change(queue -> {
                    remember(request.getTicket());
                    queue.enter(request);
                })
                .map(queue -> queue.holds(request.getTicket()));
    }

    Mono<Void> leave(QueueRequest request) {
        return change(queue -> {
                    remember(request.getTicket());
                    queue.leave(request);
                })
                .then();
    }

    /** Returns for each place whether it has a permit. No place is reserved after one that is refused. */
    Mono<List<Boolean>> reserve(List<QueueRequest> places) {
        AtomicBoolean isFull = new AtomicBoolean();
        return Flux.fromIterable(places)
                .flatMapSequential(place -> change(queue -> {
                            if (!isFull.get()
                                    && !recentTickets.contains(place.getTicket().getId())) {
                                isFull.set(!queue.reserve(place));
                            }
                        })
                        .map(queue -> queue.hasPermitFor(place)))
                .collectList()
                .filter(permits -> !isFull.get())
                .switchIfEmpty(
                        Mono.error(() -> Refusal.RETRY.exception("too many workflows are entering the queue: ", null)));
    }

    Mono<Void> cancelReservation(QueueRequest request) {
        return change(queue -> queue.cancelReservation(request.getTicket(), request.getSender()))
                .then();
    }

    Mono<Void> advance() {
        return change(queue -> {}).then();
    }

    Mono<Void> check(String reminder) {
        return submit(queue -> queue.check().equals(reminder) ? checkTickets(queue) : Mono.empty())
                .then();
    }

    void deactivate() {
        hasEnded = true;
    }

    private void remember(Ticket ticket) {
        if (recentTickets.add(ticket.getId()) && recentTickets.size() > MAX_RECENT_TICKETS) {
            recentTickets.remove(recentTickets.iterator().next());
        }
    }

    private Mono<Void> checkTickets(QueueChange queue) {
        return Flux.fromIterable(queue.beginCheck())
                .flatMap(
                        ticket -> parts.workflows()
                                .read(ticket.getInstanceId())
                                .map(instance -> Map.entry(ticket, instance)),
                        MAX_CALLS)
                .concatMap(found -> {
                    Ticket ticket = found.getKey();
                    queue.checked(ticket, found.getValue(), Queues.admission(key.id(), ticket.getId()));
                    return queue.hasPriorityToPassOn() ? passOnPriority(queue, ticket, found.getValue()) : Mono.empty();
                })
                .then();
    }

    /** The next check repeats what fails. */
    private Mono<Void> passOnPriority(QueueChange queue, Ticket ticket, StoredInstance workflow) {
        WorkflowGeneration run = workflow.run();
        QueueRoute route = run == null ? null : parts.queues().routeOf(run);
        QueueRoute.Gate shared = route == null ? null : route.shared();
        QueueRoute.Gate ofKey = route == null ? null : route.ofKey();
        if (route == null || shared == null || ofKey == null || !ofKey.id().equals(key.id())) {
            return Mono.empty();
        }
        int priority = queue.priorityToInherit(ticket, workflow, route);
        return priority == 0
                ? Mono.empty()
                : parts.queues()
                        .enter(shared.id(), shared.request(ticket, priority))
                        .doOnNext(isAdmitted -> queue.inherited(priority))
                        .onErrorComplete()
                        .then();
    }

    private Mono<QueueChange> change(Consumer<QueueChange> action) {
        return submit(queue -> Mono.fromRunnable(() -> action.accept(queue)));
    }

    private Mono<QueueChange> submit(Function<QueueChange, Mono<Void>> action) {
        Call call = new Call(action, new AtomicReference<>());
        return calls.add(call).then(Mono.fromSupplier(call.committed()::get));
    }

    private Mono<Void> commit(List<Call> batch) {
        if (hasEnded) {
            return Mono.error(Refusal.RETRY.exception());
        }
        return load().map(state -> new QueueChange(state, time.now()))
                .delayUntil(queue ->
                        Flux.fromIterable(batch).concatMap(call -> call.action().apply(queue)))
                .delayUntil(this::admit)
                .delayUntil(this::scheduleCheck)
                .delayUntil(this::write)
                .doOnNext(queue -> {
                    batch.forEach(call -> call.committed().set(queue));
                    tellAll(queue.toTell());
                    scheduleAdvance(queue.untilNextAdmission());
                })
                .doOnError(error -> {
                    hasEnded = true;
                    store.end();
                })
                .then();
    }

    Mono<QueueState> load() {
        QueueState known = stored;
        return known != null
                ? Mono.just(known)
                : store.read(List.of(STATE))
                        .map(found -> Protocol.parse(QueueState.parser(), bytesOf(found.get(STATE))));
    }

    private static byte[] bytesOf(@Nullable StoredValue value) {
        return value == null ? new byte[0] : value.value().bytes();
    }

    private Mono<Void> admit(QueueChange queue) {
        List<String> missing = queue.admit();
        return missing.isEmpty()
                ? Mono.empty()
                : store.read(missing).flatMap(found -> {
                    missing.forEach(name -> queue.waiters().loaded(name, bytesOf(found.get(name))));
                    return admit(queue);
                });
    }

    /** Before the write, and with a new name each time: a reminder that the state does not name has no effect. */
    private Mono<Void> scheduleCheck(QueueChange queue) {
        if (!queue.needsCheck()) {
            return Mono.empty();
        }
        String name = "check-" + RandomIds.uuid();
        return parts.reminders().create(key, name, time.now().plus(queue.scheduleCheck(name)));
    }

    private Mono<Void> write(QueueChange queue) {
        QueueState after = queue.state();
        List<StateChange> changes = new ArrayList<>();
        queue.waiters().changes().forEach((name, value) -> changes.add(changeOf(name, value.toByteArray())));
        changes.add(changeOf(STATE, after.toByteArray()));
        return store.write(changes).doOnSuccess(done -> {
            stored = after;
            store.holds(after.getSerializedSize());
        });
    }

    private static StateChange changeOf(String name, byte[] value) {
        return new StateChange(name, value.length == 0 ? null : StateValue.raw(value), Map.of());
    }

    private void scheduleAdvance(@Nullable Duration wait) {
        if (wait != null && wait.compareTo(QueueChange.CHECK_INTERVAL) <= 0 && !isAdvancing.getAndSet(true)) {
            time.detachedScheduler()
                    .schedule(
                            () -> {
                                isAdvancing.set(false);
                                parts.queues()
                                        .advance(key.id())
                                        .onErrorComplete()
                                        .subscribe();
                            },
                            wait.toNanos(),
                            TimeUnit.NANOSECONDS);
        }
    }

    /** The next batch does not wait for this, because a workflow that is admitted may call this queue. The check repeats what fails. */
    private void tellAll(List<Ticket> admitted) {
        if (!admitted.isEmpty()) {
            Handoff.leaveThread(time.detachedScheduler())
                    .thenMany(Flux.fromIterable(admitted))
                    .flatMap(ticket -> tell(ticket).onErrorComplete(), MAX_CALLS)
                    .subscribe();
        }
    }

    private Mono<Void> tell(Ticket ticket) {
        EventRaisedEvent admission = EventRaisedEvent.newBuilder()
                .setName(Queues.ADMITTED)
                .setInput(StringValue.of(Queues.admission(key.id(), ticket.getId())))
                .setInlayCall(MethodCall.getDefaultInstance())
                .build();
        return parts.workflows()
                .raise(ticket.getInstanceId(), admission)
                .onErrorResume(
                        error -> Refusal.of(error) == Refusal.NOT_FOUND || Refusal.of(error) == Refusal.ENDED,
                        gone -> parts.queues()
                                .leave(
                                        key.id(),
                                        QueueRequest.newBuilder()
                                                .setTicket(ticket)
                                                .setIsUnused(true)
                                                .build()));
    }
}
