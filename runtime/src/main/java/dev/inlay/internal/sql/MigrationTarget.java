package dev.inlay.internal.sql;

import reactor.core.publisher.Mono;

/** The database whose tables the {@link Migrator} reads and changes. Nothing is executed before the subscription. */
public interface MigrationTarget {

    Mono<Void> execute(String statement);

    /** The first column of the first row; empty if there is no row. */
    Mono<Long> number(String query);

    /** @param table its name, which may include that of the schema */
    Mono<Boolean> hasTable(String table);

    /** Runs work that other instances may attempt at the same time: in a transaction under a lock, if the database can. */
    Mono<Void> exclusively(Mono<Void> work);
}
