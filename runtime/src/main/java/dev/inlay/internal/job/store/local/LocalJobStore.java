package dev.inlay.internal.job.store.local;

import com.google.protobuf.Any;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.FailedTriggerStore;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.job.store.local.JobTable.Entry;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The {@link JobStore} of an application with one instance, which claims triggers without a registration.
 *
 * <p>Invariants: {@link #table} has the current version of each job, and the storage follows it, so that jobs continue after a restart.
 * The queues exist only in memory. The progress of a job is written after its trigger and before its next one: a crash can repeat the last
 * trigger but lose none. If that write fails, the job goes on. Other calls fail with {@link JobSchedulerException}, so the loop retries none.
 *
 * <p>The keys are {@link LocalJobKeys}. {@code table} is also the lock. Thread-safe.
 */
public final class LocalJobStore implements JobStore {

    private static final Logger LOG = LoggerFactory.getLogger(LocalJobStore.class);

    private static final int PARALLEL_DELETES = 16;

    private final JobStorage storage;
    private final LocalLimits limits;
    private final LocalJobMessages messages;
    private final Runnable restored;
    private final JobTable table = new JobTable();
    private final LatestWrites<String> writes = new LatestWrites<>(this::write);
    private final LocalFailedTriggers failed;
    private final JobListing listing;
    private final AtomicBoolean isStorageFailing = new AtomicBoolean();
    private final Supplier<DocumentStore> newDocuments;
    private @Nullable DocumentStore documents;

    /** @param restored is called when a job is scheduled again because its replacement could not be stored */
    public LocalJobStore(
            JobStorage storage,
            StateDocuments failedStorage,
            Supplier<DocumentStore> newDocuments,
            AppIdentity app,
            LocalLimits limits,
            TimeSource time,
            Runnable restored) {
        this.storage = storage;
        this.newDocuments = newDocuments;
        this.limits = limits;
        this.messages = new LocalJobMessages(app);
        this.restored = restored;
        FailedTable kept = new FailedTable();
        this.failed = new LocalFailedTriggers(table, kept, failedStorage, this::documents, app, limits.failed(), time);
        this.listing = new LocalJobListing(table, kept, messages);
    }

    /** Replaces what is in memory by all that is stored, whatever the limits say: it has been accepted. */
    public Mono<Void> open() {
        return run(() -> {
                    table.clear();
                    failed.clear();
                    documents = null;
                })
                .then(storage.load().collectList())
                .delayUntil(stored -> failed.load())
                .flatMap(stored -> run(() -> stored.forEach(
                        job -> table.putScheduled(LocalJobKeys.key(job.job().key()), JobProgress.restored(job)))));
    }

    public void close() {
        failed.close();
    }

    private <T> Mono<T> locked(Supplier<@Nullable T> access) {
        return Mono.fromSupplier(() -> {
            synchronized (table) {
                return access.get();
            }
        });
    }

    private Mono<Void> run(Runnable change) {
        return Mono.fromRunnable(() -> {
            synchronized (table) {
                change.run();
            }
        });
    }

    private Mono<Void> write(String key) {
        StoredJob current = stored(key);
        return current == null ? storage.delete(LocalJobKeys.parse(key)) : storage.save(current);
    }

    /** Null if there is no job with this key. */
    public @Nullable StoredJob stored(String key) {
        synchronized (table) {
            Entry entry = table.get(key);
            return entry == null ? null : entry.progress().job();
        }
    }

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public Mono<Replica> join(String id, String address) {
        return noReplicas();
    }

    @Override
    public Mono<List<Replica>> renew() {
        return noReplicas();
    }

    @Override
    public Mono<Boolean> isRegistered(long run) {
        return noReplicas();
    }

    @Override
    public Mono<Void> expel(Replica replica) {
        return noReplicas();
    }

    @Override
    public Mono<Void> leave() {
        return noReplicas();
    }

    private static <T> Mono<T> noReplicas() {
        return Mono.error(new UnsupportedOperationException("a local store has no replicas"));
    }

    @Override
    public Mono<Boolean> create(Trigger first, boolean isDue, @Nullable Any data, boolean overwrite) {
        return Mono.defer(() -> {
            JobSpec job = LocalJobMessages.job(first, data);
            NextAttempt attempt =
                    new NextAttempt(first.progress(), first.progress().due());
            Entry previous;
            Entry created;
            synchronized (table) {
                previous = table.get(first.key());
                if (previous != null && !overwrite) {
                    return Mono.just(false);
                }
                limits.checkJobs(table.bytes(), LocalLimits.sizeOf(job) - (previous == null ? 0 : previous.bytes()));
                failed.checkRoomFor(FailedJobs.methodOf(first));
                created = table.put(first.key(), first.generation(), JobProgress.of(job, attempt));
            }
            return writes.write(first.key())
                    .doOnError(error -> restore(previous, created))
                    .onErrorMap(error -> StateDocuments.failure("stored", error))
                    .then(run(isDue ? () -> enqueueDue(created, first.queueTarget()) : () -> table.schedule(created)))
                    .thenReturn(true);
        });
    }

    private void enqueueDue(Entry entry, QueueTarget target) {
        if (target.isOfMethod()) {
            table.park(entry, target);
        } else {
            table.claim(entry);
        }
    }

    /** Undoes a creation that could not be stored, unless the job has been replaced or deleted since. */
    private void restore(@Nullable Entry previous, Entry created) {
        synchronized (table) {
            if (!created.equals(table.get(created.key()))) {
                return;
            }
            if (previous == null) {
                table.remove(created.key());
                return;
            }
            table.putScheduled(previous.key(), previous.progress());
        }
        restored.run();
    }

    @Override
    public Mono<NamedJob> get(String key) {
        return Mono.defer(() -> {
            StoredJob found = stored(key);
            return found == null ? Mono.empty() : Mono.just(messages.named(found.job()));
        });
    }

    @Override
    public Mono<List<NamedJob>> list(String prefix) {
        return locked(() -> table.withPrefix(prefix).stream()
                        .filter(entry -> !entry.key().startsWith(LocalJobKeys.TASKS))
                        .map(Entry::job)
                        .toList())
                .doOnNext(limits::checkList)
                .map(jobs -> jobs.stream().map(messages::named).toList());
    }

    @Override
    public Mono<Void> delete(String key) {
        return run(() -> table.remove(key)).then(writeDeleted(key));
    }

    @Override
    public Mono<Void> deleteAll(String prefix) {
        return locked(() -> {
                    List<String> keys =
                            table.withPrefix(prefix).stream().map(Entry::key).toList();
                    keys.forEach(table::remove);
                    return keys;
                })
                .flatMapIterable(keys -> keys)
                .flatMap(this::writeDeleted, PARALLEL_DELETES)
                .then();
    }

    private Mono<Void> writeDeleted(String key) {
        return writes.write(key).onErrorMap(error -> StateDocuments.failure("deleted", error));
    }

    private List<Trigger> triggers(List<Entry> entries) {
        return entries.stream()
                .map(entry -> messages.trigger(entry.key(), entry.generation(), entry.progress()))
                .toList();
    }

    @Override
    public Mono<Claimed> claimDue(Instant now, int limit) {
        return locked(() -> new Claimed(triggers(table.claimDue(now, limit)), table.nextDue()));
    }

    @Override
    public Mono<List<Trigger>> claimed() {
        return locked(() -> triggers(table.claimed()));
    }

    @Override
    public Mono<List<Trigger>> scan(String after, int limit) {
        return locked(() -> {
            List<Trigger> found = new ArrayList<>(
                    triggers(table.from(after + "\0").limit(limit).toList()));
            failed.after(after, limit)
                    .forEach(kept -> found.add(
                            messages.trigger(LocalJobKeys.ofFailed(kept.id()), 0, JobProgress.restored(kept.job()))));
            found.sort(Comparator.comparing(Trigger::key));
            return found.subList(0, Math.min(limit, found.size()));
        });
    }

    @Override
    public Mono<List<Trigger>> claimParked(QueueTarget target, int limit) {
        return locked(() -> triggers(table.claimParked(target, limit)));
    }

    @Override
    public Mono<List<QueueTarget>> parkedTargets() {
        return locked(table::parkedTargets);
    }

    @Override
    public Mono<List<String>> parkedKeys(QueueTarget methodTarget, String after, int limit) {
        return locked(() -> table.parkedKeys(methodTarget, after, limit));
    }

    private Optional<Entry> claimedEntry(Trigger trigger) {
        return Optional.ofNullable(table.claimed(trigger.key(), trigger.generation()));
    }

    @Override
    public Mono<Void> park(Trigger trigger) {
        return run(() -> claimedEntry(trigger).ifPresent(entry -> table.park(entry, trigger.queueTarget())));
    }

    @Override
    public Mono<List<Optional<Any>>> load(List<Trigger> triggers) {
        return locked(() -> triggers.stream()
                .map(trigger -> claimedEntry(trigger)
                        .map(entry -> JobMessages.data(entry.job().data())))
                .toList());
    }

    @Override
    public Mono<Void> finish(Trigger trigger, @Nullable NextAttempt next) {
        String retryOf = LocalJobKeys.failedId(trigger.key());
        return end(trigger, next, job -> {
                    if (next != null && (retryOf != null || next.progress().equals(trigger.progress()))) {
                        // What is stored has not changed.
                        return Mono.empty();
                    }
                    return logFailure(retryOf == null ? writes.write(trigger.key()) : failed.succeeded(retryOf));
                })
                .then();
    }

    @Override
    public Mono<Boolean> fail(Trigger trigger, @Nullable NextAttempt next, Instant now, String report) {
        boolean isRetry = LocalJobKeys.failedId(trigger.key()) != null;
        // In this order, a crash in between repeats the trigger instead of losing it.
        return end(
                trigger,
                next,
                job -> logFailure(
                        keep(trigger, job, now, report).then(isRetry ? Mono.empty() : writes.write(trigger.key()))));
    }

    @Override
    public Mono<Void> keep(Trigger trigger, Any data, Instant now, String report) {
        return logFailure(Mono.defer(() -> keep(trigger, LocalJobMessages.job(trigger, data), now, report)));
    }

    private Mono<Void> keep(Trigger trigger, JobSpec job, Instant now, String report) {
        String retryOf = LocalJobKeys.failedId(trigger.key());
        Progress progress = trigger.progress();
        StoredJob last =
                new StoredJob(job, progress.created(), progress.due(), progress.triggered(), progress.failures() + 1);
        String id = retryOf == null ? KeptTrigger.idOf(last) : retryOf;
        return failed.keep(
                new KeptTrigger(id, last, FailedJobs.methodOf(trigger), now, report, false), retryOf != null);
    }

    /** Ends a claimed trigger. Its job is scheduled again after the write. Returns false if it is not claimed. */
    private Mono<Boolean> end(Trigger trigger, @Nullable NextAttempt next, Function<JobSpec, Mono<Void>> write) {
        return this.<Entry>locked(() -> {
                    Entry entry = table.claimed(trigger.key(), trigger.generation());
                    if (entry != null && next != null) {
                        table.update(entry, JobProgress.of(entry.job(), next));
                    } else if (entry != null) {
                        table.remove(entry.key());
                    }
                    return entry;
                })
                .flatMap(entry -> write.apply(entry.job())
                        .then(run(() -> table.schedule(entry)))
                        .thenReturn(true))
                .defaultIfEmpty(false);
    }

    /** Logs the first failure until the next success, and never fails. */
    private Mono<Void> logFailure(Mono<Void> write) {
        return write.doOnSuccess(stored -> isStorageFailing.set(false)).onErrorResume(error -> {
            if (!isStorageFailing.getAndSet(true)) {
                LOG.warn(
                        "The progress of jobs cannot be stored, so their last triggers may be repeated after a restart: {}",
                        ErrorMessages.of(error));
            }
            return Mono.empty();
        });
    }

    @Override
    public FailedTriggerStore failedTriggers() {
        return failed;
    }

    @Override
    public JobListing listing() {
        return listing;
    }

    @Override
    public Mono<QueuedJob> find(String key) {
        return this.<QueuedJob>locked(() -> queued(key));
    }

    private @Nullable QueuedJob queued(String key) {
        Entry entry = table.get(key);
        return entry == null
                ? null
                : new QueuedJob(
                        messages.trigger(key, entry.generation(), entry.progress()),
                        table.placeOf(entry),
                        entry.progress().at());
    }

    /** The storage has no transactions. The other job is written first, so a crash in between leaves both. */
    @Override
    public Mono<Boolean> exchange(QueuedJob found, Trigger other, Any data) {
        String key = found.trigger().key();
        Mono<Boolean> remove = locked(() -> {
            boolean isUnchanged = isUnchanged(found);
            if (isUnchanged) {
                table.remove(key);
            }
            return isUnchanged;
        });
        return locked(() -> isUnchanged(found))
                .filter(Boolean::booleanValue)
                .flatMap(isUnchanged -> create(other, false, data, true).then(remove))
                .delayUntil(isRemoved -> isRemoved ? writeDeleted(key) : delete(other.key()))
                .defaultIfEmpty(false);
    }

    private boolean isUnchanged(QueuedJob found) {
        QueuedJob current = queued(found.trigger().key());
        return current != null && current.isAsFarAs(found);
    }

    @Override
    public Mono<Boolean> reschedule(Trigger trigger, Instant due) {
        Progress before = trigger.progress();
        Progress after = new Progress(before.created(), due, before.triggered(), before.failures());
        return this.<Boolean>locked(() -> {
                    Entry entry = table.get(trigger.key());
                    if (entry == null
                            || entry.generation() != trigger.generation()
                            || !entry.progress().progress().equals(before)
                            || table.placeOf(entry) != QueuedJob.Place.SCHEDULED) {
                        return false;
                    }
                    table.update(entry, JobProgress.of(entry.job(), new NextAttempt(after, due)));
                    table.schedule(entry);
                    return true;
                })
                .delayUntil(isChanged -> isChanged ? logFailure(writes.write(trigger.key())) : Mono.empty());
    }

    @Override
    public Mono<Backlog> backlog(QueueTarget target, int limit) {
        return locked(() -> new Backlog(Math.min(limit, table.countParked(target)), table.oldestParked(target)));
    }

    @Override
    public Mono<Long> countParked(QueueTarget target) {
        return locked(() -> table.countParked(target));
    }

    /** Created on demand, so that an application without jobs does not read them. */
    @Override
    public DocumentStore documents() {
        synchronized (table) {
            if (documents == null) {
                documents = newDocuments.get();
            }
            return documents;
        }
    }
}
