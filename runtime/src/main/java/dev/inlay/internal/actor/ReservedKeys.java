package dev.inlay.internal.actor;

import dev.inlay.internal.state.ActorStateAccess;
import java.util.Set;

/** The keys that the runtime keeps for itself in the state of an actor. */
public final class ReservedKeys {

    /** The declared reminders that the actor has registered. */
    public static final String REMINDERS = "inlay-reminders";

    /** The events that the actor is about to publish. */
    public static final String OUTBOX = "inlay-outbox";

    public static final Set<String> ALL = Set.of(ActorStateAccess.FENCE, REMINDERS, OUTBOX);

    private ReservedKeys() {}
}
