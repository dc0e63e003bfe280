package dev.inlay.controlplane.operator;

import static org.awaitility.Awaitility.await;

import dev.inlay.controlplane.identity.CallerIdentity;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.protocol.operator.v1.ListComponentsRequest;
import dev.inlay.protocol.operator.v1.OperatorGrpc;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operator's gRPC API with a mock API server. The caller is {@code app} in namespace {@code lab} unless a test
 * changes it.
 */
final class OperatorApi implements AutoCloseable {

    volatile @Nullable SpiffeId caller = new SpiffeId("public", "lab", "app");
    final ResourceCache resources;
    final OperatorService service;
    final ManagedChannel channel;

    private final KubernetesClient client;
    private final ProcessReadiness readiness = new ProcessReadiness(TimeSource.system());
    private final Server server;

    OperatorApi(KubernetesClient client) throws IOException {
        this.client = client;
        resources = new ResourceCache(client, "", Duration.ZERO, readiness, TimeSource.system());
        service = new OperatorService(
                resources,
                new SecretResolver(new KubernetesSecretReader(client)),
                new PodConfigurations((namespace, appId) ->
                        client.pods().inNamespace(namespace).list().getItems()));
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, A> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                        SpiffeId now = caller;
                        return now == null
                                ? next.startCall(call, headers)
                                : Contexts.interceptCall(CallerIdentity.contextOf(now), call, headers, next);
                    }
                })
                .addService(service)
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        readiness.start();
        resources.start();
        await().until(readiness::isReady);
    }

    /** Creates a pod of {@code app} with this Configuration. */
    void createPod(String configuration) {
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("app-1")
                        .withNamespace("lab")
                        .addToAnnotations("dapr.io/enabled", "true")
                        .addToAnnotations("dapr.io/app-id", "app")
                        .addToAnnotations("dapr.io/config", configuration)
                        .endMetadata()
                        .build())
                .create();
    }

    void createSecret(String name, String key, String base64) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("lab")
                        .endMetadata()
                        .addToData(key, base64)
                        .build())
                .create();
    }

    List<String> listComponents() {
        return blocking()
                .listComponents(
                        ListComponentsRequest.newBuilder().setNamespace("lab").build())
                .getComponentsList()
                .stream()
                .map(component ->
                        TestResources.json(component).at("/metadata/name").asText())
                .toList();
    }

    OperatorGrpc.OperatorBlockingStub blocking() {
        return OperatorGrpc.newBlockingStub(channel);
    }

    void create(ServedKind kind, GenericKubernetesResource resource) {
        client.genericKubernetesResources(kind.context()).resource(resource).create();
    }

    void update(GenericKubernetesResource component) {
        client.genericKubernetesResources(ServedKind.COMPONENT.context())
                .resource(component)
                .update();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        resources.stop();
        readiness.stop();
    }
}
