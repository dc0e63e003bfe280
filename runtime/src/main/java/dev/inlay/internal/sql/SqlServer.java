package dev.inlay.internal.sql;

import reactor.core.publisher.Mono;

/** One component's access to a database server. Connects when there is something to do. */
public interface SqlServer {

    /** Where the database is, for messages. Without a password. */
    String address();

    /**
     * Creates or migrates tables. Fails with the missing statements if the user has no right to execute them.
     *
     * @param tables those that the user must be granted, separated by commas
     */
    Mono<Void> migrate(SqlFormat format, String tables);

    /** Fails unless the server accepts writes. */
    Mono<Void> ping();

    Mono<Void> close();
}
