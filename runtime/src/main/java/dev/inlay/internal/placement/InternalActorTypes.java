package dev.inlay.internal.placement;

/** The types of the runtime's own actors, such as those of workflows and jobs. Applications cannot call them. */
public final class InternalActorTypes {

    /** What each of these types begins with. */
    public static final String PREFIX = "dapr.internal.";

    private InternalActorTypes() {}

    public static boolean contains(String actorType) {
        return actorType.startsWith(PREFIX);
    }
}
