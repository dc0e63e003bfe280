package dev.inlay.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class WorkAdmissionTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final WorkAdmission admission = new WorkAdmission(TimeSource.of(clock));
    private final ConnectionShare share = new ConnectionShare(1);

    private MethodCalls method(@Nullable ConnectionShare connections) {
        return admission.add(new MethodLimits("method", 10, true, connections, null));
    }

    private AdmittedCall call(MethodCalls methodCalls, int priority) {
        AdmittedCall admittedCall = new AdmittedCall(admission, methodCalls, priority);
        Mono<Void> granted = admission.request(admittedCall, methodCalls.connections);
        assertThat(admittedCall.hasPlace).isEqualTo(granted == null);
        return admittedCall;
    }

    @Test
    void priority_orders_the_calls_of_a_method_and_starves_no_other_method() {
        MethodCalls busy = method(share);
        AdmittedCall first = call(busy, 0);
        AdmittedCall later = call(busy, 1);
        AdmittedCall urgent = call(busy, 2);
        AdmittedCall other = call(method(share), -1);
        admission.release(call(busy, 3), true);

        List<AdmittedCall> order = List.of(first, urgent, other, later);
        for (AdmittedCall next : order) {
            assertThat(order).filteredOn(each -> each.hasPlace).containsExactly(next);
            admission.release(next, true);
        }
        assertThat(share.held).isZero();
    }

    @Test
    void a_transaction_that_awaits_a_workflow_lets_its_activity_in() {
        MethodCalls jobs = method(share);
        AdmittedCall job = call(jobs, 0);
        AdmittedCall nextJob = call(jobs, 0);
        AdmittedCall activity = call(method(share), 0);

        AdmittedCall.awaitingWorkflow(Mono.never())
                .contextWrite(context -> context.put(AdmittedCall.class, job))
                .subscribe();

        assertThat(activity.hasPlace).isTrue();
        assertThat(nextJob.hasPlace).isFalse();
    }

    @Test
    void background_work_keeps_to_its_share_even_if_nothing_ends() {
        MethodCalls methodCalls = method(share);
        List<AdmittedCall> calls = List.of(call(methodCalls, 0), call(methodCalls, 0), call(methodCalls, 0));

        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(calls).map(each -> each.hasPlace).containsExactly(true, false, false);
    }

    @Test
    void the_wait_for_a_connection_is_no_part_of_a_timeout() throws InterruptedException {
        AdmittedCall holder = call(method(share), 0);
        AdmittedCall waiter = call(method(null), 0);
        CompletableFuture<Long> timeout = waiter.after(Duration.ofSeconds(5)).toFuture();
        Thread thread = new Thread(() -> waiter.beforeTransaction(share, "transaction"));
        thread.start();
        await().until(() -> thread.getState() == Thread.State.WAITING);

        clock.advanceTimeBy(Duration.ofMinutes(1));
        admission.release(holder, true);
        thread.join();

        clock.advanceTimeBy(Duration.ofSeconds(4));
        assertThat(timeout).isNotDone();
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(timeout).isCompleted();
    }

    @Test
    void each_method_gets_a_worker_and_the_highest_priority_gets_the_rest() {
        MethodLimits limits = new MethodLimits("method", 10, true, null, new WorkerLimit(3));
        MethodCalls usual = admission.add(limits);
        MethodCalls urgent = admission.add(limits);
        List<AdmittedCall> running = List.of(call(usual, 0), call(usual, 0), call(usual, 0));
        List<AdmittedCall> waiting =
                List.of(call(usual, 0), call(usual, 0), call(urgent, 1), call(urgent, 1), call(urgent, 1));
        assertThat(waiting).noneMatch(each -> each.hasPlace);
        assertThat(call(method(null), 0).hasPlace).isTrue();

        running.forEach(each -> admission.release(each, true));

        assertThat(waiting).map(each -> each.hasPlace).containsExactly(true, false, true, true, false);
    }

    @Test
    void each_waiting_method_gets_a_connection_and_the_highest_priority_gets_the_rest() {
        assertThat(connectionsOfTwoMethods(10)).containsExactly(1L, 7L);
    }

    @Test
    void methods_of_equal_priority_share_the_connections_evenly() {
        assertThat(connectionsOfTwoMethods(0)).containsExactly(4L, 4L);
    }

    /** Both have a backlog when a third method returns its eight connections of a pool of ten. */
    private List<Long> connectionsOfTwoMethods(int priorityOfSecond) {
        ConnectionShare pool = new ConnectionShare(9);
        List<AdmittedCall> earlier = eightCalls(pool, 0);
        List<List<AdmittedCall>> backlogs = List.of(eightCalls(pool, 0), eightCalls(pool, priorityOfSecond));
        earlier.forEach(each -> admission.release(each, true));
        return backlogs.stream()
                .map(calls -> calls.stream().filter(each -> each.hasPlace).count())
                .toList();
    }

    private List<AdmittedCall> eightCalls(ConnectionShare pool, int priority) {
        MethodCalls methodCalls = method(pool);
        return Stream.generate(() -> call(methodCalls, priority)).limit(8).toList();
    }

    @Test
    void a_method_that_nests_transactions_reserves_a_connection_for_each() {
        ConnectionShare pool = new ConnectionShare(9);
        MethodCalls methodCalls = method(pool);
        AdmittedCall first = call(methodCalls, 0);
        first.beforeTransaction(pool, "own");
        first.beforeTransaction(pool, "audit");

        List<AdmittedCall> later =
                Stream.generate(() -> call(methodCalls, 0)).limit(5).toList();

        assertThat(later).map(each -> each.hasPlace).containsExactly(true, true, true, false, false);
        assertThat(methodCalls.currentLimit()).isEqualTo(5);
        admission.release(first, true);
        assertThat(later).map(each -> each.hasPlace).containsExactly(true, true, true, true, false);
    }

    @Test
    void a_transaction_that_was_interrupted_before_it_began_does_not_make_the_next_one_nested() {
        AdmittedCall holder = call(method(share), 0);
        MethodCalls methodCalls = method(null);
        AdmittedCall stopped = call(methodCalls, 0);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> stopped.beforeTransaction(share, "work"))
                    .hasCauseInstanceOf(InterruptedException.class);
        } finally {
            Thread.interrupted();
        }
        admission.release(holder, true);

        stopped.beforeTransaction(share, "failure");

        assertThat(methodCalls.connectionsPerCall).isOne();
        assertThat(share.held).isOne();
    }

    @Test
    void calls_begin_with_the_size_of_the_pool_and_are_held_back_while_threads_wait_for_it() {
        AtomicInteger waiting = new AtomicInteger();
        admission.followPools(4, Mono.fromSupplier(() -> new PoolLoad(5, waiting.get() > 0 ? 5 : 0, waiting.get())));
        MethodCalls methodCalls = method(null);
        List<AdmittedCall> calls =
                Stream.generate(() -> call(methodCalls, 0)).limit(30).toList();
        assertThat(methodCalls.running).isEqualTo(4);

        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(methodCalls.running).isEqualTo(10);

        waiting.set(50);
        clock.advanceTimeBy(Duration.ofSeconds(1));
        calls.subList(0, 10).forEach(each -> admission.release(each, true));
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(methodCalls.running).as("half of the share goes on").isEqualTo(2);

        waiting.set(0);
        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(methodCalls.running).isEqualTo(10);
    }

    @Test
    void calls_that_query_outside_of_a_transaction_leave_the_last_connection_to_requests() {
        AtomicReference<MethodCalls> reports = new AtomicReference<>();
        admission.followPools(4, Mono.fromSupplier(() -> new PoolLoad(8, reports.get().running, 0)));
        reports.set(method(null));
        for (int i = 0; i < 30; i++) {
            call(reports.get(), 0);
        }

        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(reports.get().running).isEqualTo(7);
    }
}
