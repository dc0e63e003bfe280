package dev.inlay.invoke;

import dev.inlay.annotation.InternalApi;
import dev.inlay.block.BlockContext;
import dev.inlay.block.BlockInstance;
import dev.inlay.block.BlockManifests;
import dev.inlay.block.BuildingBlock;
import dev.inlay.component.ResourceKind;
import dev.inlay.component.ResourceValueResolver;
import dev.inlay.internal.http.AppMiddleware;
import dev.inlay.peer.RemoteApps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Mono;

/** The service invocation building block. */
@InternalApi
public final class InvokeBlock implements BuildingBlock<List<HttpEndpointManifest>> {

    @Override
    public Set<ResourceKind> resourceKinds() {
        return Set.of(ResourceKind.HTTP_ENDPOINT);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(InvokeClient.class);
    }

    @Override
    public List<HttpEndpointManifest> read(BlockManifests manifests) {
        return manifests.resources(ResourceKind.HTTP_ENDPOINT).stream()
                .map(resource -> HttpEndpointManifest.read(resource, manifests.secretStores(), manifests.faults()))
                .toList();
    }

    @Override
    public BlockInstance<List<HttpEndpointManifest>> create(
            BlockContext context, List<HttpEndpointManifest> manifests) {
        HttpEndpoints endpoints =
                new HttpEndpoints(endpoint -> request -> context.appPipeline().filter(request, endpoint::invoke));
        endpoints.update(manifests, context.values());
        OwnCalls own = new OwnCalls();
        InvokeClient client = InvokeClients.of(
                context.app(),
                context.network().client(RemoteApps.class),
                endpoints,
                () -> own.track(context.application().get()),
                context.policies(),
                context.telemetry(),
                context.json(),
                context.maxBodySize());
        AppMiddleware middleware = context.appPipeline() instanceof AppMiddleware configured ? configured : Map::of;
        return new Instance(endpoints, context.values(), client, own, middleware);
    }

    private record Instance(
            HttpEndpoints endpoints,
            ResourceValueResolver values,
            InvokeClient client,
            OwnCalls own,
            AppMiddleware middleware)
            implements BlockInstance<List<HttpEndpointManifest>> {

        @Override
        public List<Object> clients() {
            return List.of(client, endpoints, middleware);
        }

        @Override
        public void reload(List<HttpEndpointManifest> manifests) {
            endpoints.update(manifests, values);
        }

        @Override
        public Mono<Void> drainInbound() {
            return own.ended();
        }

        @Override
        public Mono<Void> endInbound() {
            return own.ended();
        }

        @Override
        public Mono<Void> close() {
            return endpoints.close();
        }
    }
}
