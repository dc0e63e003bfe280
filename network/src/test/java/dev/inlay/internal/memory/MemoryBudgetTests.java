package dev.inlay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.memory.MemoryBudget.Use;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.message.MessageTooLargeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class MemoryBudgetTests {

    private static final int MIB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(4 * MIB);

    private Reservation admitted(Use use, long bytes) {
        Reservation memory = budget.reservation();
        memory.admit(use, bytes);
        return memory;
    }

    private static Flux<ByteBuffer> mebibytes(int count) {
        ByteBuffer buffer = ByteBuffer.allocate(MIB / 16);
        return Flux.range(0, 16 * count).map(i -> buffer);
    }

    @Test
    void waitingCallsLeaveMemoryForTheOperationsOfTheirApplication() {
        admitted(Use.CALL, 3 * MIB + 1);

        assertThatThrownBy(() -> admitted(Use.CALL, 1)).hasMessageContainingAll("limit: 3145728", "-Xmx");
        admitted(Use.OPERATION, MIB);
        assertThatThrownBy(() -> admitted(Use.OPERATION, 1)).hasMessageContaining("limit: 4194304");
        admitted(Use.HEALTH_CHECK, 1);
    }

    @Test
    void aRequestIsNotRefusedForItsOwnSize() {
        admitted(Use.CALL, 8 * MIB).add(MIB);

        assertThat(budget.used()).isEqualTo(9 * MIB);
    }

    @Test
    void whatArrivesAfterTheEndOfARequestDoesNotLeak() {
        Reservation memory = admitted(Use.CALL, 100);
        memory.release();
        memory.add(1);
        memory.force(2);
        memory.remove(4);
        memory.release();

        assertThat(budget.used()).isZero();
    }

    @Test
    void aBufferedBodyCountsWithItsSizeUntilItsRequestEnds() {
        Reservation memory = admitted(Use.CALL, CountedBody.initialSize(2 * MIB));

        CountedBody.of(mebibytes(2), 2 * MIB, memory).collectList().block();

        assertThat(budget.used()).isEqualTo(2 * MIB);
    }

    @Test
    void aStreamedBodyCountsWithAWindowWhileItPasses() {
        Reservation memory = admitted(Use.CALL, 0);

        Long most = CountedBody.of(mebibytes(100), -1, memory)
                .limitRate(4)
                .map(buffer -> budget.used())
                .reduce(Math::max)
                .block();

        assertThat(most).isEqualTo(MIB / 2);
        assertThat(budget.used()).isZero();
    }

    @Test
    void aResponseIsNotReadBeyondItsLimit() {
        AtomicInteger read = new AtomicInteger();
        Flux<Integer> parts = Flux.range(0, 1000).doOnNext(part -> read.incrementAndGet());
        long fifth = MemoryBudget.PROCESS.limit() / 5;

        StepVerifier.create(BulkLimits.collect(parts, part -> fifth))
                .verifyErrorSatisfies(error -> assertThat(error).hasMessageContaining("the response would take"));
        assertThat(read).hasValue(4);
    }

    @Test
    void aResponseBodyIsNotReadBeyondItsOwnLimitOrThatOfTheBudget() {
        AtomicInteger read = new AtomicInteger();
        byte[] part = new byte[MIB];
        Flux<ByteBuffer> endless = Flux.<ByteBuffer>generate(sink -> sink.next(ByteBuffer.wrap(part)))
                .doOnNext(any -> read.incrementAndGet());

        StepVerifier.create(ResponseBodies.read(endless, 2 * part.length)).verifyError(MessageTooLargeException.class);
        assertThat(read).hasValue(3);
        StepVerifier.create(BulkLimits.withBody(endless, Flux::then)).verifyError(MemoryLimitException.class);
    }

    @Test
    void aSmallResponseBodyIsReadWhileTheBudgetIsExhausted() {
        Reservation others = MemoryBudget.PROCESS.reservation();
        others.force(MemoryBudget.PROCESS.limit());
        try {
            assertThat(ResponseBodies.read(Flux.just(ByteBuffer.allocate(4096)), 1 << 20)
                            .block())
                    .hasSize(4096);
            StepVerifier.create(ResponseBodies.read(Flux.just(ByteBuffer.allocate(1 << 17)), 1 << 20))
                    .verifyError(MemoryLimitException.class);
        } finally {
            others.release();
        }
    }

    @Test
    void theReadsOfAnEmbeddedApplicationHaveNoLimit() {
        Mono<List<Integer>> read = BulkLimits.collectIfResponse(Flux.range(0, 3), part -> Long.MAX_VALUE / 8);

        assertThat(read.block()).hasSize(3);
        StepVerifier.create(BulkLimits.forResponse(read)).verifyError(MemoryLimitException.class);
    }

    @Test
    void metadataThatEveryItemCopiesCountsForEach() {
        Map<String, String> metadata =
                IntStream.range(0, 50_000).boxed().collect(Collectors.toMap(String::valueOf, i -> ""));

        BulkLimits.checkItems(50_000, Map.of());
        assertThatThrownBy(() -> BulkLimits.checkItems(50_000, metadata)).hasMessageContaining("50000 items");
    }

    @Test
    void theValuesOfADocumentCountButNotTheCommasOfItsTexts() {
        String values = "1,".repeat((int) (MemoryBudget.PROCESS.limit() / 256));

        assertThat(BulkLimits.fitsAsTree(("[\"\\\"" + values + "\"]").getBytes(StandardCharsets.UTF_8)))
                .isTrue();
        assertThat(BulkLimits.fitsAsTree(("[\"\\\\\"," + values + "1]").getBytes(StandardCharsets.UTF_8)))
                .isFalse();
    }
}
