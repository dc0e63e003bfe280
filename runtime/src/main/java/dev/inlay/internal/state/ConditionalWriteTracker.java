package dev.inlay.internal.state;

import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.Concurrency;
import dev.inlay.state.StateOutcomeUnknownException;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;

/**
 * Tracks the conditional writes of one request over its attempts. If an attempt fails although the write may have been
 * executed, the next one may report a conflict with that write. Such a conflict is not reported as one: the outcome is
 * unknown.
 */
final class ConditionalWriteTracker {

    private final Set<String> conditional = new HashSet<>();
    private final Set<String> uncertain;

    ConditionalWriteTracker(Collection<? extends StoreOperation> operations) {
        for (StoreOperation operation : operations) {
            if (hasCondition(operation)) {
                conditional.add(operation.key());
            }
        }
        this.uncertain = conditional.isEmpty() ? Set.of() : ConcurrentHashMap.newKeySet();
    }

    static boolean hasCondition(StoreOperation operation) {
        return operation.etag() != null
                || (operation instanceof StoreSet && operation.concurrency() == Concurrency.FIRST_WRITE);
    }

    /** Tracks one attempt. An attempt that is cancelled, for example by a timeout, may have been executed. */
    Mono<Void> track(Mono<Void> attempt) {
        return conditional.isEmpty()
                ? attempt
                : attempt.doOnError(this::remember).doOnCancel(() -> uncertain.addAll(conditional));
    }

    private void remember(Throwable failure) {
        if (failure instanceof BulkStateException bulk) {
            bulk.failures().forEach((key, error) -> {
                if (conditional.contains(key) && StateExceptions.mayHaveSucceeded(error)) {
                    uncertain.add(key);
                }
            });
        } else if (StateExceptions.mayHaveSucceeded(failure)) {
            uncertain.addAll(conditional);
        }
    }

    /** Replaces the failures of writes whose outcome is unknown. */
    Throwable mapFailure(Throwable failure) {
        if (uncertain.isEmpty()) {
            return failure;
        }
        if (failure instanceof BulkStateException bulk) {
            Map<String, Throwable> failures = new LinkedHashMap<>();
            bulk.failures()
                    .forEach(
                            (key, error) -> failures.put(key, uncertain.contains(key) ? outcomeUnknown(error) : error));
            return new BulkStateException(failures);
        }
        return outcomeUnknown(failure);
    }

    private static StateOutcomeUnknownException outcomeUnknown(Throwable cause) {
        return new StateOutcomeUnknownException(
                "it is not known whether the conditional write has happened; read the value before you try again. Last"
                        + " failure: " + ErrorMessages.of(cause),
                cause);
    }
}
