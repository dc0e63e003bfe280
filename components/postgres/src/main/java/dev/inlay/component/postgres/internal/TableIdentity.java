package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.state.JoinableStore.Reach;
import dev.inlay.internal.state.SqlTransaction;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Finds out whether the name of the store's table means the same table in a transaction of the application. It asks for each call, because
 * a connection can lead to another database each time, and a statement can change the search path. Thread-safe.
 */
final class TableIdentity {

    private static final String QUERY = """
            select concat(d.oid, '/', to_regclass($1)::oid),
              case when not pg_is_in_recovery() then extract(epoch from pg_postmaster_start_time())::text end
            from pg_database d where d.datname = current_database()""";

    private final Sql own;
    private final String name;
    private volatile @Nullable Place known;

    /**
     * @param table the ids of the database and the table, which copies of a server have, too
     * @param server when the server has started; null for a standby, on which nothing can be written
     */
    private record Place(String table, @Nullable String server) {

        boolean leadsTo(@Nullable Place store) {
            return store != null && table.equals(store.table) && (server == null || server.equals(store.server));
        }

        @Nullable Reach obstacleTo(Place store) {
            if (leadsTo(store)) {
                return null;
            }
            return Objects.equals(server, store.server) ? Reach.Blocked.OTHER_TABLE : new Reach.OtherServer();
        }
    }

    TableIdentity(Sql own, StateTable table) {
        this.own = own;
        this.name = table.name();
    }

    /** Empty if the transaction reaches the table. */
    Mono<Reach> obstacle(SqlTransaction transaction) {
        // The store's server may have restarted or failed over since it was asked.
        Mono<Place> current = Mono.defer(() -> transaction.await(placeOf(own))).doOnNext(place -> known = place);
        return transaction
                .product()
                .flatMap(product -> product.equals("PostgreSQL")
                        ? placeOf(new JoinedConnection(transaction))
                                .filter(place -> !place.leadsTo(known))
                                .flatMap(place -> current.mapNotNull(place::obstacleTo))
                        : Mono.just(new Reach.OtherServer()));
    }

    private Mono<Place> placeOf(Sql connection) {
        return connection.queryFirst(
                QUERY, row -> new Place(row.require(0, String.class), row.get(1, String.class)), name);
    }
}
