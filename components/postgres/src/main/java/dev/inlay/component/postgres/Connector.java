package dev.inlay.component.postgres;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.time.TimeSource;
import io.r2dbc.postgresql.PostgresqlConnectionFactory;
import io.r2dbc.postgresql.api.PostgresqlConnection;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.netty.tcp.TcpClient;

/** Opens connections to the host that accepts writes, and detects a pooler in front of it. Fails with {@link DatabaseException}. */
final class Connector implements ConnectionFactory {

    /** The time after which the next host is tried as well: one that is switched off refuses nothing. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    /**
     * The time after which a silent host is tried again as well. The driver can miss that a connection is closed right after it was
     * accepted, as by a proxy whose server is down, and such attempts would occupy the whole pool until their timeout.
     */
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private static final int ATTEMPTS_PER_HOST = 3;

    private static volatile boolean isNettyLoaded;

    private final List<Host> hosts;
    private final Map<String, String> sessionSettings;
    private final Duration timeout;
    private final TimeSource time;

    /** The host that was the primary last. */
    private volatile int first;

    private volatile boolean isPooled;

    /**
     * A server.
     *
     * @param address for messages
     * @param pooled connects without what outlasts a transaction: prepared statements and settings
     */
    record Host(String address, PostgresqlConnectionFactory direct, PostgresqlConnectionFactory pooled) {}

    /**
     * @param sessionSettings for connections without a pooler
     * @param timeout for each host, with the login
     */
    Connector(List<Host> hosts, Map<String, String> sessionSettings, Duration timeout, TimeSource time) {
        this.hosts = hosts;
        this.sessionSettings = sessionSettings;
        this.timeout = timeout;
        this.time = time;
    }

    /** Whether a connection has met a pooler. From then on, nothing may rely on a session. */
    boolean isPooled() {
        return isPooled;
    }

    @Override
    public Mono<PostgresqlConnection> create() {
        return loadNetty().then(connect());
    }

    /** Netty reads files and loads native libraries when it is first used, which the pool's thread or an event loop must not do. */
    private static Mono<Void> loadNetty() {
        return Mono.defer(() -> isNettyLoaded
                ? Mono.empty()
                : Mono.defer(() -> TcpClient.create().warmup())
                        .subscribeOn(Schedulers.boundedElastic())
                        .doOnSuccess(done -> isNettyLoaded = true));
    }

    private Mono<PostgresqlConnection> connect() {
        return Mono.defer(() -> {
            List<Host> order = new ArrayList<>(hosts);
            Collections.rotate(order, -first);
            List<DatabaseException> failures = new CopyOnWriteArrayList<>();
            return attempts(order, failures)
                    .next()
                    .doOnDiscard(PostgresqlConnection.class, late -> close(late).subscribe())
                    .switchIfEmpty(Mono.error(() -> DatabaseException.ofAll(failures)));
        });
    }

    private Flux<PostgresqlConnection> attempts(List<Host> order, List<DatabaseException> failures) {
        Host host = order.get(0);
        Sinks.Empty<Void> failed = Sinks.empty();
        Mono<PostgresqlConnection> attempt = openDespiteSilence(host)
                .timeout(timeout, time.scheduler())
                .doOnNext(opened -> first = hosts.indexOf(host))
                .onErrorResume(error -> {
                    failures.add(DatabaseException.of(host.address(), error));
                    failed.tryEmitEmpty();
                    return Mono.empty();
                });
        if (order.size() == 1) {
            return attempt.flux();
        }
        return attempt.mergeWith(failed.asMono()
                .timeout(HEAD_START, Mono.empty(), time.scheduler())
                .thenMany(Flux.defer(() -> attempts(order.subList(1, order.size()), failures))));
    }

    /** The first attempt that ends decides. */
    private Mono<PostgresqlConnection> openDespiteSilence(Host host) {
        return Flux.interval(SILENCE, time.scheduler())
                .take(ATTEMPTS_PER_HOST - 1)
                .startWith(0L)
                .flatMap(turn -> open(host))
                .next();
    }

    private Mono<PostgresqlConnection> open(Host host) {
        Mono<PostgresqlConnection> pooled = Mono.defer(() -> {
            isPooled = true;
            return open(host.pooled(), connection -> checkWritable(connection).thenReturn(true));
        });
        return isPooled
                ? pooled
                : open(host.direct(), this::prepareDirect)
                        .onErrorComplete(Connector::isRefusedByPooler)
                        .switchIfEmpty(pooled);
    }

    /** Empty if {@code prepare} returns false. */
    private static Mono<PostgresqlConnection> open(
            PostgresqlConnectionFactory factory, Function<Connection, Mono<Boolean>> prepare) {
        return factory.create().flatMap(connection -> {
            // The attempt that wins is cancelled like the others.
            AtomicBoolean isDecided = new AtomicBoolean();
            Mono<PostgresqlConnection> closed = close(connection).then(Mono.empty());
            return prepare.apply(connection)
                    .flatMap(isUsable -> isUsable && !isDecided.getAndSet(true) ? Mono.just(connection) : closed)
                    .onErrorResume(error -> closed.then(Mono.error(error)))
                    .doOnCancel(() -> {
                        if (!isDecided.getAndSet(true)) {
                            closed.subscribe();
                        }
                    });
        });
    }

    private Mono<Boolean> prepareDirect(Connection connection) {
        return ask(connection, PostgresProbes.IS_POOLED)
                .flatMap(hasPooler -> hasPooler
                        ? Mono.just(false)
                        : checkWritable(connection)
                                .then(Database.execute(
                                        connection.createStatement(ServerSettings.statement(sessionSettings, false))))
                                .thenReturn(true));
    }

    private static boolean isRefusedByPooler(Throwable error) {
        return String.valueOf(error.getMessage()).contains("unsupported startup parameter");
    }

    /** Fails as a write would if the server is read-only. */
    static Mono<Void> checkWritable(Connection connection) {
        return ask(connection, PostgresProbes.IS_WRITABLE)
                .flatMap(isWritable -> isWritable ? Mono.empty() : Mono.error(DatabaseException.readOnly()));
    }

    private static Mono<Boolean> ask(Connection connection, String query) {
        return Mono.defer(() -> Database.rows(
                        connection.createStatement(query), row -> Boolean.TRUE.equals(row.get(0, Boolean.class))))
                .map(rows -> rows.contains(true));
    }

    private static Mono<Void> close(PostgresqlConnection connection) {
        return connection.close().onErrorComplete();
    }

    @Override
    public ConnectionFactoryMetadata getMetadata() {
        return hosts.get(0).direct().getMetadata();
    }
}
