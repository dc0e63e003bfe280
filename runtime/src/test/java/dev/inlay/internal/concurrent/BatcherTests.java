package dev.inlay.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

class BatcherTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<List<String>> written = new ArrayList<>();
    private final List<Sinks.Empty<Void>> writes = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private Batcher<String> batcher = builder().build();

    private Batcher.Builder<String> builder() {
        return builder(batch -> {
            written.add(batch);
            writes.add(Sinks.empty());
            return writes.get(writes.size() - 1).asMono();
        });
    }

    private static Batcher.Builder<String> builder(Batcher.Writer<String> writer) {
        return Batcher.builder("the store", String::length, writer)
                .batchBytes(10)
                .resultsOn(Schedulers.immediate());
    }

    private Disposable add(String item) {
        return record(item, batcher.add(item));
    }

    private Disposable record(String name, Mono<Void> result) {
        return result.subscribe(null, error -> results.add(name + ": " + error.getMessage()), () -> results.add(name));
    }

    private void complete(int write) {
        writes.get(write).tryEmitEmpty().orThrow();
    }

    private void fail(int write, Exception failure) {
        writes.get(write).tryEmitError(failure).orThrow();
    }

    @Test
    void whatArrivesWhileOneBatchIsWrittenMakesTheNextOne() {
        List.of("a", "b", "c").forEach(this::add);
        assertThat(written).containsExactly(List.of("a"));
        assertThat(results).isEmpty();

        complete(0);

        assertThat(written).containsExactly(List.of("a"), List.of("b", "c"));
        assertThat(results).containsExactly("a");
    }

    @Test
    void aBatchEndsWithTheItemThatReachesTheSize() {
        List.of("first", "12345", "67890", "next").forEach(this::add);
        complete(0);

        assertThat(written).containsExactly(List.of("first"), List.of("12345", "67890"));
    }

    @Test
    void aBatchHasWhatArrivesUntilTheExecutorRunsItUpToTheCount() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        batcher = builder().batchCount(2).writeOn(tasks::add).build();
        List.of("a", "b", "c").forEach(this::add);

        tasks.remove().run();

        assertThat(written).containsExactly(List.of("a", "b"));
        assertThat(tasks).isEmpty();
    }

    @Test
    void aFailureIsReportedToTheItemsOfItsBatchOnly() {
        List.of("a", "b", "c").forEach(this::add);
        complete(0);
        add("d");
        fail(1, new IllegalStateException("no space"));
        complete(2);

        assertThat(results).containsExactly("a", "b: no space", "c: no space", "d");
    }

    @Test
    void afterARollbackEachItemIsRetriedAloneBeforeLaterOnes() {
        List.of("a", "bad", "c").forEach(this::add);
        record("flush", batcher.flush());
        complete(0);
        add("later");
        fail(1, new RolledBackException(new IllegalStateException("invalid")));
        fail(2, new RolledBackException(new IllegalStateException("invalid")));
        complete(3);
        complete(4);

        assertThat(written)
                .containsExactly(List.of("a"), List.of("bad", "c"), List.of("bad"), List.of("c"), List.of("later"));
        assertThat(results).containsExactlyInAnyOrder("a", "bad: invalid", "c", "flush", "later");
    }

    @Test
    void anErrorOfTheWriterFailsItsBatchAndNoLaterOne() {
        batcher = builder(batch -> Mono.fromRunnable(() -> {
                    if (batch.contains("huge")) {
                        throw new OutOfMemoryError();
                    }
                }))
                .build();

        StepVerifier.create(batcher.add("huge"))
                .expectError(ExecutionException.class)
                .verify(LIMIT);
        StepVerifier.create(batcher.add("small")).expectComplete().verify(LIMIT);
    }

    @Test
    void aFaultySubscriberDoesNotKeepOthersWaiting() {
        add("a");
        batcher.add("b").subscribe(null, null, () -> {
            throw new LinkageError("a faulty subscriber");
        });
        add("c");
        complete(0);
        complete(1);

        assertThat(results).containsExactly("a", "c");
    }

    @Test
    void aCancelledItemIsWritten() {
        add("a");
        add("cancelled").dispose();
        complete(0);

        assertThat(written).containsExactly(List.of("a"), List.of("cancelled"));
    }

    @Test
    void anItemIsAlsoSkippedWhileItWaitsForItsRetry() {
        batcher = builder().skipCancelled().build();
        add("a");
        add("b");
        Disposable cancelled = add("c");
        add("d");
        complete(0);
        fail(1, new RolledBackException(new IllegalStateException("refused")));
        cancelled.dispose();
        complete(2);

        assertThat(written).endsWith(List.of("b"), List.of("d"));
    }

    @Test
    void aSkippedItemMakesRoomInTheQueue() {
        batcher = builder().skipCancelled().queueLimit(new QueueLimit(1, 100)).build();
        add("a");
        add("cancelled").dispose();
        add("b");
        complete(0);

        assertThat(written).containsExactly(List.of("a"), List.of("b"));
    }

    @Test
    void theQueueIsLimitedInCountAndInBytes() {
        batcher = builder().queueLimit(new QueueLimit(2, 5)).build();
        List.of("a", "bbb", "ccc", "d", "e").forEach(this::add);

        assertThat(results).hasSize(2);
        assertThat(results.get(0)).startsWith("ccc: the store is overloaded: 1 operations with 3 bytes");
        assertThat(results.get(1)).startsWith("e: the store is overloaded: 2 operations");
        complete(0);
        assertThat(written).containsExactly(List.of("a"), List.of("bbb", "d"));
    }

    @Test
    void anEmptyQueueAcceptsAnItemOfAnySize() {
        batcher = builder().queueLimit(new QueueLimit(2, 5)).build();
        add("larger than the limit");
        complete(0);

        assertThat(results).containsExactly("larger than the limit");
    }

    @Test
    void aFlushCompletesAfterEverythingBeforeIt() {
        add("last");
        record("flush", batcher.flush());
        assertThat(results).isEmpty();

        fail(0, new IllegalStateException("no space"));

        assertThat(results).containsExactlyInAnyOrder("last: no space", "flush");
        assertThat(written).containsExactly(List.of("last"));
    }

    @Test
    void heldItemsAreWrittenTogether() {
        batcher.hold();
        List.of("a", "b").forEach(this::add);
        assertThat(written).isEmpty();

        record("resumed", batcher.resume());
        assertThat(results).isEmpty();
        complete(0);

        assertThat(written).containsExactly(List.of("a", "b"));
        assertThat(results).containsExactly("a", "b", "resumed");
    }

    @Test
    void resumingWithoutWaitingItemsDoesNotWaitForTheWriteInProgress() {
        add("a");
        batcher.hold();
        record("resumed", batcher.resume());

        assertThat(results).containsExactly("resumed");
    }

    @Test
    void closeWritesAcceptedItemsAndRejectsLaterOnes() {
        batcher.hold();
        add("accepted");
        record("closed", batcher.close());
        add("late");
        complete(0);

        assertThat(results).containsExactly("late: the store is closed", "accepted", "closed");
        assertThat(written).containsExactly(List.of("accepted"));
    }

    @Test
    void anExecutorThatHasEndedFailsTheItems() {
        batcher = builder()
                .writeOn(task -> {
                    throw new RejectedExecutionException();
                })
                .build();
        List.of("a", "b").forEach(this::add);

        assertThat(results).containsExactly("a: the store is closed", "b: the store is closed");
    }

    @Test
    void writesThatEndAtOnceDoNotOverflowTheStack() {
        batcher = builder(batch -> Mono.empty()).batchCount(1).build();
        batcher.hold();
        IntStream.range(0, 50_000).forEach(i -> add("a"));
        batcher.resume().subscribe();

        assertThat(results).hasSize(50_000).containsOnly("a");
    }

    @Test
    void aResultDoesNotArriveWithTheContextOfAnotherCaller() {
        ThreadLocal<String> user = new InheritableThreadLocal<>();
        batcher = Batcher.<String>builder("the store", String::length, batch -> Mono.empty())
                .build();
        batcher.hold();
        var seen = batcher.add("a")
                .then(Mono.fromSupplier(() -> String.valueOf(user.get())))
                .toFuture();

        user.set("another caller");
        batcher.resume().subscribe();
        user.remove();

        assertThat(seen).succeedsWithin(LIMIT).isEqualTo("null");
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void underConcurrentCallersEveryItemIsWrittenOnceAndInOrderOrFails(long seed) {
        int callers = 4;
        int items = 1_000;
        Random random = new Random(seed);
        AtomicInteger writing = new AtomicInteger();
        AtomicInteger overlaps = new AtomicInteger();
        Queue<Integer> stored = new ConcurrentLinkedQueue<>();
        Batcher<Integer> numbers = Batcher.<Integer>builder("the store", number -> Integer.BYTES, batch -> {
                    overlaps.addAndGet(writing.getAndIncrement());
                    Mono<Void> write = Mono.defer(() -> {
                        boolean isValid = batch.stream().noneMatch(BatcherTests::isFaulty);
                        if (isValid) {
                            stored.addAll(batch);
                        }
                        writing.decrementAndGet();
                        return isValid
                                ? Mono.empty()
                                : Mono.error(new RolledBackException(new IllegalArgumentException()));
                    });
                    return random.nextBoolean() ? write : write.subscribeOn(Schedulers.parallel());
                })
                .batchCount(1 + random.nextInt(64))
                .build();

        Map<Integer, Boolean> succeeded = new ConcurrentHashMap<>();
        Flux.range(0, callers)
                .flatMap(caller -> Flux.range(caller * items, items)
                        .flatMap(
                                number -> numbers.add(number)
                                        .thenReturn(true)
                                        .onErrorReturn(IllegalArgumentException.class, false)
                                        .doOnNext(result -> succeeded.put(number, result)),
                                Integer.MAX_VALUE)
                        .subscribeOn(Schedulers.boundedElastic()))
                .then(numbers.close())
                .block(LIMIT);

        assertThat(overlaps).hasValue(0);
        assertThat(succeeded).hasSize(callers * items);
        assertThat(succeeded.keySet())
                .allMatch(number -> Boolean.valueOf(!isFaulty(number)).equals(succeeded.get(number)));
        for (int caller = 0; caller < callers; caller++) {
            int first = caller * items;
            assertThat(stored.stream()
                            .filter(number -> number >= first && number < first + items)
                            .toList())
                    .isEqualTo(IntStream.range(first, first + items)
                            .filter(number -> !isFaulty(number))
                            .boxed()
                            .toList());
        }
    }

    private static boolean isFaulty(int number) {
        return number % 97 == 0;
    }
}
