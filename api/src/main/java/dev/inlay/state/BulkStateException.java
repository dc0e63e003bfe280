package dev.inlay.state;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.support.Rewording;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Thrown when some operations of a bulk request, such as {@link StateClient#saveAll}, have failed. The other operations
 * have succeeded.
 */
public final class BulkStateException extends StateStoreException {

    /** The maximum number of keys in the message. */
    private static final int MAX_SHOWN = 10;

    private final transient Map<String, Throwable> failures;

    /**
     * Creates the exception for a bulk write.
     *
     * @param failures the exception of each key that was not written; must not be empty
     */
    public BulkStateException(Map<String, Throwable> failures) {
        this(StateError.SAVE, failures);
    }

    /**
     * The failures of a bulk request by key; at least one.
     *
     * @param code the error code
     * @param failures the failure of each key
     */
    public BulkStateException(ErrorCode code, Map<String, Throwable> failures) {
        this(code, etagFailure(failures.values()), failures);
    }

    private BulkStateException(
            ErrorCode code, @Nullable StateStoreException etagFailure, Map<String, Throwable> failures) {
        super(
                code,
                etagFailure == null ? code.httpStatus() : etagFailure.httpStatus(),
                etagFailure == null ? code.grpcStatus() : etagFailure.grpcStatus(),
                describe(failures),
                failures.values().iterator().next());
        this.failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
        List<Throwable> rest = new ArrayList<>(failures.values());
        rest.stream().skip(1).limit(MAX_SHOWN - 1).forEach(this::addSuppressed);
    }

    /** {@return the exception of each key whose operation has failed} */
    public Map<String, Throwable> failures() {
        return failures;
    }

    /**
     * The same exception with other failures for its keys. Its message quotes those, and its wire message stays.
     *
     * @param mapper converts the failure of a key
     * @return an exception with the converted failures
     */
    public InlayException mapFailures(BiFunction<String, Throwable, Throwable> mapper) {
        Map<String, Throwable> mapped = new LinkedHashMap<>(failures);
        mapped.replaceAll(mapper);
        return Rewording.copy(new BulkStateException(code(), mapped), describe(mapped), wireMessage());
    }

    /** Executes every operation, those of one key in their order, and then fails if some have failed. */
    static Mono<Void> collect(List<StoreOperation> operations, Function<StoreOperation, Mono<Void>> apply) {
        return Mono.defer(() -> {
            Map<String, Throwable> failures = new ConcurrentHashMap<>();
            Function<StoreOperation, Mono<Void>> noting =
                    operation -> apply.apply(operation).onErrorResume(error -> {
                        failures.put(operation.key(), error);
                        return Mono.empty();
                    });
            Map<String, List<StoreOperation>> byKey = operations.stream()
                    .collect(Collectors.groupingBy(StoreOperation::key, LinkedHashMap::new, Collectors.toList()));
            return Flux.fromIterable(byKey.values())
                    .flatMap(ofKey -> Flux.fromIterable(ofKey).concatMap(noting))
                    .then(Mono.defer(
                            () -> failures.isEmpty() ? Mono.empty() : Mono.error(new BulkStateException(failures))));
        });
    }

    /** The first failure about an ETag, which determines the status code, as in Dapr; null if there is none. */
    private static @Nullable StateStoreException etagFailure(Collection<Throwable> failures) {
        for (Throwable failure : failures) {
            if (failure instanceof EtagMismatchException || failure instanceof InvalidEtagException) {
                return (StateStoreException) failure;
            }
        }
        return null;
    }

    private static String describe(Map<String, Throwable> failures) {
        String shown = failures.entrySet().stream()
                .limit(MAX_SHOWN)
                .map(failure -> failure.getKey() + ": " + failure.getValue().getMessage())
                .collect(Collectors.joining("; "));
        String rest = failures.size() > MAX_SHOWN ? "; and " + (failures.size() - MAX_SHOWN) + " more" : "";
        return failures.size() + (failures.size() == 1 ? " operation" : " operations") + " failed: " + shown + rest;
    }
}
