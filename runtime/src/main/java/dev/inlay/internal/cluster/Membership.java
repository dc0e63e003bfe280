package dev.inlay.internal.cluster;

import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.MemberStore.Renewal;
import dev.inlay.internal.cluster.PublishedDescription.Waiter;
import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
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
import reactor.core.scheduler.Scheduler;

/**
 * Keeps this instance in the member list, and follows the list. It works in rounds, one at a time: a round renews the lease, and reads
 * the list if that has changed or if other members are still applying it.
 *
 * <p>All state belongs to one worker; the methods can be called on any thread.
 */
final class Membership {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** This instance. Its methods are called on the worker. */
    interface Participant {

        MemberDescription describe();

        /** Applies the list, which contains this instance. */
        void follow(MemberList list);

        /** As {@link Acknowledgement#draining}, for the latest list. */
        String draining();

        /** The others may have evicted this instance. */
        void lapse();

        /** This instance joins anew, in a database that may be a copy or may have lost writes. Follows {@link #lapse}. */
        void rejoin();
    }

    private final String id;
    private final Participant participant;
    private final MemberLease lease;
    private final RenewalSchedule schedule;
    private final PublishedDescription published = new PublishedDescription();
    private final TimeSource time;
    private final Scheduler timers;
    private final Scheduler.Worker worker;
    private final Disposable.Swap nextRound = Disposables.swap();
    private final Disposable.Swap expiry = Disposables.swap();

    private volatile @Nullable String failure;

    private @Nullable MemberStore store;
    private MemberList list;
    private boolean isFollowing;
    private long acknowledged;
    private boolean isInRound;
    private boolean isRoundRequested;
    private boolean isLeaving;
    private Runnable afterRound = this::scheduleRound;

    Membership(String id, Participant participant, Duration lease, TimeSource time) {
        this.id = id;
        this.participant = participant;
        this.lease = new MemberLease(lease, time);
        this.schedule = new RenewalSchedule(lease);
        this.time = time;
        // Actors and handlers run on the shared threads, where a slow one would cost the lease.
        this.timers = DetachedScheduler.exclusive(time.detachedScheduler(), "inlay-membership");
        this.worker = timers.createWorker();
        this.list = MemberList.empty(id);
    }

    void start(MemberStore members) {
        worker.schedule(() -> {
            store = members;
            round();
        });
    }

    boolean hasLease() {
        return lease.isValid();
    }

    /** Zero while it has one. */
    Duration timeWithoutLease() {
        return Duration.ofNanos(Math.max(0, time.nanoTime() - lease.end()));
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
                    published.add(waiter);
                    sink.onCancel(() -> worker.schedule(() -> published.remove(waiter)));
                    requestRound();
                }))
                .timeout(lease.duration().plus(schedule.interval().multipliedBy(2)), Mono.empty(), timers)
                .publishOn(time.detachedScheduler());
    }

    /** Looks for a new version soon. */
    void refresh() {
        worker.schedule(this::requestRound);
    }

    private void requestRound() {
        boolean wasRequested = isRoundRequested;
        isRoundRequested = true;
        if (!isInRound && !wasRequested) {
            scheduleRound();
        }
    }

    /** Ends the membership. Never fails: the lease ends by itself, too. */
    Mono<Void> leave() {
        return Mono.<Void>create(done -> worker.schedule(() -> {
                    isLeaving = true;
                    nextRound.dispose();
                    expiry.dispose();
                    published.releaseAllWaiters();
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
                : withTimeout(Mono.defer(() -> members.remove(id)))
                        .doOnError(error -> LOG.warn(
                                "This instance stays a member of the cluster until its lease ends: {}", reason(error)))
                        .onErrorComplete();
    }

    private void scheduleRound() {
        boolean awaitsOthers = isFollowing && !list.isSettled() && schedule.isChangeRecent(time.nanoTime());
        boolean isFast = failure == null && (isRoundRequested || published.hasWaiters() || awaitsOthers);
        nextRound.update(scheduleAt(schedule.nextRound(isFast, list.members().size()), this::round));
    }

    private Disposable scheduleAt(long at, Runnable task) {
        return timers.schedule(() -> worker.schedule(task), Math.max(0, at - time.nanoTime()), TimeUnit.NANOSECONDS);
    }

    private void round() {
        MemberStore members = store;
        if (members == null || isInRound || isLeaving) {
            return;
        }
        isInRound = true;
        isRoundRequested = false;
        schedule.roundStarted(time.nanoTime());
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
        if (published.isStored(description)) {
            renew(members);
        } else {
            put(members, description);
        }
    }

    private void put(MemberStore members, String description) {
        long sent = time.nanoTime();
        // If the reply is lost, the database has either description.
        published.invalidate();
        call(members.put(id, description, lease.duration()), wasMember -> {
            published.stored(description);
            if (!wasMember.orElse(false)) {
                lapseUnlisted();
            }
            extendLease(sent);
            read(members);
        });
    }

    private void renew(MemberStore members) {
        long sent = time.nanoTime();
        Acknowledgement acknowledgement = acknowledgement();
        call(members.renew(id, lease.duration(), acknowledgement), answer -> {
            if (answer.isEmpty() || hasGoneBack(answer.get().version())) {
                rejoin();
                return;
            }
            Renewal renewal = answer.get();
            acknowledged = acknowledgement.version();
            extendLease(sent);
            if (renewal.hasExpired() && lease.mayEvict(sent)) {
                call(members.evictExpired(), none -> read(members));
            } else if (!isFollowing || renewal.version() != list.version() || !list.isSettled()) {
                read(members);
            } else {
                endRound();
            }
        });
    }

    private boolean hasGoneBack(long version) {
        return isFollowing && version < list.version();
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
            isRoundRequested |= !published.confirm(own.text(), next.version());
            isFollowing = true;
            participant.follow(next);
            if (next.version() != list.version()) {
                schedule.listChanged(time.nanoTime());
            }
            // Not earlier: the next renewal acknowledges it.
            list = next;
            isRoundRequested |= acknowledged != next.version();
            endRound();
        });
    }

    private void rejoin() {
        published.invalidate();
        isRoundRequested = true;
        lapseUnlisted();
        endRound();
    }

    private void lapseUnlisted() {
        lapse("it was evicted, or the database has restarted, failed over or been restored");
        participant.rejoin();
    }

    private void extendLease(long sent) {
        if (!lease.extend(sent)) {
            lapseExpired();
        }
        expiry.update(scheduleAt(lease.end(), () -> {
            if (!hasLease()) {
                lapseExpired();
            }
        }));
    }

    private void lapseExpired() {
        lapse("it has not been renewed for " + Durations.format(lease.duration()));
    }

    private void lapse(String reason) {
        if (isFollowing && !isLeaving) {
            isFollowing = false;
            lease.postponeEvictions();
            LOG.warn(
                    "This instance has lost its lease in the cluster, because {}. Its actors are deactivated, and calls of actors wait",
                    reason);
            participant.lapse();
        }
    }

    private void endRound() {
        if (failure != null) {
            failure = null;
            lease.postponeEvictions();
            LOG.info("The database of the cluster is available again");
        }
        if (isFollowing && published.hasWaiters()) {
            published.releaseWaiters(participant.describe().toJson(), list);
        }
        isInRound = false;
        afterRound.run();
    }

    private void failRound(Throwable error) {
        if (failure == null) {
            LOG.warn("The lease in the cluster cannot be renewed, retrying: {}", reason(error));
        }
        failure = reason(error);
        if (!isFollowing) {
            published.releaseAllWaiters();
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
        withTimeout(operation)
                .singleOptional()
                .subscribe(
                        result -> worker.schedule(() -> inRound(() -> next.accept(result))),
                        error -> worker.schedule(() -> {
                            lease.postponeEvictions();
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

    private <T> Mono<T> withTimeout(Mono<T> operation) {
        return operation.timeout(timeout(), timers);
    }

    /** Leaves time for a second attempt within the lease. */
    private Duration timeout() {
        return lease.duration().dividedBy(2);
    }
}
