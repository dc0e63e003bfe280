package com.example.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodException;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.RawActorClient;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

/** The state of an actor and the rows of its {@code @Transactional} method commit together. */
class TransactionalStateOfActorsTests extends SharedLedgers {

    static Stream<Named<RunningLedger>> blocking() {
        return ledgers().filter(each -> !each.getName().startsWith("R2DBC"));
    }

    private static Mono<Integer> call(RunningLedger ledger, String till, String method, String row) {
        return ledger.bean(ActorClient.class).invoke(new ActorKey("Till", till), method, row, Integer.class);
    }

    private static Mono<Integer> sell(RunningLedger ledger, String till, String row) {
        return call(ledger, till, ledger.isReactive() ? "sellReactively" : "sell", row);
    }

    private static String where(RunningLedger ledger, String till, String key) {
        return (ledger.isPostgres ? " inlay_state where key" : " state where id") + " = 'ledger||Till||" + till + "||"
                + key + "'";
    }

    private static List<String> storedSales(RunningLedger ledger, String till) {
        return ledger.admin.queryForList(
                "select " + (ledger.isV1 ? "concat(value)" : "encode(value, 'escape')") + " from"
                        + where(ledger, till, "state"),
                String.class);
    }

    private static boolean hasReminder(RunningLedger ledger, String till, String name) {
        return ledger.bean(InlayRuntime.class)
                .client(RawActorClient.class)
                .getReminder(new ActorKey("Till", till), name)
                .onErrorComplete(error ->
                        error instanceof InlayException failure && failure.code() == ActorError.REMINDER_NOT_FOUND)
                .blockOptional(LIMIT)
                .isPresent();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void an_activation_that_has_lost_its_fence_commits_no_row(RunningLedger ledger) {
        assertThat(sell(ledger, "stale", "stale-1").block(LIMIT)).isEqualTo(1);
        assertThat(ledger.admin.update("delete from" + where(ledger, "stale", "inlay.activation")))
                .isEqualTo(1);

        assertThatThrownBy(() -> sell(ledger, "stale", "stale-2").block(LIMIT))
                .isNotInstanceOf(ActorMethodException.class)
                .hasMessageContaining("its state was not changed");

        assertThat(ledger.hasRow("stale-2")).isFalse();
        assertThat(sell(ledger, "stale", "stale-2").block(LIMIT)).isEqualTo(2);
        assertThat(storedSales(ledger, "stale")).containsExactly("2");
        assertThat(List.of("stale-1", "stale-2")).allMatch(ledger::hasRow);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void a_failed_commit_saves_neither_state_nor_reminder(RunningLedger ledger) {
        String method = ledger.isReactive() ? "sellReactivelyAndFailCommit" : "sellAndFailCommit";
        sell(ledger, "failing", "failing-1").block(LIMIT);

        assertThatThrownBy(() -> call(ledger, "failing", method, "failing-2").block(LIMIT))
                .isInstanceOf(ActorMethodException.class)
                .hasMessageContaining("no commit");

        assertThat(storedSales(ledger, "failing")).containsExactly("1");
        assertThat(hasReminder(ledger, "failing", "close")).isFalse();
        assertThat(sell(ledger, "failing", "failing-2").block(LIMIT)).isEqualTo(2);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("blocking")
    void a_change_after_the_commit_is_saved_too(RunningLedger ledger) {
        assertThat(call(ledger, "late", "sellAndCountAfterCommit", "late-1").block(LIMIT))
                .isEqualTo(1);

        assertThat(storedSales(ledger, "late")).containsExactly("2");
        assertThat(hasReminder(ledger, "late", "close")).isTrue();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ledgers")
    void the_rollback_of_a_caller_takes_back_neither_rows_nor_state(RunningLedger ledger) {
        // The second call finds the actor active, so nothing moves it to another thread.
        rollBack(ledger, sell(ledger, "called", "called-1"));
        rollBack(ledger, sell(ledger, "called", "called-2"));

        assertThat(storedSales(ledger, "called")).containsExactly("2");
        assertThat(List.of("called-1", "called-2")).allMatch(ledger::hasRow);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("blocking")
    void a_reminder_that_fails_after_its_commit_is_not_repeated(RunningLedger ledger) {
        call(ledger, "audited", "planAudit", "audited-1").block(LIMIT);

        await().atMost(LIMIT).until(() -> ledger.hasRow("audited-1") && !hasReminder(ledger, "audited", "audit"));
        assertThat(storedSales(ledger, "audited")).containsExactly("1");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("blocking")
    void a_reactive_method_does_not_join_the_jdbc_transaction_of_its_caller(RunningLedger ledger) {
        rollBack(ledger, call(ledger, "noting", "sellWithoutTransaction", "noted-1"));
        rollBack(ledger, call(ledger, "noting", "sellWithoutTransaction", "noted-2"));

        assertThat(List.of("noted-1", "noted-2")).allMatch(ledger::hasRow);
    }
}
