package dev.inlay.cluster.internal;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.ErrorMessages;
import dev.inlay.identity.internal.SwitchingSslContext;
import dev.inlay.peer.PeerCredentials;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.NettySslContextServerCredentials;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mutual TLS with the application's own keys. Whoever has a trusted certificate is a member, whatever names it has. New keys apply to new
 * connections, unless they are unusable. Thread-safe.
 */
final class SuppliedCredentials implements PeerCredentials {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private final ClusterKeys source;
    private final AtomicReference<@Nullable State> state = new AtomicReference<>();
    private volatile @Nullable String lastRefusal;

    private record State(SuppliedTls.Certificates certificates, SuppliedTls.Contexts contexts) {}

    SuppliedCredentials(ClusterKeys source) {
        this.source = source;
    }

    /** Reads the keys for the first time, and fails if they are unusable. May block. */
    void start() {
        contexts();
    }

    private SuppliedTls.Contexts contexts() {
        State present = state.get();
        try {
            SuppliedTls supplied = SuppliedTls.of(source);
            SuppliedTls.Certificates certificates = supplied.certificates();
            if (present != null && present.certificates.equals(certificates)) {
                return present.contexts;
            }
            State next = new State(certificates, supplied.contexts(source.describe()));
            state.compareAndSet(present, next);
            lastRefusal = null;
            return next.contexts;
        } catch (RuntimeException e) {
            if (present == null) {
                throw e;
            }
            String refusal = ErrorMessages.of(e);
            if (!refusal.equals(lastRefusal)) {
                lastRefusal = refusal;
                LOG.error("The previous keys of the cluster stay in use: {}", refusal);
            }
            return present.contexts;
        }
    }

    @Override
    public ChannelCredentials forClient(AppIdentity callee) {
        return client();
    }

    @Override
    public ChannelCredentials forService(String service) {
        return client();
    }

    private ChannelCredentials client() {
        return NettySslContextChannelCredentials.create(
                new SwitchingSslContext(() -> contexts().client()));
    }

    @Override
    public ServerCredentials forServer() {
        return NettySslContextServerCredentials.create(
                new SwitchingSslContext(() -> contexts().server()));
    }

    @Override
    public String describe() {
        return "the certificate of " + source.describe();
    }
}
