package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.error.ActorError;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses the bodies of state requests. */
final class StateRequests {

    /** A bulk read. */
    record BulkGet(List<String> keys, int parallelism, Map<String, String> metadata) {}

    /** An operation of a transaction before its validation. */
    private record Step(String operation, @Nullable StateItem item) {}

    /** The maximum length of an int. Parsing longer numbers takes long. */
    private static final int MAX_INT_LENGTH = 11;

    private StateRequests() {}

    /** Parses the items to save. */
    static List<StoreSet> saves(byte[] body, String store, Map<String, String> metadata) {
        List<StateItem> items = RequestBodies.parse(body, StateError.MALFORMED, json -> {
            List<StateItem> read = new ArrayList<>();
            if (RequestBodies.enter(json, "the body", JsonToken.START_ARRAY)) {
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    BulkLimits.checkItems(read.size() + 1, metadata);
                    read.add(StateItem.read(body, json));
                }
            }
            return read;
        });
        List<StoreSet> saves = new ArrayList<>(items.size());
        for (StateItem item : items) {
            requireKey(item);
            saves.add(item.asSet(metadata, reason -> StateError.SAVE.text(store, reason), StateError.SAVE));
        }
        return saves;
    }

    private static void requireKey(StateItem item) {
        if (item.key().isEmpty()) {
            throw InlayException.of(StateError.MALFORMED, "\"key\" is a required field");
        }
    }

    /** Parses the keys to read: <code>{keys, parallelism, metadata}</code>. */
    static BulkGet bulkGet(byte[] body) {
        return RequestBodies.parse(body, CommonError.MALFORMED_REQUEST, json -> {
            List<String> keys = new ArrayList<>();
            int parallelism = 0;
            Map<String, String> metadata = new HashMap<>();
            if (RequestBodies.enter(json, "the body", JsonToken.START_OBJECT)) {
                while (json.nextToken() != JsonToken.END_OBJECT) {
                    String field = json.currentName().toLowerCase(Locale.ROOT);
                    json.nextToken();
                    switch (field) {
                        case "keys" -> readKeys(json, keys);
                        case "parallelism" -> parallelism = wholeNumber(json);
                        case "metadata" -> metadata.putAll(RequestBodies.strings(json, "metadata"));
                        default -> json.skipChildren();
                    }
                }
            }
            return new BulkGet(keys, parallelism, metadata);
        });
    }

    private static void readKeys(JsonParser json, List<String> keys) throws IOException {
        if (RequestBodies.enter(json, "keys", JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                BulkLimits.checkItems(keys.size() + 1, Map.of());
                String key = RequestBodies.string(json, "a key");
                keys.add(key == null ? "" : key);
            }
        }
    }

    private static int wholeNumber(JsonParser json) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return 0;
        }
        if (json.currentToken() != JsonToken.VALUE_NUMBER_INT || json.getTextLength() > MAX_INT_LENGTH) {
            throw RequestBodies.unexpected(json, "parallelism", "a whole number");
        }
        return json.getIntValue();
    }

    /** Parses the operations of a transaction: <code>{operations: [{operation, request}]}</code>. */
    static List<StoreOperation> transaction(byte[] body, Map<String, String> metadata) {
        List<Step> steps = RequestBodies.parse(body, CommonError.MALFORMED_REQUEST, json -> {
            List<Step> read = new ArrayList<>();
            if (RequestBodies.enter(json, "the body", JsonToken.START_OBJECT)) {
                while (json.nextToken() != JsonToken.END_OBJECT) {
                    boolean operations = json.currentName().equalsIgnoreCase("operations");
                    json.nextToken();
                    if (operations) {
                        readSteps(body, json, "operations", read);
                    } else {
                        json.skipChildren();
                    }
                }
            }
            return read;
        });
        BulkLimits.checkItems(steps.size(), metadata);
        return steps.stream().map(step -> operation(step, metadata)).toList();
    }

    /** Parses the operations of a transaction of an actor: <code>[{operation, request}]</code>. */
    static List<StoreOperation> actorTransaction(byte[] body) {
        List<Step> steps = RequestBodies.parse(body, CommonError.MALFORMED_REQUEST, json -> {
            List<Step> read = new ArrayList<>();
            readSteps(body, json, "the body", read);
            return read;
        });
        try {
            return steps.stream().map(step -> operation(step, Map.of())).toList();
        } catch (InlayException invalid) {
            throw new InlayException(
                    ActorError.STATE_SAVE, ActorError.STATE_SAVE.text(ErrorMessages.of(invalid)), invalid);
        }
    }

    private static void readSteps(byte[] body, JsonParser json, String field, List<Step> steps) throws IOException {
        if (RequestBodies.enter(json, field, JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                BulkLimits.checkItems(steps.size() + 1, Map.of());
                steps.add(step(body, json));
            }
        }
    }

    private static Step step(byte[] body, JsonParser json) throws IOException {
        String operation = null;
        StateItem item = null;
        if (RequestBodies.enter(json, "an operation", JsonToken.START_OBJECT)) {
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String field = json.currentName().toLowerCase(Locale.ROOT);
                json.nextToken();
                switch (field) {
                    case "operation" -> operation = RequestBodies.string(json, "operation");
                    case "request" -> item = StateItem.read(body, json);
                    default -> json.skipChildren();
                }
            }
        }
        return new Step(operation == null ? "" : operation, item);
    }

    private static StoreOperation operation(Step step, Map<String, String> metadata) {
        boolean upsert = step.operation().equals("upsert");
        if (!upsert && !step.operation().equals("delete")) {
            throw InlayException.of(StateError.UNKNOWN_OPERATION, step.operation());
        }
        StateItem item = step.item();
        if (item == null || item.key().isEmpty()) {
            throw InlayException.of(StateError.MALFORMED, "\"key\" is a required field");
        }
        return upsert
                ? item.asSet(metadata, StateError.TRANSACTION::text, StateError.TRANSACTION)
                : item.asDelete(metadata, StateError.TRANSACTION::text, StateError.TRANSACTION);
    }
}
