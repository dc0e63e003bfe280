package dev.inlay.cluster.internal;

import dev.inlay.cluster.internal.MemberStore.Acknowledgement;
import dev.inlay.cluster.internal.MemberStore.Renewal;
import dev.inlay.error.ErrorMessages;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import dev.inlay.time.internal.DetachedScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;

/**
 * Keeps this instance in the member list, and follows the list. It works in rounds, one at a time: a round renews the lease, and reads
 * the list if that has changed or if other members are still applying it.
 *
 * <p>A lease counts from the moment when its renewal was sent, so it ends here before it ends in the database. All state belongs to one
 * worker; the methods can be called on any thread.
 */
final class Membership {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private static final int RENEWALS_PER_LEASE = 5;

    /** A renewal is also how a member learns of a change, and calls of a moved actor are repeated only for some seconds. */
    private static final Duration MAX_PERIOD = Duration.ofSeconds(1);

    /** While members apply a change, rounds are this far apart for each member, so that their number per second does not grow. */
    private static final Duration HURRY_PER_MEMBER = Duration.ofMillis(10);

    /** A busy actor can keep a change unsettled for any time. */
    private static final Duration MAX_HURRY = Duration.ofSeconds(10);

    private static final Duration MIN_PAUSE = Duration.ofMillis(50);

    /** This instance. Its methods are called on the worker. */
    interface Participant {

        MemberDescription describe();

        /** Applies the list, which contains this instance. */
        void follow(MemberList list);

        /** As {@link Acknowledgement#draining}, for the latest list. */
        String draining();

        /** The others may have evicted this instance. */
        void lapse();
    }

    /** @param isForAll whether all members must know the description, not only the database */
    private record Waiter(MonoSink<Void> sink, boolean isForAll) {}

    private final String id;
    private final Participant participant;
    private final Duration lease;
    private final Duration period;
    private final TimeSource time;
    private final Scheduler timers;
    private final Scheduler.Worker worker;
    private final Disposable.Swap nextRound = Disposables.swap();
    private final Disposable.Swap expiry = Disposables.swap();
    private final List<Waiter> waiters = new ArrayList<>();

    private volatile long leaseEnd;
    private volatile @Nullable String failure;

    private @Nullable MemberStore store;
    private MemberList list;
    private boolean isFollowing;

    /** The description in the database, and the first version that was seen with it; 0 until then. */
    private @Nullable String stored;

    private long storedSince;
    private long acknowledged;
    private long lastRound;
    private long changedAt;

    /** After an outage all leases have ended, and the others need time to renew theirs. */
    private long evictsFrom;

    private boolean isInRound;
    private boolean isWanted;
    private boolean isLeaving;
    private Runnable afterRound = this::scheduleRound;

    Membership(String id, Participant participant, Duration lease, TimeSource time) {
        this.id = id;
        this.participant = participant;
        this.lease = lease;
        this.period = Collections.min(List.of(lease.dividedBy(RENEWALS_PER_LEASE), MAX_PERIOD));
        this.time = time;
        // Actors and handlers run on the shared threads, where a slow one would cost the lease.
        this.timers = DetachedScheduler.exclusive(time.detachedScheduler(), "inlay-membership");
        this.worker = timers.createWorker();
        this.list = MemberList.empty(id);
        this.leaseEnd = time.nanoTime();
        this.evictsFrom = leaseEnd;
    }

    void start(MemberStore members) {
        worker.schedule(() -> {
            store = members;
            round();
        });
    }

    boolean hasLease() {
        return time.nanoTime() - leaseEnd < 0;
    }

    /** Why the last round has failed; null if it has not. */
    @Nullable String failure() {
        return failure;
    }

    /**
     * Publishes the current description. Also completes if the database is unavailable, or a member takes longer than its eviction would.
     *
     * @param isForAll whether to wait until all members have applied it
     */
    Mono<Void> announce(boolean isForAll) {
        return Mono.<Void>create(sink -> worker.schedule(() -> {
                    if (store == null || isLeaving) {
                        sink.success();
                        return;
                    }
                    Waiter waiter = new Waiter(sink, isForAll);
                    waiters.add(waiter);
                    sink.onCancel(() -> worker.schedule(() -> waiters.remove(waiter)));
                    hurry();
                }))
                .timeout(lease.plus(period.multipliedBy(2)), Mono.empty(), timers)
                .publishOn(time.detachedScheduler());
    }

    /** Looks for a new version soon. */
    void refresh() {
        worker.schedule(this::hurry);
    }

    private void hurry() {
        boolean wasWanted = isWanted;
        isWanted = true;
        if (!isInRound && !wasWanted) {
            scheduleRound();
        }
    }

    /** Ends the membership. Never fails: the lease ends by itself, too. */
    Mono<Void> leave() {
        return Mono.<Void>create(done -> worker.schedule(() -> {
                    isLeaving = true;
                    nextRound.dispose();
                    expiry.dispose();
                    releaseAll();
                    // After the round, which might add the member again.
                    afterRound = () -> remove().subscribe(null, null, done::success);
                    if (!isInRound) {
                        afterRound.run();
                    }
                }))
                .publishOn(time.detachedScheduler());
    }

    private Mono<Void> remove() {
        MemberStore members = store;
        return members == null
                ? Mono.empty()
                : limited(Mono.defer(() -> members.remove(id)))
                        .doOnError(error -> LOG.warn(
                                "This instance stays a member of the cluster until its lease ends: {}", reason(error)))
                        .onErrorComplete();
    }

    private void scheduleRound() {
        boolean isHurried = isWanted || !waiters.isEmpty() || (isFollowing && !list.isSettled() && time.since(changedAt).compareTo(MAX_HURRY) < 0);
        long hurried = Math.max(
                MIN_PAUSE.toNanos(), HURRY_PER_MEMBER.toNanos() * list.members().size());
        long pause = isHurried && failure == null ? Math.min(hurried, period.toNanos()) : period.toNanos();
        nextRound.update(later(lastRound + pause, this::round));
    }

    private Disposable later(long at, Runnable task) {
        return timers.schedule(() -> worker.schedule(task), Math.max(0, at - time.nanoTime()), TimeUnit.NANOSECONDS);
    }

    private void round() {
        MemberStore members = store;
        if (members == null || isInRound || isLeaving) {
            return;
        }
        isInRound = true;
        isWanted = false;
        lastRound = time.nanoTime();
        inRound(() -> {
            if (failure == null) {
                write(members);
            } else {
                // If only the replies are lost, renewals would keep a member in the list that cannot run its actors.
                call(members.list(), answered -> write(members));
            }
        });
    }

    private void write(MemberStore members) {
        String description = participant.describe().toJson();
        if (description.equals(stored)) {
            renew(members);
        } else {
            put(members, description);
        }
    }

    private void put(MemberStore members, String description) {
        long sent = time.nanoTime();
        // If the reply is lost, the database has either description.
        stored = null;
        call(members.put(id, description, lease), wasMember -> {
            stored = description;
            storedSince = 0;
            if (!wasMember.orElse(false)) {
                lapse("it was evicted");
            }
            extendLease(sent);
            read(members);
        });
    }

    private void renew(MemberStore members) {
        long sent = time.nanoTime();
        Acknowledgement acknowledgement = acknowledgement();
        call(members.renew(id, lease, acknowledgement), answer -> {
            if (answer.isEmpty()) {
                rejoin();
                return;
            }
            Renewal renewal = answer.get();
            acknowledged = acknowledgement.version();
            extendLease(sent);
            if (renewal.hasExpired() && sent - evictsFrom >= 0) {
                call(members.evictExpired(), none -> read(members));
            } else if (!isFollowing || renewal.version() != list.version() || !list.isSettled()) {
                read(members);
            } else {
                endRound();
            }
        });
    }

    private Acknowledgement acknowledgement() {
        return isFollowing ? new Acknowledgement(list.version(), participant.draining()) : Acknowledgement.NONE;
    }

    private void read(MemberStore members) {
        call(members.list(), snapshot -> {
            MemberList next = list.next(snapshot.orElseThrow());
            MemberList.Entry own = next.own();
            if (own == null) {
                rejoin();
                return;
            }
            if (!own.text().equals(stored)) {
                // A write that had timed out has arrived late, or a failover has lost one.
                stored = null;
                isWanted = true;
            } else if (storedSince == 0) {
                storedSince = next.version();
            }
            isFollowing = true;
            participant.follow(next);
            if (next.version() != list.version()) {
                changedAt = time.nanoTime();
            }
            // Not earlier: the next renewal acknowledges it.
            list = next;
            isWanted |= acknowledged != next.version();
            endRound();
        });
    }

    private void rejoin() {
        stored = null;
        isWanted = true;
        lapse("it was evicted");
        endRound();
    }

    private void extendLease(long sent) {
        long previous = leaseEnd;
        leaseEnd = sent + lease.toNanos();
        // In this order: whoever has found the lease ended waits for a change.
        if (time.nanoTime() - previous >= 0) {
            lapseLate();
        }
        expiry.update(later(leaseEnd, () -> {
            if (!hasLease()) {
                lapseLate();
            }
        }));
    }

    private void lapseLate() {
        lapse("it has not been renewed for " + Durations.format(lease));
    }

    private void lapse(String reason) {
        if (isFollowing && !isLeaving) {
            isFollowing = false;
            postponeEvictions();
            LOG.warn(
                    "This instance has lost its lease in the cluster, because {}. Its actors are deactivated, and calls of actors wait",
                    reason);
            participant.lapse();
        }
    }

    private void postponeEvictions() {
        evictsFrom = time.nanoTime() + lease.toNanos();
    }

    private void endRound() {
        if (failure != null) {
            failure = null;
            postponeEvictions();
            LOG.info("The database of the cluster is available again");
        }
        releaseWaiters();
        isInRound = false;
        afterRound.run();
    }

    private void releaseWaiters() {
        if (!waiters.isEmpty()
                && isFollowing
                && storedSince != 0
                && participant.describe().toJson().equals(stored)) {
            boolean isKnown = list.isKnownToAll(storedSince);
            List<Waiter> due = waiters.stream()
                    .filter(waiter -> isKnown || !waiter.isForAll())
                    .toList();
            waiters.removeAll(due);
            due.forEach(waiter -> waiter.sink().success());
        }
    }

    private void releaseAll() {
        List<Waiter> all = List.copyOf(waiters);
        waiters.clear();
        all.forEach(waiter -> waiter.sink().success());
    }

    private void failRound(Throwable error) {
        if (failure == null) {
            LOG.warn("The lease in the cluster cannot be renewed, retrying: {}", reason(error));
        }
        failure = reason(error);
        if (!isFollowing) {
            releaseAll();
        }
        isInRound = false;
        afterRound.run();
    }

    private String reason(Throwable error) {
        return error instanceof TimeoutException
                ? "the database has not responded for " + Durations.format(timeout())
                : ErrorMessages.of(error);
    }

    /** Continues on the worker. The continuation must end the round, or make another call. */
    private <T> void call(Mono<T> operation, Consumer<Optional<T>> next) {
        limited(operation)
                .singleOptional()
                .subscribe(
                        result -> worker.schedule(() -> inRound(() -> next.accept(result))),
                        error -> worker.schedule(() -> {
                            postponeEvictions();
                            failRound(error);
                        }));
    }

    /** A round that does not end would be the last, and would hold up the shutdown. */
    private void inRound(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            failRound(e);
        }
    }

    private <T> Mono<T> limited(Mono<T> operation) {
        return operation.timeout(timeout(), timers);
    }

    /** Leaves time for a second attempt within the lease. */
    private Duration timeout() {
        return lease.dividedBy(2);
    }
}
