package dev.inlay.internal.placement;

import dev.inlay.peer.PeerAddress;

/**
 * The instance that hosts an actor.
 *
 * @param address its internal port
 * @param appId its app id
 * @param isLocal whether it is this instance
 */
public record ActorLocation(PeerAddress address, String appId, boolean isLocal) {}
