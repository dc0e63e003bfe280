package dev.inlay.internal.schedule;

/** Dapr's rules for the names of jobs and reminders. */
public final class JobNames {

    /** The maximum length of a key in Dapr's scheduler, which contains namespace, target and name. */
    private static final int MAX_LENGTH = 512;

    private JobNames() {}

    /**
     * Checks the name of a job, and the type and the id of the actor if it is a reminder.
     *
     * @throws IllegalArgumentException if a scheduler would reject it; the message says why
     */
    public static void check(JobKey key) {
        JobTarget.Actor actor = key.target() instanceof JobTarget.Actor target ? target : null;
        int length = key.name().length()
                + (actor == null ? 0 : actor.type().length() + actor.id().length());
        // First, because the other messages quote the names.
        if (length > MAX_LENGTH) {
            String name = key.name().length() > 40 ? key.name().substring(0, 40) + "…" : key.name();
            throw new IllegalArgumentException("the job '" + name + "' has a key of " + length
                    + " characters (expected: at most " + MAX_LENGTH
                    + (actor == null ? ")" : " in its name and the type and id of the actor)"));
        }
        check("the name of a job", key.name());
        if (actor != null) {
            check("the type of an actor", actor.type());
            check("the id of an actor", actor.id());
        }
    }

    private static void check(String what, String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException(what + " is empty");
        }
        if (name.equals(".") || name.equals("..")) {
            throw new IllegalArgumentException(what + " is '" + name + "' (expected: a name other than . and ..)");
        }
        if (hasForbidden(name)) {
            throw new IllegalArgumentException(
                    what + " is '" + name + "' (expected: no slash, backslash, #, ? or control character)");
        }
    }

    private static boolean hasForbidden(String name) {
        for (int i = 0; i < name.length(); i++) {
            char character = name.charAt(i);
            if (character == '/'
                    || character == '\\'
                    || character == '#'
                    || character == '?'
                    || Character.isISOControl(character)) {
                return true;
            }
        }
        return false;
    }
}
