package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.SqlProduct;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Records the result of a job in a transaction of the application, at any level of isolation and with any role. Thread-safe. */
final class TransactionResults {

    private static final String SETTINGS = "select current_setting('transaction_read_only') = 'on',"
            + " current_setting('transaction_isolation') = 'serializable', "
            + TableAccess.mayRecordResults("current_user") + ", " + TableAccess.mayRecordResults("session_user")
            + ", current_setting('role'), current_setting('enable_seqscan') from pg_class c where c.oid = ?::bigint::oid";

    /** MySQL's codes for a missing right on a table or a column. */
    private static final Set<Integer> DENIED = Set.of(1142, 1143);

    /** MySQL's code for a change in a read-only transaction, which undoes only the statement. */
    private static final Set<Integer> READ_ONLY = Set.of(1792);

    private final JobScope scope;
    private final JobReader reads;
    private final TableAccess plain;
    private final TableAccess any;

    /** Of a transaction of PostgreSQL. */
    private record Settings(
            boolean isReadOnly,
            boolean isSerializable,
            boolean roleMay,
            boolean userMay,
            String role,
            String scansTables) {

        static Settings of(Row row) {
            return new Settings(
                    row.require(0, Boolean.class),
                    row.require(1, Boolean.class),
                    row.require(2, Boolean.class),
                    row.require(3, Boolean.class),
                    row.require(4, String.class),
                    row.require(5, String.class));
        }
    }

    TransactionResults(JobScope scope, JobReader reads, TableAccess access) {
        this.scope = scope;
        this.reads = reads;
        this.plain = access.forResults();
        this.any = access.withAnyRights();
    }

    /**
     * Returns how many rows have changed. Empty if the transaction is read-only, or in another database.
     *
     * @param statement gets the name of the table, and ends with the condition for the row of the job
     */
    Mono<Long> record(TaskTable.Caller caller, String key, Function<String, JobUpdate> statement) {
        Mono<Long> usual = plain.withName(caller, table -> {
            JobUpdate update = statement.apply(table);
            return caller.statements().update(update.sql(), update.parameters().get());
        });
        if (scope.product() == SqlProduct.MYSQL) {
            return explained(usual);
        }
        return (caller.isSerializable() ? Mono.<Long>empty() : usual)
                .switchIfEmpty(Mono.defer(() -> any.nameFor(caller))
                        .flatMap(table -> writable(caller)
                                .flatMap(settings -> record(caller, key, statement.apply(table), settings))));
    }

    private Mono<Long> record(TaskTable.Caller caller, String key, JobUpdate update, Settings settings) {
        Sql sql = caller.statements();
        Mono<Long> change = settings.isSerializable()
                ? with(sql, "enable_seqscan", "off", settings.scansTables(), byAddress(caller, key, update))
                : sql.update(update.sql(), update.parameters().get());
        // The application has taken a role for this transaction, as for row security.
        return settings.roleMay() ? change : with(sql, "role", "none", settings.role(), change);
    }

    /** A scan of the table or of its index would take predicate locks, with which the results of different jobs conflict. */
    private Mono<Long> byAddress(TaskTable.Caller caller, String key, JobUpdate update) {
        Mono<String> address = reads.read(session -> session.queryFirst(
                "select ctid::text from " + scope.jobs() + " where job_key = ?",
                row -> row.require(0, String.class),
                scope.stored(key)));
        return caller.await(address)
                .flatMap(found -> {
                    List<@Nullable Object> parameters =
                            new ArrayList<>(Arrays.asList(update.parameters().get()));
                    parameters.add(found);
                    return caller.statements().update(update.sql() + " and ctid = ?::tid", parameters.toArray());
                })
                .defaultIfEmpty(0L);
    }

    /** Restores the setting, because deferred triggers run afterwards. */
    private static Mono<Long> with(Sql sql, String setting, String value, String former, Mono<Long> change) {
        String set = "select set_config(?, ?, true)";
        return sql.query(set, _ -> true, setting, value)
                .then(change)
                .delayUntil(_ -> sql.query(set, _ -> true, setting, former));
    }

    /** Fails with a {@link TaskTable.MissingRightsException} if the caller is in the database of the table, but cannot record a result. */
    Mono<Void> checkRights(TaskTable.Caller caller) {
        return any.nameFor(caller)
                .flatMap(table -> scope.product() == SqlProduct.MYSQL
                        ? explained(caller.statements()
                                .update("update " + table + " set queue = queue where job_key = ''")
                                .then(caller.statements().update("delete from " + table + " where job_key = ''")))
                        : writable(caller))
                .then();
    }

    private Mono<Settings> writable(TaskTable.Caller caller) {
        return caller.statements()
                .queryFirst(SETTINGS, Settings::of, any.tableId())
                .filter(settings -> !settings.isReadOnly())
                .flatMap(settings -> settings.roleMay() || settings.userMay()
                        ? Mono.just(settings)
                        : Mono.error(new TaskTable.MissingRightsException(scope.jobs())));
    }

    private Mono<Long> explained(Mono<Long> inMySql) {
        return inMySql.onErrorComplete(error -> hasCode(error, READ_ONLY))
                .onErrorMap(error -> hasCode(error, DENIED), _ -> new TaskTable.MissingRightsException(scope.jobs()));
    }

    private static boolean hasCode(Throwable error, Set<Integer> codes) {
        return error.getCause() instanceof SQLException cause && codes.contains(cause.getErrorCode());
    }
}
