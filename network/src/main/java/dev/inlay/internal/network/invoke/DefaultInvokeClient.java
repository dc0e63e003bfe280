package dev.inlay.internal.network.invoke;

import dev.inlay.codec.TypeRef;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.invoke.BlockingInvokeClient;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Converts values to requests and responses to values. */
final class DefaultInvokeClient implements InvokeClient {

    private final Function<InvokeRequest, Mono<InvokeResponse>> dispatch;
    private final BodyConverter bodies;
    private final BlockingInvokeClient blocking = new Blocking();

    DefaultInvokeClient(Function<InvokeRequest, Mono<InvokeResponse>> dispatch, BodyConverter bodies) {
        this.dispatch = dispatch;
        this.bodies = bodies;
    }

    @Override
    public Mono<InvokeResponse> exchange(InvokeRequest request) {
        return ApplicationCode.deliver(send(request));
    }

    @Override
    public <T> Mono<T> invoke(String verb, String appId, String path, @Nullable Object body, TypeRef<T> type) {
        return Mono.defer(() -> {
            InvokeRequest request = bodies.write(request(verb, appId, path), body);
            return ApplicationCode.deliver(send(request).flatMap(response -> bodies.read(request, response, type)));
        });
    }

    /** The message names neither path nor query, which may hold personal data or tokens. */
    private Mono<InvokeResponse> send(InvokeRequest request) {
        String appId = request.appId();
        return dispatch.apply(request)
                .onErrorMap(error -> CallerErrors.explain(error, "call " + CallerErrors.callee(appId)));
    }

    private static InvokeRequest request(String verb, String appId, String path) {
        int mark = path.indexOf('?');
        String method = mark < 0 ? path : path.substring(0, mark);
        String query = mark < 0 ? "" : path.substring(mark + 1);
        return new InvokeRequest(appId, verb, method, query, MessageHeaders.empty(), MessageBody.empty());
    }

    @Override
    public BlockingInvokeClient blocking() {
        return blocking;
    }

    private final class Blocking implements BlockingInvokeClient {
        @Override
        public <T> @Nullable T invoke(String verb, String appId, String path, @Nullable Object body, TypeRef<T> type) {
            return BlockingCalls.await(
                    DefaultInvokeClient.this.invoke(verb, appId, path, body, type),
                    "a call of " + appId,
                    "InvokeClient");
        }
    }
}
