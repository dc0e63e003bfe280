package dev.inlay.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.app.NoResponseException;
import dev.inlay.internal.cluster.ClusterSettings.Calls;
import dev.inlay.internal.cluster.mailbox.CallMailbox;
import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.internal.peer.EncodedCallHandler;
import dev.inlay.peer.PeerAddress;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Real members with their mailboxes, on tables in memory and in virtual time. */
class MailboxTests {

    private static final Duration LEASE = Duration.ofSeconds(5);
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    /** The callee never answers a request that begins with this. */
    private static final String SLOW = "slow";

    private final Random random = new Random(Long.getLong("inlay.seed", 1));
    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedDatabase database = new SimulatedDatabase(clock, random);
    private final SimulatedMailboxTable table = new SimulatedMailboxTable(clock, random);
    private final List<String> executed = new ArrayList<>();
    private final Sinks.Many<String> items = Sinks.many().multicast().directBestEffort();

    private int started;
    private int probes;
    private boolean hasNetwork;

    private final EncodedCallHandler echo = new EncodedCallHandler() {
        @Override
        public Mono<byte[]> call(byte[] request) {
            String text = new String(request, UTF_8);
            executed.add(text);
            return text.startsWith(SLOW) ? Mono.never() : Mono.just(request);
        }

        @Override
        public Flux<byte[]> stream(byte[] request) {
            return items.asFlux().map(item -> item.getBytes(UTF_8));
        }
    };

    private SimulatedInstance start(Calls calls) {
        String id = "member" + ++started;
        SimulatedClock.Process process = clock.new Process(random.nextInt());
        PeerAddress address = calls == Calls.DATABASE ? PortlessAddress.of(id) : new PeerAddress(id, 50002);
        SimulatedInstance instance = new SimulatedInstance(id, address, process, database, LEASE, () -> Duration.ZERO);
        instance.member.probeWith(other -> {
            probes++;
            return hasNetwork ? Mono.empty() : Mono.error(new ConnectException("Connection refused"));
        });
        instance.member
                .mailbox()
                .enable(
                        calls,
                        () -> new CallMailbox.Settings(
                                id, table.new Connection(process), echo, MAX_MESSAGE_BYTES, Duration.ofSeconds(9)));
        instance.start();
        pass(3);
        return instance;
    }

    private void pass(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
    }

    private static CompletableFuture<String> call(SimulatedInstance from, SimulatedInstance to, String request) {
        return from.member
                .mailbox()
                .call(to.address, request.getBytes(UTF_8))
                .map(response -> new String(response, UTF_8))
                .toFuture();
    }

    private static Flux<String> stream(SimulatedInstance from, SimulatedInstance to) {
        return from.member.mailbox().stream(to.address, new byte[0]).map(item -> new String(item, UTF_8));
    }

    private boolean usesDatabase(SimulatedInstance from, SimulatedInstance to) {
        CompletableFuture<Boolean> answer =
                from.member.mailbox().isUsedFor(to.address).toFuture();
        assertThat(answer).isCompleted();
        return answer.join();
    }

    private static Throwable failure(CompletableFuture<?> call) {
        assertThat(call).isCompletedExceptionally();
        return call.handle((value, error) -> error).join();
    }

    private static boolean mayHaveBeenExecuted(CompletableFuture<?> call) {
        return ((NoResponseException) failure(call)).mayHaveBeenExecuted();
    }

    private static long hosts(SimulatedInstance viewer) {
        return viewer.member.status().members().stream()
                .filter(member -> !member.actorTypes().isEmpty())
                .count();
    }

    @Test
    void callsAreExecutedInTheirOrderShareRowsAndLeaveNone() {
        SimulatedInstance a = start(Calls.DATABASE);
        SimulatedInstance b = start(Calls.DATABASE);
        List<String> requests =
                IntStream.range(0, 500).mapToObj(n -> "call" + n).toList();
        int before = table.inserted.size();

        List<CompletableFuture<String>> calls =
                requests.stream().map(request -> call(a, b, request)).toList();
        pass(1);

        assertThat(calls).extracting(call -> call.getNow("")).isEqualTo(requests);
        assertThat(executed).isEqualTo(requests);
        assertThat(table.inserted.size() - before).isLessThan(10);
        assertThat(table.messages()).isZero();
        assertThat(probes).isZero();
    }

    @Test
    void aLargeMessageTakesSeveralRowsAndOneAboveTheLimitFailsAlone() {
        SimulatedInstance a = start(Calls.DATABASE);
        SimulatedInstance b = start(Calls.DATABASE);
        String large = "0123456789".repeat(100_000);

        CompletableFuture<String> tooLarge = call(a, b, large + large);
        CompletableFuture<String> fitting = call(a, b, large);
        pass(1);

        assertThat(failure(tooLarge)).hasMessageContainingAll("1048576 bytes", "inlay.max-body-size");
        assertThat(fitting).isCompletedWithValue(large);
        assertThat(executed).hasSize(1);
        assertThat(table.inserted).allMatch(row -> row.frames().length <= MailboxStore.MAX_ROW_BYTES);
    }

    @Test
    void aStreamEndsOnTheOtherSideWhenItIsCancelledOrItsCallerIsEvicted() {
        SimulatedInstance a = start(Calls.DATABASE);
        SimulatedInstance b = start(Calls.DATABASE);
        List<String> received = new ArrayList<>();
        Disposable first = stream(a, b).subscribe(received::add);
        stream(a, b).subscribe();
        pass(1);
        items.tryEmitNext("running");
        pass(1);
        assertThat(received).containsExactly("running");

        first.dispose();
        pass(1);
        assertThat(items.currentSubscriberCount()).isOne();

        a.process.kill();
        pass(10);
        assertThat(items.currentSubscriberCount()).isZero();
        assertThat(table.messages()).isZero();
    }

    @Test
    void afterACrashOnlyARequestThatWasNotTakenMayBeRepeated() {
        SimulatedInstance a = start(Calls.DATABASE);
        SimulatedInstance b = start(Calls.DATABASE);
        CompletableFuture<String> taken = call(a, b, SLOW);
        pass(1);

        b.process.kill();
        CompletableFuture<String> waiting = call(a, b, "late");
        pass(10);

        assertThat(mayHaveBeenExecuted(taken)).isTrue();
        assertThat(mayHaveBeenExecuted(waiting)).isFalse();
        assertThat(table.messages()).isZero();
    }

    @Test
    void aRequestThatAFailoverRestoresIsNeitherExecutedAgainNorReportedAsUnseen() {
        SimulatedInstance a = start(Calls.DATABASE);
        SimulatedInstance b = start(Calls.DATABASE);
        CompletableFuture<String> call = call(a, b, SLOW);
        pass(1);

        table.restoreDeletedRows();
        pass(2);
        b.process.suspend(Duration.ofSeconds(10));
        pass(20);

        assertThat(executed).containsExactly(SLOW);
        assertThat(mayHaveBeenExecuted(call)).isTrue();
        table.restoreDeletedRows();
        CompletableFuture<String> next = call(a, b, "next");
        pass(2);
        assertThat(next).isCompletedWithValue("next");
        assertThat(executed).containsExactly(SLOW, "next");
    }

    @Test
    void anEmptiedOrFailingTableEndsTheCallsAndLaterOnesSucceed() {
        SimulatedInstance a = start(Calls.DATABASE);
        SimulatedInstance b = start(Calls.DATABASE);
        CompletableFuture<String> lost = call(a, b, SLOW);
        pass(1);
        table.rows.clear();
        pass(3);
        assertThat(failure(lost)).hasMessageContaining("has been emptied");

        table.failureRate = 1;
        CompletableFuture<String> unsent = call(a, b, "unsent");
        pass(12);
        assertThat(failure(unsent)).hasMessageContaining("the connection is broken");

        table.failureRate = 0;
        pass(3);
        CompletableFuture<String> next = call(a, b, "next");
        pass(2);
        assertThat(next).isCompletedWithValue("next");
    }

    @Test
    void aMemberThatStopsLeavesNoCallInDoubt() {
        SimulatedInstance a = start(Calls.DATABASE);
        for (int round = 0; round < 5; round++) {
            SimulatedInstance b = start(Calls.DATABASE);
            Map<String, CompletableFuture<String>> calls = new HashMap<>();
            for (int i = 0; i < 500; i++) {
                if (i == 20) {
                    b.stop();
                }
                calls.put(round + "/" + i, call(a, b, round + "/" + i));
                clock.advance(Duration.ofMillis(3));
            }
            pass(3);

            assertThat(b.process.isKilled()).isTrue();
            calls.forEach((request, call) -> assertThat(
                            executed.contains(request) ? call.join().equals(request) : !mayHaveBeenExecuted(call))
                    .isTrue());
        }
    }

    @Test
    void whateverFailsEveryCallEndsAndNoneIsExecutedTwiceOrAfterItWasReportedAsUnseen() {
        List<SimulatedInstance> members =
                Stream.generate(() -> start(Calls.DATABASE)).limit(3).toList();
        Map<String, CompletableFuture<String>> calls = new HashMap<>();
        table.failureRate = 0.1;
        for (int i = 0; i < 3000; i++) {
            int from = random.nextInt(3);
            SimulatedInstance callee = members.get((from + 1 + random.nextInt(2)) % 3);
            calls.put("call" + i, call(members.get(from), callee, "call" + i));
            if (i % 300 == 150) {
                callee.process.suspend(Duration.ofSeconds(1 + random.nextInt(9)));
            } else if (i % 1000 == 999) {
                table.rows.clear();
            }
            clock.advance(Duration.ofMillis(random.nextInt(80)));
        }
        pass(30);

        assertThat(database.evictions).isPositive();
        assertThat(executed).doesNotHaveDuplicates().hasSizeGreaterThan(1000);
        assertThat(calls.values()).allMatch(CompletableFuture::isDone);
        assertThat(executed.stream().map(calls::get))
                .allMatch(call -> !call.isCompletedExceptionally() || mayHaveBeenExecuted(call));
    }

    @Test
    void membersThatCanConnectMakeNoStatementAndThoseThatCannotAllHost() {
        hasNetwork = true;
        SimulatedInstance a = start(Calls.AUTO);
        SimulatedInstance b = start(Calls.AUTO);
        start(Calls.AUTO).process.kill();
        pass(20);
        assertThat(usesDatabase(a, b)).isFalse();
        assertThat(table.statements).isZero();
        assertThat(a.member.status().members()).noneMatch(ClusterStatus.Member::isCalledThroughDatabase);

        hasNetwork = false;
        pass(10);
        SimulatedInstance c = start(Calls.AUTO);
        assertThat(usesDatabase(a, b)).isTrue();
        assertThat(usesDatabase(c, a)).as("without the delay for a crash").isTrue();
        CompletableFuture<String> call = call(c, a, "tea");
        pass(20);
        assertThat(call).isCompletedWithValue("tea");
        assertThat(hosts(a)).isEqualTo(3);
        assertThat(a.member.status().warning()).isNull();
        assertThat(a.member.status().members())
                .hasSize(3)
                .allMatch(member -> member.isCalledThroughDatabase() != member.isSelf());
        assertThat(c.member.mailbox().isUsedFor(new PeerAddress("gone", 50002)).toFuture())
                .as("no connection to a former member")
                .isCompletedWithValue(true);

        hasNetwork = true;
        pass(5);
        long statements = table.statements;
        pass(10);
        assertThat(usesDatabase(a, b)).isFalse();
        assertThat(table.statements).isEqualTo(statements);
        assertThat(a.member.status().members()).noneMatch(ClusterStatus.Member::isCalledThroughDatabase);
    }

    @Test
    void anIdleMailboxPollsFiveTimesASecond() {
        start(Calls.DATABASE);
        start(Calls.DATABASE);
        long before = table.statements;

        pass(10);

        assertThat(table.statements - before).isBetween(90L, 100L);
    }

    @Test
    void aMemberThatHasChosenTheNetworkUsesTheDatabaseOnlyWithOneThatHasChosenThat() {
        SimulatedInstance network = start(Calls.NETWORK);
        SimulatedInstance auto = start(Calls.AUTO);
        pass(10);
        assertThat(usesDatabase(auto, network)).isFalse();
        assertThat(hosts(network)).isOne();
        assertThat(network.member.status().warning()).contains("cannot connect", "inlay.cluster.calls=database");

        SimulatedInstance portless = start(Calls.DATABASE);
        List<CompletableFuture<String>> calls = List.of(call(network, portless, "a"), call(portless, network, "b"));
        pass(2);
        assertThat(usesDatabase(network, portless)).isTrue();
        assertThat(calls).extracting(call -> call.getNow("")).containsExactly("a", "b");
    }
}
