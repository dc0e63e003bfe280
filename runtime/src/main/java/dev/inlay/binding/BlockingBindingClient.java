package dev.inlay.binding;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A blocking {@link BindingClient} for servlet applications and virtual threads. Throws {@link IllegalStateException} when called on
 * an event loop.
 */
public interface BlockingBindingClient {

    /** Executes an operation without metadata. */
    default BindingResult invoke(String binding, String operation, @Nullable Object data) {
        return invoke(binding, operation, data, Map.of());
    }

    /** Executes an operation; see {@link BindingClient#invoke(String, String, Object, Map)}. */
    BindingResult invoke(String binding, String operation, @Nullable Object data, Map<String, String> metadata);
}
