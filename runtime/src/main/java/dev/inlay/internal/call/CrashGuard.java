package dev.inlay.internal.call;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Keeps work that ends its process from ending every process. It decides which calls the {@link CrashCounter} counts: only
 * repetitions pay for that, and other work only after {@link EarlyCrashes}. Thread-safe.
 */
public final class CrashGuard {

    /** The last part of the keys of the records. */
    public static final String KIND = "crashes";

    /** From this count, suspects run one at a time, so that only the count of the culprit grows. */
    private static final int SUSPECT = 2;

    /** Suspects may take long, or wait for each other. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private final CrashCounter counter;
    private final TimeSource time;
    private final boolean isEnabled;
    private final EarlyCrashes early;
    private final Limiter suspects;
    private final Set<String> quarantined = ConcurrentHashMap.newKeySet();

    /** @param isEnabled false if the store does not outlast the process */
    public CrashGuard(HintStore store, TimeSource time, boolean isEnabled) {
        this.counter = new CrashCounter(store, time);
        this.time = time;
        this.isEnabled = isEnabled;
        this.early = new EarlyCrashes(new CrashRecords(store, time), time);
        this.suspects = new Limiter("work that ran during crashes", 1, QueueLimit.STANDARD, time.detachedScheduler());
    }

    /** Counts the call only while processes keep crashing. Fails with {@link CrashLoopException} during its quarantine. */
    public <T> Mono<T> runIfCrashing(String method, Supplier<String> id, Mono<T> call) {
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
        return CrashCounter.key(method + "/" + id);
    }

    <T> Mono<T> run(String method, String id, Mono<T> call) {
        if (!isEnabled) {
            return call;
        }
        String key = key(method, id);
        return counter.check(key, method)
                .doOnError(CrashLoopException.class, refused -> quarantined.add(key))
                .map(crashes -> counted(key, crashes, call))
                .defaultIfEmpty(call)
                .flatMap(decided -> decided);
    }

    private <T> Mono<T> counted(String key, long crashes, Mono<T> call) {
        quarantined.remove(key);
        Mono<T> counted = Mono.usingWhen(
                Mono.just(key), same -> counter.begin(key, crashes).then(call), counter::end);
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
        return Mono.when(early.close(), counter.close());
    }
}
