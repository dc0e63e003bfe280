package dev.inlay.binding;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A blocking client that calls external systems through output bindings, for Spring MVC and other code that may block.
 *
 * <p>Inject it, or call {@link BindingClient#blocking()}. In WebFlux code, use that client instead: this one throws an
 * {@link IllegalStateException} on an event loop thread. The client is thread-safe.
 */
public interface BlockingBindingClient {

    /**
     * Executes an operation of an output binding without metadata.
     *
     * @param binding the name of the binding's component
     * @param operation an operation that the type of the binding supports, such as {@code create}
     * @param data the payload: a {@code byte[]} is sent unchanged, a string as UTF-8, {@code null} as no data, and any
     *     other value as JSON
     * @return the response, whose data and metadata are empty if the operation returns none
     * @throws BindingCallException if the binding or the operation does not exist, or if the call fails
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to JSON
     */
    default BindingResult invoke(String binding, String operation, @Nullable Object data) {
        return invoke(binding, operation, data, Map.of());
    }

    /**
     * Executes an operation of an output binding.
     *
     * @param binding the name of the binding's component
     * @param operation an operation that the type of the binding supports, such as {@code create}
     * @param data the payload: a {@code byte[]} is sent unchanged, a string as UTF-8, {@code null} as no data, and any
     *     other value as JSON
     * @param metadata the arguments of the operation, such as {@code fileName}
     * @return the response, whose data and metadata are empty if the operation returns none
     * @throws BindingCallException if the binding or the operation does not exist, or if the call fails
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to JSON
     */
    BindingResult invoke(String binding, String operation, @Nullable Object data, Map<String, String> metadata);
}
