package dev.inlay.cluster.internal;

import dev.inlay.component.AppIdentity;
import dev.inlay.identity.IdentityTls;
import dev.inlay.peer.PeerCredentials;
import dev.inlay.time.TimeSource;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import reactor.core.publisher.Flux;

/** Mutual TLS as under the control plane, with the authority in the cluster's database. Thread-safe. */
final class StoredCredentials implements PeerCredentials {

    private final StoredIdentity identity;
    private final PeerCredentials tls;

    StoredCredentials(StoredIdentity identity, String trustDomain, String namespace, TimeSource time) {
        this.identity = identity;
        this.tls =
                PeerCredentials.mutualTls(new IdentityTls(identity, time).withoutResumption(), trustDomain, namespace);
    }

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
        return identity.replacements();
    }

    @Override
    public String describe() {
        return tls.describe();
    }
}
