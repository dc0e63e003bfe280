package dev.inlay.background;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

/** The limits on threads and connections. */
class AdmissionTests extends BackgroundContract {

    @ParameterizedTest
    @EnumSource
    void transactional_methods_leave_connections_to_requests_and_to_other_methods(Kind kind) {
        checkBurst(kind, "transactional");
    }

    @ParameterizedTest
    @EnumSource
    void transactions_that_begin_in_a_service_leave_them_too(Kind kind) {
        checkBurst(kind, "plain");
    }

    private void checkBurst(Kind kind, String method) {
        AtomicInteger open = new AtomicInteger();
        ThrowingConsumer<TransactionStatus> service = status -> {
            open.incrementAndGet();
            end.await();
        };
        List<Script> burst = submit(
                12,
                kind,
                standard,
                method,
                script -> standard.getBean(TransactionTemplate.class).executeWithoutResult(service));
        until(() -> open.get() >= Office.POOL_SIZE - 2);

        Script other = submit(kind, standard, "retried", script -> note(standard, script));
        awaitReturn(other);

        assertThat(notes(standard, other)).isOne();
        assertThat(open).hasValue(Office.POOL_SIZE - 2);
        end.countDown();
        burst.forEach(BackgroundContract::awaitReturn);
        assertThat(burst).allMatch(script -> script.runs.get() == 1);
    }

    @ParameterizedTest
    @EnumSource
    void a_method_at_its_limit_holds_up_no_other(Kind kind) {
        AtomicInteger running = new AtomicInteger();
        List<Script> burst = submit(2 * CONCURRENCY, kind, configured, "plain", script -> {
            running.incrementAndGet();
            end.await();
        });
        until(() -> running.get() >= CONCURRENCY);

        awaitReturn(submit(kind, configured, "transactional", script -> {}));

        assertThat(running).hasValue(CONCURRENCY);
        end.countDown();
        burst.forEach(BackgroundContract::awaitReturn);
    }

    @ParameterizedTest
    @EnumSource
    void a_method_has_64_calls_at_a_time_by_default(Kind kind) {
        AtomicInteger running = new AtomicInteger();
        List<Script> burst = submit(70, kind, standard, "plain", script -> {
            running.incrementAndGet();
            end.await();
        });
        until(() -> running.get() >= 64);

        awaitReturn(submit(kind, standard, "transactional", script -> {}));

        assertThat(running).hasValue(64);
        end.countDown();
        burst.forEach(BackgroundContract::awaitReturn);
    }

    @ParameterizedTest
    @EnumSource
    void work_that_has_all_places_can_await_workflows(Kind kind) {
        CyclicBarrier all = new CyclicBarrier(CONCURRENCY);
        // In a reminder, the start would otherwise wait for the end of the turn.
        BlockingWorkflowClient workflows =
                configured.getBean(WorkflowClient.class).immediately().blocking();

        submit(CONCURRENCY, kind, configured, "plain", script -> {
                    all.await();
                    String inner = new Script(nothing -> {}).id;
                    workflows.result(
                            workflows.start(Office.Errand.class, inner, errand -> errand.run("plain", inner)),
                            Void.class);
                })
                .forEach(BackgroundContract::awaitReturn);
    }
}
