package dev.inlay.component.postgres;

import dev.inlay.binding.BindingException;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.Wrapped;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** Keeps what the SQL of one caller does to a session from the next caller. */
final class SessionReset {

    private static final String IN_TRANSACTION = "25001";

    /** As much of {@code DISCARD ALL} as is allowed in a transaction. Deferred triggers must run with the caller's settings. */
    private static final String BEFORE_COMMIT = "set constraints all immediate; close all; reset session authorization;"
            + " reset role; reset all; unlisten *; select pg_advisory_unlock_all(); discard temp; discard sequences";

    /** The role is last, because it may lack the right to change the others. */
    private static final String SESSION_SETTINGS = """
            select name, current_setting(name) from (
              select name, 0 from pg_settings where source = 'session' and not starts_with(name, 'transaction_')
              union all values ('session_authorization', 1), ('role', 2)) as settings (name, position)
            order by position""";

    private SessionReset() {}

    /**
     * Does the work in a transaction behind a pooler, whose session another client has after the commit. The session then has its former
     * settings: those of the pooler's {@code connect_query} are no defaults, so a reset alone would remove them.
     *
     * @param ownSettings a statement that precedes the work
     */
    static <T> Mono<T> behindPooler(Mono<T> work, Connection connection, String ownSettings) {
        return Mono.defer(() -> Database.rows(
                        connection.createStatement(SESSION_SETTINGS),
                        row -> Map.entry(
                                Objects.requireNonNull(row.get(0, String.class)),
                                Objects.requireNonNull(row.get(1, String.class)))))
                .flatMap(found -> {
                    Map<String, String> former = new LinkedHashMap<>();
                    found.forEach(setting -> former.put(setting.getKey(), setting.getValue()));
                    String reset = BEFORE_COMMIT + "; " + ServerSettings.statement(former, false);
                    return execute(connection, ownSettings).then(work).delayUntil(result -> execute(connection, reset));
                });
    }

    /** Does the work, and resets the session. Fails if the work has left a transaction open, which is rolled back. */
    static <T> Mono<T> after(Mono<T> work, Connection connection) {
        Mono<Void> discard = execute(connection, "discard all");
        // The outcome of the work stands, whatever happens to its connection.
        return work.onErrorResume(error ->
                        discard.onErrorResume(failed -> end(connection)).then(Mono.error(error)))
                .delayUntil(result ->
                        discard.onErrorResume(failed -> end(connection).then(refuseIfOpen(failed))));
    }

    private static Mono<Void> refuseIfOpen(Throwable failure) {
        return failure instanceof R2dbcException sql && IN_TRANSACTION.equals(sql.getSqlState())
                ? Mono.error(
                        BindingException.invalidRequest(
                                "sql has left a transaction open, which was rolled back (expected: BEGIN and COMMIT in the same call)"))
                : Mono.empty();
    }

    private static Mono<Void> execute(Connection connection, String sql) {
        return Mono.defer(() -> Database.execute(connection.createStatement(sql)));
    }

    /** The pool drops a connection that is closed. */
    private static Mono<Void> end(Connection pooled) {
        Connection own =
                pooled instanceof Wrapped<?> wrapper && wrapper.unwrap() instanceof Connection inner ? inner : pooled;
        return Mono.from(own.close()).onErrorComplete();
    }
}
