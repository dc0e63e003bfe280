package dev.inlay;

import dev.inlay.app.AppChannel;
import dev.inlay.component.AppIdentity;
import dev.inlay.peer.GrpcProxy;
import dev.inlay.peer.NameResolution;
import dev.inlay.peer.PeerTransport;
import dev.inlay.resiliency.ResiliencyPolicies;
import dev.inlay.time.TimeSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the proxy for a server. It is no lambda, because the JVM loads the return type of a lambda, and with it gRPC, at once. */
record GrpcProxyFactory(
        AppIdentity app,
        Supplier<@Nullable AppChannel> application,
        PeerTransport transport,
        NameResolution resolution,
        ResiliencyPolicies policies,
        TimeSource time) {

    GrpcProxy create() {
        return new GrpcProxy(app, application, transport, resolution, policies, time);
    }
}
