package dev.inlay.internal.network.api.http;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.DashboardRoutes;
import dev.inlay.internal.endpoint.HttpBlock;
import dev.inlay.internal.endpoint.OwnWorkflowsEndpoint;
import dev.inlay.internal.endpoint.Route;
import java.util.List;
import java.util.stream.Stream;

/** The building blocks of the HTTP API. */
final class HttpBlocks {

    private HttpBlocks() {}

    static List<HttpBlock> of(ApiBackend backend) {
        return Stream.concat(
                        Stream.of(
                                new InvokeEndpoint(backend),
                                new SecretEndpoints(backend),
                                new BindingEndpoints(backend),
                                new ConfigurationEndpoints(backend),
                                new LockEndpoints(backend),
                                new CryptoEndpoints(backend),
                                new ConversationEndpoints(backend)),
                        DashboardRoutes.blocks(backend).stream())
                .toList();
    }

    /** The routes as they are served. */
    static List<Route> routes(AppIdentity self, List<HttpBlock> blocks) {
        return blocks.stream()
                .flatMap(block -> block.routes().stream())
                .map(route ->
                        route.kind() == Route.Kind.CROSS_APPLICATION ? route : OwnWorkflowsEndpoint.guard(self, route))
                .toList();
    }
}
