package dev.inlay.internal.job.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.deadletter.KeptEvents;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.model.TriggerAttempt;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.scheduler.LocalJobScheduler;
import dev.inlay.internal.job.store.local.JobStores;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.job.JobOptions;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Versions of an application come and go on a scheduler that triggers their jobs. The clock starts at midnight. */
class ScheduleProgressTests {

    private static final JobOptions AT_ONE = JobOptions.cron("TZ=UTC 0 0 1 * * *");
    private static final JobOptions AT_MINUTE_1 = JobOptions.cron("TZ=UTC 0 1 * * * *");
    private static final JobOptions AT_MINUTES_1_AND_3 = JobOptions.cron("TZ=UTC 0 1,3 * * * *");
    private static final Duration SETTLED = Duration.ofSeconds(90);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final JobScheduler engine = LocalJobScheduler.of(JobStores.inMemory(), new AppIdentity("shop", ""), time);
    private final List<Instance> running = new ArrayList<>();

    /** The due times that have fired, as the time since midnight. */
    private final List<Duration> fired = new ArrayList<>();

    private boolean isShared = true;
    private Duration runTime = Duration.ZERO;
    private int runs;
    private int mostRunsAtOnce;
    private int declines;
    private int calls;
    private IntPredicate fails = call -> false;

    /** The number of the call that waits for {@link #stallEnd}. */
    private int stalls;

    private final Sinks.Empty<Void> stallEnd = Sinks.empty();

    private final JobControl control = new JobControl() {
        @Override
        public <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
            return withFaults(requireNonNull(engine.extension(JobControl.class)).call(operation, request));
        }
    };

    private final JobScheduler scheduler = (JobScheduler) Proxy.newProxyInstance(
            JobScheduler.class.getClassLoader(), new Class<?>[] {JobScheduler.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("isShared")) {
                    return isShared;
                }
                if (method.getName().equals("extension") && arguments[0] == JobControl.class) {
                    return control;
                }
                return method.invoke(engine, arguments) instanceof Mono<?> call
                        ? withFaults(call)
                        : method.invoke(engine, arguments);
            });

    private final class Instance {
        final DeclaredJobs jobs;
        final Set<String> handled = new HashSet<>();

        Instance(Map<String, JobOptions> declared, Map<String, List<String>> formerNames) {
            jobs = new DeclaredJobs(scheduler, () -> formerNames, time);
            handled.addAll(declared.keySet());
            formerNames.values().forEach(handled::addAll);
            running.add(this);
            Mono<Void> firstRound = jobs.declare(declared);
            if (stalls == 0) {
                firstRound.block();
            }
        }

        void stop() {
            jobs.stop();
            running.remove(this);
        }
    }

    private <T> Mono<T> withFaults(Mono<T> call) {
        return Mono.defer(() -> {
            if (fails.test(++calls)) {
                return Mono.error(unavailable());
            }
            return calls == stalls ? stallEnd.asMono().then(call) : call;
        });
    }

    private static JobSchedulerException unavailable() {
        return new JobSchedulerException(JobSchedulerException.Reason.UNAVAILABLE, "no connection", null);
    }

    @BeforeEach
    void deliver() {
        engine.startJobs(job -> Mono.deferContextual(context -> {
            if (running.stream()
                    .noneMatch(instance -> instance.handled.contains(job.key().name()))) {
                declines++;
                return Mono.error(UndeliveredException.declined("no method"));
            }
            fired.add(Duration.between(
                    Instant.EPOCH, context.get(TriggerAttempt.class).due()));
            mostRunsAtOnce = Math.max(mostRunsAtOnce, ++runs);
            return Mono.delay(runTime, clock).doOnNext(end -> runs--).then();
        }));
    }

    @AfterEach
    void close() {
        List.copyOf(running).forEach(Instance::stop);
    }

    private Instance start(String name, JobOptions schedule, String... formerNames) {
        return new Instance(
                Map.of(name, schedule), formerNames.length == 0 ? Map.of() : Map.of(name, List.of(formerNames)));
    }

    private Instance startWeb() {
        return new Instance(Map.of(), Map.of());
    }

    /** As for {@code @Scheduled(fixedRate = …)}, which is first due at once. */
    private static JobOptions fixedRate(int hours) {
        return new JobOptions("@every " + hours + "h", "0s", null, null, null);
    }

    private void advanceTo(int hour) {
        clock.advanceTimeTo(Instant.EPOCH.plus(Duration.ofHours(hour)).plusSeconds(100));
    }

    private void assertFiredAt(int... hours) {
        assertThat(fired)
                .containsExactlyElementsOf(
                        Arrays.stream(hours).mapToObj(Duration::ofHours).toList());
    }

    private List<String> dormant() {
        return requireNonNull(new DeclaredJobs(scheduler, time).dormant().list().block()).stream()
                .map(DormantSchedule::name)
                .toList();
    }

    private static JobKey key(String name) {
        return new JobKey(JobTarget.APPLICATION, name);
    }

    @Test
    void aDueTimeThatPassesWhileOnlyTheWebTierRunsIsMadeUpFor() {
        start("bill", AT_ONE).stop();
        startWeb();
        advanceTo(50);
        assertThat(dormant()).containsExactly("bill");
        assertThat(declines).isZero();

        start("bill", AT_ONE);
        advanceTo(73);

        assertFiredAt(1, 73);
        assertThat(dormant()).isEmpty();
    }

    @Test
    void aTriggerThatWasDeclinedKeepsItsDueTimeAndThenLeavesTheInstancesAlone() {
        Instance worker = start("bill", AT_ONE);
        startWeb();
        clock.advanceTimeBy(Duration.ofMinutes(59).plusSeconds(50));
        worker.stop();
        clock.advanceTimeBy(SETTLED);
        int beforeDormancy = declines;
        advanceTo(5);

        start("bill", AT_ONE);
        advanceTo(6);

        assertFiredAt(1);
        assertThat(declines).isPositive().isEqualTo(beforeDormancy);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAbsenceDoesNotRepeatWhatHasFired(boolean shared) {
        isShared = shared;
        Instance first = start("sync", fixedRate(24));
        advanceTo(1);
        first.stop();
        Instance without = startWeb();
        advanceTo(2);
        without.stop();

        start("sync", fixedRate(24));
        advanceTo(24);

        assertFiredAt(0, 24);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEditedPeriodCountsFromTheLastDueTimeAlsoAfterARollback(boolean shared) {
        isShared = shared;
        Instance old = start("sync", fixedRate(24));
        advanceTo(1);
        old.stop();
        Instance edited = start("sync", fixedRate(12));
        advanceTo(13);
        edited.stop();

        start("sync", fixedRate(24));
        advanceTo(36);

        assertFiredAt(0, 12, 36);
    }

    @Test
    void anEditMakesUpForAMissedDueTime() {
        start("bill", AT_ONE).stop();
        advanceTo(1);

        start("bill", JobOptions.cron("TZ=UTC 0 0 0 * * *"));
        advanceTo(24);

        assertFiredAt(1, 24);
    }

    @Test
    void aPeriodThatReplacesACronExpressionDoesNotFireAtOnce() {
        Instance old = start("bill", AT_ONE);
        advanceTo(2);
        old.stop();

        start("bill", fixedRate(48));
        advanceTo(26);

        assertFiredAt(1, 25);
    }

    @Test
    void anEditDuringTheInitialDelayDoesNotPostponeTheFirstRunByAPeriod() {
        start("sync", new JobOptions("@every 2h", "1h", null, null, null)).stop();

        start("sync", new JobOptions("@every 100h", "1h", null, null, null));
        advanceTo(3);

        assertFiredAt(1);
    }

    @Test
    void anEditWaitsForTheEndOfARun() {
        runTime = Duration.ofMinutes(30);
        start("sync", fixedRate(24));
        clock.advanceTimeBy(Duration.ofMinutes(1));

        start("sync", fixedRate(12));
        clock.advanceTimeBy(Duration.ofMinutes(5));
        assertThat(scheduleOf("sync")).isEqualTo("@every 24h");
        advanceTo(12);

        assertFiredAt(0, 12);
    }

    static IntStream callsOfAnEdit() {
        return IntStream.rangeClosed(1, 12);
    }

    @ParameterizedTest
    @MethodSource("callsOfAnEdit")
    void aDueTimeFiresOnceIfItPassesDuringAnEdit(int stalling) {
        start("bill", AT_MINUTE_1);
        clock.advanceTimeBy(Duration.ofSeconds(55));

        stalls = calls + stalling;
        start("bill", AT_MINUTES_1_AND_3);
        clock.advanceTimeBy(Duration.ofSeconds(6));
        stallEnd.tryEmitEmpty();
        clock.advanceTimeBy(Duration.ofMinutes(3));

        assertThat(fired).containsExactly(Duration.ofMinutes(1), Duration.ofMinutes(3));
    }

    @ParameterizedTest
    @MethodSource("callsOfAnEdit")
    void aMissedDueTimeFiresOnceIfTwoInstancesMakeTheSameEdit(int stalling) {
        start("bill", AT_MINUTE_1).stop();
        clock.advanceTimeBy(Duration.ofMinutes(2));

        stalls = calls + stalling;
        start("bill", AT_MINUTES_1_AND_3);
        start("bill", AT_MINUTES_1_AND_3);
        clock.advanceTimeBy(Duration.ofSeconds(1));
        stallEnd.tryEmitEmpty();
        clock.advanceTimeBy(Duration.ofMinutes(3));

        assertThat(fired).containsExactly(Duration.ofMinutes(1), Duration.ofMinutes(3));
        assertThat(dormant()).isEmpty();
    }

    @Test
    void aScheduleThatAnotherVersionHasPutBackIsReplacedOnlyAfterItsRun() {
        runTime = Duration.ofMinutes(30);
        start("sync", JobOptions.cron("@every 1h"));
        engine.schedule(new JobSpec(key("sync"), "@every 24h", "0s", null, null, JobData.NONE, null), true)
                .block();

        clock.advanceTimeBy(Duration.ofMinutes(5));
        assertThat(scheduleOf("sync")).isEqualTo("@every 24h");
        advanceTo(1);

        assertFiredAt(0, 1);
    }

    @Test
    void aRenamedJobDoesNotRunBesideTheLastRunUnderItsFormerName() {
        runTime = Duration.ofSeconds(110);
        JobOptions mostlyRunning = JobOptions.fixedDelay(Duration.ofSeconds(4));
        Instance old = start("Billing.poll", mostlyRunning);

        start("Invoices.poll", mostlyRunning, "Billing.poll");
        old.stop();
        advanceTo(1);

        assertThat(mostRunsAtOnce).isOne();
        assertThat(engine.get(key("Billing.poll")).block()).isNull();
    }

    @Test
    void aJobThatIsAlwaysRunningIsEditedToo() {
        runTime = Duration.ofSeconds(7);
        start("poll", new JobOptions("@every 1s", "0s", null, null, null));
        clock.advanceTimeBy(Duration.ofSeconds(1));

        start("poll", JobOptions.cron("@every 2s"));
        clock.advanceTimeBy(SETTLED);

        assertThat(scheduleOf("poll")).isEqualTo("@every 2s");
        assertThat(fired).doesNotHaveDuplicates();
    }

    private String scheduleOf(String job) {
        return String.valueOf(requireNonNull(engine.get(key(job)).block()).schedule());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRenamedScheduleKeepsItsProgressThroughADeploymentAndARollback(boolean sideBySide) {
        isShared = sideBySide;
        Instance old = start("Billing.bill", fixedRate(2));
        advanceTo(1);
        Instance renamed = replace(old, () -> start("Invoices.bill", fixedRate(2), "Billing.bill"), 3);
        advanceTo(5);
        assertThat(engine.get(key("Billing.bill")).block()).isNull();

        replace(renamed, () -> start("Billing.bill", fixedRate(2)), 7);
        advanceTo(9);

        assertFiredAt(0, 2, 4, 6, 8);
        assertThat(engine.get(key("Invoices.bill")).block()).isNull();
        assertThat(dormant()).isEmpty();
    }

    private Instance replace(Instance old, Supplier<Instance> successor, int overlapUntil) {
        if (!isShared) {
            old.stop();
        }
        Instance started = successor.get();
        advanceTo(overlapUntil);
        old.stop();
        return started;
    }

    @Test
    void aRenameDoesNotEndAPause() {
        isShared = false;
        start("Billing.bill", AT_ONE).stop();
        requireNonNull(engine.extension(JobControl.class))
                .call(ControlCall.PAUSE, "Billing.bill")
                .block();
        advanceTo(2);

        start("Invoices.bill", AT_ONE, "Billing.bill");
        advanceTo(30);

        assertThat(fired).isEmpty();
        assertThat(scheduleOf("Invoices.bill")).isEqualTo(AT_ONE.schedule());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void anInstanceThatFailsDuringAnEditLosesNoProgress(int failing) {
        Instance old = start("sync", fixedRate(24));
        advanceTo(1);
        old.stop();
        int last = calls + failing;
        fails = call -> call >= last;
        start("sync", fixedRate(12)).stop();
        fails = call -> false;

        start("sync", fixedRate(12));
        advanceTo(13);

        assertFiredAt(0, 12);
        assertThat(dormant()).isEmpty();
    }

    @Test
    void aDormantScheduleThatWasDeletedOrIsTooOldStartsAgain() {
        new Instance(Map.of("deleted", AT_ONE, "old", AT_ONE), Map.of()).stop();
        Instance web = startWeb();
        clock.advanceTimeBy(SETTLED);
        web.stop();

        engine.delete(key(ReservedJobs.DORMANT_PREFIX + "deleted")).block();
        assertThat(dormant()).containsExactly("old");
        clock.advanceTimeBy(DormantSchedules.MAX_AGE);
        new Instance(Map.of("deleted", AT_ONE, "old", AT_ONE), Map.of());
        clock.advanceTimeBy(SETTLED);

        assertThat(fired).isEmpty();
        assertThat(engine.get(key(ReservedJobs.DORMANT_PREFIX + "old")).block()).isNull();
    }

    @Test
    void onlyTheLatestDormantSchedulesAreKept() {
        isShared = false;
        Map<String, JobOptions> many = new HashMap<>();
        for (int i = 0; i < 500; i++) {
            many.put("job-" + i, AT_ONE);
        }
        start("first", AT_ONE).stop();
        new Instance(many, Map.of()).stop();
        clock.advanceTimeBy(Duration.ofSeconds(1));

        startWeb();

        assertThat(dormant()).containsExactlyInAnyOrderElementsOf(many.keySet());
        assertThat(engine.get(key(ReservedJobs.DORMANT_PREFIX + "first")).block())
                .isNull();
    }

    @Test
    @SuppressWarnings("NullAway") // Without a context, a request to the application would fail the test.
    void anInstanceWithoutTheMethodDeclinesWithoutAskingTheApplicationAndThenWatchesTheDeclaration() {
        Instance web = startWeb();
        start("bill", AT_ONE).stop();
        JobDelivery delivery = new JobDelivery(null, new JobRegistry(scheduler, time), web.jobs, new KeptEvents());

        TriggerOutcome outcome = delivery.trigger(new DueJob(key("bill"), JobData.NONE, false))
                .thenReturn(TriggerOutcome.SUCCEEDED)
                .onErrorResume(error -> Mono.just(TriggerOutcome.of(error)))
                .block();
        clock.advanceTimeBy(SETTLED);

        assertThat(outcome).isEqualTo(TriggerOutcome.DECLARED_ELSEWHERE).returns(false, TriggerOutcome::isAttempt);
        assertThat(dormant()).containsExactly("bill");
    }
}
