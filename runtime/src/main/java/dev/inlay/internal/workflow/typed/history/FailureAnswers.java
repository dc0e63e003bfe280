package dev.inlay.internal.workflow.typed.history;

import dev.inlay.internal.json.Supertypes;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.protocol.internal.workflow.FailureAnswer;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers {@code WorkflowFailure.is} for the failures of activities and children. A history has only the name of an exception, whose meaning changes
 * with the code. So each first answer is stored, and a replay repeats it. Only for the code of the workflow.
 */
public final class FailureAnswers {

    /** The failure of one call. */
    private static final class Received {

        final int call;
        final String type;

        /** Empty unless the type was a class of this application. */
        final List<String> superclasses;

        /** By the names of the tested classes, in the order of the tests. */
        final Map<String, Boolean> answers;

        /** Those about classes that are gone, like the exception itself, until the code tests their successors. */
        final Deque<FailureAnswer> orphaned = new ArrayDeque<>(0);

        Received(int call, String type, List<String> superclasses) {
            this.call = call;
            this.type = type;
            this.superclasses = superclasses;
            this.answers = new LinkedHashMap<>();
        }
    }

    private final WorkflowClass workflow;
    private final Recording recording;
    private final Journal journal;
    private final Abort abort;
    private final Map<Integer, Received> byCall = new HashMap<>();

    /** Code may wrap a failure in another one with the same type, so a test finds its call by the type. */
    private final Map<String, Received> latestByType = new HashMap<>();

    private final Deque<Received> withOrphans = new ArrayDeque<>(0);

    public FailureAnswers(WorkflowClass workflow, Recording recording, Journal journal, Abort abort) {
        this.workflow = workflow;
        this.recording = recording;
        this.journal = journal;
        this.abort = abort;
    }

    /**
     * The code gets the failure of a call.
     *
     * @param call the id of its first task
     * @param isLocal false if it comes from another application, whose classes this one need not have
     */
    public void receive(int call, TaskFailureDetails failure, boolean isLocal) {
        String type = failure.getErrorType();
        if (!Supertypes.isOfJdk(type)) {
            List<String> superclasses = isLocal ? failure.getInlayErrorSuperclassesList() : List.of();
            latestByType.put(type, byCall.computeIfAbsent(call, absent -> recorded(call, type, superclasses)));
        }
    }

    private Received recorded(int call, String type, List<String> superclasses) {
        Received failure = new Received(call, type, superclasses);
        for (FailureAnswer answer : recording.failureAnswers.getOrDefault(call, List.of())) {
            failure.answers.put(answer.getTestedClass(), answer.getIsInstance());
            if (isGone(answer.getTestedClass()) && isGone(type)) {
                failure.orphaned.add(answer);
            }
        }
        if (!failure.orphaned.isEmpty()) {
            withOrphans.add(failure);
        }
        return failure;
    }

    private boolean isOfType(String className, Class<?> tested) {
        return Failures.isOfType(className, tested, workflow.type());
    }

    private boolean isGone(String className) {
        return !Failures.exists(className, workflow.type());
    }

    public boolean is(String type, Class<?> tested) {
        Received failure = latestByType.get(type);
        if (failure == null) {
            return isOfType(type, tested);
        }
        Boolean answer = failure.answers.get(tested.getName());
        if (answer == null) {
            answer = firstAnswer(failure, tested);
            failure.answers.put(tested.getName(), answer);
        }
        return answer;
    }

    private boolean firstAnswer(Received failure, Class<?> tested) {
        boolean isInstance = isOfType(failure.type, tested);
        if (!isInstance && isGone(failure.type)) {
            isInstance = failure.superclasses.stream().anyMatch(name -> isOfType(name, tested));
            if (!isInstance && !Supertypes.isOfJdk(tested)) {
                FailureAnswer predecessor = failure.orphaned.poll();
                if (predecessor != null) {
                    // Not stored again, so that the answers keep their order for the next rename.
                    return predecessor.getIsInstance();
                } else if (!failure.superclasses.isEmpty()) {
                    reportGone(failure.type);
                }
            }
        }
        journal.notes()
                .addFailureAnswersBuilder()
                .setCall(failure.call)
                .setTestedClass(tested.getName())
                .setIsInstance(isInstance);
        return isInstance;
    }

    /** Before a step is stored. A positive answer that no test has taken over may have gone to the wrong one. */
    public void checkAllRepeated() {
        for (Received failure = withOrphans.poll(); failure != null; failure = withOrphans.poll()) {
            if (failure.orphaned.stream().anyMatch(FailureAnswer::getIsInstance)) {
                reportGone(failure.type);
            }
        }
    }

    private void reportGone(String type) {
        String problem = "the history has a failure of the class " + type
                + ", which this code lacks, so WorkflowFailure.is cannot answer (cure: until the workflow has ended, keep an"
                + " exception class with that name; after a rename, let it extend the renamed class)";
        throw abort.raise(new StuckException(StuckReason.MISMATCH, problem));
    }

    /** Of the failure that ends the run. If that passes on the failure of a call, the parent learns what this run has learnt. */
    public TaskFailureDetails.Builder detailsOf(WorkflowFailure failure) {
        TaskFailureDetails.Builder details = Failures.details(failure);
        Received source = latestByType.get(failure.type());
        return source == null || details.getInlayErrorSuperclassesCount() > 0
                ? details
                : details.addAllInlayErrorSuperclasses(source.superclasses);
    }
}
