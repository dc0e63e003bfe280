package dev.inlay.component.dynamodb.internal;

import dev.inlay.aws.internal.AwsConnection;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsRequest;

/** The requests to one table. */
final class Table {

    private final String name;
    private final Items items;
    private final TimeSource time;
    private final AwsConnection connection;
    private final DynamoDbAsyncClient client;
    private final Limiter calls;

    /** Blocks. */
    Table(String name, Items items, TimeSource time, AwsConnection connection) {
        this.name = name;
        this.items = items;
        this.time = time;
        this.connection = connection;
        this.client = connection.client(DynamoDbAsyncClient.builder()
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry())));
        this.calls = connection.limiter("the calls of table " + name);
    }

    Mono<StoredValue> get(StoreGet get) {
        GetItemRequest request = GetItemRequest.builder()
                .tableName(name)
                .key(items.key(get.key()))
                .consistentRead(get.consistency() != Consistency.EVENTUAL)
                .build();
        return send(StateError.GET, get.key().length(), () -> client.getItem(request), error -> null)
                .mapNotNull(response -> items.read(response.item(), time.now()));
    }

    Mono<Void> set(StoreSet set) {
        Instant now = time.now();
        Map<String, AttributeValue> item = items.item(set, now);
        ItemCondition condition = new ItemCondition(items, now).require(set).orWritten(item);
        PutItemRequest request = PutItemRequest.builder()
                .tableName(name)
                .item(item)
                .conditionExpression(condition.expression())
                .expressionAttributeNames(condition.names())
                .expressionAttributeValues(condition.values())
                .build();
        return send(StateError.SAVE, sizeOf(set), () -> client.putItem(request), error -> mismatch(set, error))
                .then();
    }

    Mono<Void> delete(StoreDelete delete) {
        ItemCondition condition = new ItemCondition(items, time.now()).require(delete);
        DeleteItemRequest request = DeleteItemRequest.builder()
                .tableName(name)
                .key(items.key(delete.key()))
                .conditionExpression(condition.expression())
                .expressionAttributeNames(condition.names())
                .expressionAttributeValues(condition.values())
                .build();
        return send(
                        StateError.DELETE,
                        sizeOf(delete),
                        () -> client.deleteItem(request),
                        error -> mismatch(delete, error))
                .then();
    }

    Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        StoreOperation contradiction = Transaction.findContradiction(operations);
        if (contradiction != null) {
            // An unexpected value is reported first.
            return transact(List.of(), expected)
                    .then(Mono.error(new EtagMismatchException(contradiction.key(), contradiction.etag(), null)));
        } else if (operations.isEmpty() && expected.isEmpty()) {
            return Mono.empty();
        } else if (operations.size() == 1 && expected.isEmpty()) {
            // A transaction costs twice as much.
            return operations.get(0) instanceof StoreSet set ? set(set) : delete((StoreDelete) operations.get(0));
        }
        Transaction transaction = new Transaction(items, time.now(), operations, expected);
        TransactWriteItemsRequest request = transaction.request(name);
        long bytes = operations.stream().mapToLong(Table::sizeOf).sum();
        return send(StateError.TRANSACTION, bytes, () -> client.transactWriteItems(request), transaction::rejection)
                .then();
    }

    private static @Nullable StateStoreException mismatch(StoreOperation operation, Throwable error) {
        return error instanceof ConditionalCheckFailedException
                ? new EtagMismatchException(operation.key(), operation.etag(), null)
                : null;
    }

    /** The request holds a copy of the value. */
    private static long sizeOf(StoreOperation operation) {
        return operation.key().length()
                + (operation instanceof StoreSet set ? 2L * set.value().bytes().length : 0);
    }

    /** Keeps its permit between attempts, so that a throttled table gets fewer requests. */
    private <T> Mono<T> send(
            ErrorCode code,
            long bytes,
            Supplier<CompletableFuture<T>> call,
            Function<Throwable, @Nullable StateStoreException> rejection) {
        return calls.run(
                bytes, new Attempts("table " + name, code, time.uncontrolled()).run(connection.call(call), rejection));
    }
}
