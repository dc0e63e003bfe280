package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.state.SqlTransaction;
import reactor.core.publisher.Mono;

/**
 * A database of the application. Both publishers stay on the thread of their subscriber.
 *
 * @param transaction the subscriber's transaction in it; empty if there is none
 * @param isInnermost whether that has begun after those of other databases
 */
record TransactionSource(Mono<SqlTransaction> transaction, Mono<Boolean> isInnermost) {}
