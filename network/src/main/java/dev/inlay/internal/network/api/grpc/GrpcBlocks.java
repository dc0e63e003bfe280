package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.endpoint.ApiBackend;
import java.util.List;

/** The building blocks of the gRPC API. */
final class GrpcBlocks {

    private GrpcBlocks() {}

    static List<GrpcBlock> of(ApiBackend backend) {
        return List.of(
                new StateMethods(backend),
                new SecretMethods(backend),
                new InvokeMethods(backend),
                new PublishMethods(backend),
                new BindingMethods(backend),
                new ConfigurationMethods(backend),
                new LockMethods(backend),
                new CryptoMethods(backend),
                new ActorMethods(backend),
                new JobMethods(backend),
                new WorkflowMethods(backend),
                new ConversationMethods(backend));
    }
}
