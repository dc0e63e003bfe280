package dev.inlay.spring.internal.transaction;

import dev.inlay.spring.outbox.UnsupportedDatabaseException;
import reactor.core.publisher.Mono;

/** What uses a table of the application's database, and does something in the background. */
public interface DatabaseService {

    /**
     * Completes when the table can be used, or if the database does not respond yet. Fails with an
     * {@link UnsupportedDatabaseException}, or if the table has a newer version, only.
     */
    Mono<Void> start();

    Mono<Void> stop();
}
