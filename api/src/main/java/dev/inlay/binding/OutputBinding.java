package dev.inlay.binding;

import java.util.List;
import reactor.core.publisher.Mono;

/** A binding through which the application calls an external system. */
public interface OutputBinding extends BindingComponent {

    /** The operations that it supports, as {@code create}. The runtime refuses all others. Constant after {@link #init()}. */
    List<String> operations();

    /**
     * Executes an operation.
     *
     * @return empty if the operation has no response. Fails with a {@link BindingException} where the request is invalid, or
     *     where the failure has metadata
     */
    Mono<BindingResponse> invoke(BindingRequest request);
}
