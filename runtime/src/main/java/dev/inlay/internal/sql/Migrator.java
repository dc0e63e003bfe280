package dev.inlay.internal.sql;

import dev.inlay.internal.format.NewerFormatException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Brings tables to the current version of their format. Several instances may do so at the same time.
 *
 * <p>It reads first, without a lock: tables that are current need no right to change them, and newer ones stay untouched.
 */
public final class Migrator {

    private final MigrationTarget target;
    private final SqlFormat format;

    public Migrator(MigrationTarget target, SqlFormat format) {
        this.target = target;
        this.format = format;
    }

    /** The version of the tables; 0 if there are none. Only reads. Fails with a {@link NewerFormatException}. */
    public Mono<Integer> version() {
        return target.hasTable(format.mark().table()).flatMap(this::version);
    }

    private Mono<Integer> version(boolean hasMark) {
        Mono<Long> recorded = hasMark ? target.number(format.mark().select()) : Mono.empty();
        return recorded.filter(found -> found > 0)
                .doOnNext(found -> NewerFormatException.check(format.name(), found, format.version()))
                .map(Long::intValue)
                .switchIfEmpty(Mono.defer(this::unrecordedVersion));
    }

    private Mono<Integer> unrecordedVersion() {
        String table = format.unmarkedTable();
        return table == null ? Mono.just(0) : target.hasTable(table).map(exists -> exists ? 1 : 0);
    }

    /** Applies the missing steps. Fails with a {@link NewerFormatException}, or with the error of the database. */
    public Mono<Void> migrate() {
        return version()
                .flatMap(found -> found == format.version() ? Mono.empty() : target.exclusively(applyMissingSteps()));
    }

    /** Reads the version again, since another instance may have had the lock before. */
    private Mono<Void> applyMissingSteps() {
        // Not by asking for the table: until it locks a table, PostgreSQL may answer from a cache that is older than
        // the wait.
        Mono<Integer> version = format.isRecorded(format.version())
                ? target.execute(format.mark().create()).then(version(true))
                : version();
        return version.flatMapMany(found -> Flux.fromIterable(format.statementsAfter(found)))
                .concatMap(target::execute)
                .then();
    }
}
