package dev.inlay.internal.job.store.local;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.store.FailedTriggerStore;
import dev.inlay.internal.job.store.FailureGrowth;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.RetentionRules;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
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

    private static final Logger LOG = LoggerFactory.getLogger(LocalFailedTriggers.class);

    /** Each write encodes the data of its trigger. */
    private static final int PARALLEL_WRITES = 4;

    /** While the memory is full, a method may still use this share of it, so that it gets jobs beside a flood of other failures. */
    private static final int MIN_SHARE = 16;

    private final JobTable table;
    private final FailedTable failed;
    private final StateDocuments storage;
    private final Supplier<DocumentStore> documents;
    private final String prefix;
    private final long maxBytes;
    private final TimeSource time;
    private final LatestWrites<String> writes = new LatestWrites<>(this::store);
    private final Disposable.Swap expiry = Disposables.swap();
    private final FailureGrowth growth = new FailureGrowth();
    private final Map<String, KeptTrigger> retried = new LinkedHashMap<>();
    private volatile RetentionRules rules = RetentionRules.DEFAULT;
    private @Nullable Instant expiryTime;

    /** @param maxBytes the memory for all methods */
    LocalFailedTriggers(
            JobTable table,
            FailedTable failed,
            StateDocuments storage,
            Supplier<DocumentStore> documents,
            AppIdentity app,
            long maxBytes,
            TimeSource time) {
        this.table = table;
        this.failed = failed;
        this.storage = storage;
        this.documents = documents;
        this.prefix = JobKeys.failedOf(app.namespaceOrDefault(), app.appId());
        this.maxBytes = maxBytes;
        this.time = time;
    }

    /** Reads the stored triggers. Retried ones are due at once. */
    Mono<Void> load() {
        return storage.load(KeptTrigger::decode)
                .collectSortedList(Comparator.comparing(KeptTrigger::failed))
                .filter(stored -> !stored.isEmpty())
                .delayUntil(
                        stored -> RetentionRules.read(documents.get(), prefix).doOnNext(found -> rules = found))
                .flatMap(stored -> {
                    synchronized (table) {
                        stored.forEach(this::put);
                    }
                    return trim();
                });
    }

    @Override
    public Mono<Void> retain(String ignored, RetentionRules own) {
        return Mono.defer(() -> own.mergeInto(documents.get(), prefix))
                .doOnNext(merged -> rules = merged)
                .then(trim());
    }

    /**
     * Keeps a trigger in place of an earlier one of its registration, or under the next id while that one is retried. Completes when it is
     * stored.
     *
     * @param isRetry whether it is that retry which has failed
     */
    Mono<Void> keep(KeptTrigger trigger, boolean isRetry) {
        return Mono.defer(() -> {
            KeptTrigger kept = trigger;
            synchronized (table) {
                while (!isRetry && isTaken(kept)) {
                    kept = kept.withNextId();
                }
                put(kept);
                growth.counted(QueueNames.failed(prefix, kept.method()), failed.size(kept.method()), time.now());
            }
            return writes.write(kept.id()).then(trim());
        });
    }

    private boolean isTaken(KeptTrigger trigger) {
        KeptTrigger other = failed.get(trigger.id());
        return retried.containsKey(trigger.id())
                || (other != null
                        && !(other.job().created().equals(trigger.job().created())
                                && other.job()
                                        .job()
                                        .key()
                                        .equals(trigger.job().job().key())));
    }

    /**
     * Failed triggers are never evicted, so new jobs are refused instead. The method of a named job may not be known yet, so all jobs are
     * refused at twice the limit. The caller holds the lock.
     */
    void checkRoomFor(String method) {
        if (failed.bytes() > 2 * maxBytes
                || (failed.bytes() > maxBytes && failed.bytes(method) > maxBytes / MIN_SHARE)) {
            throw LocalLimits.tooLarge(
                    "the failed triggers have",
                    failed.bytes(),
                    maxBytes,
                    "retry or discard them, set their retention, or form a cluster");
        }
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
        String id = LocalJobKeys.failedId(key);
        return id != null || key.compareTo(JobKeys.FAILED) < 0
                ? failed.from(id == null ? "" : id + "\0", limit)
                : List.of();
    }

    private <T> Mono<T> afterTrim(Instant now, Supplier<T> read) {
        return trim(prefix, now).then(Mono.fromSupplier(() -> {
            synchronized (table) {
                return read.get();
            }
        }));
    }

    @Override
    public Mono<FailedTriggers.Page> list(String ignored, int limit, Instant now) {
        return afterTrim(
                now,
                () -> new FailedTriggers.Page(
                        failed.size(),
                        failed.newest(Math.min(limit, FailedTriggers.MAX_LISTED)).stream()
                                .map(KeptTrigger::listed)
                                .toList()));
    }

    @Override
    public Mono<List<String>> queues(String ignored, Instant now) {
        return afterTrim(
                now,
                () -> failed.methods().stream()
                        .map(method -> QueueNames.failed(prefix, method))
                        .toList());
    }

    @Override
    public Mono<Integer> retry(String ignored, @Nullable String id, Instant now) {
        return change("stored", id, trigger -> put(trigger.retried()));
    }

    @Override
    public Mono<Integer> discard(String ignored, @Nullable String id, Instant now) {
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
            List<KeptTrigger> all = new ArrayList<>(failed.newest(failed.size()));
            Collections.reverse(all);
            return all;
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
            failed.add(trigger);
        }
    }

    private void remove(String id) {
        failed.remove(id);
        retried.remove(id);
        table.remove(LocalJobKeys.ofFailed(id));
    }

    private Mono<Void> trim() {
        return Mono.defer(() -> trim(prefix, time.now()));
    }

    @Override
    public Mono<Void> trim(String ignored, Instant now) {
        return Mono.defer(() -> {
            List<String> removed = new ArrayList<>();
            synchronized (table) {
                failed.methods()
                        .forEach(method -> removed.addAll(
                                removeOldest(method, oldest -> !endOf(oldest).isAfter(now))));
                setExpiry();
            }
            TriggerLog.discarded(removed.size());
            return deleteStored(removed);
        });
    }

    private List<String> removeOldest(String method, Predicate<KeptTrigger> isExcess) {
        List<String> removed = new ArrayList<>();
        for (KeptTrigger oldest = failed.oldest(method);
                oldest != null && isExcess.test(oldest);
                oldest = failed.oldest(method)) {
            remove(oldest.id());
            removed.add(oldest.id());
        }
        return removed;
    }

    /** What cannot be deleted from the storage is discarded after the next start. */
    private Mono<Void> deleteStored(List<String> ids) {
        return write(ids)
                .doOnError(error -> LOG.warn("Failed triggers cannot be deleted: {}", ErrorMessages.of(error)))
                .onErrorComplete();
    }

    private Instant endOf(KeptTrigger trigger) {
        Duration maxAge = rules.of(trigger.method()).maxAge();
        return maxAge == null ? Instant.MAX : trigger.failed().plus(maxAge);
    }

    /** A timer that is too early for the oldest triggers sets the next one. */
    private void setExpiry() {
        Instant first = failed.methods().stream()
                .map(method -> endOf(Objects.requireNonNull(failed.oldest(method))))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
        if (first.isBefore(Objects.requireNonNullElse(expiryTime, Instant.MAX)) && !expiry.isDisposed()) {
            expiryTime = first;
            long millis = Math.max(0, Duration.between(time.now(), first).toMillis()) + 1;
            expiry.update(time.detachedScheduler().schedule(this::expire, millis, TimeUnit.MILLISECONDS));
        }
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
            current = retried.containsKey(id) ? retried.get(id) : failed.get(id);
        }
        return current == null ? storage.delete(id) : storage.save(id, current::encode);
    }

    /** Forgets all triggers, before they are loaded again. */
    void clear() {
        synchronized (table) {
            failed.clear();
            retried.clear();
            expiryTime = null;
        }
    }

    void close() {
        expiry.dispose();
    }
}
