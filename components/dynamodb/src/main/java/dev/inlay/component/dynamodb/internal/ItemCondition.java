package dev.inlay.component.dynamodb.internal;

import dev.inlay.state.Concurrency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** What must hold for one item. All names and values are placeholders, and DynamoDB refuses one that is not used. */
final class ItemCondition {

    private final Items items;
    private final Instant now;
    private final List<String> clauses = new ArrayList<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, AttributeValue> values = new HashMap<>();
    private String alternative = "";

    ItemCondition(Items items, Instant now) {
        this.items = items;
        this.now = now;
    }

    static boolean isConditional(StoreOperation operation) {
        return operation.etag() != null
                || (operation instanceof StoreSet && operation.concurrency() == Concurrency.FIRST_WRITE);
    }

    ItemCondition require(StoreOperation operation) {
        String etag = operation.etag();
        if (etag != null) {
            requireLive(name(Items.ETAG) + " = " + value(AttributeValue.fromS(etag)));
        } else if (isConditional(operation)) {
            requireAbsent(Items.ETAG);
        }
        return this;
    }

    void require(ExpectedValue expected) {
        StateValue value = expected.value();
        if (value == null) {
            requireAbsent(items.keyName());
            return;
        }
        String isBinary = name(Items.VALUE) + " = " + value(Items.binary(value));
        AttributeValue text = Items.text(value);
        requireLive(text == null ? isBinary : "(" + isBinary + " OR " + name(Items.VALUE) + " = " + value(text) + ")");
    }

    /** Lets a write pass that finds its own ETag, because the reply to an earlier attempt was lost. */
    ItemCondition orWritten(Map<String, AttributeValue> item) {
        if (!clauses.isEmpty()) {
            alternative = " OR " + name(Items.ETAG) + " = " + value(Objects.requireNonNull(item.get(Items.ETAG)));
        }
        return this;
    }

    private void requireLive(String clause) {
        clauses.add(clause);
        String expiry = items.expiryName();
        if (expiry != null) {
            clauses.add("(NOT " + isExpired(expiry) + ")");
        }
    }

    private void requireAbsent(String attribute) {
        String isMissing = "attribute_not_exists(" + name(attribute) + ")";
        String expiry = items.expiryName();
        clauses.add(expiry == null ? isMissing : "(" + isMissing + " OR " + isExpired(expiry) + ")");
    }

    /** False for an item without the attribute. */
    private String isExpired(String expiry) {
        return name(expiry) + " <= " + value(Items.seconds(now));
    }

    private String name(String attribute) {
        String placeholder = "#n" + names.size();
        names.put(placeholder, attribute);
        return placeholder;
    }

    private String value(AttributeValue value) {
        String placeholder = ":v" + values.size();
        values.put(placeholder, value);
        return placeholder;
    }

    @Nullable String expression() {
        return clauses.isEmpty() ? null : String.join(" AND ", clauses) + alternative;
    }

    @Nullable Map<String, String> names() {
        return names.isEmpty() ? null : names;
    }

    @Nullable Map<String, AttributeValue> values() {
        return values.isEmpty() ? null : values;
    }
}
