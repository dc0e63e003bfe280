package dev.inlay.internal.job.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.store.local.JobStorage;
import dev.inlay.internal.job.store.local.StoredJob;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/**
 * An hour of an application that is killed, started again, stopped and slow, and fails at random, with a slow store. Afterwards
 * it is healthy for some minutes.
 */
@Tag("slow")
class LocalJobSchedulerSimulationTests {

    private static final int JOBS = 8;
    private static final int TROUBLED_SECONDS = 3600;
    private static final int MAX_PERIOD = 60;

    private long seed;
    private SplittableRandom random;
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final Map<JobKey, StoredJob> disk = new HashMap<>();

    /** Successful triggers by job: the second in which they began, and the process. */
    private final Map<String, List<Trigger>> triggers = new TreeMap<>();

    private int process;
    private boolean isHealthy;
    private LocalJobScheduler scheduler = started();

    private record Trigger(long second, int process) {}

    private LocalJobScheduler started() {
        process++;
        LocalJobScheduler next = new LocalJobScheduler(new SlowDisk(process), time, ZoneOffset.UTC);
        next.startJobs(job -> handle(job, process));
        return next;
    }

    private Mono<Void> handle(DueJob job, int caller) {
        Trigger trigger = new Trigger(time.now().getEpochSecond(), caller);
        Duration duration = isHealthy ? Duration.ZERO : Duration.ofMillis(random.nextInt(4000));
        boolean fails = !isHealthy && random.nextInt(4) == 0;
        return Mono.delay(duration, clock).flatMap(done -> {
            // A process that was killed does not finish.
            if (caller != process || fails) {
                return Mono.error(new IllegalStateException("failed"));
            }
            triggers.computeIfAbsent(job.key().name(), name -> new ArrayList<>())
                    .add(trigger);
            return Mono.empty();
        });
    }

    private void advance(int seconds) {
        clock.advanceTimeBy(Duration.ofSeconds(seconds));
    }

    private void trouble() {
        switch (random.nextInt(6)) {
            case 0 -> {
                scheduler.close().subscribe();
                process++;
                advance(random.nextInt(200));
                scheduler = started();
            }
            case 1 -> {
                scheduler.stopJobs().subscribe();
                advance(random.nextInt(100));
                scheduler.startJobs(job -> handle(job, process));
            }
            default -> advance(random.nextInt(90));
        }
    }

    @RepeatedTest(30)
    void noDueTimeIsLostAndNoneIsTriggeredAgainByTheSameProcess(RepetitionInfo repetition) {
        seed = Long.getLong("inlay.seed", 1) + repetition.getCurrentRepetition() - 1;
        random = new SplittableRandom(seed);
        Map<String, Integer> periods = new TreeMap<>();
        for (int i = 0; i < JOBS; i++) {
            int period = 5 + random.nextInt(MAX_PERIOD - 4);
            periods.put("job" + i, period);
            scheduler.schedule(job("job" + i, period), false).subscribe();
        }
        advance(5);
        while (time.now().getEpochSecond() < TROUBLED_SECONDS) {
            trouble();
        }
        isHealthy = true;
        advance(2 * MAX_PERIOD);
        long healthyFrom = time.now().getEpochSecond();
        advance(3 * MAX_PERIOD);

        periods.forEach((name, period) -> {
            List<Trigger> all = triggers.getOrDefault(name, List.of());
            String description = "seed " + seed + ", " + name + " every " + period + " s: " + all;
            for (long due = period; due <= time.now().getEpochSecond() - period; due += period) {
                long current = due;
                List<Trigger> inPeriod = all.stream()
                        .filter(trigger -> trigger.second >= current && trigger.second < current + period)
                        .toList();
                assertThat(inPeriod.stream().map(Trigger::process))
                        .as("triggers for second %d, %s", current, description)
                        .doesNotHaveDuplicates();
                if (due >= healthyFrom) {
                    assertThat(inPeriod)
                            .as("triggers for second %d, %s", current, description)
                            .containsExactly(new Trigger(due, process));
                }
            }
        });
    }

    private static JobSpec job(String name, int period) {
        return new JobSpec(
                new JobKey(JobTarget.APPLICATION, name),
                "@every " + period + "s",
                null,
                null,
                null,
                JobData.NONE,
                new FailurePolicy.Constant(Duration.ofSeconds(1), null));
    }

    /** Writes take time, and are lost if the process is killed meanwhile. */
    private final class SlowDisk implements JobStorage {

        private final int writer;

        SlowDisk(int writer) {
            this.writer = writer;
        }

        private Mono<Void> write(Runnable write) {
            return Mono.delay(Duration.ofMillis(isHealthy ? 0 : random.nextInt(500)), clock)
                    .flatMap(written -> {
                        if (writer == process) {
                            write.run();
                        }
                        return Mono.<Void>empty();
                    });
        }

        @Override
        public Flux<StoredJob> load() {
            return Flux.defer(() -> Flux.fromIterable(List.copyOf(disk.values())));
        }

        @Override
        public Mono<Void> save(StoredJob job) {
            return write(() -> disk.put(job.job().key(), job));
        }

        @Override
        public Mono<Void> delete(JobKey key) {
            return write(() -> disk.remove(key));
        }
    }
}
