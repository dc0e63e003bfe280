package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.QueueReservation;
import dev.inlay.protocol.internal.workflow.QueueState;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.workflow.StartOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One write of a queue: a semaphore whose waiters are admitted by priority and then in their order, within a limit of concurrency and a rate.
 *
 * <p>A reservation keeps a place for a workflow that is being started. It decides only the order: the workflow must still {@link #enter}, so losing
 * a reservation breaks no limit. A resumed retry runs before it enters, so only its own sender can cancel its reservation. Not thread-safe.
 */
public final class QueueChange {

    /** The most permits of a queue, which are stored in one value. */
    public static final int MAX_CONCURRENCY = 1_000;

    /** The most calls that one change can have. Each changes up to two keys. */
    public static final int MAX_CALLS = 40;

    /** A resumed retry is ahead of all pending workflows, because it has had its turn. */
    public static final int RETRY_PRIORITY = Integer.MAX_VALUE;

    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** The interval doubles so often while nothing changes. */
    private static final int MAX_DOUBLINGS = 6;

    /** Each check reads this many holders, and the next one others. */
    private static final int CHECKED_AT_A_TIME = 50;

    /** They are stored in the same value as the permits. */
    private static final int MAX_RESERVATIONS = 500;

    /** Counted in checks instead of time, so that a reservation outlasts an outage of all instances. */
    private static final int MAX_RESERVATION_AGE = 6;

    /** With the state and the fence, this is within the limit of every store for a transaction. */
    private static final int MAX_CHANGED_KEYS = 96;

    /** Those of a queue with only a rate, which a workflow returns as soon as it has one. */
    private static final int IN_TRANSIT = 100;

    /** An admission that was late by up to this does not delay the next one, or each write would lower the rate. */
    private static final long TOLERANCE_MICROS = 50_000;

    /** In the place of the number of a waiter. */
    private static final long HAS_PERMIT = -1;

    private static final long SEVERAL_SENDERS = -1;

    private final QueueState.Builder state;
    private final Set<Ticket> holders;
    private final QueueWaiters waiters;

    /** By the ids of their tickets. */
    private final Map<String, QueueReservation> reservations = new LinkedHashMap<>();

    private final long now;
    private final Set<Ticket> entering = new HashSet<>();
    private final List<Ticket> admitted = new ArrayList<>();
    private int skippedWaiters;
    private boolean hasUnchecked;

    public QueueChange(QueueState stored, Instant now) {
        this.state = stored.toBuilder();
        this.holders = new LinkedHashSet<>(stored.getHoldersList());
        this.waiters = new QueueWaiters(state);
        this.now = ChronoUnit.SECONDS.between(Instant.EPOCH, now) * 1_000_000 + now.getNano() / 1_000;
        // A release without reservations may have hosted the queue meanwhile, and admitted or discarded placeholders.
        for (QueueReservation each : stored.getReservationsList()) {
            if (each.getWaiter() == HAS_PERMIT
                    ? hasReservedPermit(each.getTicket())
                    : each.getWaiter() >= stored.getHead()) {
                reservations.put(each.getTicket().getId(), each);
            }
        }
        holders.removeIf(holder -> QueueWaiters.isPlaceholder(holder) && !reservations.containsKey(holder.getId()));
    }

    /** Returns false if there are too many reservations. A repetition keeps the place. */
    public boolean reserve(QueueRequest request) {
        Ticket ticket = request.getTicket();
        if (holds(ticket) || reservations.containsKey(ticket.getId())) {
            // Its sender is still there, and a resumed retry relies on the place.
            reservations.computeIfPresent(
                    ticket.getId(),
                    (id, known) -> known.toBuilder()
                            .clearAge()
                            .setSender(known.getSender() == request.getSender() ? known.getSender() : SEVERAL_SENDERS)
                            .build());
            return true;
        } else if (reservations.size() >= MAX_RESERVATIONS) {
            // Unused reservations expire only by checks.
            hasUnchecked = true;
            return false;
        }
        state.setLimits(request.getLimits());
        long waiter = add(placeholder(ticket), request.getPriority());
        reservations.put(
                ticket.getId(),
                QueueReservation.newBuilder()
                        .setTicket(ticket)
                        .setWaiter(waiter)
                        .setSender(request.getSender())
                        .build());
        resetBackoff();
        return true;
    }

    /** Has no effect after the workflow has entered. A placeholder among the waiters is skipped when its turn comes. */
    public void cancelReservation(Ticket ticket, long sender) {
        QueueReservation reserved = reservations.get(ticket.getId());
        if (reserved != null && reserved.getSender() == sender) {
            discardReservation(ticket);
        }
    }

    private void discardReservation(Ticket ticket) {
        if (removeReservation(ticket)) {
            refundRate();
        }
    }

    /** Returns whether it had a permit. */
    private boolean removeReservation(Ticket ticket) {
        reservations.remove(ticket.getId());
        return holders.remove(placeholder(ticket));
    }

    /** A repetition can add a second waiter, whose admission has no effect. The limits of the last caller count. */
    public void enter(QueueRequest request) {
        Ticket ticket = request.getTicket();
        List<QueueReservation> places = reservationsFor(ticket).toList();
        state.setLimits(request.getLimits());
        entering.add(ticket);
        boolean hasPermit = holds(ticket);
        for (QueueReservation place : places) {
            hasPermit |= removeReservation(place.getTicket());
        }
        if (hasPermit) {
            holders.add(ticket);
        } else if (!places.isEmpty()) {
            waiters.set(places.get(0).getWaiter(), ticket);
        } else {
            add(ticket, request.getPriority());
        }
        if (request.getPriority() > state.getInheritedPriority()) {
            // The check passes the priority on.
            resetBackoff();
        }
    }

    /** A caller that repeats an interrupted start has a new ticket, which must not wait behind the first one. */
    private Stream<QueueReservation> reservationsFor(Ticket ticket) {
        return reservations.values().stream()
                .filter(each -> each.getTicket().getInstanceId().equals(ticket.getInstanceId()));
    }

    private long add(Ticket ticket, int priority) {
        if (waiters.isEmpty() && room() > 0) {
            take(ticket);
            return HAS_PERMIT;
        }
        return waiters.add(ticket, priority);
    }

    /** The limits count as in {@link #enter}, so that new ones reach a backlog. */
    public void leave(QueueRequest request) {
        discardReservation(request.getTicket());
        if (holders.remove(request.getTicket()) && request.getIsUnused()) {
            refundRate();
        }
        if (request.hasLimits()) {
            state.setLimits(request.getLimits());
        }
        resetBackoff();
    }

    /** A permit that was not used does not count for the rate. */
    private void refundRate() {
        state.setNextAdmission(state.getNextAdmission() - state.getLimits().getIntervalMicros());
    }

    public boolean holds(Ticket ticket) {
        return holders.contains(ticket);
    }

    /** Whether the workflow would be admitted if it entered now. A retry runs before it enters, so it cannot rely on the place of another ticket. */
    public boolean hasPermitFor(QueueRequest place) {
        Ticket ticket = place.getTicket();
        return holds(ticket)
                || hasReservedPermit(ticket)
                || (place.getPriority() != RETRY_PRIORITY
                        && reservationsFor(ticket).anyMatch(each -> each.getWaiter() == HAS_PERMIT));
    }

    private boolean hasReservedPermit(Ticket ticket) {
        return holders.contains(placeholder(ticket));
    }

    private static Ticket placeholder(Ticket ticket) {
        return QueueWaiters.placeholder(ticket.getId());
    }

    private int freePermits() {
        int concurrency = state.getLimits().getConcurrency();
        return (concurrency == 0 ? IN_TRANSIT : concurrency) - holders.size();
    }

    /** After a pause, the rate begins anew. */
    private long nextAdmission() {
        long planned = state.getNextAdmission();
        return now - planned > TOLERANCE_MICROS ? now : planned;
    }

    /** How many can be admitted now. */
    private long room() {
        long interval = state.getLimits().getIntervalMicros();
        long byRate =
                interval == 0 ? Long.MAX_VALUE : now < nextAdmission() ? 0 : (now - nextAdmission()) / interval + 1;
        return Math.min(freePermits(), byRate);
    }

    private void take(Ticket ticket) {
        long interval = state.getLimits().getIntervalMicros();
        if (holders.add(ticket)) {
            state.clearInheritedPriority();
            state.setNextAdmission(interval == 0 ? 0 : nextAdmission() + interval);
        }
        resetBackoff();
    }

    /** Admits waiters while there is room. Returns the keys that must be {@linkplain QueueWaiters#loaded loaded} to go on; none when it is done. */
    public List<String> admit() {
        while (!waiters.isEmpty() && room() > 0 && waiters.changes().size() + 2 <= MAX_CHANGED_KEYS) {
            if (!waiters.missingKeys(1).isEmpty()) {
                // Reads further ahead in a series of unused places.
                return waiters.missingKeys(Math.min(room() + skippedWaiters, MAX_CHANGED_KEYS));
            }
            admit(waiters.poll());
        }
        return List.of();
    }

    private void admit(QueueWaiters.Waiter waiter) {
        Ticket ticket = waiter.ticket();
        QueueReservation reserved = reservations.get(ticket.getId());
        if (!QueueWaiters.isPlaceholder(ticket)) {
            removeReservation(ticket);
            take(ticket);
            admitted.add(ticket);
        } else if (reserved != null && reserved.getWaiter() == waiter.number()) {
            take(ticket);
            reservations.put(
                    ticket.getId(), reserved.toBuilder().setWaiter(HAS_PERMIT).build());
        } else {
            skippedWaiters++;
        }
    }

    /** The name of the reminder of the next check; empty if there is none. */
    public String check() {
        return state.getCheck();
    }

    /** Returns the tickets that must be {@link #checked}. */
    public List<Ticket> beginCheck() {
        int offset = state.getCheckOffset() < holders.size() ? state.getCheckOffset() : 0;
        state.clearCheck()
                .setCheckOffset(offset + CHECKED_AT_A_TIME)
                .setQuietChecks(reservations.isEmpty() ? state.getQuietChecks() + 1 : 0);
        hasUnchecked = holders.size() > CHECKED_AT_A_TIME;
        reservations.replaceAll(
                (id, each) -> each.toBuilder().setAge(each.getAge() + 1).build());
        // Most reservations are used within milliseconds, so the first check only notes them.
        return Stream.concat(
                        holders.stream()
                                .skip(offset)
                                .limit(CHECKED_AT_A_TIME)
                                .filter(holder -> !QueueWaiters.isPlaceholder(holder)),
                        reservations.values().stream()
                                .filter(each -> each.getAge() > 1)
                                .map(QueueReservation::getTicket))
                .distinct()
                .toList();
    }

    /** @param admission the input of the event by which this queue admits the ticket */
    public void checked(Ticket ticket, StoredInstance workflow, String admission) {
        QueueReservation reserved = reservations.get(ticket.getId());
        WorkflowGeneration run = workflow.run();
        if (reserved != null) {
            checked(reserved, QueueProgress.of(ticket, workflow));
        } else if (run == null || workflow.hasEnded() || !run.ticket().equals(ticket.getId())) {
            holders.remove(ticket);
        } else if (awaits(workflow, admission)) {
            admitted.add(ticket);
            resetBackoff();
        } else if (state.getLimits().getConcurrency() == 0) {
            holders.remove(ticket);
        }
    }

    private void checked(QueueReservation reserved, QueueProgress progress) {
        boolean isExpired = progress == QueueProgress.STARTING && reserved.getAge() > MAX_RESERVATION_AGE;
        if (isExpired || !progress.mayStillEnter()) {
            boolean hadPermit = removeReservation(reserved.getTicket());
            // A resumed retry, whose caller has crashed before it could enter for it.
            if (hadPermit && progress == QueueProgress.RUNNING) {
                holders.add(reserved.getTicket());
            }
        }
    }

    /** Whether {@link #priorityToInherit} can return a priority for any holder. */
    public boolean hasPriorityToPassOn() {
        return waiters.highestPriority() > state.getInheritedPriority();
    }

    /**
     * Priority inheritance: a workflow keeps the permit of its key while it waits in the shared semaphore, where a low priority would starve the
     * waiters of that key. Returns the priority with which it must enter there again, or 0.
     */
    public int priorityToInherit(Ticket ticket, StoredInstance workflow, QueueRoute route) {
        int highest = Math.min(waiters.highestPriority(), StartOptions.MAX_PRIORITY);
        return highest > Math.max(route.priority(), state.getInheritedPriority())
                        && holds(ticket)
                        && !admitted.contains(ticket)
                        && QueueProgress.of(ticket, workflow) == QueueProgress.WAITING
                ? highest
                : 0;
    }

    /** Otherwise each check would add a waiter to the shared semaphore. */
    public void inherited(int priority) {
        state.setInheritedPriority(priority);
    }

    /** A workflow that has the admission can still be waiting in its next queue. */
    private static boolean awaits(StoredInstance workflow, String admission) {
        List<HistoryEvent> events = workflow.history().events();
        // One that was suspended has returned its earlier permits.
        int entry = events.size();
        while (entry > 0 && !events.get(entry - 1).getTaskScheduled().getName().equals(ReservedSteps.LEAVE_QUEUE)) {
            entry--;
        }
        return (events.isEmpty() || workflow.history().isQueued())
                && Stream.concat(events.stream().skip(entry), workflow.inbox().stream())
                        .noneMatch(event ->
                                event.getEventRaised().getInput().getValue().equals(admission));
    }

    /** A permit that has leaked matters only when somebody waits, and is found then. */
    public boolean needsCheck() {
        return state.getCheck().isEmpty() && (!waiters.isEmpty() || !admitted.isEmpty() || hasUnchecked);
    }

    /** Returns the delay of the reminder, with exponential back-off while the same workflows hold all permits. */
    public Duration scheduleCheck(String reminder) {
        state.setCheck(reminder);
        if (untilNextAdmission() != null) {
            // The check also stands in for a timer of the rate that is lost.
            state.clearQuietChecks();
        }
        int checksForAll = Math.max(1, (holders.size() + CHECKED_AT_A_TIME - 1) / CHECKED_AT_A_TIME);
        return CHECK_INTERVAL.multipliedBy(1L
                << Math.min(MAX_DOUBLINGS, Math.max(0, state.getQuietChecks() - 1) / checksForAll));
    }

    /** A check that may be far off is replaced. */
    private void resetBackoff() {
        if (state.getQuietChecks() > 1 && !state.getCheck().isEmpty()) {
            hasUnchecked = holders.size() > CHECKED_AT_A_TIME;
            state.clearCheck();
        }
        state.clearQuietChecks();
    }

    /** The workflows that must get the event of their admission. Those that have just entered learn it from the reply. */
    public List<Ticket> toTell() {
        return admitted.stream().filter(ticket -> !entering.contains(ticket)).toList();
    }

    /** Null unless somebody waits only for time to pass. */
    public @Nullable Duration untilNextAdmission() {
        return !waiters.isEmpty() && freePermits() > 0
                ? Duration.of(Math.max(0, state.getNextAdmission() - now), ChronoUnit.MICROS)
                : null;
    }

    public QueueWaiters waiters() {
        return waiters;
    }

    /** The default instance if nothing needs to be kept. */
    public QueueState state() {
        return holders.isEmpty() && waiters.isEmpty() && state.getNextAdmission() <= now
                ? QueueState.getDefaultInstance()
                : state.clearHolders()
                        .addAllHolders(holders)
                        .clearReservations()
                        .addAllReservations(reservations.values())
                        .build();
    }
}
