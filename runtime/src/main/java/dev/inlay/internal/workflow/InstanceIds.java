package dev.inlay.internal.workflow;

import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.workflow.core.ChildIds;
import dev.inlay.internal.workflow.core.Refusal;

/** The ids of workflows become those of actors, and parts of the names of reminders. */
final class InstanceIds {

    private InstanceIds() {}

    static String orRandom(String requested) {
        return requested.isEmpty() ? RandomIds.uuid() : requested;
    }

    /** @throws WorkflowException if the id is not valid */
    static String check(String id) {
        boolean hasForbidden = id.codePoints().anyMatch(c -> c < 0x20 || c == 0x7f || "#?/\\".indexOf(c) >= 0);
        if (id.isEmpty()
                || id.length() > ChildIds.MAX_LENGTH
                || id.equals(".")
                || id.equals("..")
                || id.contains("||")
                || hasForbidden) {
            throw Refusal.INVALID.exception(
                    "the instance id is not allowed (expected: 1 to " + ChildIds.MAX_LENGTH
                            + " characters, without # ? / \\ || and control characters): ",
                    null);
        }
        return id;
    }
}
