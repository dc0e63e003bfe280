package dev.inlay.component.pluggable.internal;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.rpc.BadRequest;
import com.google.rpc.BadRequest.FieldViolation;
import com.google.rpc.Code;
import com.google.rpc.Status;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.endpoint.StateQueryParser;
import dev.inlay.protocol.components.v1.BulkDeleteRequest;
import dev.inlay.protocol.components.v1.BulkDeleteResponse;
import dev.inlay.protocol.components.v1.BulkGetRequest;
import dev.inlay.protocol.components.v1.BulkGetResponse;
import dev.inlay.protocol.components.v1.BulkSetRequest;
import dev.inlay.protocol.components.v1.BulkSetResponse;
import dev.inlay.protocol.components.v1.BulkStateItem;
import dev.inlay.protocol.components.v1.DeleteRequest;
import dev.inlay.protocol.components.v1.DeleteResponse;
import dev.inlay.protocol.components.v1.Etag;
import dev.inlay.protocol.components.v1.FeaturesRequest;
import dev.inlay.protocol.components.v1.FeaturesResponse;
import dev.inlay.protocol.components.v1.GetRequest;
import dev.inlay.protocol.components.v1.GetResponse;
import dev.inlay.protocol.components.v1.InitRequest;
import dev.inlay.protocol.components.v1.InitResponse;
import dev.inlay.protocol.components.v1.MultiMaxSizeRequest;
import dev.inlay.protocol.components.v1.MultiMaxSizeResponse;
import dev.inlay.protocol.components.v1.PingRequest;
import dev.inlay.protocol.components.v1.PingResponse;
import dev.inlay.protocol.components.v1.QueriableStateStoreGrpc.QueriableStateStoreImplBase;
import dev.inlay.protocol.components.v1.Query;
import dev.inlay.protocol.components.v1.QueryItem;
import dev.inlay.protocol.components.v1.QueryRequest;
import dev.inlay.protocol.components.v1.QueryResponse;
import dev.inlay.protocol.components.v1.SetRequest;
import dev.inlay.protocol.components.v1.SetResponse;
import dev.inlay.protocol.components.v1.StateOptions;
import dev.inlay.protocol.components.v1.StateStoreGrpc.StateStoreImplBase;
import dev.inlay.protocol.components.v1.TransactionalStateOperation;
import dev.inlay.protocol.components.v1.TransactionalStateRequest;
import dev.inlay.protocol.components.v1.TransactionalStateResponse;
import dev.inlay.protocol.components.v1.TransactionalStateStoreGrpc.TransactionalStateStoreImplBase;
import dev.inlay.protocol.components.v1.TransactionalStoreMultiMaxSizeGrpc.TransactionalStoreMultiMaxSizeImplBase;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import io.grpc.BindableService;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The services of a pluggable state store, over a store of ours: the other half of the protocol and nothing else. */
final class StateServices {

    private final StateStore store;
    private final int maxTransactionSize;
    private final AtomicReference<@Nullable Map<String, String>> metadata = new AtomicReference<>();

    StateServices(StateStore store, int maxTransactionSize) {
        this.store = store;
        this.maxTransactionSize = maxTransactionSize;
    }

    BindableService[] all() {
        return new BindableService[] {new Store(), new Transactions(), new MaxSize(), new Queries()};
    }

    /** What the component was initialised with; null if it was not. */
    @Nullable Map<String, String> metadata() {
        return metadata.get();
    }

    private static <A> void respond(Mono<A> response, StreamObserver<A> observer) {
        response.subscribe(observer::onNext, failure -> observer.onError(status(failure)), observer::onCompleted);
    }

    /** As Dapr's SDKs report a refused ETag. */
    private static Throwable status(Throwable failure) {
        if (failure instanceof EtagMismatchException) {
            BadRequest.Builder detail = BadRequest.newBuilder()
                    .addFieldViolations(FieldViolation.newBuilder()
                            .setField("etag")
                            .setDescription(String.valueOf(failure.getMessage())));
            return StatusProto.toStatusException(Status.newBuilder()
                    .setCode(Code.FAILED_PRECONDITION_VALUE)
                    .setMessage("etag mismatch")
                    .addDetails(Any.pack(detail.build()))
                    .build());
        }
        return io.grpc.Status.INTERNAL.withDescription(failure.getMessage()).asException();
    }

    private static StoreGet get(GetRequest request) {
        return new StoreGet(request.getKey(), Consistency.UNSPECIFIED, request.getMetadataMap());
    }

    private static StoreSet set(SetRequest request) {
        String ttl = request.getMetadataMap().get("ttlInSeconds");
        return new StoreSet(
                request.getKey(),
                new StateValue(
                        request.getValue().toByteArray(),
                        request.getContentType().equals("application/json")),
                request.hasEtag() ? request.getEtag().getValue() : null,
                concurrency(request.getOptions()),
                Consistency.UNSPECIFIED,
                ttl == null ? null : Duration.ofSeconds(Math.max(0, Long.parseLong(ttl))),
                request.getMetadataMap());
    }

    private static StoreDelete delete(DeleteRequest request) {
        return new StoreDelete(
                request.getKey(),
                request.hasEtag() ? request.getEtag().getValue() : null,
                concurrency(request.getOptions()),
                Consistency.UNSPECIFIED,
                request.getMetadataMap());
    }

    private static StoreOperation operation(TransactionalStateOperation operation) {
        return operation.hasSet() ? set(operation.getSet()) : delete(operation.getDelete());
    }

    private static Concurrency concurrency(StateOptions options) {
        return options.getConcurrency() == StateOptions.StateConcurrency.CONCURRENCY_FIRST_WRITE
                ? Concurrency.FIRST_WRITE
                : Concurrency.LAST_WRITE;
    }

    private static Etag etag(StoredValue value) {
        return Etag.newBuilder().setValue(String.valueOf(value.etag())).build();
    }

    private static String contentType(StoredValue value) {
        return value.value().json() ? "application/json" : "";
    }

    private static Map<String, String> metadata(StoredValue value) {
        return value.expiresAt() == null
                ? Map.of()
                : Map.of("ttlExpireTime", value.expiresAt().toString());
    }

    private final class Store extends StateStoreImplBase {

        @Override
        public void init(InitRequest request, StreamObserver<InitResponse> observer) {
            metadata.set(request.getMetadata().getPropertiesMap());
            respond(Mono.just(InitResponse.getDefaultInstance()), observer);
        }

        @Override
        public void features(FeaturesRequest request, StreamObserver<FeaturesResponse> observer) {
            FeaturesResponse.Builder response = FeaturesResponse.newBuilder();
            store.features().forEach(feature -> response.addFeatures(feature.name()));
            respond(Mono.just(response.build()), observer);
        }

        @Override
        public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
            respond(store.ping().thenReturn(PingResponse.getDefaultInstance()), observer);
        }

        @Override
        public void get(GetRequest request, StreamObserver<GetResponse> observer) {
            Mono<GetResponse> found = store.get(StateServices.get(request))
                    .map(value -> GetResponse.newBuilder()
                            .setData(ByteString.copyFrom(value.value().bytes()))
                            .setEtag(etag(value))
                            .setContentType(contentType(value))
                            .putAllMetadata(metadata(value))
                            .build());
            respond(found.defaultIfEmpty(GetResponse.getDefaultInstance()), observer);
        }

        @Override
        public void set(SetRequest request, StreamObserver<SetResponse> observer) {
            respond(store.set(StateServices.set(request)).thenReturn(SetResponse.getDefaultInstance()), observer);
        }

        @Override
        public void delete(DeleteRequest request, StreamObserver<DeleteResponse> observer) {
            respond(
                    store.delete(StateServices.delete(request)).thenReturn(DeleteResponse.getDefaultInstance()),
                    observer);
        }

        @Override
        public void bulkGet(BulkGetRequest request, StreamObserver<BulkGetResponse> observer) {
            List<StoreGet> keys =
                    request.getItemsList().stream().map(StateServices::get).toList();
            Mono<BulkGetResponse> found = store.bulkGet(keys, 10)
                    .map(Store::item)
                    .collectList()
                    .map(items ->
                            BulkGetResponse.newBuilder().addAllItems(items).build());
            respond(found, observer);
        }

        private static BulkStateItem item(StoreGetResult result) {
            StoredValue value = result.value();
            BulkStateItem.Builder item = BulkStateItem.newBuilder().setKey(result.key());
            return value == null
                    ? item.setError(String.valueOf(result.error())).build()
                    : item.setData(ByteString.copyFrom(value.value().bytes()))
                            .setEtag(etag(value))
                            .setContentType(contentType(value))
                            .putAllMetadata(metadata(value))
                            .build();
        }

        @Override
        public void bulkSet(BulkSetRequest request, StreamObserver<BulkSetResponse> observer) {
            List<StoreOperation> operations = new ArrayList<>();
            request.getItemsList().forEach(item -> operations.add(StateServices.set(item)));
            respond(store.bulk(operations).thenReturn(BulkSetResponse.getDefaultInstance()), observer);
        }

        @Override
        public void bulkDelete(BulkDeleteRequest request, StreamObserver<BulkDeleteResponse> observer) {
            List<StoreOperation> operations = new ArrayList<>();
            request.getItemsList().forEach(item -> operations.add(StateServices.delete(item)));
            respond(store.bulk(operations).thenReturn(BulkDeleteResponse.getDefaultInstance()), observer);
        }
    }

    private final class Transactions extends TransactionalStateStoreImplBase {

        @Override
        public void transact(TransactionalStateRequest request, StreamObserver<TransactionalStateResponse> observer) {
            List<StoreOperation> operations = request.getOperationsList().stream()
                    .map(StateServices::operation)
                    .toList();
            respond(store.transact(operations).thenReturn(TransactionalStateResponse.getDefaultInstance()), observer);
        }
    }

    private final class MaxSize extends TransactionalStoreMultiMaxSizeImplBase {

        @Override
        public void multiMaxSize(MultiMaxSizeRequest request, StreamObserver<MultiMaxSizeResponse> observer) {
            respond(
                    Mono.just(MultiMaxSizeResponse.newBuilder()
                            .setMaxSize(maxTransactionSize)
                            .build()),
                    observer);
        }
    }

    private final class Queries extends QueriableStateStoreImplBase {

        @Override
        public void query(QueryRequest request, StreamObserver<QueryResponse> observer) {
            Mono<QueryResponse> found = Mono.defer(() -> store.query(read(request)))
                    .map(result -> {
                        QueryResponse.Builder response = QueryResponse.newBuilder();
                        result.items().forEach(item -> response.addItems(item(item)));
                        return result.token() == null
                                ? response.build()
                                : response.setToken(result.token()).build();
                    });
            respond(found, observer);
        }

        private static QueryItem item(StoreGetResult result) {
            StoredValue value = Objects.requireNonNull(result.value());
            return QueryItem.newBuilder()
                    .setKey(result.key())
                    .setData(ByteString.copyFrom(value.value().bytes()))
                    .setEtag(etag(value))
                    .setContentType(contentType(value))
                    .build();
        }

        /** Puts the query together again as an application has sent it, for the reader of the API. */
        private static StateQuery read(QueryRequest request) {
            JsonCodec json = JsonCodec.standard();
            Query query = request.getQuery();
            Map<String, @Nullable Object> filter = new LinkedHashMap<>();
            query.getFilterMap()
                    .forEach((operator, operand) ->
                            filter.put(operator, json.decode(operand.getValue().toByteArray(), Object.class)));
            List<Map<String, String>> sort = query.getSortList().stream()
                    .map(by -> Map.of("key", by.getKey(), "order", by.getOrder().name()))
                    .toList();
            Map<String, Object> page = Map.of(
                    "limit",
                    query.getPagination().getLimit(),
                    "token",
                    query.getPagination().getToken());
            return new StateQueryParser(json)
                    .read(json.encode(Map.of("filter", filter, "sort", sort, "page", page)), request.getMetadataMap());
        }
    }
}
