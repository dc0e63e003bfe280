package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.codec.CodecException;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.json.JsonText;
import dev.inlay.protocol.internal.api.CommonProtos.Etag;
import dev.inlay.protocol.internal.api.CommonProtos.StateItem;
import dev.inlay.protocol.internal.api.CommonProtos.StateOptions;
import dev.inlay.protocol.internal.api.CommonProtos.StateOptions.StateConcurrency;
import dev.inlay.protocol.internal.api.CommonProtos.StateOptions.StateConsistency;
import dev.inlay.protocol.internal.api.DaprStateProtos.BulkStateItem;
import dev.inlay.protocol.internal.api.DaprStateProtos.DeleteStateRequest;
import dev.inlay.protocol.internal.api.DaprStateProtos.GetStateResponse;
import dev.inlay.protocol.internal.api.DaprStateProtos.QueryStateItem;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between the messages of the state API and the requests and results of stores. */
final class StateMessages {

    private static final String TTL_EXPIRE_TIME = "ttlExpireTime";
    private static final String CONTENT_TYPE = "contentType";
    private static final String JSON = "application/json";

    private StateMessages() {}

    static StoreSet set(StateItem item) {
        return new StoreSet(
                item.getKey(),
                value(item),
                item.hasEtag() ? etag(item.getEtag()) : null,
                concurrency(item.getOptions()),
                consistency(item.getOptions().getConsistency()),
                null,
                item.getMetadataMap());
    }

    static StoreDelete delete(StateItem item) {
        return new StoreDelete(
                item.getKey(),
                item.hasEtag() ? etag(item.getEtag()) : null,
                concurrency(item.getOptions()),
                consistency(item.getOptions().getConsistency()),
                item.getMetadataMap());
    }

    static StoreDelete delete(DeleteStateRequest request) {
        return new StoreDelete(
                request.getKey(),
                request.hasEtag() ? etag(request.getEtag()) : null,
                concurrency(request.getOptions()),
                consistency(request.getOptions().getConsistency()),
                request.getMetadataMap());
    }

    /** Values are bytes. If the metadata declares them as JSON, whitespace is removed, as in Dapr. */
    private static StateValue value(StateItem item) {
        byte[] bytes = item.getValue().toByteArray();
        if (!JSON.equals(item.getMetadataMap().get(CONTENT_TYPE))) {
            return StateValue.raw(bytes);
        }
        try {
            return StateValue.json(JsonText.compact(bytes));
        } catch (CodecException e) {
            throw new InlayException(
                    StateError.MALFORMED,
                    StateError.MALFORMED.text("the value of key " + item.getKey() + " is not JSON, though its"
                            + " metadata " + CONTENT_TYPE + " says so: " + e.getMessage()),
                    e);
        }
    }

    private static @Nullable String etag(Etag etag) {
        return etag.getValue().isEmpty() ? null : etag.getValue();
    }

    private static Concurrency concurrency(StateOptions options) {
        StateConcurrency concurrency = options.getConcurrency();
        if (concurrency == StateConcurrency.CONCURRENCY_FIRST_WRITE) {
            return Concurrency.FIRST_WRITE;
        }
        return concurrency == StateConcurrency.CONCURRENCY_LAST_WRITE
                ? Concurrency.LAST_WRITE
                : Concurrency.UNSPECIFIED;
    }

    static Consistency consistency(StateConsistency consistency) {
        if (consistency == StateConsistency.CONSISTENCY_STRONG) {
            return Consistency.STRONG;
        }
        return consistency == StateConsistency.CONSISTENCY_EVENTUAL ? Consistency.EVENTUAL : Consistency.UNSPECIFIED;
    }

    static GetStateResponse getResponse(StoredValue stored) {
        return GetStateResponse.newBuilder()
                .setData(data(stored))
                .setEtag(orEmpty(stored.etag()))
                .putAllMetadata(metadata(stored))
                .build();
    }

    /** The metadata of a value, with the time when it expires. */
    static Map<String, String> metadata(StoredValue stored) {
        Instant expiry = stored.expiresAt();
        if (expiry == null) {
            return stored.metadata();
        }
        Map<String, String> metadata = new HashMap<>(stored.metadata());
        metadata.put(TTL_EXPIRE_TIME, expiry.truncatedTo(ChronoUnit.SECONDS).toString());
        return metadata;
    }

    /**
     * A result of a bulk read.
     *
     * @param result null if the key does not exist
     */
    static BulkStateItem bulkItem(String key, @Nullable StoreGetResult result) {
        BulkStateItem.Builder item = BulkStateItem.newBuilder().setKey(key);
        if (result == null) {
            return item.build();
        }
        StoredValue stored = result.value();
        if (stored == null) {
            return item.setError(reason(result)).build();
        }
        return item.setData(data(stored))
                .setEtag(orEmpty(stored.etag()))
                .putAllMetadata(metadata(stored))
                .build();
    }

    static QueryStateItem queryItem(StoreGetResult result) {
        QueryStateItem.Builder item = QueryStateItem.newBuilder().setKey(result.key());
        StoredValue stored = result.value();
        return stored == null
                ? item.setError(reason(result)).build()
                : item.setData(data(stored)).setEtag(orEmpty(stored.etag())).build();
    }

    private static String reason(StoreGetResult failed) {
        return String.valueOf(failed.error() == null ? null : failed.error().getMessage());
    }

    /** Does not copy the bytes, since nobody changes them. */
    private static ByteString data(StoredValue stored) {
        return UnsafeByteOperations.unsafeWrap(stored.value().bytes());
    }

    private static String orEmpty(@Nullable String etag) {
        return etag == null ? "" : etag;
    }
}
