package dev.inlay.internal.call;

import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import reactor.core.publisher.Mono;

/**
 * Counts in the store how often work has begun again without ending, for all kinds of work in this process. A repetition is counted in
 * advance, as if it crashed. Its end deletes the count, and so does an orderly shutdown. Thread-safe.
 */
public final class CrashCounter {

    /** Longer than the longest quarantine. */
    public static final Duration MEMORY = Duration.ofHours(2);

    /** The numbers of a record: the repetitions that have not ended, and the end of the quarantine in seconds since 1970. */
    public static final String CRASHES = "crashes";

    public static final String NOT_BEFORE = "notBefore";

    /** The first crash is never counted. */
    private static final int CULPRIT = Quarantine.FIRST_LOSS - 1;

    /** Counted work may move to another instance before it begins, and so never end here. */
    private static final int MAX_OPEN = 20_000;

    private final CrashRecords records;
    private final TimeSource time;

    /** The oldest first. Guarded by this. */
    private final Set<String> open = new LinkedHashSet<>();

    private volatile boolean hasOpen;

    public CrashCounter(HintStore store, TimeSource time) {
        this.records = new CrashRecords(store, time);
        this.time = time;
    }

    public static String key(String work) {
        return UUID.nameUUIDFromBytes(work.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /**
     * Returns the count so far; empty if the store has failed, or if the work is counted here already. Fails with {@link CrashLoopException}
     * during a quarantine.
     */
    public Mono<Long> check(String key, String method) {
        return records.read(key).filter(known -> !isOpen(key)).flatMap(known -> {
            long crashes = known.getOrDefault(CRASHES, 0L);
            long now = time.now().getEpochSecond();
            // The quarantine begins with the first refusal, because a restart may take longer than it.
            if (crashes < CULPRIT
                    || now
                            >= known.computeIfAbsent(
                                    NOT_BEFORE,
                                    absent -> now
                                            + Quarantine.after((int) crashes + 1, time.nanoTime() + key.hashCode())
                                                    .toSeconds())) {
                return Mono.just(crashes);
            }
            return records.write(key, known).then(Mono.error(new CrashLoopException((int) crashes + 1, method)));
        });
    }

    /** @param crashes the result of {@link #check} */
    public Mono<Void> begin(String key, long crashes) {
        return records.write(key, Map.of(CRASHES, crashes + 1)).doFirst(() -> setOpen(key, true));
    }

    /** Has no effect for work that was not counted. */
    public Mono<Void> end(String key) {
        return Mono.defer(() ->
                isOpen(key) ? records.write(key, Map.of()).doOnTerminate(() -> setOpen(key, false)) : Mono.empty());
    }

    /** Whether any counted work has not ended. */
    public boolean hasOpen() {
        return hasOpen;
    }

    /** This process ends in order, so the work that it cuts off has not crashed. */
    public synchronized Mono<Void> close() {
        return Mono.when(open.stream().map(this::end).toList());
    }

    private synchronized boolean isOpen(String key) {
        return open.contains(key);
    }

    private synchronized void setOpen(String key, boolean isOpen) {
        if (!isOpen) {
            open.remove(key);
        } else if (open.add(key) && open.size() > MAX_OPEN) {
            open.remove(open.iterator().next());
        }
        hasOpen = !open.isEmpty();
    }
}
