package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.Ticket;

/** How far the workflow of a ticket has come, by what is stored of it. */
public enum QueueProgress {

    /** Its start may still be on its way, or its first step has not been taken. */
    STARTING,

    /** It is calling a queue, or is about to. */
    ENTERING,

    /** It waits for an admission, or cannot go on before that. */
    WAITING,

    RUNNING,

    /** It has ended, or an open workflow with another ticket has its id. */
    GONE;

    public static QueueProgress of(Ticket ticket, StoredInstance instance) {
        WorkflowGeneration run = instance.run();
        History history = instance.history();
        if (run == null || !run.ticket().equals(ticket.getId())) {
            return run == null || instance.hasEnded() ? STARTING : GONE;
        } else if (instance.hasEnded()) {
            return GONE;
        } else if (history.events().isEmpty()) {
            return STARTING;
        } else if (history.start() != null && !history.isQueued()) {
            return RUNNING;
        }
        boolean isActive = !instance.inbox().isEmpty()
                || history.openTasks()
                        .anyMatch(task -> !task.getTimerCreated().getName().equals(Events.DEADLINE));
        return isActive && history.stall() == null ? ENTERING : WAITING;
    }

    public boolean mayStillEnter() {
        return this == STARTING || this == ENTERING;
    }
}
