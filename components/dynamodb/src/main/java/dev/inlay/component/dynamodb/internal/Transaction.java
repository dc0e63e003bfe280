package dev.inlay.component.dynamodb.internal;

import dev.inlay.internal.message.RandomIds;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.UnexpectedValueException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.CancellationReason;
import software.amazon.awssdk.services.dynamodb.model.ReturnValuesOnConditionCheckFailure;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsRequest;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;

/**
 * Turns operations into a request of DynamoDB, which allows one action for each item. The action of a key is its last operation,
 * under the condition of its first one and of its expected values.
 */
final class Transaction {

    static final int MAX_ITEMS = 100;

    private static final long MAX_BYTES = 4L << 20;

    private static final class Action {
        final ItemCondition condition;

        @Nullable StoreOperation first;

        @Nullable StoreOperation last;

        Action(ItemCondition condition) {
            this.condition = condition;
        }
    }

    private final Items items;
    private final Instant now;
    private final List<ExpectedValue> expected;
    private final Map<String, Action> actions = new LinkedHashMap<>();

    Transaction(Items items, Instant now, List<StoreOperation> operations, List<ExpectedValue> expected) {
        this.items = items;
        this.now = now;
        this.expected = expected;
        expected.forEach(value -> actionOf(value.key()).condition.require(value));
        for (StoreOperation operation : operations) {
            Action action = actionOf(operation.key());
            if (action.first == null) {
                action.first = operation;
                action.condition.require(operation);
            }
            action.last = operation;
        }
    }

    private Action actionOf(String key) {
        return actions.computeIfAbsent(key, any -> new Action(new ItemCondition(items, now)));
    }

    /** The first operation whose condition cannot hold after an earlier operation on its key. */
    static @Nullable StoreOperation findContradiction(List<StoreOperation> operations) {
        Map<String, StoreOperation> latest = new HashMap<>();
        for (StoreOperation operation : operations) {
            StoreOperation before = latest.put(operation.key(), operation);
            if (before != null
                    && ItemCondition.isConditional(operation)
                    && (operation.etag() != null || before instanceof StoreSet)) {
                return operation;
            }
        }
        return null;
    }

    /** With a token, by which DynamoDB executes it only once however often it is sent. */
    TransactWriteItemsRequest request(String table) {
        if (actions.size() > MAX_ITEMS) {
            throw StateStoreException.tooManyOperations(table, actions.size(), MAX_ITEMS);
        }
        List<TransactWriteItem> writes = new ArrayList<>();
        actions.forEach((key, action) -> writes.add(write(table, key, action)));
        long size = writes.stream()
                .filter(write -> write.put() != null)
                .mapToLong(write -> Items.sizeOf(write.put().item()))
                .sum();
        if (size > MAX_BYTES) {
            throw new IllegalArgumentException("the items of the transaction have " + size
                    + " bytes (expected: at most " + MAX_BYTES + " in DynamoDB; cure: split the transaction)");
        }
        return TransactWriteItemsRequest.builder()
                .transactItems(writes)
                .clientRequestToken(RandomIds.uuid())
                .build();
    }

    private TransactWriteItem write(String table, String key, Action action) {
        ItemCondition condition = action.condition;
        ReturnValuesOnConditionCheckFailure returned =
                hasOwnCondition(action) ? ReturnValuesOnConditionCheckFailure.ALL_OLD : null;
        TransactWriteItem.Builder write = TransactWriteItem.builder();
        if (action.last instanceof StoreSet set) {
            write.put(put -> put.tableName(table)
                    .item(items.item(set, now))
                    .conditionExpression(condition.expression())
                    .expressionAttributeNames(condition.names())
                    .expressionAttributeValues(condition.values())
                    .returnValuesOnConditionCheckFailure(returned));
        } else if (action.last != null) {
            write.delete(delete -> delete.tableName(table)
                    .key(items.key(key))
                    .conditionExpression(condition.expression())
                    .expressionAttributeNames(condition.names())
                    .expressionAttributeValues(condition.values())
                    .returnValuesOnConditionCheckFailure(returned));
        } else {
            write.conditionCheck(check -> check.tableName(table)
                    .key(items.key(key))
                    .conditionExpression(condition.expression())
                    .expressionAttributeNames(condition.names())
                    .expressionAttributeValues(condition.values()));
        }
        return write.build();
    }

    /** If so, only the item tells whether its ETag or its value was wrong. */
    private static boolean hasOwnCondition(Action action) {
        return action.first != null && ItemCondition.isConditional(action.first);
    }

    /** Why DynamoDB has cancelled the transaction; null if no condition has failed. */
    @Nullable StateStoreException rejection(Throwable error) {
        if (!(error instanceof TransactionCanceledException cancelled)) {
            return null;
        }
        List<String> keys = List.copyOf(actions.keySet());
        List<CancellationReason> reasons = cancelled.cancellationReasons();
        Map<String, CancellationReason> failed = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(keys.size(), reasons.size()); i++) {
            if ("ConditionalCheckFailed".equals(reasons.get(i).code())) {
                failed.put(keys.get(i), reasons.get(i));
            }
        }
        for (ExpectedValue value : expected) {
            CancellationReason reason = failed.get(value.key());
            if (reason != null
                    && !(hasOwnCondition(actionOf(value.key())) && value.matches(items.read(reason.item(), now)))) {
                return new UnexpectedValueException(value);
            }
        }
        for (String key : failed.keySet()) {
            StoreOperation first = actionOf(key).first;
            if (first != null) {
                return new EtagMismatchException(key, first.etag(), null);
            }
        }
        return null;
    }
}
