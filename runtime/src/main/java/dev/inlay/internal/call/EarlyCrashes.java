package dev.inlay.internal.call;

import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Finds out whether the processes of an application keep crashing. For some minutes from its first work, each process renews an entry in a
 * shared record, and then removes it. An entry that has become stale is a crash. Thread-safe.
 */
final class EarlyCrashes {

    private static final String ID = "processes";
    private static final Duration PROBATION = Duration.ofMinutes(5);
    private static final Duration RENEWAL = Duration.ofSeconds(5);
    private static final Duration STALE = RENEWAL.multipliedBy(3);
    private static final Duration MEMORY = Duration.ofHours(1);

    /** One is no loop, and may be a removal that another process has overwritten. */
    private static final int MIN_CRASHES = 2;

    private final CrashRecords records;
    private final TimeSource time;
    private final String process = Long.toHexString(ThreadLocalRandom.current().nextLong());
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final Sinks.Empty<Void> entered = Sinks.empty();
    private final Sinks.Empty<Void> closing = Sinks.empty();
    private final Sinks.Empty<Void> left = Sinks.empty();
    private volatile boolean hasEntered;
    private volatile boolean areFrequent;

    EarlyCrashes(CrashRecords records, TimeSource time) {
        this.records = records;
        this.time = time;
    }

    boolean hasEntered() {
        return hasEntered;
    }

    boolean areFrequent() {
        return areFrequent;
    }

    /** Completes when a crash of this process would be noticed. */
    Mono<Void> enter() {
        if (!hasBegun.getAndSet(true)) {
            Handoff.leaveThread(time.detachedScheduler())
                    .then(update(true))
                    .doOnTerminate(this::letWorkBegin)
                    .thenMany(Mono.delay(RENEWAL, time.scheduler())
                            .repeat(PROBATION.dividedBy(RENEWAL) - 1)
                            .takeUntilOther(closing.asMono())
                            .concatMap(tick -> update(true), 1))
                    .then(update(false))
                    .onErrorComplete()
                    .doOnTerminate(() -> areFrequent = false)
                    .subscribe(null, null, left::tryEmitEmpty);
        }
        return Handoff.fromCaller(entered.asMono(), time.detachedScheduler());
    }

    private void letWorkBegin() {
        hasEntered = true;
        entered.tryEmitEmpty();
    }

    private Mono<Void> update(boolean stays) {
        return records.read(ID).flatMap(renewals -> {
            long now = time.now().getEpochSecond();
            renewals.remove(process);
            renewals.values().removeIf(last -> now - last > MEMORY.toSeconds());
            areFrequent = renewals.values().stream()
                            .filter(last -> now - last > STALE.toSeconds())
                            .count()
                    >= MIN_CRASHES;
            if (stays) {
                renewals.put(process, now);
            }
            return records.write(ID, renewals);
        });
    }

    Mono<Void> close() {
        closing.tryEmitEmpty();
        return hasBegun.get() ? left.asMono() : Mono.empty();
    }
}
