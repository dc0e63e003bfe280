package dev.inlay.internal.component;

import dev.inlay.time.TimeSource;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The end of the init timeout. With little CPU, a starting JVM needs longer than the timeout to load a client, and the server has
 * not been asked yet. So the timeout begins again if it ends without an answer while the JVM is still loading classes.
 *
 * @param loadedClasses the number of classes that the JVM has loaded so far
 */
record InitDeadline(TimeSource time, Mono<Long> loadedClasses) {

    private static final Duration SAMPLE = Duration.ofMillis(500);
    private static final int CLASSES_OF_A_BUSY_SAMPLE = 10;

    /** After this time the timeout does not begin again, because an application may load classes for ever. */
    private static final Duration LONGEST_JVM_START = Duration.ofMinutes(2);

    /** Class loading takes real time only, so it does not move the deadline of another time source. */
    static InitDeadline of(TimeSource time) {
        return new InitDeadline(
                time,
                time.equals(TimeSource.system())
                        // The first call loads a native library.
                        ? Mono.fromSupplier(() -> ManagementFactory.getClassLoadingMXBean()
                                        .getTotalLoadedClassCount())
                                .subscribeOn(Schedulers.boundedElastic())
                        : Mono.empty());
    }

    /**
     * Emits when the time is over.
     *
     * @param isUnanswered whether no attempt has had an answer, not even a refusal
     */
    Mono<Boolean> after(Duration limit, BooleanSupplier isUnanswered) {
        return Mono.defer(() -> {
            long start = time.nanoTime();
            return Mono.delay(limit, time.scheduler())
                    .filter(tick ->
                            isUnanswered.getAsBoolean() && time.since(start).compareTo(LONGEST_JVM_START) < 0)
                    .flatMap(tick -> isLoadingClasses())
                    .defaultIfEmpty(false)
                    .repeat()
                    .filter(isLoading -> !isLoading)
                    .next();
        });
    }

    private Mono<Boolean> isLoadingClasses() {
        return loadedClasses.flatMap(before -> Mono.delay(SAMPLE, time.scheduler())
                .then(loadedClasses)
                .map(now -> now - before >= CLASSES_OF_A_BUSY_SAMPLE));
    }
}
