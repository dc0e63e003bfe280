package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.network.app.GrpcServices;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.peer.NameResolution;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The destination of a proxied call and the metadata it is sent with. */
interface ProxyRoute {

    Metadata.Key<String> APP_ID = key("dapr-app-id");
    Metadata.Key<String> CALLEE_APP_ID = key(CallerHeaders.CALLEE_APP_ID);
    Metadata.Key<String> CALLER_APP_ID = key(CallerHeaders.CALLER_APP_ID);
    Metadata.Key<String> CALLER_NAMESPACE = key(CallerHeaders.CALLER_NAMESPACE);
    Metadata.Key<String> API_TOKEN = key("dapr-api-token");

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    /**
     * A channel for one attempt.
     *
     * @param reconnect makes the next attempt use a new connection
     */
    record Destination(Channel channel, Runnable reconnect) {}

    /** Determines the destination of an attempt. */
    Mono<Destination> find();

    /** Whether a failed call is repeated without a retry policy. */
    boolean isRepeatable(ProxyCallException fault);

    /** The metadata of an attempt, derived from the caller's. */
    Metadata headers(Metadata callerHeaders);

    /**
     * Removes the metadata for this runtime and sets caller and callee.
     *
     * @param caller replaces the caller in the metadata; null to keep it
     */
    private static Metadata forwardedHeaders(Metadata callerHeaders, @Nullable AppIdentity caller, AppIdentity callee) {
        Metadata headers = new Metadata();
        headers.merge(callerHeaders);
        headers.discardAll(API_TOKEN);
        headers.discardAll(APP_ID);
        headers.discardAll(CALLEE_APP_ID);
        headers.put(CALLEE_APP_ID, callee.appId());
        if (caller != null) {
            headers.discardAll(CALLER_APP_ID);
            headers.discardAll(CALLER_NAMESPACE);
            headers.put(CALLER_APP_ID, caller.appId());
            headers.put(CALLER_NAMESPACE, CallerHeaders.namespaceOf(caller));
        }
        return headers;
    }

    /**
     * The route to the application of this runtime.
     *
     * @param caller the authenticated caller; null if the metadata of the other runtime are the only source
     * @param application returns null if there is none
     */
    record ToOwnApplication(
            AppIdentity app, @Nullable AppIdentity caller, Supplier<? extends @Nullable AppChannel> application)
            implements ProxyRoute {

        @Override
        public Mono<Destination> find() {
            AppChannel channel = application.get();
            Channel grpcChannel = channel == null ? null : GrpcServices.channelOf(channel);
            if (grpcChannel == null) {
                return Mono.error(() -> new ProxyCallException(
                        Status.UNAVAILABLE.withDescription("there is no gRPC channel to application " + app.appId()
                                + " (expected: an application that speaks gRPC and has started)"),
                        new Metadata()));
            }
            // This channel reconnects by itself.
            return Mono.just(new Destination(grpcChannel, () -> {}));
        }

        @Override
        public boolean isRepeatable(ProxyCallException fault) {
            return false;
        }

        @Override
        public Metadata headers(Metadata callerHeaders) {
            return forwardedHeaders(callerHeaders, caller, app);
        }
    }

    /** The route to another application, through its runtime's internal port. */
    record ToPeer(AppIdentity self, AppIdentity callee, PeerTransport transport, NameResolution resolution)
            implements ProxyRoute {

        @Override
        public Mono<Destination> find() {
            return resolution
                    .find(callee)
                    .delayUntil(address -> transport.whenStarted())
                    .map(address -> new Destination(transport.channel(address, callee), () -> {
                        transport.drop(address, callee);
                        resolution.forget(callee, address);
                    }));
        }

        @Override
        public boolean isRepeatable(ProxyCallException fault) {
            return fault.isRepeatable();
        }

        @Override
        public Metadata headers(Metadata callerHeaders) {
            return forwardedHeaders(callerHeaders, self, callee);
        }
    }
}
