package dev.inlay.binding;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A reactive client that calls external systems through output bindings, for example to send a mail or to store a file.
 * The type of a binding defines its operations, their data and their metadata.
 *
 * <p>The starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 * To send events to your own applications, use {@link dev.inlay.pubsub.PublishClient} instead.
 *
 * <p>A call is made once, unless a resiliency policy retries it. A method sends its request when its result is
 * subscribed to, and signals the exceptions that it documents as the error of that result. The client is thread-safe.
 */
public interface BindingClient {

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
    default Mono<BindingResult> invoke(String binding, String operation, @Nullable Object data) {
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
    Mono<BindingResult> invoke(String binding, String operation, @Nullable Object data, Map<String, String> metadata);

    /** {@return a client whose methods block until they have their result} */
    default BlockingBindingClient blocking() {
        return new DefaultBlockingBindingClient(this);
    }
}
