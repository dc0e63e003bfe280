package dev.inlay.component.postgres;

import dev.inlay.internal.sql.Migrator;
import dev.inlay.internal.sql.SqlDialect;
import dev.inlay.internal.sql.SqlFormat;
import io.r2dbc.spi.Connection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** An R2DBC connection for the {@link Migrator}. */
final class MigrationSession extends SqlDialect.Session {

    private static final SqlDialect DIALECT = SqlDialect.postgresql(5317500600002L);

    private final Connection connection;

    private MigrationSession(Connection connection, List<String> locks) {
        super(new SqlDialect(
                DIALECT.countTables(),
                Stream.concat(DIALECT.begin().stream(), locks.stream()).toList()));
        this.connection = connection;
    }

    /** Creates or migrates the tables. Fails with the missing statements if the user has no right to execute them. */
    static Mono<Void> migrate(Database database, Schema schema, String user) {
        return migrate(database, schema.format(), List.of(), schema.grantTo(user));
    }

    /**
     * The same for any tables.
     *
     * @param locks statements that keep other programs from migrating at the same time
     * @param grant the statement that lets the user work with the tables
     */
    static Mono<Void> migrate(Database database, SqlFormat format, List<String> locks, String grant) {
        Function<Connection, Migrator> migrator =
                connection -> new Migrator(new MigrationSession(connection, locks), format);
        return database.inConnection(migrator.andThen(Migrator::version)).flatMap(found -> database.inConnection(
                        migrator.andThen(Migrator::migrate))
                .onErrorMap(error -> error instanceof DatabaseException known && known.has(DatabaseException.NO_RIGHT)
                        ? known.withAdvice(advice(format, found, grant))
                        : error));
    }

    private static String advice(SqlFormat format, int found, String grant) {
        return "expected: the right to create tables, or that an administrator executes these statements:\n"
                + String.join(";\n", format.statementsAfter(found)) + ";\n" + grant + ";\n";
    }

    @Override
    public Mono<Void> execute(String statement) {
        return Mono.defer(() -> Database.execute(connection.createStatement(statement)));
    }

    @Override
    public Mono<Long> number(String query) {
        return Mono.defer(() -> Database.rows(
                        connection.createStatement(query), row -> Objects.requireNonNull(row.get(0, Long.class))))
                .flatMap(rows -> Mono.justOrEmpty(rows.stream().findFirst()));
    }
}
