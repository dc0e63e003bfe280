package dev.inlay.internal.network.app;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.app.GrpcCallbacks;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageFilter;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/**
 * Creates connections to applications that run in their own process. A call passes, in this order: the filters of
 * {@code appHttpPipeline} (HTTP applications only), the health check, the concurrency limit, the network.
 */
public final class AppChannels {

    private static final String TOKEN_FIELD = "dapr-api-token";

    private AppChannels() {}

    /**
     * Creates the connection. It opens no socket before the first call.
     *
     * @param options the address and settings of the application; its port must be set
     * @param pipeline filters calls to an application that speaks HTTP
     * @param maxBodySize the largest body of an application that speaks gRPC, in bytes
     */
    public static AppConnection connect(
            AppOptions options, MessageFilter pipeline, int maxBodySize, JsonCodec json, TimeSource time) {
        return connect(options, pipeline, maxBodySize, json, GrpcCallListener.NONE, time);
    }

    /** @param calls is notified of every call to an application that speaks gRPC */
    public static AppConnection connect(
            AppOptions options,
            MessageFilter pipeline,
            int maxBodySize,
            JsonCodec json,
            GrpcCallListener calls,
            TimeSource time) {
        return connect(options, pipeline, maxBodySize, json, calls, null, time);
    }

    /** @param loops the event loops for HTTP/1.1, which the caller closes; null for those that Reactor Netty's clients share */
    public static AppConnection connect(
            AppOptions options,
            MessageFilter pipeline,
            int maxBodySize,
            JsonCodec json,
            GrpcCallListener calls,
            @Nullable LoopResources loops,
            TimeSource time) {
        if (options.port() <= 0) {
            throw new IllegalArgumentException(
                    "the port of the application is " + options.port() + " (expected: 1 to 65535)");
        }
        AppPort port = new AppPort(options, time);
        return options.protocol().isGrpc()
                ? grpc(options, maxBodySize, json, port, calls, time)
                : http(options, pipeline, port, loops, time);
    }

    private static AppConnection http(
            AppOptions options, MessageFilter pipeline, AppPort port, @Nullable LoopResources loops, TimeSource time) {
        URI address = address(options);
        HttpAppChannel client =
                new HttpAppChannel(() -> address, options.protocol() == AppOptions.Protocol.H2C, loops, time);
        AppOptions.HealthCheck check = options.health();
        AppHealth health = check == null
                ? AppHealth.alwaysHealthy()
                : new ProbedHealth(check, HealthProbes.http(client, check.path()), time);
        Function<InvokeRequest, Mono<InvokeResponse>> filtered =
                MessageFilter.chain(List.of(pipeline), guarded(options, client, health)::invoke);
        return new AppConnection(
                options,
                new HttpApplication(filtered::apply),
                health,
                port,
                client.close().onErrorComplete());
    }

    private static AppConnection grpc(
            AppOptions options,
            int maxBodySize,
            JsonCodec json,
            AppPort port,
            GrpcCallListener calls,
            TimeSource time) {
        GrpcConnectionPool connection = new GrpcConnectionPool(options, maxBodySize, calls, time);
        AppOptions.HealthCheck check = options.health();
        AppHealth health = check == null
                ? AppHealth.alwaysHealthy()
                : new ProbedHealth(check, HealthProbes.grpc(connection), time);
        AppChannel client = new GrpcAppChannel(connection, maxBodySize, json);
        Channel services = ClientInterceptors.intercept(connection, new AppTokenInterceptor(options.apiToken()));
        return new AppConnection(
                options,
                new WithServices(guarded(options, client, health), new GrpcServices(services)),
                health,
                port,
                connection.close());
    }

    /** Gets text in headers as UTF-8, as from Dapr. */
    private record HttpApplication(AppChannel application) implements AppChannel {

        @Override
        public Mono<InvokeResponse> invoke(InvokeRequest request) {
            return application.invoke(request);
        }

        @Override
        public MessageHeaders encode(MessageHeaders text) {
            MessageHeaders.Builder encoded = MessageHeaders.builder();
            text.forEach((name, values) -> values.forEach(value -> encoded.add(name, HttpAppHeaders.utf8(value))));
            return encoded.build();
        }
    }

    /** Adds the channel for the application's own gRPC services. */
    private record WithServices(AppChannel application, GrpcCallbacks grpc) implements AppChannel {

        @Override
        public Mono<InvokeResponse> invoke(InvokeRequest request) {
            return application.invoke(request);
        }
    }

    private static AppChannel guarded(AppOptions options, AppChannel client, AppHealth health) {
        AppChannel authenticated = withToken(client, options.apiToken());
        AppChannel limited = options.maxConcurrency() > 0
                ? new LimitedChannel(
                        authenticated, new Limiter("the application", options.maxConcurrency(), QueueLimit.STANDARD))
                : authenticated;
        return new HealthGate(limited, health);
    }

    private static AppChannel withToken(AppChannel client, @Nullable String token) {
        return token == null ? client : request -> client.invoke(request.withHeader(TOKEN_FIELD, token));
    }

    private static URI address(AppOptions options) {
        return URI.create((options.protocol().isSecure() ? "https://" : "http://") + options.authority());
    }
}
