package dev.inlay.internal.network.cluster;

import dev.inlay.internal.cluster.Cluster;
import dev.inlay.internal.cluster.ClusterKeys;
import dev.inlay.internal.network.peer.ContextCredentials;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.support.ErrorMessages;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mutual TLS with the application's own keys. Whoever has a trusted certificate is a member, whatever names it has. New keys apply to new
 * connections, unless they are unusable. Thread-safe.
 */
final class SuppliedContexts {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private final ClusterKeys source;
    private final AtomicReference<@Nullable State> state = new AtomicReference<>();
    private volatile @Nullable String lastRefusal;

    private record State(SuppliedTls.Certificates certificates, SuppliedTls.Contexts contexts) {}

    SuppliedContexts(ClusterKeys source) {
        this.source = source;
    }

    /** Reads the keys for the first time, and fails if they are unusable. May block. */
    void start() {
        contexts();
    }

    PeerCredentials credentials() {
        return new ContextCredentials(
                () -> contexts().client(), () -> contexts().server(), "the certificate of " + source.describe());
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
}
