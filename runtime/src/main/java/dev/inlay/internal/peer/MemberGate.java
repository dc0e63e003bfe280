package dev.inlay.internal.peer;

import dev.inlay.peer.PeerAddress;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Decides with whom a member of a cluster exchanges calls. Certificates cannot: a copy of the database has the same keys. Thread-safe and
 * non-blocking.
 */
public interface MemberGate {

    /** The id by which a call names this member; null if the call is not one between members. */
    @Nullable String callerId(boolean isActorCall);

    /** Whether a call may be sent to this address at once. */
    boolean mayCall(PeerAddress callee, boolean isActorCall);

    /** Waits for a limited time until it is known whether a member has this address. Never fails. */
    Mono<Boolean> awaitCallee(PeerAddress callee);

    /**
     * Whether a call is accepted at once.
     *
     * @param callerId null if the call has none
     */
    boolean accepts(@Nullable String callerId, boolean isActorCall);

    /** Waits for a limited time until it is known whether the caller is a member, because it may just have joined. Never fails. */
    Mono<Boolean> awaitCaller(@Nullable String callerId);
}
