package com.example.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.error.InlayException;
import dev.inlay.error.LockError;
import dev.inlay.lock.BlockingHeldLock;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockClient;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class TransactionalLockTests extends SharedLedgers {

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void a_lock_is_held_until_its_transaction_ends_and_can_be_taken_again_in_it(RunningLedger ledger) {
        LockClient locks = ledger.bean(LockClient.class);
        LockClient outside = ledger.bean(InlayRuntime.class).client(LockClient.class);
        Mono<Long> token =
                ledger.onOwnThread(locks.withLock("account", Duration.ZERO, lock -> Mono.just(lock.fencingToken())));
        Mono<Void> work = token.flatMap(
                        first -> token.doOnNext(second -> assertThat(second).isEqualTo(first)))
                .then(outside.tryLock("account").hasElement())
                .doOnNext(isFree -> assertThat(isFree).isFalse())
                .then();

        ledger.inTransaction(work).block(LIMIT);
        rollBack(ledger, work);

        assertThat(outside.blocking().withLock("account", Duration.ZERO, BlockingHeldLock::isHeld))
                .isTrue();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void a_new_transaction_cannot_take_the_lock_that_the_suspended_one_keeps(RunningLedger ledger) {
        LockClient locks = ledger.bean(LockClient.class);
        Mono<Long> token =
                ledger.onOwnThread(locks.withLock("kept", Duration.ZERO, lock -> Mono.just(lock.fencingToken())));
        Mono<Boolean> inner = ledger.inTransaction(
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW),
                ledger.onOwnThread(locks.tryLock("kept").hasElement()));

        assertThat(ledger.inTransaction(token.then(inner)).block(LIMIT)).isFalse();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("onPostgres")
    void the_loss_of_a_lock_prevents_the_commit(RunningLedger ledger) {
        Mono<Void> lose = ledger.onOwnThread(ledger.bean(LockClient.class)
                .lease(Duration.ofSeconds(1))
                .lock("fragile", Duration.ZERO)
                .delayUntil(lock -> Mono.fromRunnable(() -> ledger.admin.update("delete from inlay_locks"))
                        .subscribeOn(Schedulers.boundedElastic()))
                .flatMap(HeldLock::whenLost));

        assertThatThrownBy(
                        () -> ledger.inTransaction(ledger.insert("unprotected").then(lose))
                                .block(LIMIT))
                .isInstanceOfSatisfying(
                        InlayException.class, error -> assertThat(error.code()).isEqualTo(LockError.LOST));

        assertThat(ledger.hasRow("unprotected")).isFalse();
    }
}
