package dev.inlay.internal.app;

import dev.inlay.message.MessageHeaders;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The calls of input bindings to an application that speaks gRPC. They fail with an {@link AppStatusException}. Thread-safe. */
public interface BindingCallbacks {

    /**
     * The response to an event.
     *
     * @param to the output bindings that are to get the data
     */
    record Reply(byte[] data, List<String> to, boolean isParallel) {}

    /** The calls to this application; null if it speaks HTTP. */
    static @Nullable BindingCallbacks of(AppChannel application) {
        GrpcCallbacks services = application.grpc();
        return services == null ? null : services.bindings();
    }

    /** Whether the application lists a binding. One that does not implement the method lists none. */
    Mono<Boolean> lists(String binding);

    /**
     * Delivers an event.
     *
     * @param metadata is part of the message
     * @param headers of these, the call gets the trace context
     */
    Mono<Reply> deliver(String binding, byte[] data, Map<String, String> metadata, MessageHeaders headers);
}
