package dev.inlay.internal.cluster.move;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.move.MoveRecord.Phase;
import dev.inlay.internal.cluster.move.MoveSource.EventFile;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.lock.LockStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Moves the data of an application into its cluster, once, before the runtime of an instance starts. Of the instances that start with the
 * same plan, one makes a {@link MoveAttempt}. The others wait, and take over if it dies. The file with the events may be on
 * another host than that instance, so its events can follow when the move has ended.
 */
public final class DataMove {

    public static final String IGNORE_FILE = "To start without that data, set inlay.cluster.ignore-data-in=file.";

    private static final Logger LOG = LoggerFactory.getLogger(DataMove.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** An instance that starts and copies is busier than a member. */
    private static final int LEASES_OF_THE_LOCK = 3;

    private final MovePlan plan;
    private final MoveSource source;
    private final AppIdentity app;
    private final MoveComponents components;
    private final FormerBrokers brokers;
    private final SourceContent content;
    private final TimeSource time;
    private final AtomicBoolean hasLoggedWait = new AtomicBoolean();
    private final AtomicLong idlePolls = new AtomicLong();

    /** @param registries validates components without starting them; may block */
    public DataMove(
            MovePlan plan,
            AppIdentity app,
            Function<List<ComponentManifest>, ComponentRegistry> registries,
            TimeSource time) {
        this.plan = plan;
        this.source = plan.source();
        this.app = app;
        this.components = new MoveComponents(registries);
        this.brokers = new FormerBrokers(plan, app, components);
        this.content = new SourceContent(source, app, components, time);
        this.time = time;
    }

    /**
     * Fails with {@link DataLocationException} if the source, a server, has data and nothing has been moved. The cluster remembers an empty
     * source, so the server is searched only once.
     *
     * @param topics those through which the application may have reached others
     */
    public Mono<Void> requireEmptyServer(Set<String> topics, String cure) {
        Mono<Boolean> hasData = content.hasDataOnServer(topics)
                .onErrorMap(error -> new DataLocationException(
                        "This application may have data in " + source.name() + ", which cannot be searched: "
                                + ErrorMessages.of(error),
                        "Start again when the server can be used.\n" + cure,
                        error));
        return components.with(ClusterStore.class, plan.cluster(), cluster -> {
            MoveRecordStore records = new MoveRecordStore(cluster, app);
            return records.read()
                    .filter(MoveRecord.NONE::equals)
                    .flatMap(none -> hasData)
                    .flatMap(found -> found
                            ? Mono.error(new DataLocationException(
                                    "This application has data in " + source.name()
                                            + ", but would now use the database of its cluster instead.",
                                    cure))
                            : records.write(MoveRecord.foundEmpty(source.name())))
                    .onErrorComplete(MoveLock.LostException.class)
                    .then();
        });
    }

    /**
     * Completes when the data is in the cluster. Fails with {@link DataLocationException}, or if a store cannot be opened.
     *
     * @param beforeAttempt removes the mark of an earlier move; may block
     */
    public Mono<Void> run(Runnable beforeAttempt) {
        Mono<Void> unmark = Mono.<Void>fromRunnable(beforeAttempt).subscribeOn(Schedulers.boundedElastic());
        return components
                .with(ClusterStore.class, plan.cluster(), cluster -> {
                    MoveRecordStore records = new MoveRecordStore(cluster, app);
                    return unlessMoved(
                            records,
                            last -> components.with(
                                    LockStore.class,
                                    plan.locks(),
                                    locks -> untilMoved(cluster, records, locks, unmark)));
                })
                .then();
    }

    private Mono<Boolean> untilMoved(
            ClusterStore cluster, MoveRecordStore records, LockStore locks, Mono<Void> unmark) {
        MoveLock lock = new MoveLock(locks, records.name(), plan.lease().multipliedBy(LEASES_OF_THE_LOCK), time);
        return lock.whileHeld(unlessMoved(records, last -> move(cluster, records, lock, last, unmark)))
                .onErrorComplete(MoveLock.LostException.class)
                .repeatWhenEmpty(
                        polls -> polls.doOnNext(poll -> logWait()).delayElements(POLL_INTERVAL, time.scheduler()));
    }

    private Mono<Boolean> unlessMoved(MoveRecordStore records, Function<MoveRecord, Mono<Boolean>> move) {
        return records.read().flatMap(last -> {
            boolean isOtherMove = last.phase() == Phase.MOVING && !last.source().equals(source.name());
            if (isOtherMove && plan.request() == MovePlan.Request.NONE) {
                return records.requireNoMove().then(unlessMoved(records, move));
            }
            if (last.phase() != Phase.MOVED) {
                boolean isElsewhere = source.isMarkedAsMoved()
                        && plan.request() == MovePlan.Request.NONE
                        && last.phase() == Phase.NONE;
                return isElsewhere ? Mono.error(this::movedElsewhere) : move.apply(last);
            }
            return Mono.zip(content.hasOtherStateFile(last), hasUnreadEvents(last))
                    .flatMap(found -> afterMove(last, found.getT1(), found.getT2(), move));
        });
    }

    private Mono<Boolean> afterMove(
            MoveRecord last, boolean hasOtherState, boolean hasUnreadEvents, Function<MoveRecord, Mono<Boolean>> move) {
        if (hasOtherState) {
            return plan.request() == MovePlan.Request.EACH_FILE
                    ? move.apply(last.beforeAnother())
                    : Mono.error(otherFile(source.name(), last));
        }
        if (hasUnreadEvents && last.eventFile() == 0) {
            return move.apply(last);
        }
        // Other applications write to the file of events, so on the host that has moved, a change need not be a new
        // event.
        if (hasUnreadEvents && !source.isMarkedAsMoved()) {
            return plan.request() == MovePlan.Request.EACH_FILE
                    ? move.apply(last)
                    : Mono.error(
                            otherFile(Objects.requireNonNull(source.events()).name(), last));
        }
        logMoved(last, hasUnreadEvents);
        return Mono.just(true);
    }

    private DataLocationException movedElsewhere() {
        return new DataLocationException(
                "The data in " + source.name()
                        + " has been moved, but not into this database, or the database was restored since.",
                "To move it again, stop all instances, and start with inlay.cluster.move-from=file.\n" + IGNORE_FILE);
    }

    private static DataLocationException otherFile(String file, MoveRecord last) {
        return new DataLocationException(
                file + " has data that the cluster may lack. The cluster has got the data of " + last.source() + " at "
                        + Instant.ofEpochMilli(last.ended())
                        + ", but this is the file of another replica, or it has changed since.",
                "To add the file of another replica, stop all instances, and start this one with inlay.cluster.move-from=each-file."
                        + "\n" + IGNORE_FILE);
    }

    private Mono<Boolean> hasUnreadEvents(MoveRecord last) {
        EventFile file = source.events();
        return file == null || file.version() == last.eventFile()
                ? Mono.just(false)
                : brokers.fileWithMessages().hasElement();
    }

    private void logMoved(MoveRecord last, boolean hasUnreadEvents) {
        boolean isOther = source.file() == null
                && !source.isOnlyEventFile()
                && !last.source().equals(source.name());
        if (hasUnreadEvents) {
            LOG.warn(
                    "Events that wait in {} may not be in the cluster: an application moves the events of one file once, and this file"
                            + " has changed since",
                    Objects.requireNonNull(source.events()).name());
        }
        if (isOther) {
            LOG.warn(
                    "What has been written to {} is not in the cluster: an application moves once, and this one has moved from {} at {}",
                    source.name(),
                    last.source(),
                    Instant.ofEpochMilli(last.ended()));
        } else if (!hasUnreadEvents) {
            LOG.info("The data from {} is in the cluster, and is not moved again", last.source());
        }
    }

    private void logWait() {
        if (!hasLoggedWait.getAndSet(true)) {
            LOG.info("Waiting for another instance to move the data from {} into the cluster", source.name());
        }
    }

    /** Empty if it is left to another instance. */
    private Mono<Boolean> move(
            ClusterStore cluster, MoveRecordStore records, MoveLock lock, MoveRecord last, Mono<Void> unmark) {
        EventFile events = source.events();
        Mono<Void> work;
        if (last.phase() == Phase.MOVED && last.mayHaveCopies()) {
            work = moveEventsOfFile(Objects.requireNonNull(events), records, lock, last);
        } else if (source.isMissing()
                || (source.file() != null && source.isMarkedAsMoved() && last.phase() == Phase.MOVING)) {
            return leaveToOwner(source.name(), "Start where that file is, or name it in inlay.state.path.", last);
        } else if (events != null && events.changed() == null && (source.isOnlyEventFile() || last.eventFile() != 0)) {
            return leaveToOwner(events.name(), "Start where that file is.", last);
        } else {
            work = unmark.then(new MoveAttempt(plan, app, cluster, components, records, lock, last, time).run());
        }
        return work.onErrorMap(DataMove::isUnexplained, this::explained).thenReturn(true);
    }

    private Mono<Boolean> leaveToOwner(String file, String cure, MoveRecord last) {
        String advice = last.phase() == Phase.MOVING
                ? " An earlier attempt has copied only a part of it, and the log of that instance says why."
                : " If there is nothing to move, remove inlay.cluster.move-from.";
        return POLL_INTERVAL.multipliedBy(idlePolls.incrementAndGet()).compareTo(plan.patience()) < 0
                ? Mono.empty()
                : Mono.error(new DataLocationException(
                        "This instance does not have " + file + ", and no other instance is moving it.",
                        cure + advice));
    }

    /** Members are running, so an event that one has handled before a crash of this instance is copied again. */
    private Mono<Void> moveEventsOfFile(EventFile file, MoveRecordStore records, MoveLock lock, MoveRecord last) {
        MoveCounts counts = new MoveCounts();
        LOG.info(
                "Moving the events from {}, which the instance that has moved the other data did not have",
                file.name());
        return brokers.copyFile(true, lock, counts)
                .then(records.write(last.withEventFile(file.version())))
                .doOnNext(written -> {
                    LOG.info(
                            "Moved the events from {} into the cluster, and left them there, too. {}",
                            file.name(),
                            counts.movedEvents());
                    logMoved(written, false);
                })
                .then();
    }

    private static boolean isUnexplained(Throwable error) {
        return !(error instanceof DataLocationException
                || error instanceof MoveLock.LostException
                || error instanceof ComponentInitException);
    }

    private DataLocationException explained(Throwable error) {
        return new DataLocationException(
                "The move from " + source.name() + " has stopped: " + ErrorMessages.of(error),
                "Remove the cause, and start again: the move resumes. The source is unchanged, so you can also start on it again,"
                        + " for example to delete a key that the cluster cannot store.",
                error);
    }
}
