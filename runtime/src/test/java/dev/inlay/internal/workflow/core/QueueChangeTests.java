package dev.inlay.internal.workflow.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.QueueState;
import dev.inlay.protocol.internal.workflow.ReservationRequest;
import dev.inlay.protocol.internal.workflow.Ticket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a queue stores, also while its actor moves between this version and 89d4ba38. */
class QueueChangeTests {

    private final Map<String, ByteString> keys = new HashMap<>();
    private final List<String> told = new ArrayList<>();
    private QueueState state = QueueState.getDefaultInstance();
    private int concurrency = 1;

    private QueueRequest request(String id, int priority) {
        return new QueueRoute.Gate("", concurrency, 0)
                .request(Ticket.newBuilder().setInstanceId(id).setId(id).build(), priority);
    }

    private void change(Consumer<QueueChange> action) {
        QueueChange queue = new QueueChange(state, Instant.EPOCH);
        action.accept(queue);
        for (List<String> missing = queue.admit(); !missing.isEmpty(); missing = queue.admit()) {
            missing.forEach(key -> queue.waiters()
                    .loaded(key, keys.getOrDefault(key, ByteString.EMPTY).toByteArray()));
        }
        assertThat(queue.waiters().changes()).hasSizeLessThan(99);
        keys.putAll(queue.waiters().changes());
        keys.values().removeIf(ByteString::isEmpty);
        queue.toTell().forEach(ticket -> told.add(ticket.getId()));
        state = queue.state();
    }

    /** A turn of 89d4ba38, which keeps the fields that it does not know, and soon discards the tickets that have no workflow. */
    private void changeAsRelease(Ticket ticket, boolean enters) throws InvalidProtocolBufferException {
        QueueState.Builder next = state.toBuilder().setLimits(request("", 0).getLimits());
        Set<Ticket> holders = new LinkedHashSet<>(state.getHoldersList());
        if (enters) {
            keys.put("waiter-" + next.getTail(), ticket.toByteString());
            next.setTail(next.getTail() + 1);
        } else {
            holders.removeIf(holder -> holder.equals(ticket) || QueueWaiters.isPlaceholder(holder));
        }
        for (; holders.size() < concurrency && next.getHead() < next.getTail(); next.setHead(next.getHead() + 1)) {
            holders.add(Ticket.parseFrom(keys.remove("waiter-" + next.getHead())));
        }
        state = holders.isEmpty()
                ? QueueState.getDefaultInstance()
                : next.clearHolders().addAllHolders(holders).build();
    }

    @Test
    void eachWorkflowIsAdmittedOnceAndWithinTheLimitWhicheverVersionHostsTheQueue() throws Exception {
        Random random = new Random(Long.getLong("inlay.seed", 1));
        concurrency = 3;
        List<QueueRequest> starting = new ArrayList<>();
        Set<Ticket> pending = new HashSet<>();
        List<Ticket> running = new ArrayList<>();
        for (int step = 0; step < 6_000; step++) {
            boolean isRelease = random.nextInt(3) == 0;
            int action = random.nextInt(3);
            if (action == 0 && step < 4_000) {
                QueueRequest start = request("w" + step, random.nextInt(3));
                starting.add(start);
                change(queue -> queue.reserve(start));
            } else if (action == 1 && !starting.isEmpty()) {
                QueueRequest entry = starting.remove(random.nextInt(starting.size()));
                pending.add(entry.getTicket());
                if (isRelease) {
                    changeAsRelease(entry.getTicket(), true);
                } else {
                    change(queue -> queue.enter(entry));
                }
            } else if (action == 2) {
                QueueRequest end =
                        request(running.isEmpty() ? "none" : running.remove(0).getId(), 0);
                if (isRelease) {
                    changeAsRelease(end.getTicket(), false);
                } else {
                    change(queue -> queue.leave(end));
                }
            }
            state.getHoldersList().stream().filter(pending::remove).forEach(running::add);
            assertThat(state.getHoldersList().stream().filter(holder -> !QueueWaiters.isPlaceholder(holder)))
                    .containsExactlyInAnyOrderElementsOf(running)
                    .hasSizeLessThanOrEqualTo(concurrency);
        }
        assertThat(pending).isEmpty();
        assertThat(state).isEqualTo(QueueState.getDefaultInstance());
    }

    @Test
    void reservationsAreLimitedAndUnusedOnesAreSkipped() {
        for (int i = 0; i <= 500; i++) {
            int number = i;
            change(queue -> assertThat(queue.reserve(request("w" + number, 0))).isEqualTo(number < 500));
        }
        change(queue -> queue.enter(request("last", 0)));

        change(queue -> state.getReservationsList().forEach(each -> queue.cancelReservation(each.getTicket(), 0)));
        IntStream.range(0, 5).forEach(write -> change(queue -> {}));

        assertThat(told).containsExactly("last");
        assertThat(keys).isEmpty();
    }

    /** Never change these bytes. a has the permit, b waits, c has a reservation, and d waits with the priority 9. */
    @Test
    void aStoredQueueKeepsItsReservationsAndPriorities() throws Exception {
        state = QueueState.parseFrom(
                ByteString.fromHex(
                        "0a060a016112016110041807220208013207636865636b2d313a0c0a060a0163120163100518024208080912040801100248035032"));
        keys.put("waiter-4", ByteString.fromHex("0a0162120162"));
        keys.put("waiter-5", ByteString.fromHex("0a11696e6c61792e706c616365686f6c646572120163"));
        keys.put("waiter-6", ByteString.fromHex("0a0164120164"));
        keys.put("priority-9-1", ByteString.copyFromUtf8("6"));
        assertThat(List.of(state.getReservations(0).getAge(), state.getQuietChecks(), state.getCheckOffset()))
                .containsExactly(2, 3, 50);

        change(queue -> queue.enter(request("e", 0)));
        Stream.of("a", "d", "b").forEach(id -> change(queue -> queue.leave(request(id, 0))));
        change(queue -> queue.enter(request("c", 0)));
        assertThat(state.getHoldersList()).containsExactly(request("c", 0).getTicket());
        change(queue -> queue.leave(request("c", 0)));

        assertThat(told).containsExactly("d", "b", "e");
        assertThat(keys).isEmpty();
    }

    @Test
    void theReleaseCanParseAReservationAndSoAnswersThatItLacksTheMethod() throws InvalidProtocolBufferException {
        concurrency = 1_000;
        ReservationRequest call =
                ReservationRequest.newBuilder().addPlaces(request("a", 0)).build();

        assertThat(QueueRequest.parseFrom(call.toByteString()).getAllFields()).isEmpty();
    }

    @Test
    void aQueueThatRefusesAReservationIsCheckedAlthoughNobodyWaits() {
        concurrency = 1_000;
        QueueChange queue = new QueueChange(state, Instant.EPOCH);
        for (int i = 0; i < 500; i++) {
            assertThat(queue.reserve(request("w" + i, 0))).isTrue();
        }

        assertThat(queue.reserve(request("refused", 0))).isFalse();
        assertThat(queue.needsCheck()).isTrue();
    }

    @Test
    void aRetryThatGivesUpLeavesThePermitToAConcurrentRetryOfTheSameWorkflow() {
        QueueRequest retry = request("failed", QueueChange.RETRY_PRIORITY);
        change(queue -> queue.reserve(retry.toBuilder().setSender(1).build()));
        change(queue -> queue.reserve(retry.toBuilder().setSender(2).build()));
        change(queue -> queue.enter(request("next", 0)));
        change(queue -> queue.cancelReservation(retry.getTicket(), 1));
        change(queue -> queue.enter(retry));

        assertThat(state.getHoldersList()).containsExactly(retry.getTicket());
        assertThat(told).isEmpty();
    }
}
