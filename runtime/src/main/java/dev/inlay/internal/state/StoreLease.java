package dev.inlay.internal.state;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.state.LeaseClaim.Outcome;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.state.StateStore;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/**
 * Lets one instance without a cluster at a time run the jobs and actors of a state store. The lease is a token in that store; see
 * {@link LeaseClaim}. On a file, it also is a {@link ProcessLock}, so it needs no renewal, and ends when its process is killed. A store that no
 * other process can change needs neither.
 *
 * <p>Nothing is written before {@link #request}. Thread-safe: the rounds follow one another.
 */
public final class StoreLease {

    private static final Logger LOG = LoggerFactory.getLogger(StoreLease.class);

    /** Outlasts the lease of a killed instance. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    /** Within this time, the holder replaces a foreign token in the {@link #key}. */
    public static final Duration ANSWER_TIME = LeaseClaim.ANSWER_TIME;

    public static final String CURE =
            " (cure: set inlay.cluster.store to postgresql, mysql or redis; for a sidecar, set"
                    + " --placement-host-address and --scheduler-host-address to a control plane; or run one instance at a time)";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    private final String appId;
    private final ActorStore stores;
    private final TimeSource time;
    private final LeaseClaim claim;
    private final List<Consumer<@Nullable Term>> listeners = new CopyOnWriteArrayList<>();
    private final Disposable.Swap rounds = Disposables.swap();
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private final Sinks.Empty<Void> firstRound = Sinks.empty();
    private final AtomicReference<Sinks.Empty<Void>> nextRound = new AtomicReference<>(firstRound);
    private final AtomicReference<@Nullable LockedFile> locked = new AtomicReference<>();

    private volatile @Nullable Term term;
    private volatile @Nullable String warning;
    private volatile boolean hasWaited;
    private volatile boolean isFailing;

    private record LockedFile(Path file, ProcessLock lock) {}

    /**
     * What a store says about its lease.
     *
     * @param version changes when an instance has had the lease
     */
    public record Status(boolean isTaken, String version) {}

    /** This instance does not have the lease. */
    public static final class NotHeldException extends RuntimeException {

        private static final long serialVersionUID = 1;

        NotHeldException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** A time in which no other instance has had the lease, so that what this instance has read from the store is current. */
    public final class Term {

        private volatile long renewed;
        private volatile boolean expires;

        private Term() {}

        private boolean isValid() {
            return !expires || time.since(renewed).compareTo(LeaseClaim.VALIDITY) < 0;
        }

        public boolean isOver() {
            return !equals(term);
        }

        /** Precedes each trigger and write. Waits for a renewal that is overdue, and fails with {@link NotHeldException}. */
        public Mono<Void> confirm() {
            return await(this).then();
        }
    }

    public StoreLease(AppIdentity app, ActorStore stores, TimeSource time) {
        this.appId = app.appId();
        this.stores = stores;
        this.time = time;
        this.claim = new LeaseClaim(app, time);
    }

    /** That of the token. */
    public static String key(AppIdentity app) {
        return LeaseToken.key(app);
    }

    /** For work that nobody waits for: its calls wait as long as another instance has the lease. */
    public static Context withoutTimeLimit(Context context) {
        return context.put(StoreLease.class, true);
    }

    /** @param listener gets each new term, and null when another instance has ended one. It must not block */
    public void onChange(Consumer<@Nullable Term> listener) {
        listeners.add(listener);
    }

    /** Begins to take and keep the lease, unless that has been done. */
    public void request() {
        if (!isRequested.get() && !rounds.isDisposed() && isRequested.compareAndSet(false, true)) {
            rounds.update(Mono.defer(this::round)
                    .doOnSuccess(done -> roundEnded(null))
                    .doOnError(this::roundEnded)
                    .onErrorComplete()
                    .then(Mono.defer(
                            () -> Mono.delay(isHeld() ? LeaseClaim.INTERVAL : POLL_INTERVAL, time.detachedScheduler())))
                    .repeat()
                    .subscribe());
        }
    }

    public boolean isRequested() {
        return isRequested.get();
    }

    public boolean isHeld() {
        Term current = term;
        return current != null && current.isValid();
    }

    /** Says that this instance waits for one that is running, with the cure; otherwise null. */
    public @Nullable String warning() {
        return warning;
    }

    /** Only reads. */
    public Mono<Status> status() {
        return Mono.defer(() -> {
                    ComponentHandle<StateStore> handle = stores.findDurable();
                    return handle == null ? Mono.empty() : handle.whenReady().flatMap(claim::read);
                })
                .defaultIfEmpty(LeaseToken.NONE)
                .map(found -> new Status(found.state() == LeaseToken.State.HELD, found.text()));
    }

    /** Completes when the store has answered the {@link #request}, or has failed. */
    public Mono<Void> afterFirstAttempt() {
        return Handoff.fromCaller(firstRound.asMono().onErrorComplete(), time.detachedScheduler());
    }

    /** Requests the lease, and waits for it. Fails with {@link NotHeldException} if that takes long, or if the store fails. */
    public Mono<Term> whenHeld() {
        return await(null).doFirst(this::request);
    }

    /** @param wanted null for any */
    private Mono<Term> await(@Nullable Term wanted) {
        return Mono.deferContextual(caller -> {
            Term current = term;
            if (current != null && current.isValid() && (wanted == null || wanted.equals(current))) {
                return Mono.just(current);
            }
            Mono<Term> held = Mono.defer(() -> check(wanted)).repeat().next();
            return Handoff.fromCaller(
                    caller.hasKey(StoreLease.class)
                            ? held
                            : held.timeout(MAX_WAIT, Mono.error(this::timedOut), time.detachedScheduler()),
                    time.detachedScheduler());
        });
    }

    /** Empty after the next round, unless the lease is held now. */
    private Mono<Term> check(@Nullable Term wanted) {
        Mono<Void> next = Objects.requireNonNull(nextRound.get()).asMono();
        Term current = term;
        if (rounds.isDisposed()) {
            return Mono.error(new NotHeldException("this instance has stopped", null));
        }
        if (wanted != null && !wanted.equals(current)) {
            return Mono.error(new NotHeldException("another instance has taken the jobs and actors over" + CURE, null));
        }
        return current != null && current.isValid() ? Mono.just(current) : next.then(Mono.empty());
    }

    private NotHeldException timedOut() {
        String known = warning;
        return new NotHeldException(
                known == null ? "the lease for jobs and actors has not been granted in time" + CURE : known, null);
    }

    /** Looks the store up each time, because a reloaded component may be another database. */
    private Mono<Void> round() {
        ComponentHandle<StateStore> handle = stores.findDurable();
        if (handle == null) {
            return Mono.fromRunnable(() -> held(false, 0));
        }
        String name = handle.context().name();
        return handle.whenReady().flatMap(store -> {
            if (!(store instanceof FileStore local)) {
                return claim(store, name, false);
            }
            Path file = local.writableFile();
            return file == null
                    ? Mono.fromRunnable(() -> held(false, 0))
                    : lock(file)
                            .flatMap(isLocked ->
                                    isLocked ? claim(store, name, true) : Mono.fromRunnable(() -> taken(name)));
        });
    }

    private Mono<Boolean> lock(Path file) {
        LockedFile present = locked.get();
        if (present != null && present.file().equals(file)) {
            return Mono.just(true);
        }
        return unlock().then(Mono.fromSupplier(() -> tryLock(file)).subscribeOn(Schedulers.boundedElastic()));
    }

    /** Exclusive, so that {@link #close} finds a lock that is being taken. */
    private synchronized boolean tryLock(Path file) {
        ProcessLock lock = rounds.isDisposed() ? null : ProcessLock.tryBeside(file, "-" + appId + ".lock");
        if (lock != null) {
            locked.set(new LockedFile(file, lock));
        }
        return lock != null;
    }

    private Mono<Void> unlock() {
        return Mono.<Void>fromRunnable(this::releaseLock).subscribeOn(Schedulers.boundedElastic());
    }

    private synchronized void releaseLock() {
        LockedFile present = locked.getAndSet(null);
        if (present != null) {
            present.lock().release();
        }
    }

    private Mono<Void> claim(StateStore store, String name, boolean isLocked) {
        long start = time.nanoTime();
        Term current = term;
        return (current == null ? claim.take(store, isLocked) : claim.keep(store, isLocked, current.isValid()))
                .timeout(STORE_TIMEOUT, time.detachedScheduler())
                .flatMap(outcome -> {
                    switch (outcome) {
                        case HELD -> held(!isLocked, start);
                        case TAKEN -> taken(name);
                        case UNDECIDED -> undecided(name);
                    }
                    // Somebody has deleted the file of the lock, and the new holder has locked another one.
                    return isLocked && current != null && outcome == Outcome.TAKEN ? unlock() : Mono.empty();
                });
    }

    private void held(boolean expires, long since) {
        Term present = term;
        Term current = present == null ? new Term() : present;
        current.renewed = since;
        current.expires = expires;
        warning = null;
        if (present == null && !rounds.isDisposed()) {
            if (hasWaited) {
                LOG.info("This instance of '{}' has taken over the jobs, actors and workflows", appId);
            }
            hasWaited = false;
            change(current);
        }
    }

    private void taken(String store) {
        if (warning == null) {
            String text = "Another instance of '" + appId + "' runs the jobs, actors and workflows of the state store '"
                    + store + "', and this instance cannot use them until that one has stopped" + CURE;
            LOG.warn("{}", text);
            warning = text;
        }
        hasWaited = true;
        if (term != null) {
            change(null);
        }
    }

    private void undecided(String store) {
        if (term == null && !hasWaited) {
            hasWaited = true;
            LOG.info("Jobs, actors and workflows wait until no other instance uses the state store '{}'", store);
        }
    }

    private void change(@Nullable Term next) {
        term = next;
        listeners.forEach(listener -> listener.accept(next));
    }

    private void roundEnded(@Nullable Throwable error) {
        Sinks.Empty<Void> ended = nextRound.getAndSet(Sinks.empty());
        if (error == null) {
            isFailing = false;
            ended.tryEmitEmpty();
            return;
        }
        String text = "the lease for jobs and actors cannot be written to the state store: " + ErrorMessages.of(error);
        if (!isFailing && !isHeld()) {
            isFailing = true;
            LOG.warn("No job is triggered and no actor is called, as {}", text);
        }
        ended.tryEmitError(new NotHeldException(text, error));
    }

    /** Lets another instance take over. Must be called while the store is open. Never fails. */
    public Mono<Void> close() {
        return Mono.defer(() -> {
            rounds.dispose();
            term = null;
            warning = null;
            roundEnded(null);
            ComponentHandle<StateStore> handle = isRequested() ? stores.findDurable() : null;
            StateStore store = handle == null ? null : handle.ifReady();
            Mono<Void> released = store == null
                    ? Mono.empty()
                    : claim.release(store).timeout(RELEASE_TIMEOUT, time.detachedScheduler());
            return released.onErrorComplete().then(isRequested() ? unlock().onErrorComplete() : Mono.empty());
        });
    }
}
