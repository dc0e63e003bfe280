package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorClient;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.RawActorClient;

/** Creates clients for actors. */
public final class ActorClients {

    private ActorClients() {}

    /** Creates a typed client that uses a raw one. */
    public static ActorClient of(RawActorClient raw, JsonCodec codec) {
        return new DefaultActorClient(raw, codec);
    }
}
