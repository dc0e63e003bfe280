package dev.inlay.binding;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Calls external systems through output bindings. The operations of a binding, and their data and metadata, depend on its type.
 * Thread-safe.
 */
public interface BindingClient {

    /** Executes an operation without metadata; see {@link #invoke(String, String, Object, Map)}. */
    default Mono<BindingResult> invoke(String binding, String operation, @Nullable Object data) {
        return invoke(binding, operation, data, Map.of());
    }

    /**
     * Executes an operation.
     *
     * @param binding the name of the component
     * @param operation as {@code create}
     * @param data {@code byte[]} is sent as it is, text as UTF-8, null as no data, and any other value as JSON
     * @param metadata the arguments of the operation
     * @return never empty. Fails with a {@link BindingCallException}
     */
    Mono<BindingResult> invoke(String binding, String operation, @Nullable Object data, Map<String, String> metadata);

    /** The same calls for threads that may block. */
    default BlockingBindingClient blocking() {
        return new DefaultBlockingBindingClient(this);
    }
}
