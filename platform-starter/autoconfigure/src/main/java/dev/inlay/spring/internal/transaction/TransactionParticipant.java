package dev.inlay.spring.internal.transaction;

import org.springframework.core.Ordered;
import reactor.core.publisher.Mono;

/** What lasts as long as one transaction of JDBC, JPA or R2DBC. See {@link CallerTransaction#participant}. */
public interface TransactionParticipant {

    /** An exception rolls the transaction back. */
    default void beforeCommit() {}

    /** Runs once. */
    default Mono<Void> ended(boolean isCommitted) {
        return Mono.empty();
    }

    /** Only a transaction of a thread reports its savepoints. */
    default void savepoint(Object savepoint) {}

    default void savepointRollback(Object savepoint) {}

    /** The place among the callbacks of the transaction; by default, before those of the application. */
    default int order() {
        return Ordered.HIGHEST_PRECEDENCE;
    }
}
