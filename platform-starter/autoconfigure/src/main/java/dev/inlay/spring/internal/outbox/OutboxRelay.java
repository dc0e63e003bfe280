package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.sql.VacuumSettings;
import dev.inlay.internal.sql.VacuumWatch;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.job.JobChangeOrder;
import dev.inlay.spring.internal.transaction.CallerConnection;
import dev.inlay.spring.internal.transaction.ConnectionPools;
import dev.inlay.spring.internal.transaction.DatabaseService;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.SideCalls;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.internal.workflow.WorkflowLookups;
import dev.inlay.spring.outbox.MissingTableException;
import dev.inlay.spring.outbox.UnsupportedDatabaseException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The outbox in one database. Thread-safe. */
public final class OutboxRelay {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxRelay.class);

    private static final Duration LEASE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration COUNT_INTERVAL = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    /** Short, because the caller may be holding the last connection of the pool. */
    public static final Duration MAX_LOOKUP = Duration.ofMillis(200);

    private static final String CURE =
            " (cure: create it with the statements in the log, or set inlay.outbox.create-tables=true)";

    private final SqlDatabase database;
    private final OutboxTable table;
    private final RelayLease lease;
    private final OutboxRoute route;
    private final Function<PublishRequest, Mono<Void>> broker;
    private final TimeSource time;
    private final Duration pollInterval;
    private final Predicate<String> isInMemory;
    private final ComponentRelays components;
    private final SendingOrder inMemory = new SendingOrder();
    private final WorkflowLookups workflows;
    private final JobChangeOrder jobs;

    private final Disposable.Composite timers = Disposables.composite();
    private volatile List<OutboxTable.Group> groups = List.of();
    private volatile TableState state = TableState.UNKNOWN;
    private volatile boolean isChecked;
    private volatile @Nullable MissingTableException missing;
    private volatile @Nullable String leaseProblem;
    private volatile @Nullable String countProblem;
    private @Nullable String reported;
    private boolean hasVacuumSettings;

    private enum TableState {
        /** The database has not responded yet. */
        UNKNOWN,
        /** Nothing can be stored, so that there is nothing to publish. */
        MISSING,
        READY
    }

    OutboxRelay(
            SqlDatabase database,
            OutboxSettings settings,
            Function<PublishRequest, Mono<Void>> broker,
            TimeSource time) {
        this(database, settings, broker, ConcurrentHashMap.newKeySet(), time);
    }

    /** @param relayed see {@link OutboxRoute} */
    OutboxRelay(
            SqlDatabase database,
            OutboxSettings settings,
            Function<PublishRequest, Mono<Void>> broker,
            Set<OutboxPlace> relayed,
            TimeSource time) {
        this.database = database;
        this.table = new OutboxTable(database, settings);
        this.lease = new RelayLease(database, settings, time);
        this.route = new OutboxRoute(database, table, lease, relayed, time);
        this.broker = broker;
        this.time = time;
        this.components = new ComponentRelays(name -> new ComponentRelay(name, table, lease, broker, time));
        this.workflows = new WorkflowLookups(table, time);
        this.jobs = new JobChangeOrder(table, () -> components.wake(JobChanges.DESTINATION), time);
        this.pollInterval = settings.pollInterval();
        this.isInMemory = settings.isInMemory();
    }

    SqlDatabase database() {
        return database;
    }

    OutboxRoute route() {
        return route;
    }

    /** Null unless the table is missing, and can be created. */
    @Nullable MissingTableException missingTable() {
        return isTableMissing() ? missing : null;
    }

    boolean isTableMissing() {
        return state == TableState.MISSING;
    }

    /**
     * Creates the table for a bean that uses it while it is initialized, before the start. A failure shows when the caller stores. Stays
     * on the thread of a JDBC transaction.
     */
    Mono<Void> prepareEarlyUse() {
        // With one connection, the check would wait for the one that the caller holds.
        if (state != TableState.UNKNOWN
                || (database instanceof JdbcDatabase jdbc && ConnectionPools.sizeOf(jdbc.dataSource()) == 1)) {
            return Mono.empty();
        }
        // Detached from the caller, whose reactive transaction a failed statement would end.
        Mono<Void> check = SideCalls.detached(this::checkTable).onErrorComplete();
        return database instanceof JdbcDatabase ? SideCalls.onCallerThread(check, "a change of a job") : check;
    }

    /**
     * Why events cannot be stored or published; null if they can, or if this database need not have an outbox. Contains no message of the
     * driver, which might contain a secret.
     */
    @Nullable String problem() {
        TableState now = state;
        if (now == TableState.READY) {
            return Stream.of(countProblem, leaseProblem, route.problem())
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        }
        if (!database.isPrimary()) {
            return null;
        }
        return now == TableState.MISSING
                ? "the table " + table.name()
                        + " was missing at the start, so events cannot be published in transactions" + CURE
                : "the database has not responded yet";
    }

    /** Stores a prepared event in the caller's transaction, and publishes it after the commit. */
    public Mono<Void> store(PublishRequest event) {
        // Only the table tells whether the transaction of a given connection has committed.
        return isInMemory.test(event.pubsub())
                ? CallerConnection.ifGiven(given -> storeInTable(event), () -> storeInMemory(event))
                : storeInTable(event);
    }

    private Mono<Void> storeInMemory(PublishRequest event) {
        return database.afterCommit(() -> sendFromMemory(event)
                .subscribe(null, error -> LOG.warn("An event was not published: {}", ErrorMessages.of(error))));
    }

    private Mono<Void> storeInTable(PublishRequest event) {
        // The action must not keep the event, or a transaction would hold all of its payloads in memory.
        String pubsub = event.pubsub();
        String topic = event.topic();
        String workflow = workflowOf(event);
        // Also before the commit, because the application's own afterCommit may come first.
        jobs.remember(pubsub, topic);
        return route.store(List.of(event))
                .then(Mono.defer(() -> database.afterCommit(() -> committed(pubsub, topic, workflow))));
    }

    /** Stores events for one component in the caller's transaction, and returns what must run after the commit. */
    public Mono<Runnable> storeAll(List<PublishRequest> events) {
        String pubsub = events.get(0).pubsub();
        return route.store(events).thenReturn(() -> {
            state = TableState.READY;
            components.wake(pubsub);
        });
    }

    /** Stores a change of a job outside a transaction if a committed change of that job waits, and tells whether it did. */
    Mono<Boolean> appendBehindSameJob(String topic, Mono<PublishRequest> change, boolean holdsConnection) {
        // A second database that is down may have no outbox at all, and must not delay each change.
        boolean isUnused = state == TableState.UNKNOWN && !database.isPrimary() && !jobs.isRecent(topic);
        if (isUnused || isTableMissing() || isOnlyInMemory(JobChanges.DESTINATION)) {
            return Mono.just(false);
        }
        if (state == TableState.READY && hasSpareConnections()) {
            return jobs.appendIfConflicts(topic, change);
        }
        return jobs.mayConflict(topic, state == TableState.READY, holdsConnection)
                .flatMap(conflicts -> conflicts
                        ? change.flatMap(each -> jobs.append(each, holdsConnection))
                                .thenReturn(true)
                        : Mono.just(false));
    }

    /** A signal must not overtake the start of its workflow. */
    private Mono<Void> sendFromMemory(PublishRequest event) {
        String workflow = workflowOf(event);
        return workflow == null
                ? broker.apply(event)
                : inMemory.inTurn(workflow, Mono.defer(() -> broker.apply(event)));
    }

    /** See {@link WorkflowOutbox#mayHave}. */
    Mono<Boolean> mayHaveWorkflow(String id) {
        return findWorkflow(
                id, () -> state == TableState.READY ? workflows.mayHave(id) : workflows.mayHaveInUnknownTable(id));
    }

    /** See {@link WorkflowOutbox#mayHaveAtOnce}. */
    Mono<Boolean> mayHaveWorkflowAtOnce(String id) {
        return findWorkflow(id, () -> {
            if (state != TableState.READY) {
                return Mono.empty();
            }
            return hasSpareConnections() ? workflows.mayHave(id) : workflows.mayHaveAtOnce(id);
        });
    }

    private Mono<Boolean> findWorkflow(String id, Supplier<Mono<Boolean>> inTable) {
        if (inMemory.has(id)) {
            return Mono.just(true);
        }
        // A second database that is down may have no outbox at all.
        boolean isUnused = isTableMissing() || (state == TableState.UNKNOWN && !database.isPrimary());
        return isUnused || isOnlyInMemory(WorkflowOutbox.DESTINATION) ? Mono.just(false) : inTable.get();
    }

    private boolean isOnlyInMemory(String pubsub) {
        return isInMemory.test(pubsub) && !components.has(pubsub);
    }

    /** Otherwise a caller that waits for a statement may be holding the connection that the statement needs. */
    private boolean hasSpareConnections() {
        return database instanceof JdbcDatabase jdbc && jdbc.hasSpareConnections();
    }

    private void committed(String pubsub, String topic, @Nullable String workflow) {
        state = TableState.READY;
        jobs.remember(pubsub, topic);
        if (workflow != null) {
            workflows.committed(workflow, components.of(pubsub).endOfNextRound());
        }
        components.wake(pubsub);
    }

    private static @Nullable String workflowOf(PublishRequest event) {
        return event.pubsub().equals(WorkflowOutbox.DESTINATION)
                ? event.metadata().get(BrokerMessage.KEY)
                : null;
    }

    /** The events in the table, as of a few seconds ago. */
    List<OutboxTable.Group> groups() {
        return groups;
    }

    OutboxTable table() {
        return table;
    }

    /** As {@link DatabaseService#start()}. */
    Mono<Void> start() {
        return keepLease().then(Mono.fromRunnable(() -> {
            timers.add(each(LEASE_INTERVAL, keepLease()));
            timers.add(each(COUNT_INTERVAL, findTable().then(count())));
            timers.add(each(RETRY_INTERVAL, retryRejected()));
            timers.add(each(VacuumWatch.INTERVAL, Mono.defer(this::watchVacuum)));
            OutboxPoll poll = new OutboxPoll(
                    () -> lease.isHeld() ? table.newest() : Mono.empty(), components, pollInterval, time);
            timers.add(each(pollInterval, poll.run()));
        }));
    }

    private Disposable each(Duration interval, Mono<Void> action) {
        return Flux.interval(Duration.ZERO, interval, time.scheduler())
                .onBackpressureDrop()
                .concatMap(tick -> action, 0)
                .subscribe();
    }

    private Mono<Void> keepLease() {
        return Mono.defer(() -> state == TableState.MISSING
                        ? Mono.<Void>empty()
                        : checkTable().then(Mono.defer(lease::renew)))
                .doOnSuccess(nothing -> {
                    reported = null;
                    leaseProblem = null;
                })
                .onErrorResume(this::report);
    }

    /** Without the lease nothing is deleted, so the version is checked first, even if an event could be stored. */
    private Mono<Void> checkTable() {
        return isChecked
                ? Mono.empty()
                : table.initialize().then(route.locate()).doOnSuccess(done -> {
                    isChecked = true;
                    state = TableState.READY;
                });
    }

    /** A migration or an administrator may create the table after the start. */
    private Mono<Void> findTable() {
        return Mono.defer(() -> state == TableState.MISSING && database.isPrimary() ? table.exists() : Mono.just(false))
                .flatMap(exists -> exists ? checkTable() : Mono.<Void>empty())
                .doOnError(error -> LOG.debug("The table {} cannot be used yet", table.name(), error))
                .onErrorComplete();
    }

    private Mono<Void> report(Throwable error) {
        leaseProblem = error instanceof MissingTableException
                ? "the table " + lease.tableName() + " is missing, so events are stored but not published" + CURE
                : failureOf(lease.tableName(), error);
        if (error instanceof NewerFormatException) {
            state = TableState.MISSING;
            return Mono.error(error);
        }
        String reason = ErrorMessages.of(error);
        boolean isUnsupported = error instanceof UnsupportedDatabaseException;
        // If only the table of the lease is missing, events can be stored, and wait for it.
        if (state == TableState.UNKNOWN && (isUnsupported || error instanceof MissingTableException)) {
            missing = error instanceof MissingTableException absent ? absent : null;
            state = TableState.MISSING;
        }
        if (isUnsupported && database.isPrimary()) {
            return Mono.error(error);
        }
        if (state != TableState.READY && !database.isPrimary()) {
            LOG.debug("A database has no outbox", error);
        } else if (state == TableState.MISSING) {
            LOG.warn("Events cannot be published in transactions: {}", reason);
        } else if (!reason.equals(reported)) {
            reported = reason;
            LOG.warn("The events in the table {} have to wait for the database: {}", table.name(), reason);
        }
        return Mono.empty();
    }

    private Mono<Void> watchVacuum() {
        // After the check, the product is known without a connection.
        return (isChecked ? database.product() : Mono.<String>empty())
                .filter("postgresql"::equalsIgnoreCase)
                .flatMap(product -> hasVacuumSettings ? table.survey() : applyVacuumSettings());
    }

    private Mono<Void> applyVacuumSettings() {
        hasVacuumSettings = true;
        return VacuumSettings.apply(sql -> database.update(sql, Map.of()), table.name(), lease.tableName());
    }

    private Mono<Void> count() {
        return Mono.defer(() -> state == TableState.READY ? table.count() : Mono.<List<OutboxTable.Group>>empty())
                .doOnNext(counted -> {
                    groups = counted;
                    countProblem = null;
                    counted.forEach(group -> components.wake(group.pubsub()));
                })
                .doOnError(this::reportCount)
                .onErrorComplete()
                .then();
    }

    /** An outage is logged with the lease, which has a table of its own. */
    private void reportCount(Throwable error) {
        boolean isMissing = error instanceof InvalidDataAccessResourceUsageException;
        String problem = isMissing
                ? "the table " + table.name() + " has been dropped or cannot be read, so events cannot be published"
                : failureOf(table.name(), error);
        if (isMissing && !problem.equals(countProblem)) {
            LOG.warn("The outbox does not work: {}: {}", problem, ErrorMessages.of(ErrorMessages.rootCause(error)));
        }
        countProblem = problem;
    }

    private static String failureOf(String table, Throwable error) {
        return "events have to wait, because a statement on the table " + table + " has failed with "
                + error.getClass().getName();
    }

    private Mono<Void> retryRejected() {
        return Flux.defer(() -> Flux.fromIterable(components.all()))
                .flatMap(ComponentRelay::retryRejected)
                .then();
    }

    /** Publishes what can be published now, and lets another instance go on. */
    Mono<Void> stop() {
        return Mono.defer(() -> {
            timers.dispose();
            return jobs.stop()
                    .thenMany(Flux.fromIterable(components.all()))
                    .flatMap(ComponentRelay::stop)
                    .then(lease.release())
                    .onErrorComplete();
        });
    }
}
