package dev.inlay.spring.outbox;

import dev.inlay.job.internal.JobChanges;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Starts the outbox of an instance that does not use it, if an instance with other settings has left changes of jobs there. Until
 * then it only reads, in the background: it creates no table, and a database that is down does not delay the start.
 */
final class StoredJobWatcher implements DatabaseService {

    private static final Logger LOG = LoggerFactory.getLogger(StoredJobWatcher.class);

    /** Seldom, because an instance applies its own changes unless it crashes. */
    private static final int POLL_INTERVALS = 100;

    private final Supplier<List<SqlDatabase>> databases;
    private final OutboxSettings settings;
    private final BooleanSupplier hasOutbox;
    private final Runnable startOutbox;
    private final TimeSource time;
    private final Disposable.Swap timer = Disposables.swap();

    StoredJobWatcher(
            Supplier<List<SqlDatabase>> databases,
            OutboxSettings settings,
            BooleanSupplier hasOutbox,
            Runnable startOutbox,
            TimeSource time) {
        this.databases = databases;
        this.settings = settings;
        this.hasOutbox = hasOutbox;
        this.startOutbox = startOutbox;
        this.time = time;
    }

    @Override
    public Mono<Void> start() {
        Duration interval = settings.pollInterval().multipliedBy(POLL_INTERVALS);
        Mono<Void> poll = Mono.fromRunnable(() -> timer.update(Flux.interval(Duration.ZERO, interval, time.scheduler())
                .takeWhile(tick -> !hasOutbox.getAsBoolean())
                .onBackpressureDrop()
                .concatMap(tick -> SideCalls.detached(this::hasChanges), 0)
                .filter(found -> found)
                .next()
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(found -> {
                    LOG.info("Starting the outbox for the changes of jobs in the table {}", settings.table());
                    startOutbox.run();
                })
                .subscribe(
                        null,
                        error -> LOG.warn(
                                "The changes of jobs in the table {} cannot be applied", settings.table(), error))));
        return findDatabases().then(poll);
    }

    /**
     * On the thread that starts this service: Spring 7.1 can deadlock if one thread looks for lazy beans while another one creates some.
     * After a failure, as for a bean that is still being created, the poll tries again.
     */
    private Mono<?> findDatabases() {
        return Mono.fromSupplier(() -> Schedulers.isInNonBlockingThread() ? null : databases.get())
                .onErrorComplete();
    }

    private Mono<Boolean> hasChanges() {
        return orFalse(Mono.fromSupplier(databases)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMapIterable(all -> all)
                .concatMap(database -> orFalse(
                        new OutboxTable(database, settings).existsWith(JobChanges.DESTINATION, JobChanges.TASKS)))
                .reduce(false, Boolean::logicalOr));
    }

    private static Mono<Boolean> orFalse(Mono<Boolean> lookup) {
        return lookup.doOnError(error -> LOG.debug("Could not look for changes of jobs in the outbox", error))
                .onErrorReturn(false);
    }

    @Override
    public Mono<Void> stop() {
        // Not dispose, because a context can be started again.
        return Mono.fromRunnable(() -> timer.update(Disposables.disposed()));
    }
}
