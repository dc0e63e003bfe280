package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.sql.MigrationTarget;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import reactor.core.publisher.Mono;

/** The application's database for the migrator. Each statement is a transaction of its own. */
public final class ApplicationMigrationTarget implements MigrationTarget {

    private static final String IN_ANY_SCHEMA =
            "SELECT 1 FROM INFORMATION_SCHEMA.TABLES WHERE LOWER(TABLE_NAME) = :name";

    private final SqlDatabase database;
    private final @Nullable String expectedTable;
    private volatile @Nullable Throwable lastFailure;

    /** @param expectedTable the table that normally exists; null for none */
    public ApplicationMigrationTarget(SqlDatabase database, @Nullable String expectedTable) {
        this.database = database;
        this.expectedTable = expectedTable;
    }

    @Override
    public Mono<Void> execute(String statement) {
        return Mono.defer(() -> database.update(statement, Map.of())).then();
    }

    @Override
    public Mono<Long> number(String query) {
        return Mono.defer(() -> database.query(query, Map.of(), row -> row.number("found")))
                .flatMap(rows -> Mono.justOrEmpty(rows.stream().findFirst()));
    }

    /** Only a statement shows what a name refers to. Servers and drivers log each that fails, so the catalog is asked first. */
    @Override
    public Mono<Boolean> hasTable(String table) {
        Mono<Boolean> isPossible = table.equals(expectedTable) ? Mono.just(true) : isInAnySchema(table);
        return isPossible
                .flatMap(possible -> possible
                        ? database.query("SELECT 1 FROM " + table + " WHERE 1 = 0", Map.of(), row -> row)
                                .thenReturn(true)
                        : Mono.just(false))
                .doOnError(error -> lastFailure = error)
                .onErrorReturn(InvalidDataAccessResourceUsageException.class, false);
    }

    /** Not with a list of its spellings: MariaDB takes them for one value, and looks only for a file with the first. */
    private Mono<Boolean> isInAnySchema(String table) {
        return Mono.defer(() -> database.query(IN_ANY_SCHEMA, nameOf(table), row -> true))
                .map(rows -> !rows.isEmpty());
    }

    /** The parameter of {@link #IN_ANY_SCHEMA}. */
    private static Map<String, String> nameOf(String table) {
        return Map.of("name", table.substring(table.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }

    /** Why a table could not be read; null if all could. */
    public @Nullable Throwable lastFailure() {
        return lastFailure;
    }

    /** MySQL and H2 commit each change of a table. Of two instances that make the same change, one fails. */
    @Override
    public Mono<Void> exclusively(Mono<Void> work) {
        return work;
    }
}
