package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Empty;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.StateQueryParser;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.state.RawStateClient;
import dev.inlay.protocol.internal.api.CommonProtos.StateItem;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprStateProtos.DeleteBulkStateRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.DeleteStateRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.ExecuteStateTransactionRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.GetBulkStateRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.GetBulkStateResponse;
import dev.inlay.protocol.internal.api.DaprStateProtos.GetStateRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.GetStateResponse;
import dev.inlay.protocol.internal.api.DaprStateProtos.QueryStateRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.QueryStateResponse;
import dev.inlay.protocol.internal.api.DaprStateProtos.SaveStateRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.TransactionalStateOperation;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The methods for state. */
final class StateMethods implements GrpcBlock {

    /** Dapr's default for concurrent reads in a bulk request. */
    private static final int BULK_PARALLELISM = 100;

    private final RawStateClient state;
    private final StateQueryParser queries;

    StateMethods(ApiBackend backend) {
        this.state = backend.client(RawStateClient.class);
        this.queries = new StateQueryParser(JsonCodec.standard());
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        Empty empty = Empty.getDefaultInstance();
        ApiGroup stable = new ApiGroup("state", "v1.0");
        methods.add(stable, DaprGrpc.getGetStateMethod(), handlers.of(this::get, GetStateResponse.getDefaultInstance()))
                .add(
                        stable,
                        DaprGrpc.getGetBulkStateMethod(),
                        handlers.of(this::getAll, GetBulkStateResponse.getDefaultInstance()))
                .add(stable, DaprGrpc.getSaveStateMethod(), handlers.of(this::save, empty))
                .add(stable, DaprGrpc.getDeleteStateMethod(), handlers.of(this::delete, empty))
                .add(stable, DaprGrpc.getDeleteBulkStateMethod(), handlers.of(this::deleteAll, empty))
                .add(stable, DaprGrpc.getExecuteStateTransactionMethod(), handlers.of(this::transact, empty))
                .add(
                        new ApiGroup("state", "v1.0-alpha1"),
                        DaprGrpc.getQueryStateAlpha1Method(),
                        handlers.of(this::query, QueryStateResponse.getDefaultInstance()));
    }

    Mono<GetStateResponse> get(GetStateRequest request) {
        StoreGet read = new StoreGet(
                request.getKey(), StateMessages.consistency(request.getConsistency()), request.getMetadataMap());
        return state.store(request.getStoreName())
                .get(read)
                .doOnNext(stored -> BulkLimits.checkValue(stored.value().bytes().length))
                .map(StateMessages::getResponse);
    }

    Mono<GetBulkStateResponse> getAll(GetBulkStateRequest request) {
        return BulkLimits.withItems(request.getKeysCount(), Map.of(), () -> BulkLimits.forResponse(read(request)));
    }

    private Mono<GetBulkStateResponse> read(GetBulkStateRequest request) {
        List<StoreGet> reads = new ArrayList<>(request.getKeysCount());
        for (String key : request.getKeysList()) {
            reads.add(new StoreGet(key, Consistency.UNSPECIFIED, request.getMetadataMap()));
        }
        int parallelism = request.getParallelism() > 0 ? request.getParallelism() : BULK_PARALLELISM;
        return state.store(request.getStoreName()).getAll(reads, parallelism).map(results -> {
            Map<String, StoreGetResult> byKey = new HashMap<>();
            results.forEach(result -> byKey.put(result.key(), result));
            GetBulkStateResponse.Builder response = GetBulkStateResponse.newBuilder();
            request.getKeysList().forEach(key -> response.addItems(StateMessages.bulkItem(key, byKey.get(key))));
            return response.build();
        });
    }

    Mono<Empty> save(SaveStateRequest request) {
        return BulkLimits.withItems(request.getStatesCount(), Map.of(), () -> write(request));
    }

    private Mono<Empty> write(SaveStateRequest request) {
        List<StoreSet> writes =
                request.getStatesList().stream().map(StateMessages::set).toList();
        RawStateClient store = state.store(request.getStoreName());
        return (writes.size() == 1 ? store.set(writes.get(0)) : store.setAll(writes)).then(Mono.empty());
    }

    Mono<Empty> delete(DeleteStateRequest request) {
        return state.store(request.getStoreName())
                .delete(StateMessages.delete(request))
                .then(Mono.empty());
    }

    Mono<Empty> deleteAll(DeleteBulkStateRequest request) {
        return BulkLimits.withItems(
                        request.getStatesCount(),
                        Map.of(),
                        () -> state.store(request.getStoreName())
                                .deleteAll(request.getStatesList().stream()
                                        .map(StateMessages::delete)
                                        .toList()))
                .then(Mono.empty());
    }

    Mono<Empty> transact(ExecuteStateTransactionRequest request) {
        RawStateClient store = state.store(request.getStoreName());
        // As in Dapr, an unknown store is reported before an invalid operation.
        return store.features()
                .flatMap(known -> BulkLimits.withItems(
                        request.getOperationsCount(),
                        request.getMetadataMap(),
                        () -> store.transact(operations(request), request.getMetadataMap())))
                .onErrorMap(InlayException.class, StateMethods::withTransactionStatus)
                .then(Mono.empty());
    }

    private List<StoreOperation> operations(ExecuteStateTransactionRequest request) {
        List<StoreOperation> operations = new ArrayList<>(request.getOperationsCount());
        for (TransactionalStateOperation operation : request.getOperationsList()) {
            StateItem item = operation.getRequest();
            operations.add(
                    switch (operation.getOperationType()) {
                        case "upsert" -> StateMessages.set(item);
                        case "delete" -> StateMessages.delete(item);
                        default -> throw InlayException.of(StateError.UNKNOWN_OPERATION, operation.getOperationType());
                    });
        }
        return operations;
    }

    /** As in Dapr, an ETag mismatch in a transaction has the status of other failures. */
    private static InlayException withTransactionStatus(InlayException error) {
        return error.code() == StateError.TRANSACTION
                ? new InlayException(error.code(), String.valueOf(error.getMessage()), error)
                : error;
    }

    Mono<QueryStateResponse> query(QueryStateRequest request) {
        RawStateClient store = state.store(request.getStoreName());
        return store.features()
                .flatMap(known -> store.query(
                        queries.read(request.getQuery().getBytes(StandardCharsets.UTF_8), request.getMetadataMap())))
                .transform(BulkLimits::forResponse)
                .map(StateMethods::queryResponse);
    }

    private static QueryStateResponse queryResponse(StateQueryResult result) {
        QueryStateResponse.Builder response = QueryStateResponse.newBuilder().putAllMetadata(result.metadata());
        result.items().forEach(item -> response.addResults(StateMessages.queryItem(item)));
        if (result.token() != null) {
            response.setToken(result.token());
        }
        return response.build();
    }
}
