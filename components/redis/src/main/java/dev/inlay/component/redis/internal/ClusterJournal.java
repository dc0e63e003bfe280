package dev.inlay.component.redis.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.time.TimeSource;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.output.IntegerOutput;
import io.lettuce.core.output.ValueListOutput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Executes the transactions of one fence in a Redis Cluster, where their keys are in different slots (decision 0006).
 *
 * <p>A script in the slot of the fence checks the fence and appends the other writes to a journal; that is the commit. Then each
 * write is applied in its own slot, and the journal is cleared. Invariants: no transaction of the fence is executed while the journal
 * has writes, so whoever takes the fence first finishes what its predecessor has committed. Each key remembers the stamp of its last
 * write, so a predecessor that continues late overwrites nothing.
 */
final class ClusterJournal {

    /** Half of it is how far the clocks of the nodes may differ. */
    private static final byte[] STAMPS_KEPT_SECONDS = ascii("3600");

    private static final String SUFFIX = "inlay.journal";
    private static final byte[] ANY_STAMP = {};
    private static final int HEADER = 3;
    private static final int CONCURRENCY = 64;
    private static final Duration MIGRATION_PAUSE = Duration.ofMillis(100);
    private static final int MIGRATION_RETRIES = 100;

    private final RedisConnection link;
    private final String fence;
    private final String journal;
    private final Function<PlannedWrite, Mono<String>> versions;
    private final UnaryOperator<Throwable> unfinished;
    private final TimeSource time;

    /**
     * @param versions reads the version of the key of a write; empty if it has none
     * @param unfinished describes a failure after the commit
     */
    ClusterJournal(
            RedisConnection link,
            String fence,
            Function<PlannedWrite, Mono<String>> versions,
            UnaryOperator<Throwable> unfinished,
            TimeSource time) {
        this.link = link;
        this.fence = fence;
        this.journal = beside(fence, SUFFIX);
        this.versions = versions;
        this.unfinished = unfinished;
        this.time = time;
    }

    /** A key in the slot of another one. */
    static String beside(String key, String suffix) {
        if (key.indexOf('}') < 0) {
            return "{" + key + "}" + suffix;
        }
        // The brace would end the hash tag, so take a number with the same slot.
        return SlotKeys.tag(PlannedTransaction.slotOf(key)) + key + suffix;
    }

    /** The fences that have a journal, of which SCAN may repeat some. A fence can expire before its journal is finished. */
    static Flux<String> fences(RedisConnection link) {
        return link.scan(ScanArgs.Builder.matches("{*}*" + SUFFIX).limit(KeyPattern.STEP))
                .concatMapIterable(journal -> {
                    String name = journal.substring(0, journal.length() - SUFFIX.length());
                    int endOfTag = name.indexOf('}');
                    return Stream.of(name.substring(1, endOfTag), name.substring(endOfTag + 1))
                            .filter(fence -> beside(fence, SUFFIX).equals(journal))
                            .toList();
                });
    }

    /** @param expected values in the slot of the fence */
    Mono<Void> transact(List<PlannedWrite> writes, List<ExpectedValue> expected) {
        int slot = PlannedTransaction.slotOf(fence);
        PlannedTransaction here = new PlannedTransaction(
                writes.stream()
                        .filter(write -> PlannedTransaction.slotOf(write.key()) == slot)
                        .toList(),
                expected);
        List<PlannedWrite> elsewhere = writes.stream()
                .filter(write -> PlannedTransaction.slotOf(write.key()) != slot)
                .toList();
        return transact(here, elsewhere);
    }

    private Mono<Void> transact(PlannedTransaction here, List<PlannedWrite> elsewhere) {
        // A committed write cannot be refused any more, so its ETag is compared before. The stamp shows that nothing
        // came between.
        Mono<byte[]> after =
                elsewhere.stream().allMatch(write -> write.expected().isEmpty())
                        ? Mono.just(ANY_STAMP)
                        : commit(new PlannedTransaction(List.of(), here.expected()), List.of(), ANY_STAMP)
                                .flatMap(reply -> checkEtags(elsewhere).thenReturn(reply.get(1)));
        List<byte[]> entries = entries(elsewhere);
        return after.flatMap(stamp -> commit(here, entries, stamp)).flatMap(reply -> switch (outcome(reply)) {
            case "changed" -> transact(here, elsewhere);
            case "committed" -> finish(reply, entries).onErrorMap(unfinished);
            default -> Mono.empty();
        });
    }

    private Mono<Void> checkEtags(List<PlannedWrite> writes) {
        Set<String> written = new HashSet<>();
        List<Mono<Void>> checks = new ArrayList<>();
        for (PlannedWrite write : writes) {
            boolean isFirst = written.add(write.key());
            if (!write.expected().isEmpty()) {
                // Nobody can know the version that an earlier write of the same transaction leaves.
                checks.add((isFirst ? versions.apply(write) : Mono.just(""))
                        .filter(version -> !version.equals(write.expected()))
                        .flatMap(other -> Mono.error(mismatch(write.operation()))));
            }
        }
        return Flux.merge(Flux.fromIterable(checks), CONCURRENCY).then();
    }

    private static EtagMismatchException mismatch(StoreOperation operation) {
        return new EtagMismatchException(operation.key(), operation.etag(), null);
    }

    /** The last write of each key, because a key takes one write for each stamp. */
    private static List<byte[]> entries(List<PlannedWrite> writes) {
        Map<String, PlannedWrite> last = new LinkedHashMap<>();
        writes.forEach(write -> last.merge(write.key(), write, PlannedWrite::followedBy));
        List<byte[]> entries = new ArrayList<>();
        last.forEach((key, write) -> {
            entries.add(key.getBytes(UTF_8));
            entries.addAll(write.unconditional().arguments());
        });
        return entries;
    }

    /** Calls {@code commit.lua} until no earlier transaction is unfinished. Fails if a condition is not met. */
    private Mono<List<byte[]>> commit(PlannedTransaction here, List<byte[]> entries, byte[] after) {
        List<String> keys = new ArrayList<>(List.of(journal));
        keys.addAll(here.keys());
        return LuaScript.COMMIT
                .run(link, () -> new ValueListOutput<>(RedisConnection.CODEC), keys, arguments -> {
                    arguments.add(after).add((long) here.keys().size() * PlannedWrite.ARGUMENTS);
                    here.addArguments(arguments);
                    entries.forEach(arguments::add);
                })
                .retryWhen(whileSlotMigrates())
                .flatMap(reply -> switch (outcome(reply)) {
                    case "pending" ->
                        finish(reply, reply.subList(HEADER, reply.size()))
                                .then(Mono.defer(() -> commit(here, entries, after)));
                    case "refused" ->
                        here.check(Mono.just(Long.parseLong(new String(reply.get(1), US_ASCII))))
                                .then(Mono.empty());
                    default -> Mono.just(reply);
                });
    }

    private static String outcome(List<byte[]> reply) {
        return new String(reply.get(0), US_ASCII);
    }

    private Mono<Void> finish(List<byte[]> reply, List<byte[]> entries) {
        int size = 1 + PlannedWrite.ARGUMENTS;
        return Flux.range(0, entries.size() / size)
                .flatMap(i -> apply(entries.subList(i * size, (i + 1) * size), reply.get(1)), CONCURRENCY)
                .then(LuaScript.FINISH.run(
                        link,
                        () -> new IntegerOutput<>(RedisConnection.CODEC),
                        List.of(journal),
                        arguments -> arguments.add(reply.get(2)).add(STAMPS_KEPT_SECONDS)))
                .then();
    }

    private Mono<Long> apply(List<byte[]> entry, byte[] stamp) {
        String key = new String(entry.get(0), UTF_8);
        return LuaScript.APPLY
                .run(
                        link,
                        () -> new IntegerOutput<>(RedisConnection.CODEC),
                        List.of(key, beside(key, "inlay.stamp")),
                        arguments -> {
                            entry.subList(1, entry.size()).forEach(arguments::add);
                            arguments.add(stamp).add(STAMPS_KEPT_SECONDS);
                        })
                .retryWhen(whileSlotMigrates());
    }

    /**
     * While a slot migrates, Redis rejects a script unless one node has all its keys, and a journal or a stamp often does not exist.
     * Lettuce follows redirections, but does not retry this.
     */
    private Retry whileSlotMigrates() {
        return Retry.fixedDelay(MIGRATION_RETRIES, MIGRATION_PAUSE)
                .scheduler(time.uncontrolled().scheduler())
                .filter(error -> error instanceof RedisCommandExecutionException
                        && String.valueOf(error.getMessage()).startsWith("TRYAGAIN"))
                .onRetryExhaustedThrow((spec, last) -> last.failure());
    }

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }
}
