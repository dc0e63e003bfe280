package dev.inlay.internal.endpoint;

import dev.inlay.codec.JsonCodec;
import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.state.RawStateClient;
import dev.inlay.message.InvokeResponse;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The routes for state. */
final class StateEndpoints implements HttpBlock {

    /** Dapr's default for concurrent reads in a bulk request. */
    private static final int DEFAULT_PARALLELISM = 100;

    private static final int DEFAULT_KEYS = 1000;

    private static final StateQuery EMPTY_QUERY = new StateQuery(null, List.of(), 0, null, Map.of());

    private final RawStateClient state;
    private final StateQueryParser queries;
    private final StringValueConverter texts;

    StateEndpoints(ApiBackend backend) {
        this.state = backend.client(RawStateClient.class);
        this.queries = new StateQueryParser(JsonCodec.standard());
        this.texts = new StringValueConverter(JsonCodec.standard());
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GetState", "GET", "v1.0/state/{storeName}/{key}", this::get),
                Route.of("SaveState", "POST PUT", "v1.0/state/{storeName}", this::save),
                Route.of("DeleteState", "DELETE", "v1.0/state/{storeName}/{key}", this::delete),
                Route.of("GetBulkState", "POST PUT", "v1.0/state/{storeName}/bulk", this::bulkGet),
                Route.of("ExecuteStateTransaction", "POST PUT", "v1.0/state/{storeName}/transaction", this::transact),
                Route.of("QueryStateAlpha1", "POST PUT", "v1.0-alpha1/state/{storeName}/query", this::query),
                Route.of("ListStateKeys", "GET", "v1.0-alpha1/state/{storeName}/keys", this::keys));
    }

    /** An addition to Dapr's API. */
    private Mono<InvokeResponse> keys(ApiCall call) {
        String prefix = orEmpty(call.query("prefix"));
        int limit = call.limit(DEFAULT_KEYS);
        Mono<InvokeResponse> ofAll = store(call).keys(prefix, limit).map(StateResponses::keys);
        return "true".equals(call.query("bounded"))
                ? BoundedKeyList.answer(store(call), prefix, limit).switchIfEmpty(ofAll)
                : ofAll;
    }

    private RawStateClient store(ApiCall call) {
        return state.store(call.parameter("storeName"));
    }

    private Mono<InvokeResponse> get(ApiCall call) {
        StoreGet read = new StoreGet(call.parameter("key"), consistency(call.query("consistency")), call.metadata());
        return store(call)
                .get(read)
                .doOnNext(stored -> BulkLimits.checkValue(stored.value().bytes().length))
                .map(StateResponses::value)
                .defaultIfEmpty(Responses.NO_CONTENT);
    }

    /** As in Dapr, other values are ignored. */
    private static Consistency consistency(@Nullable String value) {
        if ("strong".equals(value)) {
            return Consistency.STRONG;
        }
        return "eventual".equals(value) ? Consistency.EVENTUAL : Consistency.UNSPECIFIED;
    }

    private Mono<InvokeResponse> save(ApiCall call) {
        RawStateClient store = store(call);
        return fromBody(call, StateError.MALFORMED, store, bytes -> {
                    List<StoreSet> writes =
                            texts.convertSets(StateRequests.saves(bytes, store.storeName(), call.metadata()), store);
                    return writes.size() == 1
                            ? store.set(writes.get(0))
                            : BulkLimits.withItems(writes.size(), call.metadata(), () -> store.setAll(writes));
                })
                .onErrorMap(BulkStateException.class, error -> saveFailure(error, store.storeName()))
                .thenReturn(Responses.NO_CONTENT);
    }

    /** If only one item has failed, returns its failure; otherwise one that contains all of them. */
    private static Throwable saveFailure(BulkStateException failure, String store) {
        if (failure.failures().size() == 1) {
            return failure.failures().values().iterator().next();
        }
        return new StatusOverrideException(
                failure, failure.httpStatus(), StateError.SAVE.text(store, String.valueOf(failure.getMessage())));
    }

    private Mono<InvokeResponse> delete(ApiCall call) {
        String key = call.parameter("key");
        UnaryOperator<String> text = reason -> StateError.DELETE.text(key, reason);
        StateItem.WriteConditions conditions = StateItem.WriteConditions.of(
                orEmpty(call.query("concurrency")), orEmpty(call.query("consistency")), text, StateError.DELETE);
        String etag = call.request().headers().first("If-Match");
        StoreDelete delete = new StoreDelete(
                key,
                etag == null || etag.isEmpty() ? null : etag,
                conditions.concurrency(),
                conditions.consistency(),
                call.metadata());
        return store(call).delete(delete).thenReturn(Responses.NO_CONTENT);
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    private Mono<InvokeResponse> bulkGet(ApiCall call) {
        RawStateClient store = store(call);
        return fromBody(call, CommonError.MALFORMED_REQUEST, store, bytes -> {
            StateRequests.BulkGet request = StateRequests.bulkGet(bytes);
            Map<String, String> metadata = new HashMap<>(request.metadata());
            metadata.putAll(call.metadata());
            List<StoreGet> reads = new ArrayList<>(request.keys().size());
            for (String key : request.keys()) {
                reads.add(new StoreGet(key, Consistency.UNSPECIFIED, metadata));
            }
            int parallelism = request.parallelism() > 0 ? request.parallelism() : DEFAULT_PARALLELISM;
            return BulkLimits.withItems(
                            reads.size(), Map.of(), () -> BulkLimits.forResponse(store.getAll(reads, parallelism)))
                    .map(found -> StateResponses.values(request.keys(), found));
        });
    }

    /** Ignores metadata in the body. Dapr passes it to the component, but no store uses it. */
    private Mono<InvokeResponse> transact(ApiCall call) {
        RawStateClient store = store(call);
        return fromBody(call, CommonError.MALFORMED_REQUEST, store, bytes -> {
                    List<StoreOperation> operations =
                            texts.convertOperations(StateRequests.transaction(bytes, call.metadata()), store);
                    return BulkLimits.withItems(
                            operations.size(), call.metadata(), () -> store.transact(operations, Map.of()));
                })
                .onErrorMap(
                        error -> error instanceof StateStoreException failure
                                && failure.code() == StateError.TRANSACTION,
                        error -> new StatusOverrideException((StateStoreException) error))
                .thenReturn(Responses.NO_CONTENT);
    }

    private Mono<InvokeResponse> query(ApiCall call) {
        RawStateClient store = store(call);
        return RequestBodies.bytes(call.request(), CommonError.MALFORMED_REQUEST)
                .flatMap(bytes -> store.features().flatMap(features -> {
                    boolean isSupported = features.contains(StateFeature.QUERY_API);
                    // If queries are not supported, that is reported before an invalid query.
                    return BulkLimits.forResponse(
                            store.query(isSupported ? queries.read(bytes, call.metadata()) : EMPTY_QUERY));
                }))
                .map(StateResponses::found);
    }

    /** Reads a body and processes it. An unknown store is reported before an invalid body. */
    private static <T> Mono<T> fromBody(
            ApiCall call, ErrorCode malformed, RawStateClient store, Function<byte[], Mono<T>> then) {
        return RequestBodies.bytes(call.request(), malformed)
                .flatMap(then)
                .onErrorResume(
                        error -> !(error instanceof StateStoreException) && error instanceof InlayException,
                        error -> store.features().then(Mono.error(error)));
    }

    /** An error with another status than its code. In Dapr, an ETag mismatch in a transaction has status 500. */
    private static final class StatusOverrideException extends InlayException {

        StatusOverrideException(StateStoreException error) {
            this(error, error.code().httpStatus(), String.valueOf(error.getMessage()));
        }

        StatusOverrideException(StateStoreException error, int status, String message) {
            super(error.code(), status, error.grpcStatus(), message, error);
        }
    }
}
