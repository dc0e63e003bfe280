package dev.inlay.controlplane.scheduler;

import dev.inlay.internal.job.scheduler.LocalJobScheduler;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.internal.OneComponent;
import dev.inlay.testkit.internal.job.JobMethodContract;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The scheduler in the application's process. */
class LocalSchedulerContractTests extends JobMethodContract {

    private final MapStore store = new MapStore();

    @Override
    protected JobScheduler start() {
        return LocalJobScheduler.of(new ActorStore(OneComponent.of("store", "state.map", store), "store"), SHOP, time);
    }

    @Override
    protected void stop() {}

    @Override
    protected void store(JobSpec job, Instant due) {
        String schedule = job.schedule() == null ? "null" : '"' + job.schedule() + '"';
        String json = """
                {"name":"%s","schedule":%s,"dueTime":"%s","dataType":"","data":"","drop":false,"created":"%s","due":"%s",
                 "triggered":0,"attempts":0}
                """.formatted(job.key().name(), schedule, job.dueTime(), time.now(), due);
        store.values.put(
                "shop||dapr.internal.jobs||app||" + job.key().name(),
                StateValue.json(json.getBytes(StandardCharsets.UTF_8)));
    }

    private static final class MapStore implements StateStore {

        private final Map<String, StateValue> values = new ConcurrentHashMap<>();

        @Override
        public Set<StateFeature> features() {
            return Set.of(StateFeature.KEYS_LIKE);
        }

        @Override
        public Mono<StoredValue> get(StoreGet request) {
            return Mono.fromSupplier(() -> values.get(request.key())).map(value -> new StoredValue(value, "1"));
        }

        @Override
        public Mono<Void> set(StoreSet request) {
            return Mono.fromRunnable(() -> values.put(request.key(), request.value()));
        }

        @Override
        public Mono<Void> delete(StoreDelete request) {
            return Mono.fromRunnable(() -> values.remove(request.key()));
        }

        @Override
        public Flux<String> keysLike(String pattern) {
            return Flux.fromIterable(values.keySet()).filter(key -> key.startsWith(pattern.replace("%", "")));
        }
    }
}
