package dev.inlay.api.http;

import dev.inlay.api.ApiBackend;
import dev.inlay.component.AppIdentity;
import java.util.List;

/** The building blocks of the HTTP API. */
final class HttpBlocks {

    private HttpBlocks() {}

    static List<HttpBlock> of(ApiBackend backend) {
        return List.of(
                new StateEndpoints(backend),
                new SecretEndpoints(backend),
                new InvokeEndpoint(backend),
                new PublishEndpoints(backend),
                new TopicEndpoints(backend),
                new BindingEndpoints(backend),
                new ConfigurationEndpoints(backend),
                new LockEndpoints(backend),
                new CryptoEndpoints(backend),
                new ActorEndpoints(backend),
                new JobEndpoints(backend),
                new JobControlEndpoints(backend),
                new FailedTriggerEndpoints(backend),
                new WorkflowEndpoints(backend),
                new WorkflowSearchEndpoints(backend),
                new WorkflowQueueEndpoints(backend),
                new WorkflowAdminEndpoints(backend),
                new ConversationEndpoints(backend));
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
