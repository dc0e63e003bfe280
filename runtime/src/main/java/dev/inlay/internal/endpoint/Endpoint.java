package dev.inlay.internal.endpoint;

import dev.inlay.message.InvokeResponse;
import reactor.core.publisher.Mono;

/**
 * Handles the calls of one route. Fails with an {@link dev.inlay.error.InlayException}, which becomes the error
 * response.
 */
@FunctionalInterface
public interface Endpoint {

    Mono<InvokeResponse> answer(ApiCall call);
}
