package dev.inlay.internal.binding;

import dev.inlay.binding.BindingCallException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import reactor.core.publisher.Mono;

/** Calls output bindings with bytes, for the HTTP and gRPC APIs. Thread-safe. */
public interface RawBindingClient {

    /**
     * Executes an operation. Adds the current trace context to metadata that have none.
     *
     * @return empty if the operation has no response. Fails with a {@link BindingCallException}
     */
    Mono<BindingResponse> invoke(String binding, BindingRequest request);
}
