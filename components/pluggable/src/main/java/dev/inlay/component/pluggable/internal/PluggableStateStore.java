package dev.inlay.component.pluggable.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.protocol.components.v1.BulkDeleteRequest;
import dev.inlay.protocol.components.v1.BulkGetRequest;
import dev.inlay.protocol.components.v1.BulkGetRequestOptions;
import dev.inlay.protocol.components.v1.BulkGetResponse;
import dev.inlay.protocol.components.v1.BulkSetRequest;
import dev.inlay.protocol.components.v1.FeaturesRequest;
import dev.inlay.protocol.components.v1.InitRequest;
import dev.inlay.protocol.components.v1.MultiMaxSizeRequest;
import dev.inlay.protocol.components.v1.QueriableStateStoreGrpc;
import dev.inlay.protocol.components.v1.StateStoreGrpc;
import dev.inlay.protocol.components.v1.TransactionalStateRequest;
import dev.inlay.protocol.components.v1.TransactionalStateStoreGrpc;
import dev.inlay.protocol.components.v1.TransactionalStoreMultiMaxSizeGrpc;
import dev.inlay.state.Concurrency;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A state store in a process of its own. */
final class PluggableStateStore extends PluggableComponent implements StateStore {

    private static final String ACTOR = "ACTOR";

    /** What the component says that it can do, in its own words. */
    private volatile List<String> declared = List.of();

    /** How many operations one transaction may have; 0 until the first transaction. */
    private volatile int maxTransactionSize;

    PluggableStateStore(ComponentContext context, ComponentSocket socket) {
        super(context, socket, StateStoreGrpc.getPingMethod());
    }

    @Override
    Mono<Void> initialise(Channel channel) {
        InitRequest request = InitRequest.newBuilder().setMetadata(metadata()).build();
        return ReactiveCalls.unary(channel, StateStoreGrpc.getInitMethod(), request)
                .then(ReactiveCalls.unary(
                        channel, StateStoreGrpc.getFeaturesMethod(), FeaturesRequest.getDefaultInstance()))
                .doOnNext(response -> {
                    declared = List.copyOf(response.getFeaturesList());
                    maxTransactionSize = 0;
                })
                .then();
    }

    /** With queries in any case: Dapr sends them to components that do not declare them, too. */
    @Override
    public Set<StateFeature> features() {
        Set<StateFeature> features = EnumSet.of(StateFeature.QUERY_API);
        for (StateFeature feature : List.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.TTL)) {
            if (declared.contains(feature.name())) {
                features.add(feature);
            }
        }
        return features;
    }

    @Override
    public List<String> capabilities() {
        List<String> capabilities = new ArrayList<>(declared);
        if (features().containsAll(Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL))
                && !capabilities.contains(ACTOR)) {
            capabilities.add(ACTOR);
        }
        return capabilities;
    }

    private <Q, A> Mono<A> call(MethodDescriptor<Q, A> method, Q request) {
        return process.call(method, request).onErrorMap(StateFailures::of);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return call(StateStoreGrpc.getGetMethod(), PluggableStateMessages.get(request))
                .flatMap(response -> Mono.justOrEmpty(PluggableStateMessages.value(response)));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return call(StateStoreGrpc.getSetMethod(), PluggableStateMessages.set(request))
                .onErrorMap(failure -> StateFailures.of(failure, List.of(request)))
                .then();
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return call(StateStoreGrpc.getDeleteMethod(), PluggableStateMessages.delete(request))
                .onErrorMap(failure -> StateFailures.of(failure, List.of(request)))
                .then();
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        if (requests.isEmpty()) {
            return Flux.empty();
        }
        BulkGetRequest.Builder request = BulkGetRequest.newBuilder()
                .setOptions(BulkGetRequestOptions.newBuilder().setParallelism(parallelism));
        requests.forEach(each -> request.addItems(PluggableStateMessages.get(each)));
        return call(StateStoreGrpc.getBulkGetMethod(), request.build())
                .flatMapIterable(BulkGetResponse::getItemsList)
                .mapNotNull(PluggableStateMessages::result);
    }

    /**
     * A bulk request fails as a whole, without saying which key was refused. So it is used only where no key can be refused
     * by a condition.
     */
    @Override
    public Mono<Void> bulk(List<StoreOperation> operations) {
        if (operations.isEmpty()
                || operations.stream().anyMatch(PluggableStateStore::hasCondition)
                || repeatsKey(operations)) {
            return StateStore.super.bulk(operations);
        } else if (operations.size() == 1) {
            return apply(operations.get(0));
        } else if (operations.stream().allMatch(StoreSet.class::isInstance)) {
            BulkSetRequest.Builder request = BulkSetRequest.newBuilder();
            operations.forEach(operation -> request.addItems(PluggableStateMessages.set((StoreSet) operation)));
            return call(StateStoreGrpc.getBulkSetMethod(), request.build()).then();
        } else if (operations.stream().allMatch(StoreDelete.class::isInstance)) {
            BulkDeleteRequest.Builder request = BulkDeleteRequest.newBuilder();
            operations.forEach(operation -> request.addItems(PluggableStateMessages.delete((StoreDelete) operation)));
            return call(StateStoreGrpc.getBulkDeleteMethod(), request.build())
                    .then()
                    .onErrorResume(StateFailures::isOfAbsentKeys, failure -> Mono.empty());
        }
        return StateStore.super.bulk(operations);
    }

    /** A component may execute the items of a bulk request in any order. */
    private static boolean repeatsKey(List<StoreOperation> operations) {
        return operations.stream().map(StoreOperation::key).distinct().count() < operations.size();
    }

    private static boolean hasCondition(StoreOperation operation) {
        return operation.etag() != null || operation.concurrency() == Concurrency.FIRST_WRITE;
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        TransactionalStateRequest.Builder request = TransactionalStateRequest.newBuilder();
        operations.forEach(operation -> request.addOperations(PluggableStateMessages.operation(operation)));
        return limit().flatMap(limit -> operations.size() > limit
                        ? Mono.error(StateStoreException.tooManyOperations(context.name(), operations.size(), limit))
                        : call(TransactionalStateStoreGrpc.getTransactMethod(), request.build()))
                .onErrorMap(failure -> StateFailures.of(failure, operations))
                .then();
    }

    /** Dapr calls this method for transactions only, and there are components that do not survive it before. */
    private Mono<Integer> limit() {
        if (maxTransactionSize > 0) {
            return Mono.just(maxTransactionSize);
        }
        return call(
                        TransactionalStoreMultiMaxSizeGrpc.getMultiMaxSizeMethod(),
                        MultiMaxSizeRequest.getDefaultInstance())
                .map(response -> response.getMaxSize() > 0
                        ? Math.min(response.getMaxSize(), Integer.MAX_VALUE)
                        : Integer.MAX_VALUE)
                .map(Number::intValue)
                // Most stores have no limit and do not implement the method.
                .onErrorResume(failure -> !(failure instanceof IOException), failure -> Mono.just(Integer.MAX_VALUE))
                .doOnNext(limit -> maxTransactionSize = limit);
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        return call(QueriableStateStoreGrpc.getQueryMethod(), QueryMessages.query(query, context.json()))
                .map(QueryMessages::result);
    }
}
