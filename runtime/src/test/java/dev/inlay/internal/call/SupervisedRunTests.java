package dev.inlay.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.time.InterruptibleCall;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The methods run on the thread of the test, and stop their own runs. */
class SupervisedRunTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final RunSupervisor supervisor = new RunSupervisor(TimeSource.of(clock));
    private final SupervisedRun run = new SupervisedRun("Mails.send");
    private final RunStop timeout = RunStop.timeout("ended within", Duration.ofSeconds(1));
    private final List<Object> seen = new ArrayList<>();

    private Disposable call(ReturnStyle style, Callable<Object> method) {
        Mono<Object> call = run.call(
                style,
                none -> method.call(),
                new Object[0],
                code -> InterruptibleCall.on(Schedulers.immediate(), code));
        return supervisor.supervise(run, RunSupervisor.Limits.NONE, call).subscribe(seen::add, seen::add);
    }

    @Test
    void a_stopped_method_is_interrupted_and_fails_only_when_it_has_returned() {
        call(ReturnStyle.VALUE, () -> {
            run.stop(timeout);
            run.stop(RunStop.lostClaim());
            return seen.add(Thread.interrupted());
        });

        assertThat(seen).containsExactly(true, timeout.reason());
    }

    @Test
    void a_timeout_has_the_frames_of_the_method() {
        call(ReturnStyle.VALUE, this::waitForBank);

        assertThat(seen).containsExactly(timeout.reason());
        assertThat(timeout.reason().getStackTrace())
                .extracting(StackTraceElement::getMethodName)
                .contains("waitForBank");
    }

    private Object waitForBank() {
        run.stop(timeout);
        return Thread.interrupted();
    }

    @Test
    void the_result_of_a_cancelled_method_counts() {
        call(ReturnStyle.VALUE, () -> {
            assertThat(run.skip(timeout)).isFalse();
            run.stop(RunStop.cancellation("not wanted"));
            return "sent";
        });

        assertThat(seen).containsExactly("sent");
    }

    @Test
    void a_stopped_publisher_is_cancelled() {
        call(ReturnStyle.PUBLISHER, () -> Mono.never().doOnCancel(() -> seen.add("cancelled")));
        run.stop(timeout);

        assertThat(seen).containsExactly("cancelled", timeout.reason());
    }

    @Test
    void a_run_that_is_stopped_while_it_waits_for_a_thread_never_begins() {
        List<Runnable> queue = new ArrayList<>();
        run.call(
                        ReturnStyle.VALUE,
                        none -> seen.add("began"),
                        new Object[0],
                        code -> InterruptibleCall.on(Schedulers.fromExecutor(queue::add), code))
                .subscribe(null, seen::add);
        run.stop(timeout);
        queue.get(0).run();

        assertThat(seen).containsExactly(timeout.reason());
    }

    @Test
    void a_stage_is_awaited_and_is_cancelled_after_five_minutes() {
        CompletableFuture<Object> stage = new CompletableFuture<>();
        call(ReturnStyle.STAGE, () -> stage);
        run.stop(timeout);
        clock.advanceTimeBy(Duration.ofMinutes(4));
        assertThat(seen).isEmpty();

        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(stage).isCancelled();
        assertThat(seen).containsExactly(timeout.reason());
    }

    @Test
    void a_shutdown_waits_for_a_run_that_its_caller_has_left() {
        CompletableFuture<Object> stage = new CompletableFuture<>();
        call(ReturnStyle.STAGE, () -> stage).dispose();
        CompletableFuture<Void> stopped = supervisor.stopAll().toFuture();
        assertThat(stopped).isNotDone();

        stage.complete("late");
        assertThat(stopped).isCompleted();
        assertThat(seen).isEmpty();
    }

    @Test
    void any_failure_during_a_shutdown_aborts_the_run() {
        supervisor.beginShutdown();
        call(ReturnStyle.STAGE, () -> CompletableFuture.failedFuture(new RejectedExecutionException()));

        assertThat(seen).singleElement().isInstanceOf(RunAbortedException.class);
    }

    @ParameterizedTest
    @EnumSource
    void after_a_stop_only_a_new_transaction_of_a_service_commits_and_none_without_the_claim(StopCause cause) {
        RunTransactions transactions = run.transactions();
        transactions.beforeBegin("open", "shop.Ledger.book");
        run.stop(new RunStop(cause, new Exception()));
        transactions.beforeBegin("own", "shop.Mails.send");
        transactions.beforeBegin("later", "shop.Audit.record");

        for (String each : List.of("open", "own", "later")) {
            if (each.equals("later") && cause != StopCause.LOST_CLAIM) {
                transactions.checkCommit(transactions.find(each));
            } else {
                assertThatThrownBy(() -> transactions.checkCommit(transactions.find(each)))
                        .hasMessageContaining("rolled back");
            }
        }
    }

    @Test
    void a_service_whose_name_ends_like_that_of_the_stopped_method_records_its_failure() {
        RunTransactions transactions = run.transactions();
        run.stop(timeout);
        transactions.beforeBegin("service", "shop.FailedMails.send");
        transactions.beforeBegin("own", "shop.Shop$Mails.send");

        transactions.checkCommit(transactions.find("service"));
        assertThatThrownBy(() -> transactions.checkCommit(transactions.find("own")))
                .hasMessageContaining("rolled back");
    }

    @Test
    void the_rollback_after_a_veto_is_not_cancelled() {
        RunTransactions transactions = run.transactions();
        transactions.beforeBegin("open", "shop.Ledger.book");
        transactions.find("open").setCancellation(() -> seen.add("cancelled"));
        run.stop(timeout);
        transactions.cancelStatements(timeout);

        assertThatThrownBy(() -> transactions.checkCommit(transactions.find("open")))
                .hasMessageContaining("rolled back");
        transactions.cancelStatements(timeout);

        assertThat(seen).containsExactly("cancelled");
    }

    @Test
    void a_method_that_ignores_its_interrupt_is_reported_with_its_stack_after_ten_seconds() {
        try (LogLines lines = new LogLines(RunSupervisor.class)) {
            call(ReturnStyle.VALUE, () -> {
                run.stop(timeout);
                clock.advanceTimeBy(Duration.ofSeconds(9));
                seen.addAll(lines.at(Level.ERROR));
                clock.advanceTimeBy(Duration.ofSeconds(1));
                return null;
            });

            assertThat(seen).containsExactly(timeout.reason());
            assertThat(lines.at(Level.ERROR))
                    .singleElement()
                    .asString()
                    .contains("Mails.send was stopped", "cure:", "getStackTrace");
        }
    }

    @Test
    void the_timeout_limits_the_wait_for_a_method_that_has_ignored_its_cancellation() {
        RunStop cancellation = RunStop.cancellation("not wanted");
        ReturnStyle.Code method = none -> {
            run.stop(cancellation);
            clock.advanceTimeBy(Duration.ofMinutes(11));
            return seen.add("returned");
        };
        Mono<Object> call = run.call(
                ReturnStyle.VALUE, method, new Object[0], code -> InterruptibleCall.on(Schedulers.immediate(), code));

        supervisor
                .supervise(run, new RunSupervisor.Limits(Duration.ofMinutes(10), Duration.ofMinutes(1)), call)
                .subscribe(seen::add, seen::add);

        assertThat(seen).containsExactly(cancellation.reason(), "returned");
    }
}
