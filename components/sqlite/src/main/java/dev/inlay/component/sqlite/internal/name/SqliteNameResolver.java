package dev.inlay.component.sqlite.internal.name;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.sqlite.internal.SqliteDatabase;
import dev.inlay.component.sqlite.internal.SqliteFailures;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.sql.WorkQueue;
import dev.inlay.internal.time.BlockingThreads;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Finds instances in a table of a SQLite file (Dapr's {@code nameresolution.sqlite}). Each instance inserts a row,
 * updates it shortly before the end of every update interval, and deletes it when it closes. Rows that were not updated
 * within the interval are ignored.
 *
 * <p>All statements run on one thread of the resolver, which owns {@link #session}.
 */
final class SqliteNameResolver implements NameResolver {

    private static final Logger LOG = LoggerFactory.getLogger(SqliteNameResolver.class);

    /**
     * How long before the end of the interval a row is updated, so that a slow disk does not make the instance
     * disappear.
     */
    private static final Duration MARGIN = Duration.ofMillis(800);

    /** The age at which rows of crashed instances are deleted. */
    private static final Duration STALE = Duration.ofHours(1);

    /** Short in comparison with the update interval, during which a crashed instance is still found. */
    private static final Duration CACHE_TIME = Duration.ofMillis(250);

    private final SqliteDatabase database;
    private final HostTable table;
    private final Duration updateInterval;
    private final TimeSource time;
    private final Registration registration;
    private final Disposable.Swap refresh = Disposables.swap();
    private final Scheduler scheduler;
    private final WorkQueue queue;

    /** Cached, because a second call could find the scheduler alive and have its task rejected a moment later. */
    private final Mono<Void> closed = Mono.defer(this::closeOnce).cache();

    private @Nullable Session session;

    SqliteNameResolver(
            SqliteDatabase database,
            HostTable table,
            Duration updateInterval,
            Registration registration,
            TimeSource time) {
        this.registration = registration;
        this.database = database;
        this.table = table;
        this.updateInterval = updateInterval;
        this.time = time;
        this.scheduler = BlockingThreads.create(1, "inlay-names");
        this.queue = new WorkQueue(database.address().displayName(), scheduler);
    }

    @Override
    public Mono<Void> init() {
        return Mono.<Void>fromRunnable(this::open).subscribeOn(scheduler);
    }

    private void open() {
        if (session != null) {
            return;
        }
        database.prepareFolder();
        Session opened = new Session(database.open());
        try {
            table.migrate(database, opened);
            session = opened;
        } catch (SQLException e) {
            opened.close();
            throw new IllegalStateException(
                    database.address().displayName() + " cannot be used for name resolution: " + e.getMessage(), e);
        }
    }

    @Override
    public Mono<Void> register(AppIdentity app, PeerAddress address) {
        return on(session -> {
                    table.removeOlderThan(session, now() - STALE.toSeconds());
                    warnOfOtherPrograms(app, table.registrations(session, app.appId(), alive()));
                    table.put(session, registration.id(), app, address, now());
                    return true;
                })
                .doOnNext(done -> refresh.update(Flux.interval(updateInterval.minus(MARGIN), time.scheduler())
                        .onBackpressureDrop()
                        .concatMap(tick -> refreshed(app, address))
                        .subscribe()))
                .then();
    }

    /** Replicas share the calls of an app id; different programs with the same app id are usually a mistake. */
    private void warnOfOtherPrograms(AppIdentity app, List<String> registrations) {
        Set<String> others = registration.otherPrograms(registrations);
        if (!others.isEmpty()) {
            LOG.warn(
                    "App id '{}' is taken by another program, too: {}. Calls of '{}' will reach either of them. If these are"
                            + " different applications, give one of them another app id",
                    app.appId(),
                    String.join(", ", others),
                    app.appId());
        }
    }

    private Mono<Boolean> refreshed(AppIdentity app, PeerAddress address) {
        return on(session -> {
                    if (!table.touch(session, registration.id(), address, now())) {
                        table.put(session, registration.id(), app, address, now());
                    }
                    return true;
                })
                .onErrorResume(error -> {
                    LOG.warn(
                            "the announcement of {} at {} could not be refreshed: {}",
                            app.appId(),
                            address,
                            error.getMessage());
                    return Mono.empty();
                });
    }

    @Override
    public Mono<Void> unregister() {
        return Mono.defer(() -> {
            refresh.update(Disposables.disposed());
            return on(session -> {
                        table.remove(session, registration.id());
                        return true;
                    })
                    .then();
        });
    }

    @Override
    public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
        return on(appId.length(), session -> {
            List<PeerAddress> found = new ArrayList<>();
            for (String address : table.addresses(session, appId, alive())) {
                PeerAddress parsed = parse(address);
                if (parsed != null) {
                    found.add(parsed);
                }
            }
            return found;
        });
    }

    /** Limits the queries of a busy caller to four a second. */
    @Override
    public Duration cacheDuration() {
        return CACHE_TIME;
    }

    @Override
    public Mono<List<String>> registeredAppIds() {
        return on(session -> table.appIds(session, alive()));
    }

    @Override
    public Mono<Void> ping() {
        return on(session -> table.appIds(session, Long.MAX_VALUE)).then();
    }

    @Override
    public String address() {
        return database.address().displayName();
    }

    @Override
    public String describe() {
        return "nameresolution.sqlite (" + address() + ")";
    }

    @Override
    public Mono<Void> close() {
        return closed;
    }

    private Mono<Void> closeOnce() {
        return Mono.<Void>fromRunnable(this::withdrawAndClose)
                .subscribeOn(scheduler)
                // Pending look-ups are completed.
                .doFinally(signal -> scheduler.dispose());
    }

    private void withdrawAndClose() {
        refresh.dispose();
        Session open = session;
        session = null;
        if (open != null) {
            removeRow(open);
            open.close();
        }
    }

    private void removeRow(Session open) {
        try {
            table.remove(open, registration.id());
        } catch (SQLException e) {
            LOG.warn("the announcement in {} could not be withdrawn: {}", describe(), e.getMessage());
        }
    }

    private <T> Mono<T> on(Work<T> work) {
        return on(0, work);
    }

    /** @param bytes the memory that the work holds while it waits */
    private <T> Mono<T> on(long bytes, Work<T> work) {
        return queue.run(bytes, Mono.<T>fromCallable(SqliteFailures.convertErrors(() -> {
            Session open = session;
            if (open == null) {
                throw new IllegalStateException(describe() + " is not open");
            }
            return work.run(open);
        })));
    }

    private long now() {
        return time.now().getEpochSecond();
    }

    private long alive() {
        return now() - updateInterval.toSeconds();
    }

    private static @Nullable PeerAddress parse(String address) {
        int colon = address.lastIndexOf(':');
        try {
            String host = address.substring(0, Math.max(colon, 0));
            String plain = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
            return plain.isEmpty() ? null : new PeerAddress(plain, Integer.parseInt(address.substring(colon + 1)));
        } catch (NumberFormatException notOurs) {
            return null;
        }
    }
}
