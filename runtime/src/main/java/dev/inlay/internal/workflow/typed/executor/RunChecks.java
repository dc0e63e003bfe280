package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.bytecode.CallStack;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.workflow.WorkflowFailure;
import org.jspecify.annotations.Nullable;

/**
 * Stalls code that is about to behave differently from plain Java, before its step is stored. A replay stalls for none of this, because its steps have
 * had their effects. Only for the code of the workflow.
 */
public record RunChecks(WorkflowClass type, Journal journal, Abort abort) {

    /** Such a lock belongs to a thread. It excludes no branch that runs on the same one, and blocks the whole run in any other branch. */
    void beforeOtherCodeRuns(Object workflow) {
        String held = journal.isReplaying() ? null : HeldLocks.of(workflow);
        if (held != null) {
            throw abort.misuse(
                    "waits or starts a task " + held
                            + ", which does not exclude its signals, updates and tasks, and can block the workflow for good (cure: WorkflowContext.newLock)");
        }
    }

    /** For the failure of an activity or a child, where the code gets it. */
    void beforeThrowing(WorkflowFailure failure) {
        String missed = journal.isReplaying() ? null : missedCatch(failure, CallStack.ofThread());
        if (missed != null) {
            String thrown = failure.getClass().getSimpleName();
            throw abort.misuse("has a catch of " + missed + " around a step that has failed with it, but only " + thrown
                    + " arrives there (cure: catch " + thrown + ", and test its cause with is)");
        }
    }

    /** The class in a {@code catch} that plain Java would choose. A method that also catches the failure itself means that class for other code. */
    private @Nullable String missedCatch(WorkflowFailure failure, CallStack stack) {
        for (int i = 0; i < stack.frames().size(); i++) {
            String missed = null;
            for (String name : stack.catchesOf(i)) {
                Class<?> caught = load(name, stack.frames().get(i).getDeclaringClass());
                // Compilers catch Throwable to close a resource.
                if (caught.isInstance(failure) && caught != Throwable.class) {
                    return WorkflowFailure.class.isAssignableFrom(caught) ? null : missed;
                } else if (missed == null
                        && !caught.isInstance(failure)
                        && Failures.isOfType(failure.type(), caught, type.type())) {
                    missed = caught.getSimpleName();
                }
            }
            if (missed != null) {
                return missed;
            }
        }
        return null;
    }

    private static Class<?> load(String name, Class<?> catcher) {
        try {
            return Class.forName(name, false, catcher.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new LinkageError("the JVM has run a method without the class that it catches", e);
        }
    }
}
