package dev.inlay.internal.job.store.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.state.StoredValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

class StateJobStorageTests {

    private static final Instant NOW = Instant.parse("2026-03-10T09:00:00.123456Z");

    private final MemoryStore store = new MemoryStore();

    private JobStorage storage(String appId) {
        return new StateJobStorage(new ActorStore(new OneStore(store), "store"), new AppIdentity(appId, ""));
    }

    private static StoredJob stored(JobTarget target, String name) {
        JobSpec job = new JobSpec(
                new JobKey(target, name),
                "@every 5s",
                "10s",
                "1h",
                3,
                new JobData("type", new byte[] {0, -1}),
                new FailurePolicy.Constant(Duration.ofMillis(1500), null));
        return new StoredJob(job, NOW, NOW.plusSeconds(10), 2, 1);
    }

    private static List<StoredJob> load(JobStorage storage) {
        return Objects.requireNonNull(storage.load().collectList().block());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void jobsSurviveARestartInStoresThatListKeysAndInOthers(boolean listsKeys) {
        store.listsKeys = listsKeys;
        StoredJob job = stored(JobTarget.APPLICATION, "a||b%_\\");
        StoredJob reminder = stored(JobTarget.actor("Cart", "42"), "expire");
        StoredJob once = new StoredJob(
                new JobSpec(new JobKey(JobTarget.APPLICATION, "once"), null, "1s", null, null, JobData.NONE, null),
                NOW,
                NOW,
                0,
                0);
        StoredJob dropped = new StoredJob(
                new JobSpec(
                        new JobKey(JobTarget.APPLICATION, "dropped"),
                        null,
                        "1s",
                        null,
                        null,
                        JobData.NONE,
                        new FailurePolicy.Drop()),
                NOW,
                NOW,
                0,
                0);
        JobStorage first = storage("orders");
        assertThat(load(first)).isEmpty();
        List.of(job, reminder, once, dropped).forEach(each -> first.save(each).block());

        assertThat(load(storage("orders"))).containsExactlyInAnyOrder(job, reminder, once, dropped);
        assertThat(load(storage("order_"))).isEmpty();

        storage("orders").delete(job.job().key()).block();
        assertThat(load(storage("orders"))).containsExactlyInAnyOrder(reminder, once, dropped);
    }

    @Test
    void theIndexKeepsTheJobsOfConcurrentWriters() {
        store.listsKeys = false;
        List<JobStorage> writers = List.of(storage("orders"), storage("orders"));

        Flux.fromStream(IntStream.range(0, 400).boxed())
                .flatMap(
                        i -> writers.get(i % 2)
                                .save(stored(JobTarget.APPLICATION, "job" + i))
                                .subscribeOn(Schedulers.parallel()),
                        50)
                .blockLast();

        assertThat(load(storage("orders"))).hasSize(400);
    }

    @Test
    void theIndexForgetsDeletedJobs() {
        store.listsKeys = false;
        JobStorage storage = storage("orders");
        for (int i = 0; i < 500; i++) {
            StoredJob job = stored(JobTarget.APPLICATION, "job" + i);
            storage.save(job).block();
            storage.delete(job.job().key()).block();
        }

        assertThat(store.values.values())
                .allSatisfy(document -> assertThat(document.value().bytes()).hasSizeLessThan(200));
    }

    @Test
    void aDocumentThatIsNoJobIsIgnored() {
        storage("orders").save(stored(JobTarget.APPLICATION, "good")).block();
        store.values.put(
                "orders||dapr.internal.jobs||app||bad",
                new StoredValue(dev.inlay.state.StateValue.json(new byte[] {'['}), "1"));

        assertThat(load(storage("orders"))).hasSize(1);
    }

    @Test
    void withoutAStoreAJobIsRefused() {
        JobStorage storage =
                new StateJobStorage(new ActorStore(ComponentLookup.none(), null), new AppIdentity("orders", ""));

        assertThatThrownBy(storage.save(stored(JobTarget.APPLICATION, "job"))::block)
                .hasMessageContainingAll("no state store", "actorStateStore");
        storage.delete(new JobKey(JobTarget.APPLICATION, "job")).block();
        assertThat(load(storage)).isEmpty();
    }
}
