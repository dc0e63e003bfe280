package dev.inlay.internal.workflow.core;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.UUID;

/** The ids of the children that their parent has given none. */
public final class ChildIds {

    /** Of any workflow's id. Leaves room in the name of a job for namespace, application and task. */
    public static final int MAX_LENGTH = 256;

    private ChildIds() {}

    /** As in Dapr, where each generation uses the same ids. */
    static String of(String parentId, int taskId) {
        return of(parentId, 1, taskId);
    }

    /** If the id would be too long, a hash replaces the end of the parent's id. */
    public static String of(String parentId, long generation, int taskId) {
        String suffix = String.format(Locale.ROOT, "%s:%04x", generation == 1 ? "" : ":" + generation, taskId);
        if (parentId.length() + suffix.length() <= MAX_LENGTH) {
            return parentId + suffix;
        }
        String end = "~" + UUID.nameUUIDFromBytes(parentId.getBytes(StandardCharsets.UTF_8)) + suffix;
        int kept = MAX_LENGTH - end.length();
        return parentId.substring(0, Character.isLowSurrogate(parentId.charAt(kept)) ? kept - 1 : kept) + end;
    }
}
