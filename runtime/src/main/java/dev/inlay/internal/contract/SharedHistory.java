package dev.inlay.internal.contract;

import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** This instance's copy of the {@link ContractHistory} in the store. While the store is unavailable, work is read by what is known. Thread-safe. */
final class SharedHistory {

    private static final Logger LOG = LoggerFactory.getLogger(Contracts.class);

    /** Work waits for a read of the history, but a store that is down must not hold it up for long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    private final ContractStore store;
    private final UnaryOperator<ContractHistory> addOwn;
    private final Consumer<ContractHistory> listener;
    private final TimeSource time;
    private final Set<Mono<Void>> inProgress = ConcurrentHashMap.newKeySet();
    private final Disposable.Swap retries = Disposables.swap();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile ContractHistory known = ContractHistory.EMPTY;
    private volatile boolean isUnavailable;

    /** @param addOwn adds the entries of this instance */
    SharedHistory(
            ContractStore store,
            UnaryOperator<ContractHistory> addOwn,
            Consumer<ContractHistory> listener,
            TimeSource time) {
        this.listener = listener;
        this.store = store;
        this.addOwn = addOwn;
        this.time = time;
    }

    ContractHistory known() {
        return known;
    }

    /** Begins to read the history, and to add this instance's entries to it. The result completes after the first attempt, and never fails. */
    Mono<Void> synchronize() {
        if (isUnavailable || retries.isDisposed()) {
            return Mono.empty();
        }
        Sinks.Empty<Void> end = Sinks.empty();
        Mono<Void> ended = Handoff.fromCaller(end.asMono(), time.uncontrolled().detachedScheduler());
        inProgress.add(ended);
        attempt()
                .doOnError(this::failed)
                .onErrorComplete()
                .doOnTerminate(() -> {
                    inProgress.remove(ended);
                    end.tryEmitEmpty();
                })
                .subscribe();
        return ended;
    }

    /** Null unless the history is being read. Never fails. */
    @Nullable Mono<Void> loading() {
        return inProgress.isEmpty() ? null : Mono.when(List.copyOf(inProgress));
    }

    private Mono<Void> attempt() {
        return Mono.defer(store::read)
                // Describing the application loads its classes.
                .publishOn(Schedulers.boundedElastic())
                .flatMap(stored -> {
                    ContractHistory found = ContractHistory.parse(stored);
                    accept(found);
                    ContractHistory next = addOwn.apply(found);
                    return next == found
                            ? Mono.just(true)
                            : store.replace(stored, next.toJson())
                                    .filter(Boolean::booleanValue)
                                    .doOnNext(written -> accept(next));
                })
                .repeatWhenEmpty(conflicts -> conflicts)
                .timeout(TIMEOUT, time.uncontrolled().detachedScheduler())
                .then();
    }

    private synchronized void accept(ContractHistory history) {
        if (history.revision() > known.revision()) {
            known = history;
            listener.accept(history);
        }
    }

    private void failed(Throwable error) {
        if (isPermanent(error)) {
            isUnavailable = true;
            LOG.atLevel(error instanceof NewerFormatException ? Level.WARN : Level.DEBUG)
                    .log("Stored work is read without the history of its shapes: {}", ErrorMessages.of(error));
            return;
        }
        LOG.debug("The history of the application's contract is not available yet", error);
        retries.update(attempt()
                .retryWhen(Retry.backoff(Long.MAX_VALUE, Duration.ofSeconds(1))
                        .maxBackoff(MAX_BACKOFF)
                        .filter(later -> !isPermanent(later))
                        .doBeforeRetry(retry -> warnIfLasting(retry.totalRetries(), retry.failure()))
                        .scheduler(time.uncontrolled().detachedScheduler()))
                .onErrorComplete()
                .subscribe());
    }

    /** A scheduler may start together with the application. */
    private void warnIfLasting(long retried, Throwable error) {
        if (retried >= 5 && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "The application's contract cannot be read or stored beside its jobs, so a renamed field may go unnoticed; retrying: {}",
                    ErrorMessages.of(error));
        }
    }

    private static boolean isPermanent(Throwable error) {
        return error instanceof UnsupportedOperationException || error instanceof NewerFormatException;
    }

    void close() {
        retries.dispose();
    }
}
