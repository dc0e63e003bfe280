package dev.inlay.internal.workflow;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Names, encodes and decodes the single entries of a workflow in the state store. */
final class StateEntries {

    private StateEntries() {}

    static String key(String prefix, int index) {
        String digits = Integer.toString(index);
        return prefix + "0".repeat(Math.max(0, 6 - digits.length())) + digits;
    }

    static StateChange set(String key, Message value) {
        return new StateChange(key, StateValue.raw(value.toByteArray()), Map.of());
    }

    static byte[] required(String id, String key, Map<String, StoredValue> values) {
        StoredValue stored = values.get(key);
        if (stored == null) {
            throw damaged(id, key, "is missing", null);
        }
        return stored.value().bytes();
    }

    static <M> M parse(Parser<M> parser, String id, String key, byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw damaged(id, key, "cannot be read", e);
        }
    }

    static IllegalStateException damaged(String id, String key, String fault, @Nullable Throwable cause) {
        return new IllegalStateException(
                "the state of the workflow '" + id + "' is damaged: its key '" + key + "' " + fault, cause);
    }
}
