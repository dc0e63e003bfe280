package dev.inlay.formats.workflows;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ChildWorkflowFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Workflows with parallel tasks and children. */
@Workflow("Branches")
class Branches extends Scenario {

    Branches(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(String scenario) {
        return switch (scenario) {
            case "async" -> beside();
            case "fan-out" ->
                flow.all(Stream.of("a", "slow b", "c", "flaky d", "slow e")
                                .map(this::begin)
                                .toList())
                        .toString();
            case "computing" -> computing();
            case "catching" -> catching();
            case "unjoined" -> unjoined();
            case "any-activity" -> race(begin("slow"), flow.timer(LONG));
            case "any-timer" -> race(flow.timer(LONG), flow.timer(SHORT));
            case "any-order" -> anyOfEnded();
            case "children" -> children();
            default -> throw new WorkflowFailure("no scenario " + scenario);
        };
    }

    private Task<String> begin(String what) {
        return flow.async(() -> desk.work(what));
    }

    private String beside() {
        Task<String> branch = flow.async(() -> desk.work("slow " + flow.uuid()));
        String own = desk.work("own " + flow.uuid());
        return desk.work(branch.join() + " " + own + " " + flow.uuid());
    }

    private String computing() {
        Task<Integer> before = flow.async(() -> desk.price("tea", 500) * 3);
        String charged = desk.work("charge " + before.join());
        awaitGo();
        Task<Integer> after = flow.async(() -> desk.price("mate", 700) * 3);
        return charged + " " + desk.work("receipt " + before.join() + " " + after.join());
    }

    private String catching() {
        Task<String> task = flow.async(() -> {
            try {
                return desk.work("refused");
            } catch (ActivityFailure failure) {
                return desk.work("caught inside");
            }
        });
        awaitGo();
        try {
            return task.join();
        } catch (ActivityFailure failure) {
            return desk.work("caught outside");
        }
    }

    private String unjoined() {
        begin("refused");
        begin("slow");
        return "returned";
    }

    private String race(Task<?>... tasks) {
        List<Task<?>> all = List.of(tasks);
        return desk.work("winner " + all.indexOf(flow.any(all)));
    }

    private String anyOfEnded() {
        Task<String> early = begin("early");
        early.join();
        Task<String> late = begin("late");
        late.join();
        String before = flow.any(List.of(late, early)).join();
        awaitGo();
        return desk.work(before + " " + flow.any(List.of(late, early)).join());
    }

    private String children() {
        List<String> results = new ArrayList<>();
        results.add(flow.child(Steps.class).run("plain"));
        try {
            flow.child(Steps.class).run("unknown");
        } catch (ChildWorkflowFailure failure) {
            results.add(failure.childId() + " " + failure.reason());
        }
        Task<String> named =
                flow.async(() -> flow.child(Steps.class, "named-child").run("signal"));
        results.add(flow.child(Steps.class).run("in-flight"));
        results.add(named.join());
        results.add(flow.child(Steps.class).run("plain"));
        return String.join("; ", results);
    }
}
