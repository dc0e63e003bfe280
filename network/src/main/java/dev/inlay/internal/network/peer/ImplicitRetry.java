package dev.inlay.internal.network.peer;

import dev.inlay.internal.message.Verbs;
import dev.inlay.peer.PeerException;

/**
 * Decides whether a failed call to another instance is repeated without a retry policy: only if the connection failed,
 * and only if the request cannot have reached the application or its HTTP verb is idempotent. An instance never repeats
 * calls to its own application.
 */
final class ImplicitRetry {

    private ImplicitRetry() {}

    /** Whether a call that has failed in this way can be repeated. */
    static boolean isSafe(PeerException failure, String verb) {
        return failure.isRetryable() || (failure.isConnectionFault() && Verbs.isIdempotent(verb));
    }
}
