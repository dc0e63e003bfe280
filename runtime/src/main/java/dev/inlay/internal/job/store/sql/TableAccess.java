package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.SqlProduct;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Finds out whether a connection of the application can write to the table of jobs, with a query that succeeds in any database. The
 * answer lasts as long as the connection: that keeps its database, and the name with the schema ignores the search path. Thread-safe.
 */
final class TableAccess {

    private static final String IN_POSTGRES = """
            select c.oid::bigint, d.oid::bigint, format('%I.%I', n.nspname, c.relname),
              extract(epoch from pg_postmaster_start_time())::text
            from pg_class c join pg_namespace n on n.oid = c.relnamespace, pg_database d
            where d.datname = current_database() and c.oid =""";

    /**
     * The tables have no ids, and the user of the same database is taken to have the rights on them. The query has no {@code from}, with which
     * Druid's firewall would refuse its functions.
     */
    private static final String IN_MYSQL =
            "select 0, 0, coalesce(concat('`', replace(database(), '`', '``'), '`.', ?), ''), " + MySqlProbes.PROCESS;

    private static final String FOR_INSERTS =
            " and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'insert')";

    private static final String FOR_RESULTS = " and " + mayRecordResults("current_user")
            + " and current_setting('transaction_isolation') <> 'serializable'"
            + " and current_setting('transaction_read_only') = 'off'";

    private final JobScope scope;
    private final String condition;
    private final Mono<Place> own;
    private final Map<Object, Optional<String>> names = Collections.synchronizedMap(new WeakHashMap<>());
    private final AtomicReference<@Nullable Place> known;
    private volatile boolean remembers = true;

    /** @param server when the server has started, because its copies have the same ids */
    private record Place(long table, long database, String name, String server) {

        static Place of(Row row) {
            return new Place(
                    row.require(0, Long.class),
                    row.require(1, Long.class),
                    row.require(2, String.class),
                    row.require(3, String.class));
        }
    }

    TableAccess(JobScope scope, JobReader reads) {
        this.scope = scope;
        this.condition = FOR_INSERTS;
        this.known = new AtomicReference<>();
        String query = scope.product() == SqlProduct.MYSQL ? IN_MYSQL : IN_POSTGRES + " to_regclass(?)";
        this.own = reads.<Place>read(session -> session.queryFirst(query, Place::of, scope.jobs()));
    }

    private TableAccess(TableAccess other, String condition) {
        this.scope = other.scope;
        this.condition = condition;
        this.known = other.known;
        this.own = other.own;
    }

    /** The condition that a user of PostgreSQL may change and delete the rows of the table {@code c} of {@code pg_class}. */
    static String mayRecordResults(String user) {
        return ("has_schema_privilege(%1$s, c.relnamespace, 'usage') and has_table_privilege(%1$s, c.oid, 'select')"
                        + " and has_table_privilege(%1$s, c.oid, 'update') and has_table_privilege(%1$s, c.oid, 'delete')")
                .formatted(user);
    }

    /** The same for each connection to the database of the table, whatever it may do there. */
    TableAccess withAnyRights() {
        return new TableAccess(this, "");
    }

    /** The id of the table in PostgreSQL, once a connection has had a name for it. */
    long tableId() {
        return Objects.requireNonNull(known.get()).table();
    }

    /** The same for transactions that can change and delete jobs with a plain statement, instead of inserting them. */
    TableAccess forResults() {
        return new TableAccess(this, FOR_RESULTS);
    }

    /** Behind a pooler, the first transactions could take all connections while each waits for this one. */
    Mono<Void> prepare() {
        return own.doOnNext(known::set).then();
    }

    /** The name of the table for the caller's statements; empty if they do not reach it. */
    Mono<String> nameFor(TaskTable.Caller caller) {
        return caller.connectionTo(scope.product())
                .flatMap(connection -> Mono.fromSupplier(() -> remembers ? names.get(connection) : null)
                        .switchIfEmpty(Mono.defer(
                                () -> lookUp(caller).singleOptional().doOnNext(name -> remember(connection, name)))))
                .flatMap(Mono::justOrEmpty);
    }

    /**
     * Uses the name. If PostgreSQL refuses that although an earlier transaction of the connection was allowed to, the application changes its
     * role or its mode for single transactions. This one is aborted, so its run is repeated, and from now on each transaction is asked.
     */
    <T> Mono<T> withName(TaskTable.Caller caller, Function<String, Mono<T>> statement) {
        boolean mayBeOutdated = remembers && scope.product() != SqlProduct.MYSQL;
        return nameFor(caller).flatMap(statement).onErrorMap(error -> mayBeOutdated && isRefusal(error), error -> {
            remembers = false;
            return RunAbortedException.refusedCompletion();
        });
    }

    /** The states of a missing privilege and of a read-only transaction. */
    private static boolean isRefusal(Throwable error) {
        return error.getCause() instanceof SQLException cause
                && ("42501".equals(cause.getSQLState()) || "25006".equals(cause.getSQLState()));
    }

    /** A refusal may be due to the role or the isolation of one transaction. The later transactions of its connection are asked again. */
    private void remember(Object connection, Optional<String> name) {
        if (name.isPresent() || !condition.equals(FOR_RESULTS)) {
            names.put(connection, name);
        }
    }

    private Mono<String> lookUp(TaskTable.Caller caller) {
        Mono<Place> current = caller.await(own).doOnNext(known::set);
        return Mono.justOrEmpty(known.get())
                .switchIfEmpty(current)
                .flatMap(store -> placeOf(caller.statements(), store)
                        // The server may have restarted or failed over since the store was asked.
                        .filterWhen(found -> found.equals(store) ? Mono.just(true) : current.map(found::equals)))
                .map(Place::name);
    }

    private Mono<Place> placeOf(Sql caller, Place store) {
        return scope.product() == SqlProduct.MYSQL
                ? caller.queryFirst(IN_MYSQL, Place::of, scope.jobs())
                : caller.queryFirst(IN_POSTGRES + " ?::bigint::oid" + condition, Place::of, store.table());
    }
}
