package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.Svid;
import reactor.core.publisher.Flux;

/**
 * The identity and the trust anchors of this program. Both are renewed while it runs. They are read for each new
 * connection (see {@link IdentityTls}), so a renewal needs no further action. Thread-safe.
 */
public interface WorkloadIdentity {

    /** The current certificate. */
    Svid current();

    /** The current trust anchors. */
    TrustAnchors anchors();

    /** Emits each new certificate from now on. Never fails. */
    Flux<Svid> renewals();
}
