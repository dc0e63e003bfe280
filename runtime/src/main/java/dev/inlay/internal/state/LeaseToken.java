package dev.inlay.internal.state;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored value of a {@link StoreLease}.
 *
 * @param text the id of its writer and the number of the write; no characters if there is no value
 */
record LeaseToken(String text, State state, @Nullable String etag) {

    static final LeaseToken NONE = new LeaseToken("", State.ABSENT, null);

    enum State {
        ABSENT,
        /** Without a stored state: the token of a move that looks for running instances, or of an instance that takes no lease. */
        PROBE,
        /** Has replaced a probe, and is replaced in turn if another instance uses the store. */
        ASKED,
        HELD,
        RELEASED
    }

    static String key(AppIdentity app) {
        return app.appId() + "||dapr.internal.instances||probe";
    }

    static LeaseToken of(StoredValue stored) {
        Map<?, ?> fields = JsonCodec.standard().decode(stored.value().bytes(), Object.class) instanceof Map<?, ?> object
                ? object
                : Map.of();
        State state = switch (String.valueOf(fields.get("state"))) {
            case "ASKED" -> State.ASKED;
            case "HELD" -> State.HELD;
            case "RELEASED" -> State.RELEASED;
            default -> State.PROBE;
        };
        return new LeaseToken(String.valueOf(fields.get("token")), state, stored.etag());
    }

    static StateValue encode(String text, State state) {
        return StateValue.json(JsonCodec.standard().encode(Map.of("token", text, "state", state.name())));
    }

    boolean isFrom(String writer) {
        return text.startsWith(writer + "/");
    }
}
