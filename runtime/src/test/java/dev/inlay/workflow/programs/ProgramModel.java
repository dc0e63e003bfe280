package dev.inlay.workflow.programs;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** What the guide says that a program does. It has no threads and no history: each branch is run to its end, with a clock of its own. */
public final class ProgramModel extends Program {

    /**
     * @param time odd: it stands for the moment after all other events of the second before
     * @param sharesStep whether it is stored before the workflow has seen those events
     */
    public record Cancel(int time, boolean sharesStep) {}

    /** @param effects the activities with the times at which they have begun */
    public record Result(String value, List<String> effects) {

        public Result {
            effects = effects.stream().sorted().toList();
        }
    }

    private final Cancel cancel;
    private final List<String> effects;
    private final Deque<String> compensations = new ArrayDeque<>();
    private int time;
    private boolean isSpared;
    private int uncancellable;
    private int cleanups;

    private ProgramModel(Cancel cancel, List<String> effects) {
        this.cancel = cancel;
        this.effects = effects;
    }

    public static Result run(long seed, Cancel cancel) {
        ProgramModel root = new ProgramModel(cancel, new ArrayList<>());
        try {
            return new Result(root.execute(Statement.generate(new Random(seed))), root.effects);
        } catch (WorkflowFailure failure) {
            root.isSpared = true;
            root.compensations.forEach(label -> root.call(label, 2, false));
            return new Result("failed: " + failure.getMessage(), root.effects);
        }
    }

    private void cancelIfDueBy(int end) {
        if (!isSpared && uncancellable == 0 && cancel.time() <= end) {
            isSpared = true;
            time = Math.max(time, cancel.time());
            throw new WorkflowCancellation("w");
        }
    }

    private void cancelCallIfDueBy(int end) {
        if (cleanups == 0) {
            cancelIfDueBy(end);
        }
    }

    @Override
    String call(String label, int seconds, boolean fails) {
        cancelCallIfDueBy(cancel.sharesStep() ? time + 1 : time);
        effects.add(label + "@" + (time & ~1));
        time += seconds;
        if (fails) {
            cancelCallIfDueBy(time);
            throw new ActivityFailure("Steps.take", "", label);
        }
        return label;
    }

    @Override
    String sleep(int seconds) {
        return awaitSignal(time + seconds);
    }

    @Override
    String awaitSignal(int end) {
        cancelIfDueBy(Math.max(time, end));
        time = Math.max(time, end);
        return "";
    }

    @Override
    String onFailure(String label) {
        compensations.push(label);
        return "";
    }

    @Override
    String cleanUp(Statement block) {
        cleanups++;
        try {
            return execute(block);
        } finally {
            cleanups--;
        }
    }

    @Override
    String uncancellable(Statement block) {
        uncancellable++;
        try {
            return execute(block);
        } finally {
            uncancellable--;
        }
    }

    @Override
    String parallel(List<Statement> functions) {
        cancelCallIfDueBy(time);
        int start = time;
        List<String> values = new ArrayList<>();
        List<WorkflowFailure> failures = new ArrayList<>();
        for (Statement function : functions) {
            ProgramModel branch = new ProgramModel(cancel, effects);
            branch.time = start;
            branch.isSpared = isSpared || uncancellable > 0 || cleanups > 0;
            try {
                values.add(branch.execute(function));
            } catch (WorkflowFailure failure) {
                failures.add(failure);
            }
            time = Math.max(time, branch.time);
        }
        if (!failures.isEmpty()) {
            cancelCallIfDueBy(time);
            throw failures.get(0);
        }
        return values.toString();
    }
}
