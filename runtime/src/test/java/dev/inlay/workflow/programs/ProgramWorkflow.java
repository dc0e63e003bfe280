package dev.inlay.workflow.programs;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/** Runs the program of a seed. */
@Workflow
public class ProgramWorkflow extends Program {

    public record Order(String label, int seconds, boolean fails) {}

    @Activities
    public interface Steps {

        @Activity(attempts = 1)
        String take(Order order);
    }

    private final WorkflowContext flow;
    private final Steps steps;
    private int lastSignal;

    ProgramWorkflow(WorkflowContext flow, Steps steps) {
        this.flow = flow;
        this.steps = steps;
    }

    @Run
    public String run(long seed) {
        return execute(Statement.generate(new Random(seed)));
    }

    @Signal
    public void tick(int time) {
        lastSignal = time;
    }

    @Override
    String call(String label, int seconds, boolean fails) {
        return steps.take(new Order(label, seconds, fails));
    }

    @Override
    String sleep(int seconds) {
        flow.sleep(Duration.ofSeconds(seconds));
        return "";
    }

    @Override
    String awaitSignal(int time) {
        flow.await(() -> lastSignal >= time);
        return "";
    }

    @Override
    String onFailure(String label) {
        flow.onFailure(() -> call(label, 2, false));
        return "";
    }

    @Override
    String cleanUp(Statement block) {
        return execute(block);
    }

    @Override
    String uncancellable(Statement block) {
        return flow.uncancellable(() -> execute(block));
    }

    @Override
    String parallel(List<Statement> functions) {
        List<Task<String>> tasks =
                functions.stream().map(code -> start(flow, code)).toList();
        List<String> results = flow.all(tasks);
        return System.identityHashCode(tasks.get(0).join()) == System.identityHashCode(results.get(0))
                        || flow.isReplaying()
                ? results.toString()
                : "a copy";
    }

    Task<String> start(WorkflowContext context, Statement code) {
        return context.async(() -> execute(code));
    }

    /** Each of its functions waits on a thread, because it uses the result of its last call. */
    @Workflow
    public static class WithoutTailCalls extends ProgramWorkflow {

        WithoutTailCalls(WorkflowContext flow, Steps steps) {
            super(flow, steps);
        }

        @Override
        Task<String> start(WorkflowContext context, Statement code) {
            return context.async(() -> Objects.requireNonNull(execute(code)));
        }
    }
}
