package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.transaction.CallerConnection;
import dev.inlay.spring.internal.transaction.CallerTransaction;
import dev.inlay.spring.internal.transaction.ConnectionPools;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import dev.inlay.spring.internal.transaction.SideCalls;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import reactor.core.publisher.Mono;

/**
 * Stores events only in a table that a relay reads. A routing data source, Hibernate or a search path can lead the caller's transaction to
 * the table of a tenant, where the events would wait for ever. Stays on the thread of a JDBC transaction. Thread-safe.
 */
final class OutboxRoute {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxRoute.class);

    /** The callers may hold all connections. */
    private static final Duration MAX_LOOKUP = Duration.ofSeconds(2);

    private static final Duration LEASE_POLL = Duration.ofMillis(250);

    private final SqlDatabase database;
    private final OutboxTable table;
    private final RelayLease lease;
    private final Set<OutboxPlace> relayed;
    private final TimeSource time;

    /** Where events were stored while the relay could not get a connection to compare with. */
    private final Set<OutboxPlace> unverified = ConcurrentHashMap.newKeySet();

    private volatile @Nullable OutboxPlace own;
    private volatile @Nullable String problem;

    /** @param relayed the places that are known to have a relay, which all databases of the application share */
    OutboxRoute(SqlDatabase database, OutboxTable table, RelayLease lease, Set<OutboxPlace> relayed, TimeSource time) {
        this.database = database;
        this.table = table;
        this.lease = lease;
        this.relayed = relayed;
        this.time = time;
    }

    /** Finds the place that the relay reads. */
    Mono<Void> locate() {
        return database.product()
                .flatMap(product -> Mono.justOrEmpty(OutboxPlace.query(product, table.name())))
                .flatMap(this::locate)
                // A product that only speaks the protocol may lack the functions.
                .onErrorComplete(InvalidDataAccessResourceUsageException.class)
                .then();
    }

    /** Without the caller's context and thread, either of which may name a tenant. */
    private Mono<OutboxPlace> locate(String query) {
        return SideCalls.detached(() -> database.query(query, Map.of(), OutboxPlace::of)
                .subscribeOn(DetachedScheduler.INSTANCE)
                .map(rows -> rows.get(0))
                .doOnNext(this::adopt));
    }

    private void adopt(OutboxPlace place) {
        relayed.add(place);
        own = place;
        for (OutboxPlace used : unverified) {
            if (unverified.remove(used)
                    && !relayed.contains(used)
                    && !used.name().equals(place.name())) {
                problem = "events were stored during the start in a database or schema whose outbox is not read";
                LOG.error(
                        "Events were stored during the start in the table {} of {}, which is not read (cure: move its rows to the default database and schema)",
                        table.name(),
                        used.name());
            }
        }
    }

    /** Null unless events were stored where no relay reads. */
    @Nullable String problem() {
        return problem;
    }

    /** Adds events in the caller's transaction, or fails without having added any. */
    Mono<Void> store(List<PublishRequest> events) {
        Mono<Void> insert = Mono.defer(() -> table.addAll(events, time.now()));
        return CallerConnection.ifGiven(
                given -> check(given).then(insert), () -> storeInManagedTransaction(events, insert));
    }

    private Mono<Void> storeInManagedTransaction(List<PublishRequest> events, Mono<Void> insert) {
        return database.product().flatMap(product -> {
            OutboxPlace known = own;
            Mono<Void> checked = Mono.defer(() -> check(product, this::refusal)).then(insert);
            if (known != null && product.equalsIgnoreCase("postgresql")) {
                // This costs no further statement, so it also covers a plain pool whose search path is changed.
                return table.addAllIn(known, events, time.now()).flatMap(isStored -> isStored ? Mono.empty() : checked);
            }
            return mayRoute() ? checked : insert;
        });
    }

    private boolean mayRoute() {
        return database instanceof JdbcDatabase jdbc
                ? jdbc.mayRoute()
                : database instanceof R2dbcDatabase r2dbc && !ConnectionPools.isPlain(r2dbc.connections());
    }

    /** The connection can lead anywhere. Drivers disagree on the name of MariaDB, so the queries are compared instead of the names. */
    private Mono<Void> check(CallerConnection given) {
        return given.product()
                .zipWith(database.product())
                .flatMap(products -> OutboxPlace.query(products.getT1(), table.name())
                                .equals(OutboxPlace.query(products.getT2(), table.name()))
                        ? check(products.getT2(), CallerConnection::leadsElsewhere)
                        : Mono.error(CallerConnection.leadsElsewhere()));
    }

    /** Whether the connection leads to the very table that this relay reads. */
    Mono<Boolean> isReachedBy(CallerConnection given) {
        return given.product()
                .flatMap(product -> Mono.justOrEmpty(OutboxPlace.query(product, table.name())))
                .flatMap(query -> CallerTransaction.query(database, query, Map.of(), OutboxPlace::of))
                .map(rows -> rows.get(0).equals(own));
    }

    private Mono<Void> check(String product, Supplier<IllegalStateException> refusal) {
        return Mono.justOrEmpty(OutboxPlace.query(product, table.name()))
                .flatMap(query -> CallerTransaction.query(database, query, Map.of(), OutboxPlace::of)
                        .flatMap(rows -> isRelayed(rows.get(0), query)))
                .flatMap(isRelayed -> isRelayed ? Mono.empty() : Mono.error(refusal));
    }

    private Mono<Boolean> isRelayed(OutboxPlace place, String query) {
        if (relayed.contains(place) || (own == null && unverified.contains(place))) {
            return Mono.just(true);
        }
        return isOwnOnOtherServer(place)
                .flatMap(isOwn -> isOwn ? Mono.just(true) : isOwnNow(place, query))
                .flatMap(isOwn -> isOwn ? Mono.just(true) : hasOtherRelay(place))
                // There is no table for a lease.
                .onErrorReturn(InvalidDataAccessResourceUsageException.class, false);
    }

    /** As after a failover, or if the relay's queries are routed to a replica. */
    private Mono<Boolean> isOwnOnOtherServer(OutboxPlace place) {
        OutboxPlace known = own;
        if (known == null || !known.name().equals(place.name())) {
            return Mono.just(false);
        }
        Mono<Boolean> hasOwnLease =
                Mono.defer(lease::ofCaller).filter(lease::hasKnownOwner).hasElement();
        return CallerConnection.ifGiven(given -> hasOwnLease, () -> mayRoute() ? hasOwnLease : Mono.just(true))
                .doOnNext(isOwn -> {
                    if (isOwn) {
                        adopt(place);
                    }
                });
    }

    /** The relay may not have started yet, and the default target of a router can change. */
    private Mono<Boolean> isOwnNow(OutboxPlace place, String query) {
        Mono<Boolean> withoutAnswer = Mono.fromSupplier(() -> {
            if (own != null) {
                return relayed.contains(place);
            }
            unverified.add(place);
            return true;
        });
        return await(locate(query)
                .map(place::equals)
                .onErrorReturn(false)
                .timeout(MAX_LOOKUP, withoutAnswer, time.uncontrolled().scheduler()));
    }

    /** Other instances may have this target as their default. A lease alone proves nothing, because a copy of a database has it, too. */
    private Mono<Boolean> hasOtherRelay(OutboxPlace place) {
        return lease.ofCaller()
                .filter(first -> !first.owner().isEmpty())
                .flatMap(first -> await(
                                Mono.delay(LEASE_POLL, time.uncontrolled().scheduler()))
                        .then(lease.ofCaller())
                        .map(later -> later.beat() != first.beat())
                        .repeat(RelayLease.EXPIRY.dividedBy(LEASE_POLL) - 1)
                        .any(isRenewed -> isRenewed))
                .filter(isRenewed -> isRenewed)
                .doOnNext(isRenewed -> relayed.add(place))
                .defaultIfEmpty(false);
    }

    private <T> Mono<T> await(Mono<T> call) {
        return database instanceof JdbcDatabase ? SideCalls.onCallerThread(call, "a write to the outbox") : call;
    }

    private IllegalStateException refusal() {
        return new IllegalStateException(
                "the call cannot be part of the caller's transaction, because that is routed to a database or"
                        + " schema whose outbox is not read: Inlay reads the table " + table.name()
                        + " without a tenant"
                        + " (cure: with a schema for each tenant, name one table for all, as inlay.outbox.table=public.inlay_outbox;"
                        + " with a database for each tenant, declare a transaction manager bean for each of them;"
                        + " or make the call after the commit, or with immediately())");
    }
}
