package dev.inlay.job.local;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.schedule.Retention;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.job.internal.store.FailedTriggerStore;
import dev.inlay.scheduler.FailedTriggers;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The failed triggers of a {@link LocalJobStore}, which all have the same prefix. Like its jobs, they are in memory, and the storage follows. A retried one stays until it
 * has succeeded, so that a restart does not lose it. Thread-safe; the {@link JobTable} is the lock.
 */
final class LocalFailedTriggers implements FailedTriggerStore {

    private static final Logger LOG = LoggerFactory.getLogger(LocalJobScheduler.class);

    /** Each write encodes the data of its trigger. */
    private static final int PARALLEL_WRITES = 4;

    private final JobTable table;
    private final StateDocuments storage;
    private final Retention retention;
    private final TimeSource time;
    private final LatestWrites<String> writes = new LatestWrites<>(this::store);
    private final Disposable.Swap expiry = Disposables.swap();

    /** Oldest first. */
    private final Map<String, KeptTrigger> failed = new LinkedHashMap<>();

    private final Map<String, KeptTrigger> retried = new LinkedHashMap<>();
    private long failedBytes;
    private @Nullable Instant expiryTime;

    LocalFailedTriggers(JobTable table, StateDocuments storage, Retention retention, TimeSource time) {
        this.table = table;
        this.storage = storage;
        this.retention = retention;
        this.time = time;
    }

    /** Reads the stored triggers. Retried ones are due at once. */
    Mono<Void> load() {
        return storage.load(KeptTrigger::decode)
                .collectSortedList(Comparator.comparing(KeptTrigger::failed))
                .flatMap(stored -> {
                    synchronized (table) {
                        stored.forEach(this::put);
                    }
                    return trim();
                });
    }

    /**
     * Keeps a trigger in place of an earlier one with its id, or under the next id while that one is retried. Completes when it is
     * stored.
     *
     * @param isRetry whether it is that retry which has failed
     */
    Mono<Void> keep(KeptTrigger trigger, boolean isRetry) {
        return Mono.defer(() -> {
            KeptTrigger kept = trigger;
            synchronized (table) {
                while (!isRetry && retried.containsKey(kept.id())) {
                    kept = kept.withNextId();
                }
                put(kept);
            }
            return writes.write(kept.id()).then(trim());
        });
    }

    /** A retry has succeeded. */
    Mono<Void> succeeded(String id) {
        return Mono.defer(() -> {
            synchronized (table) {
                retried.remove(id);
            }
            return writes.write(id);
        });
    }

    /** The first failed triggers with greater keys. The caller holds the lock. */
    List<KeptTrigger> after(String key, int limit) {
        return failed.values().stream()
                .filter(trigger -> LocalJobKeys.ofFailed(trigger.id()).compareTo(key) > 0)
                .sorted(Comparator.comparing(KeptTrigger::id))
                .limit(limit)
                .toList();
    }

    @Override
    public Mono<FailedTriggers.Page> list(String prefix, int limit, Instant now) {
        return trim(prefix, retention, now).then(Mono.fromSupplier(() -> {
            List<KeptTrigger> all;
            synchronized (table) {
                all = select(null);
            }
            Collections.reverse(all);
            return new FailedTriggers.Page(
                    all.size(),
                    all.stream()
                            .limit(Math.min(limit, FailedTriggers.MAX_LISTED))
                            .map(KeptTrigger::listed)
                            .toList());
        }));
    }

    @Override
    public Mono<Integer> retry(String prefix, @Nullable String id, Instant now) {
        return change("stored", id, trigger -> put(trigger.retried()));
    }

    @Override
    public Mono<Integer> discard(String prefix, @Nullable String id, Instant now) {
        return change("deleted", id, trigger -> remove(trigger.id()));
    }

    private Mono<Integer> change(String action, @Nullable String id, Consumer<KeptTrigger> change) {
        return Mono.defer(() -> {
            List<KeptTrigger> selected;
            synchronized (table) {
                selected = select(id);
                selected.forEach(change);
            }
            return write(selected.stream().map(KeptTrigger::id).toList())
                    .onErrorMap(error -> StateDocuments.failure(action, error))
                    .thenReturn(selected.size());
        });
    }

    /** Stores the current state of triggers. Goes on if the caller does not wait for the end. */
    private Mono<Void> write(List<String> ids) {
        return Flux.fromIterable(ids)
                .flatMapDelayError(writes::write, PARALLEL_WRITES, 1)
                .then()
                .cache();
    }

    private List<KeptTrigger> select(@Nullable String id) {
        if (id == null) {
            return new ArrayList<>(failed.values());
        }
        KeptTrigger found = failed.get(id);
        return found == null ? List.of() : List.of(found);
    }

    private void put(KeptTrigger trigger) {
        remove(trigger.id());
        if (trigger.isRetried()) {
            retried.put(trigger.id(), trigger);
            table.putScheduled(LocalJobKeys.ofFailed(trigger.id()), trigger.asRetry(time.now()));
        } else {
            failed.put(trigger.id(), trigger);
            failedBytes += trigger.bytes();
        }
    }

    private void remove(String id) {
        KeptTrigger removed = failed.remove(id);
        if (removed != null) {
            failedBytes -= removed.bytes();
        }
        retried.remove(id);
        table.remove(LocalJobKeys.ofFailed(id));
    }

    private Mono<Void> trim() {
        return Mono.defer(() -> trim("", retention, time.now()));
    }

    /** What cannot be deleted from the storage is discarded after the next start. */
    @Override
    public Mono<Void> trim(String prefix, Retention limits, Instant now) {
        return Mono.defer(() -> {
            List<String> discarded = new ArrayList<>();
            synchronized (table) {
                for (KeptTrigger oldest = oldestExcess(limits, now);
                        oldest != null;
                        oldest = oldestExcess(limits, now)) {
                    remove(oldest.id());
                    discarded.add(oldest.id());
                }
                setExpiry();
            }
            TriggerLog.discarded(discarded.size());
            return write(discarded)
                    .doOnError(error -> LOG.warn("Failed triggers cannot be deleted: {}", ErrorMessages.of(error)))
                    .onErrorComplete();
        });
    }

    private @Nullable KeptTrigger oldestExcess(Retention limits, Instant now) {
        if (failed.isEmpty()) {
            return null;
        }
        KeptTrigger oldest = failed.values().iterator().next();
        boolean isTooMuch = failed.size() > limits.count() || (failed.size() > 1 && failedBytes > limits.bytes());
        return isTooMuch || !endOf(oldest).isAfter(now) ? oldest : null;
    }

    private static Instant endOf(KeptTrigger trigger) {
        return trigger.failed().plus(Retention.MAX_AGE);
    }

    /** A timer that is too early for the oldest trigger sets the next one. */
    private void setExpiry() {
        if (expiryTime != null || failed.isEmpty() || expiry.isDisposed()) {
            return;
        }
        expiryTime = endOf(failed.values().iterator().next());
        long millis = Math.max(0, Duration.between(time.now(), expiryTime).toMillis()) + 1;
        expiry.update(time.detachedScheduler().schedule(this::expire, millis, TimeUnit.MILLISECONDS));
    }

    private void expire() {
        synchronized (table) {
            expiryTime = null;
        }
        trim().subscribe();
    }

    private Mono<Void> store(String id) {
        KeptTrigger current;
        synchronized (table) {
            current = failed.containsKey(id) ? failed.get(id) : retried.get(id);
        }
        return current == null ? storage.delete(id) : storage.save(id, current::encode);
    }

    /** Forgets all triggers, before they are loaded again. */
    void clear() {
        synchronized (table) {
            failed.clear();
            retried.clear();
            failedBytes = 0;
            expiryTime = null;
        }
    }

    void close() {
        expiry.dispose();
    }
}
