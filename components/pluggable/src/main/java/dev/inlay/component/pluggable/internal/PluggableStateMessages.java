package dev.inlay.component.pluggable.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.protocol.components.v1.BulkStateItem;
import dev.inlay.protocol.components.v1.DeleteRequest;
import dev.inlay.protocol.components.v1.Etag;
import dev.inlay.protocol.components.v1.GetRequest;
import dev.inlay.protocol.components.v1.GetResponse;
import dev.inlay.protocol.components.v1.SetRequest;
import dev.inlay.protocol.components.v1.StateOptions;
import dev.inlay.protocol.components.v1.StateOptions.StateConcurrency;
import dev.inlay.protocol.components.v1.StateOptions.StateConsistency;
import dev.inlay.protocol.components.v1.TransactionalStateOperation;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests of a state store as protobuf messages, and its responses back. */
final class PluggableStateMessages {

    private static final String JSON = "application/json";
    private static final String TTL = "ttlInSeconds";
    private static final String TTL_EXPIRE_TIME = "ttlExpireTime";
    private static final String WITHOUT_END = "-1";

    private PluggableStateMessages() {}

    static GetRequest get(StoreGet request) {
        return GetRequest.newBuilder()
                .setKey(request.key())
                .putAllMetadata(request.metadata())
                .setConsistency(consistency(request.consistency()))
                .build();
    }

    static SetRequest set(StoreSet request) {
        SetRequest.Builder message = SetRequest.newBuilder()
                .setKey(request.key())
                .setValue(UnsafeByteOperations.unsafeWrap(request.value().bytes()))
                .putAllMetadata(request.metadata())
                .setOptions(options(request.concurrency(), request.consistency()));
        if (request.value().json()) {
            message.setContentType(JSON);
        }
        Duration ttl = request.ttl();
        if (ttl != null) {
            message.putMetadata(TTL, ttl.isZero() ? WITHOUT_END : String.valueOf(ttl.toSeconds()));
        }
        return request.etag() == null
                ? message.build()
                : message.setEtag(etag(request.etag())).build();
    }

    static DeleteRequest delete(StoreDelete request) {
        DeleteRequest.Builder message = DeleteRequest.newBuilder()
                .setKey(request.key())
                .putAllMetadata(request.metadata())
                .setOptions(options(request.concurrency(), request.consistency()));
        return request.etag() == null
                ? message.build()
                : message.setEtag(etag(request.etag())).build();
    }

    static TransactionalStateOperation operation(StoreOperation operation) {
        TransactionalStateOperation.Builder message = TransactionalStateOperation.newBuilder();
        return operation instanceof StoreSet set
                ? message.setSet(set(set)).build()
                : message.setDelete(delete((StoreDelete) operation)).build();
    }

    private static Etag etag(String etag) {
        return Etag.newBuilder().setValue(etag).build();
    }

    private static StateOptions options(Concurrency concurrency, Consistency consistency) {
        return StateOptions.newBuilder()
                .setConcurrency(
                        switch (concurrency) {
                            case UNSPECIFIED -> StateConcurrency.CONCURRENCY_UNSPECIFIED;
                            case FIRST_WRITE -> StateConcurrency.CONCURRENCY_FIRST_WRITE;
                            case LAST_WRITE -> StateConcurrency.CONCURRENCY_LAST_WRITE;
                        })
                .setConsistency(consistency(consistency))
                .build();
    }

    private static StateConsistency consistency(Consistency consistency) {
        return switch (consistency) {
            case UNSPECIFIED -> StateConsistency.CONSISTENCY_UNSPECIFIED;
            case EVENTUAL -> StateConsistency.CONSISTENCY_EVENTUAL;
            case STRONG -> StateConsistency.CONSISTENCY_STRONG;
        };
    }

    /** Null if there is no value. */
    static @Nullable StoredValue value(GetResponse response) {
        return value(response.getData(), response.getEtag(), response.getContentType(), response.getMetadataMap());
    }

    /** One key of a bulk read; null if it has no value. */
    static @Nullable StoreGetResult result(BulkStateItem item) {
        if (!item.getError().isEmpty()) {
            return StoreGetResult.failed(item.getKey(), new IllegalStateException(item.getError()));
        }
        StoredValue value = value(item.getData(), item.getEtag(), item.getContentType(), item.getMetadataMap());
        return value == null ? null : StoreGetResult.found(item.getKey(), value);
    }

    /** The protocol has no other sign for an absent value than that there is neither data nor an ETag. */
    static @Nullable StoredValue value(ByteString data, Etag etag, String contentType, Map<String, String> metadata) {
        String version = etag.getValue().isEmpty() ? null : etag.getValue();
        if (data.isEmpty() && version == null) {
            return null;
        }
        Instant expiresAt = expiry(metadata.get(TTL_EXPIRE_TIME));
        Map<String, String> others = new HashMap<>(metadata);
        if (expiresAt != null) {
            others.remove(TTL_EXPIRE_TIME);
        }
        return new StoredValue(
                new StateValue(data.toByteArray(), contentType.startsWith(JSON)),
                version,
                expiresAt,
                Map.copyOf(others));
    }

    /** Null if the text is none or no time. */
    private static @Nullable Instant expiry(@Nullable String text) {
        try {
            return text == null ? null : OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            return null;
        }
    }
}
