package dev.inlay.internal.app;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Sends requests to the application that this runtime serves. Implementations differ in whether the application runs in
 * the same process or behind a socket.
 *
 * <p>Thread-safe.
 */
@FunctionalInterface
public interface AppChannel {

    /**
     * Sends a request to the application. A response with an error status is a normal result; the publisher fails only
     * if there is no response.
     */
    Mono<InvokeResponse> invoke(InvokeRequest request);

    /** Null if the application does not speak gRPC. */
    default @Nullable GrpcCallbacks grpc() {
        return null;
    }

    /**
     * Whether the application reports that one of its routes has handled a request, if the runtime asks for that. Otherwise status 404
     * may come from a route, or mean that there is none.
     */
    default boolean reportsRoutes() {
        return false;
    }

    /**
     * Sends a request that the runtime itself makes to a route that the application may lack. Empty if the application is known to have no
     * such route; its error handling then does not get the request.
     */
    default Mono<InvokeResponse> invokeRoute(InvokeRequest request) {
        return invoke(request);
    }

    /** Converts headers whose values are text, unlike those that are passed on from another request, for {@link #invoke}. */
    default MessageHeaders encode(MessageHeaders text) {
        return text;
    }
}
