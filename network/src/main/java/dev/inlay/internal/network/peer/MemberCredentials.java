package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.peer.MemberGate;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import reactor.core.publisher.Flux;

/** The credentials of a member of a cluster: its keys, and its place in the member list. */
public record MemberCredentials(PeerCredentials tls, MemberGate gate) implements PeerCredentials {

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
    public Flux<?> revocations() {
        return tls.revocations();
    }

    @Override
    public String describe() {
        return tls.describe();
    }
}
