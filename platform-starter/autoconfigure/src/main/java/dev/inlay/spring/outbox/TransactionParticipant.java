package dev.inlay.spring.outbox;

import reactor.core.publisher.Mono;

/** What lasts as long as one transaction of JDBC, JPA or R2DBC. See {@link CallerTransaction#participant}. */
interface TransactionParticipant {

    /** An exception rolls the transaction back. */
    default void beforeCommit() {}

    /** Runs once, before the application's own callbacks. */
    default Mono<Void> ended(boolean isCommitted) {
        return Mono.empty();
    }

    /** Only a transaction of a thread reports its savepoints. */
    default void savepoint(Object savepoint) {}

    default void savepointRollback(Object savepoint) {}
}
