package dev.inlay.component.dynamodb.internal;

import dev.inlay.aws.internal.AwsService;
import dev.inlay.aws.internal.AwsSettings;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.PermanentFailure;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.state.TtlRefusal;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.Consistency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Mono;

/** State in a table of DynamoDB, which must exist. Thread-safe. */
final class DynamoDbStateStore implements StateStore {

    /** Reading an item needs no further permission, and shows whether the table has the right key. */
    private static final StoreGet PROBE = new StoreGet("inlay-ping", Consistency.EVENTUAL, Map.of());

    private final String address;
    private final boolean hasTtl;
    private final AwsService<Table> table;
    private final TtlRefusal ttlRefusal;

    private DynamoDbStateStore(ComponentContext context) {
        AwsSettings settings = new AwsSettings(context);
        String name = settings.text("table");
        Items items = Items.of(context.metadata());
        ttlRefusal = new TtlRefusal(context.displayName(), "set ttlAttributeName");
        address = settings.address() + "/" + name;
        hasTtl = items.expiryName() != null;
        table = new AwsService<>(
                "the state store", settings, connection -> new Table(name, items, context.time(), connection));
    }

    static Component of(ComponentContext context) {
        return new DynamoDbStateStore(context);
    }

    @Override
    public Mono<Void> init() {
        return ping().onErrorMap(
                        error -> error instanceof InlayException known
                                && !known.isRetryable()
                                && !(error instanceof PermanentFailure),
                        error -> new InlayException(
                                CommonError.INTERNAL,
                                ErrorMessages.of(error) + " (expected: a table in " + address
                                        + " whose only key is the string"
                                        + " attribute that partitionKey names, and the permission dynamodb:GetItem)"));
    }

    @Override
    public Mono<Void> ping() {
        return get(PROBE).then();
    }

    @Override
    public Set<StateFeature> features() {
        return hasTtl
                ? Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.TTL)
                : Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL);
    }

    @Override
    public int maxTransactionSize() {
        return Transaction.MAX_ITEMS;
    }

    @Override
    public boolean checksValues() {
        return true;
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return table.open().flatMap(open -> open.get(request));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return transact(List.of(request));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return transact(List.of(request));
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return transact(operations, List.of());
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return table.open().flatMap(open -> {
            if (!hasTtl) {
                operations.forEach(ttlRefusal::check);
            }
            return open.transact(operations, expected);
        });
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public Mono<Void> close() {
        return table.close();
    }
}
