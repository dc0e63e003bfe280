package dev.inlay.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class WorkAdmissionTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final WorkAdmission admission = new WorkAdmission(TimeSource.of(clock));
    private final ConnectionShare share = new ConnectionShare(1, 2);

    private WorkAdmission.Lane method(@Nullable ConnectionShare connections, boolean isFirm) {
        return new WorkAdmission.Lane(new MethodLimits("method", 10, true, connections, isFirm, null));
    }

    private Ticket call(WorkAdmission.Lane lane, int priority) {
        Ticket ticket = new Ticket(admission, lane, priority);
        Mono<Void> granted = admission.request(ticket, lane.connections);
        assertThat(ticket.hasPlace).isEqualTo(granted == null);
        return ticket;
    }

    @Test
    void priority_orders_the_calls_of_a_method_and_starves_no_other_method() {
        WorkAdmission.Lane busy = method(share, true);
        Ticket first = call(busy, 0);
        Ticket later = call(busy, 1);
        Ticket urgent = call(busy, 2);
        Ticket other = call(method(share, true), -1);
        admission.release(call(busy, 3), true);

        List<Ticket> order = List.of(first, urgent, other, later);
        for (Ticket next : order) {
            assertThat(order).filteredOn(each -> each.hasPlace).containsExactly(next);
            admission.release(next, true);
        }
        assertThat(share.held).isZero();
    }

    @Test
    void a_transaction_that_awaits_a_workflow_lets_its_activity_in() {
        WorkAdmission.Lane jobs = method(share, true);
        Ticket job = call(jobs, 0);
        Ticket nextJob = call(jobs, 0);
        Ticket activity = call(method(share, true), 0);

        Ticket.awaitingWorkflow(Mono.never())
                .contextWrite(context -> context.put(Ticket.class, job))
                .subscribe();

        assertThat(activity.hasPlace).isTrue();
        assertThat(nextJob.hasPlace).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_a_method_that_was_written_without_limits_gets_the_whole_pool_when_nothing_ends(boolean isFirm) {
        WorkAdmission.Lane lane = method(share, isFirm);
        List<Ticket> calls = List.of(call(lane, 0), call(lane, 0), call(lane, 0));

        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(calls).map(each -> each.hasPlace).containsExactly(true, !isFirm, false);
    }

    @Test
    void the_wait_for_a_connection_is_no_part_of_a_timeout() throws InterruptedException {
        Ticket holder = call(method(share, true), 0);
        Ticket waiter = call(method(null, true), 0);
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
        MethodLimits limits = new MethodLimits("method", 10, true, null, true, new WorkerLimit(3));
        WorkAdmission.Lane usual = new WorkAdmission.Lane(limits);
        WorkAdmission.Lane urgent = new WorkAdmission.Lane(limits);
        List<Ticket> running = List.of(call(usual, 0), call(usual, 0), call(usual, 0));
        List<Ticket> waiting =
                List.of(call(usual, 0), call(usual, 0), call(urgent, 1), call(urgent, 1), call(urgent, 1));
        assertThat(waiting).noneMatch(each -> each.hasPlace);
        assertThat(call(method(null, true), 0).hasPlace).isTrue();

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
        ConnectionShare pool = new ConnectionShare(9, 10);
        List<Ticket> earlier = eightCalls(pool, 0);
        List<List<Ticket>> backlogs = List.of(eightCalls(pool, 0), eightCalls(pool, priorityOfSecond));
        earlier.forEach(each -> admission.release(each, true));
        return backlogs.stream()
                .map(calls -> calls.stream().filter(each -> each.hasPlace).count())
                .toList();
    }

    private List<Ticket> eightCalls(ConnectionShare pool, int priority) {
        WorkAdmission.Lane lane = method(pool, true);
        return Stream.generate(() -> call(lane, priority)).limit(8).toList();
    }
}
