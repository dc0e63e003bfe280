package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.identity.CallerIdentity;
import dev.inlay.internal.identity.SpiffeId;
import io.grpc.Status;

/** Authorizes gRPC calls by the SPIFFE id of the client certificate: a caller can only read its own namespace. */
final class CallerAuthorization {

    private CallerAuthorization() {}

    /**
     * Returns the caller if it can read this namespace.
     *
     * @throws io.grpc.StatusRuntimeException with {@code PERMISSION_DENIED} if it cannot
     */
    static SpiffeId authorize(String namespace) {
        SpiffeId caller = CallerIdentity.current();
        if (caller == null) {
            throw Status.PERMISSION_DENIED
                    .withDescription("failed to determine identity")
                    .asRuntimeException();
        }
        if (namespace.isEmpty() || !namespace.equals(caller.namespace())) {
            throw Status.PERMISSION_DENIED
                    .withDescription("identity does not match requested namespace exp=" + namespace + " got="
                            + caller.namespace())
                    .asRuntimeException();
        }
        return caller;
    }
}
