package dev.inlay.internal.call;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Keeps work that ends its process from ending every process. It counts in the store how often work has begun without ending. Only
 * repetitions pay for that, and other work only after {@link EarlyCrashes}. Thread-safe.
 */
public final class CrashGuard {

    /** Longer than the longest quarantine. */
    public static final Duration MEMORY = Duration.ofHours(2);

    /** The last part of the keys of the records. */
    public static final String KIND = "crashes";

    private static final String CRASHES = "crashes";
    private static final String NOT_BEFORE = "notBefore";

    /** From this count, suspects run one at a time, so that only the count of the culprit grows. */
    private static final int SUSPECT = 2;

    /** The first crash is never counted. */
    private static final int CULPRIT = Quarantine.FIRST_LOSS - 1;

    /** Suspects may take long, or wait for each other. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private final CrashRecords records;
    private final TimeSource time;
    private final boolean isEnabled;
    private final EarlyCrashes early;
    private final Limiter suspects;
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Set<String> quarantined = ConcurrentHashMap.newKeySet();

    /** @param isEnabled false if the store does not outlast the process */
    public CrashGuard(HintStore store, TimeSource time, boolean isEnabled) {
        this.records = new CrashRecords(store, time);
        this.time = time;
        this.isEnabled = isEnabled;
        this.early = new EarlyCrashes(records, time);
        this.suspects = new Limiter("work that ran during crashes", 1, QueueLimit.STANDARD, time.detachedScheduler());
    }

    <T> Mono<T> runIfCrashing(String method, Supplier<String> id, Mono<T> call) {
        if (!isEnabled) {
            return call;
        }
        return Mono.defer(() -> {
            if (!early.hasEntered()) {
                return early.enter().then(runIfCrashing(method, id, call));
            }
            boolean isCounted =
                    early.areFrequent() || (!quarantined.isEmpty() && quarantined.contains(key(method, id.get())));
            return isCounted ? run(method, id.get(), call) : call;
        });
    }

    private static String key(String method, String id) {
        return UUID.nameUUIDFromBytes((method + "/" + id).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    <T> Mono<T> run(String method, String id, Mono<T> call) {
        if (!isEnabled) {
            return call;
        }
        String key = key(method, id);
        return records.read(key)
                // A duplicate that runs here has not crashed.
                .filter(known -> !running.contains(key))
                .map(known -> decide(method, key, known, call))
                .defaultIfEmpty(call)
                .flatMap(decided -> decided);
    }

    private <T> Mono<T> decide(String method, String key, Map<String, Long> known, Mono<T> call) {
        long crashes = known.getOrDefault(CRASHES, 0L);
        long now = time.now().getEpochSecond();
        // The quarantine begins with the first refusal, because a restart may take longer than it.
        if (crashes >= CULPRIT
                && now
                        < known.computeIfAbsent(
                                NOT_BEFORE,
                                absent -> now
                                        + Quarantine.after((int) crashes + 1).toSeconds())) {
            quarantined.add(key);
            return records.write(key, known)
                    .then(Mono.error(new CrashLoopException("at least " + (crashes + 1)
                            + " processes have ended while " + method + " did this work, so it is set aside"
                            + " (cure: look in their log for a crash, as for lack of memory)")));
        }
        quarantined.remove(key);
        Mono<T> counted = Mono.usingWhen(
                Mono.fromSupplier(() -> running.add(key)),
                isFirst -> records.write(key, Map.of(CRASHES, crashes + 1)).then(call),
                isFirst -> records.write(key, Map.of()).doOnTerminate(() -> running.remove(key)));
        return crashes < SUSPECT
                ? counted
                : Mono.using(
                        () -> suspects.permit(0),
                        permit -> permit.acquire()
                                .take(MAX_WAIT, time.scheduler())
                                .then(counted),
                        Limiter.Permit::release);
    }

    /** Records that this process ends in order. */
    public Mono<Void> close() {
        return early.close();
    }
}
