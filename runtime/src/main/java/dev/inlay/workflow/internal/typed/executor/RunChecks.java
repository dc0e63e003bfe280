package dev.inlay.workflow.internal.typed.executor;

import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.internal.typed.ExecutorSettings;
import dev.inlay.workflow.internal.typed.Failures;
import dev.inlay.workflow.internal.typed.bytecode.CallStack;
import dev.inlay.workflow.internal.typed.declaration.WorkflowClass;
import dev.inlay.workflow.internal.typed.history.Abort;
import dev.inlay.workflow.internal.typed.history.Journal;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports code that is about to behave differently from plain Java, before its step is stored. A replay reports nothing, because its steps have
 * had their effects. Only for the code of the workflow.
 *
 * @param warnings those that were logged, for all runs
 */
public record RunChecks(
        WorkflowClass type, ExecutorSettings settings, Set<String> warnings, Journal journal, Abort abort) {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.runtime.wfengine");

    /** Such a lock belongs to a thread. It excludes no branch that runs on the same one, and blocks the whole run in any other branch. */
    void beforeOtherCodeRuns(Object workflow) {
        String held = journal.isReplaying() ? null : HeldLocks.of(workflow);
        if (held != null) {
            report(
                    "waits or starts a task " + held
                            + ", which does not exclude its signals, updates and tasks, and can block the workflow for good (cure: WorkflowContext.newLock)");
        }
    }

    /** For the failure of an activity or a child, where the code gets it. */
    void beforeThrowing(WorkflowFailure failure) {
        String missed = journal.isReplaying() ? null : missedCatch(failure, CallStack.ofThread());
        if (missed != null) {
            String thrown = failure.getClass().getSimpleName();
            report("has a catch of " + missed + " around a step that has failed with it, but only " + thrown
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

    private void report(String problem) {
        if (settings.isStrict()) {
            throw abort.misuse(problem);
        } else if (warnings.add(type.name() + problem)) {
            LOG.warn(
                    "The workflow {} {}. With inlay.defaults=3 or inlay.workflows.strict-runs=true, it would stall",
                    type.type().getName(),
                    problem);
        }
    }

    /** For a signal that has only set fields after the return of the {@code @Run} method. */
    boolean refusesUnreadSignal() {
        if (settings.strictRuns() == null && warnings.add(type.name() + " after its return")) {
            LOG.warn(
                    "The workflow {} has got a signal after its @Run method has returned, so only a query can see its effect (cure: set inlay.defaults=3 or"
                            + " inlay.workflows.strict-runs=true to refuse such a signal; to keep this behaviour, set that property to false)",
                    type.type().getName());
        }
        return settings.isStrict();
    }

    /** A signal or update method runs while another one waits for an activity or a child. */
    void handlersOverlap() {
        if (settings.exclusiveHandlers() == null && warnings.add(type.name())) {
            LOG.warn(
                    "A signal or update method of the workflow {} runs while another one waits for a step, so a statement such as total += price() can lose"
                            + " its change (cure: set inlay.defaults=3 or inlay.workflows.exclusive-handlers=true; to keep this behaviour, set that property to false)",
                    type.type().getName());
        }
    }
}
