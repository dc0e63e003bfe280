package dev.inlay.internal.job.scheduler;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** Keeps the {@link JobRecord} in the state store for actors. Thread-safe. */
final class JobRecordStore {

    private static final int MAX_CONFLICTS = 10;

    private final ActorStore store;
    private final String key;

    /** @param etag null if the record is not stored */
    private record Version(JobRecord record, @Nullable String etag) {}

    JobRecordStore(ActorStore store, AppIdentity app) {
        this.store = store;
        this.key = app.appId() + "||dapr.internal.jobs-scheduler||record";
    }

    /** Whether there is a store that outlasts this process. */
    boolean isDurable() {
        return store.findDurable() != null;
    }

    private Mono<StateStore> ready() {
        return Mono.defer(() -> {
            ComponentHandle<StateStore> handle = store.find();
            return handle == null
                    ? Mono.error(new IllegalStateException("there is no state store for actors"))
                    : handle.whenReady();
        });
    }

    /** Empty if there is none. */
    Mono<JobRecord> read() {
        return ready().flatMap(ready -> ready.get(new StoreGet(key))).map(this::decode);
    }

    private JobRecord decode(StoredValue stored) {
        byte[] json = stored.value().bytes();
        NewerFormatException.checkDocument(
                "the record of jobs with the key '" + key + "'",
                JsonCodec.standard().decode(json, Object.class),
                JobRecord.VERSION);
        return Objects.requireNonNullElse(JsonCodec.standard().decode(json, JobRecord.class), JobRecord.EMPTY);
    }

    /**
     * Changes the record atomically, and returns the new one.
     *
     * @param change may block, and may be called several times
     */
    Mono<JobRecord> update(UnaryOperator<JobRecord> change) {
        return ready().flatMap(ready -> Mono.defer(() -> ready.get(new StoreGet(key)))
                .map(stored -> new Version(decode(stored), stored.etag()))
                .defaultIfEmpty(new Version(JobRecord.EMPTY, null))
                .publishOn(Schedulers.boundedElastic())
                .flatMap(present -> write(ready, present, change.apply(present.record())))
                .retryWhen(Retry.max(MAX_CONFLICTS)
                        .filter(EtagMismatchException.class::isInstance)
                        .onRetryExhaustedThrow((spec, last) -> last.failure())));
    }

    private Mono<JobRecord> write(StateStore ready, Version present, JobRecord next) {
        if (next.equals(present.record())) {
            return Mono.just(next);
        }
        StateValue value = StateValue.json(JsonCodec.standard().encode(next));
        return ready.set(new StoreSet(
                        key, value, present.etag(), Concurrency.FIRST_WRITE, Consistency.UNSPECIFIED, null, Map.of()))
                .thenReturn(next);
    }
}
