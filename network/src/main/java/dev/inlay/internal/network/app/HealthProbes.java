package dev.inlay.internal.network.app;

import com.google.protobuf.Empty;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppRoute;
import dev.inlay.message.InvokeRequest;
import dev.inlay.protocol.internal.api.AppCallbackHealthCheckGrpc;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.HealthCheckResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** The health checks for HTTP and gRPC applications. Both fail, with a reason, if the application is unhealthy. */
final class HealthProbes {

    private HealthProbes() {}

    /** Requests a path by {@code GET}. Any 2xx status means healthy. */
    static Mono<Void> http(AppChannel application, String path) {
        InvokeRequest request = AppRoute.request("", "GET", path);
        return application
                .invoke(request)
                .onErrorMap(error -> new ProbeFailedException("Network error: " + error.getMessage()))
                .flatMap(response -> response.body().stream()
                        .then(
                                response.isSuccess()
                                        ? Mono.empty()
                                        : Mono.error(new ProbeFailedException(
                                                "Health check failed with status code: " + response.status()))));
    }

    /**
     * Calls {@code HealthCheck} of Dapr's {@code AppCallbackHealthCheck} service. Any response without an error means
     * healthy.
     */
    static Mono<Void> grpc(Channel application) {
        return Mono.create(sink -> {
            ClientCall<Empty, HealthCheckResponse> call =
                    application.newCall(AppCallbackHealthCheckGrpc.getHealthCheckMethod(), CallOptions.DEFAULT);
            sink.onCancel(() -> call.cancel("the health check timed out", null));
            call.start(new ResponseListener(sink), new Metadata());
            call.request(2);
            call.sendMessage(Empty.getDefaultInstance());
            call.halfClose();
        });
    }

    private static final class ResponseListener extends ClientCall.Listener<HealthCheckResponse> {
        private final MonoSink<Void> sink;

        ResponseListener(MonoSink<Void> sink) {
            this.sink = sink;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.isOk()) {
                sink.success();
            } else {
                sink.error(new ProbeFailedException(
                        "Health check failed with " + status.getCode() + ": " + status.getDescription()));
            }
        }
    }

    private static final class ProbeFailedException extends RuntimeException {
        ProbeFailedException(String reason) {
            super(reason, null, false, false);
        }
    }
}
