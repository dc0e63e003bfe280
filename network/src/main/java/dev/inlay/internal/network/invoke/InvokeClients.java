package dev.inlay.internal.network.invoke;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.network.peer.RemoteApps;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.invoke.InvokeClient;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the clients of the service invocation building block. */
public final class InvokeClients {

    private InvokeClients() {}

    /**
     * Creates a client.
     *
     * @param self the calling application
     * @param remote calls other applications
     * @param endpoints the external services that can be called like an application
     * @param appChannel calls this application; returns null if it cannot be called
     * @param maxBodySize the maximum size of a buffered body, in bytes; streamed bodies have no limit
     */
    public static InvokeClient of(
            AppIdentity self,
            RemoteApps remote,
            HttpEndpoints endpoints,
            Supplier<? extends @Nullable AppChannel> appChannel,
            ResiliencyPolicies policies,
            Telemetry telemetry,
            JsonCodec json,
            int maxBodySize) {
        InvocationDispatcher dispatcher =
                new InvocationDispatcher(self, remote, endpoints, appChannel, policies, telemetry, json, maxBodySize);
        return new DefaultInvokeClient(dispatcher::dispatch, new BodyConverter(json, maxBodySize));
    }
}
