package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import reactor.core.publisher.Flux;

/** Other credentials, with the moments at which their callers must authenticate again. */
public record RevocableCredentials(PeerCredentials tls, Flux<?> revocations) implements PeerCredentials {

    @Override
    public ChannelCredentials forClient(AppIdentity callee) {
        return tls.forClient(callee);
    }

    @Override
    public ServerCredentials forServer() {
        return tls.forServer();
    }

    @Override
    public ChannelCredentials forService(String service) {
        return tls.forService(service);
    }

    @Override
    public String describe() {
        return tls.describe();
    }
}
