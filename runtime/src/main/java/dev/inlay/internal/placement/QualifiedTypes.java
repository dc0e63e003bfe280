package dev.inlay.internal.placement;

/**
 * The names of actor types in the placement tables of a cluster where several applications host a type of the same name. The plain
 * name stands for the type of the instance's own application, and {@code wholesale/Cart} for that of another one.
 */
public final class QualifiedTypes {

    /** Neither an app id nor an actor type can contain it. */
    private static final char SEPARATOR = '/';

    private QualifiedTypes() {}

    /** The name of this application's actor type. */
    public static String of(String appId, String type) {
        return appId + SEPARATOR + type;
    }

    /** The actor type in a name, which may be qualified. */
    public static String plain(String name) {
        return name.substring(name.indexOf(SEPARATOR) + 1);
    }
}
