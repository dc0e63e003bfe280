package dev.inlay.internal.job.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.LeasedPlacement;
import dev.inlay.internal.cluster.RunningInstances;
import dev.inlay.internal.cluster.SoleInstance;
import dev.inlay.internal.job.client.DeclaredJobs;
import dev.inlay.internal.job.control.ContractDocument;
import dev.inlay.internal.job.store.local.MemoryStore;
import dev.inlay.internal.job.store.local.OneStore;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.state.StoreLease;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class LeasedJobSchedulerTests {

    private static final AppIdentity APP = new AppIdentity("shop", "");
    private static final String LEASE = RunningInstances.probeKey(APP);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final MemoryStore store = new MemoryStore();

    /** An instance, and its connection to the store. Calls take time, so that those of two instances overlap. */
    private final class Instance implements StateStore {

        final ActorStore stores = new ActorStore(new OneStore(this), "store");
        final StoreLease lease = new StoreLease(APP, stores, time);
        final LeasedJobScheduler jobs = new LeasedJobScheduler(lease, stores, APP, time);
        final List<String> runs = new ArrayList<>();
        boolean isCutOff;

        Instance() {
            jobs.startJobs(job -> Mono.fromRunnable(() -> runs.add(job.key().name())));
        }

        CompletableFuture<Void> schedule(String name, String schedule) {
            return jobs.schedule(new JobSpec(key(name), schedule, null, null, null, JobData.NONE, null), true)
                    .toFuture();
        }

        private <T> Mono<T> send(Mono<T> call) {
            return Mono.delay(Duration.ofMillis(5), clock)
                    .flatMap(sent -> isCutOff ? Mono.error(new IllegalStateException("no connection")) : call);
        }

        @Override
        public Set<StateFeature> features() {
            return store.features();
        }

        @Override
        public Mono<StoredValue> get(StoreGet request) {
            return send(store.get(request));
        }

        @Override
        public Mono<Void> set(StoreSet request) {
            return send(store.set(request));
        }

        @Override
        public Mono<Void> delete(StoreDelete request) {
            return send(store.delete(request));
        }

        @Override
        public Flux<String> keysLike(String pattern) {
            return send(Mono.empty()).thenMany(store.keysLike(pattern));
        }
    }

    private static JobKey key(String name) {
        return new JobKey(JobTarget.APPLICATION, name);
    }

    private void pass(int seconds) {
        clock.advanceTimeBy(Duration.ofSeconds(seconds));
    }

    private Instance holderOfAJob() {
        Instance holder = new Instance();
        holder.schedule("report", "@every 10s");
        pass(1);
        return holder;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 7, 12, 1995})
    void ofTwoInstancesThatDeclareAJobOneRunsEachDueTime(int millisBetweenTheStarts) {
        List<Instance> both = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            both.add(new Instance());
            new DeclaredJobs(both.getLast().jobs, time)
                    .start(Map.of("report", "@every 10s"))
                    .subscribe();
            clock.advanceTimeBy(Duration.ofMillis(millisBetweenTheStarts));
        }
        pass(105);

        assertThat(both).map(each -> each.runs.size()).containsExactlyInAnyOrder(10, 0);
        assertThat(both).allMatch(each -> (each.lease.warning() != null) == each.runs.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNextInstanceGoesOnWhereTheFirstHasStopped(boolean listsKeys) {
        store.listsKeys = listsKeys;
        Instance old = holderOfAJob();
        Instance next = new Instance();
        pass(15);
        old.schedule("late", "@every 20s");
        CompletableFuture<Void> waiting = next.schedule("asked", "@every 20s");
        pass(5);
        assertThat(waiting).isNotDone();

        old.jobs.close().subscribe();
        pass(1);
        assertThat(waiting).isCompleted();
        pass(22);

        assertThat(old.runs).containsExactly("report", "report");
        assertThat(next.runs).containsExactly("report", "late", "report", "asked");
        assertThat(next.lease.warning()).isNull();
    }

    @Test
    void theDeclarationsOfAWaitingInstanceApplyWhenItTakesOver() {
        Instance old = holderOfAJob();
        Instance next = new Instance();
        new DeclaredJobs(next.jobs, time).start(Map.of("new", "@every 2s")).subscribe();
        pass(32);

        old.jobs.close().subscribe();
        pass(3);

        assertThat(old.runs).doesNotContain("new");
        assertThat(next.runs).contains("new");
    }

    @Test
    void theCallsOfAWaitingInstanceFailWithTheCureAndChangeNothing() {
        Instance holder = holderOfAJob();
        Instance second = new Instance();
        LeasedPlacement actors = new LeasedPlacement("shop", second.lease);
        actors.host(Set.of("Cart")).subscribe();

        List<CompletableFuture<?>> calls = List.of(
                second.schedule("other", "@every 1s"),
                second.jobs.delete(key("report")).toFuture(),
                second.jobs.get(key("report")).toFuture(),
                actors.locate("Cart", "1").toFuture());
        pass(31);

        assertThat(calls)
                .allSatisfy(call -> assertThat(call.exceptionNow())
                        .hasMessageContainingAll("Another instance of 'shop'", "inlay.cluster.store"));
        assertThat(actors.find("Cart", "1")).isNull();
        assertThat(holder.runs).containsExactly("report", "report", "report");
        assertThat(store.values).containsOnlyKeys(LEASE, "shop||dapr.internal.jobs||app||report");
    }

    @Test
    void aWaitingInstanceStoresItsContract() {
        holderOfAJob();
        ContractDocument contract = new ContractDocument(new Instance().jobs);

        CompletableFuture<String> read =
                contract.replace("", "{}").then(contract.read()).toFuture();
        pass(1);

        assertThat(read).isCompletedWithValue("{}");
    }

    @Test
    void anInstanceThatIsCutOffStopsBeforeTheOtherBeginsAndThenWaitsForIt() {
        Instance first = holderOfAJob();
        LeasedPlacement actors = new LeasedPlacement("shop", first.lease);
        List<Set<String>> cancelled = new ArrayList<>();
        actors.onMove((types, isConnected) -> Mono.fromRunnable(() -> cancelled.add(types)));
        actors.host(Set.of("Cart")).subscribe();
        Instance second = new Instance();
        pass(11);

        first.isCutOff = true;
        pass(53);
        assertThat(first.runs).as("at 10 s, and at 20 s within the lease").hasSize(2);
        assertThat(second.runs)
                .as("from 20 s, whose result was not stored, to 60 s")
                .hasSize(5);
        assertThat(actors.find("Cart", "1")).isNull();

        second.jobs.delete(key("report")).subscribe();
        first.isCutOff = false;
        pass(60);
        assertThat(cancelled).containsExactly(Set.of("Cart"));
        assertThat(store.values).containsOnlyKeys(LEASE);

        second.jobs.close().subscribe();
        pass(60);
        assertThat(actors.find("Cart", "1")).isNotNull();
        assertThat(first.runs).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSingleInstanceGoesOnAfterItsStoreWasDown(boolean isEmptied) {
        Instance only = holderOfAJob();
        only.isCutOff = true;
        pass(60);
        CompletableFuture<Void> call = only.schedule("other", "@every 1s");
        pass(1);
        assertThat(call.exceptionNow()).hasMessageContaining("no connection");

        if (isEmptied) {
            store.values.clear();
        }
        only.isCutOff = false;
        only.runs.clear();
        pass(60);

        assertThat(only.runs).hasSizeGreaterThanOrEqualTo(5).containsOnly("report");
        assertThat(only.lease.warning()).isNull();
    }

    @Test
    void instancesWithoutJobsWriteNothingAndStillTakeOverAFirstJob() {
        Instance old = new Instance();
        Instance next = new Instance();
        List<CompletableFuture<JobSpec>> reads = List.of(
                old.jobs.get(key("report")).toFuture(),
                next.jobs.get(key("report")).toFuture());
        pass(61);
        assertThat(reads).allMatch(read -> read.resultNow() == null);
        assertThat(store.values).isEmpty();

        old.schedule("report", "@every 10s");
        pass(1);
        old.jobs.close().subscribe();
        pass(15);

        assertThat(next.runs).containsExactly("report");
    }

    @Test
    void theHolderAnswersTheProbeOfAMoveAndKeepsTheLease() {
        Instance holder = holderOfAJob();
        Instance second = new Instance();
        RunningInstances running = new RunningInstances(APP, Duration.ZERO, time);

        CompletableFuture<Boolean> answered = running.answersProbe(store).toFuture();
        pass(34);
        assertThat(answered).isCompletedWithValue(true);
        assertThat(holder.runs).hasSize(3);
        assertThat(second.runs).isEmpty();

        Mono.when(second.jobs.close(), holder.jobs.close()).subscribe();
        pass(1);
        answered = running.answersProbe(store).toFuture();
        pass(7);
        assertThat(answered).isCompletedWithValue(false);
    }

    @Test
    void anInstanceWaitsForOneThatTakesNoLeaseAndOnlyAnswersProbes() {
        holderOfAJob().jobs.close().subscribe();
        pass(1);
        Instance next = new Instance();
        for (int round = 0; round < 30; round++) {
            byte[] token = ("{\"token\":\"former/" + round + "\"}").getBytes(UTF_8);
            store.set(new StoreSet(LEASE, StateValue.json(token))).subscribe();
            pass(2);
        }
        assertThat(next.runs).isEmpty();

        pass(12);
        assertThat(next.runs).isNotEmpty();
    }

    @Test
    void anInstanceWithAnotherStoreIsReportedWhileItIsSeenInTheOutbox() {
        SoleInstance sole = new SoleInstance(APP, holderOfAJob().lease, time);
        for (int second = 0; second < 9; second++) {
            sole.seenInOutbox();
            pass(1);
        }
        assertThat(sole.secondInstanceWarning()).contains("uses the same database", "inlay.cluster.store");

        pass(15);
        assertThat(sole.secondInstanceWarning()).isNull();
    }
}
