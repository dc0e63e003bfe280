package dev.inlay.formats.coroutines;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.TaskCancellation;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayList;
import java.util.List;

/** Workflows whose branches wait, and other steps that version 1 of the executor would take in another way. */
@Workflow("Parallel")
class Parallel extends Scenario {

    Parallel(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(String scenario) {
        switch (scenario) {
            case "branches" -> branches();
            case "wake-order" -> wakeOrder();
            case "any-order" -> anyOfEnded();
            case "loser" -> loser();
            case "task-cancelled" -> cancelTask();
            case "postponed" -> drain();
            case "values" -> values();
            case "messages" -> messages();
            default -> throw new WorkflowFailure("no scenario " + scenario);
        }
        return trace();
    }

    private void branches() {
        Task<Integer> computing = flow.async(() -> {
            work("a1");
            work("slow a2");
            return desk.work("a3").length() * 3;
        });
        Task<?> sleeping = flow.async(() -> {
            flow.sleep(SHORT);
            work("slow b");
        });
        Task<?> catching = flow.async(() -> {
            flow.await(() -> !trace.isEmpty());
            try {
                work("refused");
            } catch (ActivityFailure failure) {
                trace.add(failure.reason());
                flow.async(() -> {
                            awaitGo();
                            trace.add(flow.child(Errand.class).run(List.of("nested")));
                        })
                        .join();
            }
        });
        flow.all(List.of(computing, sleeping, catching));
        trace.add("computed " + computing.join());
    }

    private void wakeOrder() {
        List<Task<?>> tasks = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            tasks.add(flow.async(() -> {
                work("slow " + name);
                wakeTwice(name);
            }));
        }
        wakeTwice("run");
        flow.all(tasks);
    }

    private void wakeTwice(String name) {
        flow.await(() -> !signals.isEmpty());
        trace.add(name + " " + shortUuid());
        awaitGo();
        trace.add(name + " " + shortUuid());
    }

    private String shortUuid() {
        return flow.uuid().toString().substring(0, 8);
    }

    private void anyOfEnded() {
        Task<String> early = flow.async(() -> desk.work("early"));
        early.join();
        Task<String> late = flow.async(() -> desk.work("late"));
        late.join();
        trace.add(flow.any(List.of(late, early)).join());
        awaitGo();
        trace.add(flow.any(List.of(late, early)).join());
    }

    private void loser() {
        Task<?> loser = flow.async(() -> {
            try {
                flow.sleep(LONG);
            } finally {
                work("unlock");
            }
        });
        Task<?> winner = flow.async(() -> work("winner"));
        flow.any(List.of(loser, winner));
        awaitGo();
    }

    private void cancelTask() {
        Task<?> task = flow.async(() -> {
            try {
                work("slow");
            } finally {
                work("unlock");
            }
        });
        awaitGo();
        task.cancel();
        try {
            task.join();
        } catch (TaskCancellation cancellation) {
            work("caught");
        }
    }

    private void drain() {
        work("slow");
        while (!signals.isEmpty()) {
            work(signals.remove(0));
        }
    }

    private void values() {
        Desk.Invoice invoice = desk.invoice();
        awaitGo();
        trace.add(invoice.toString());
    }

    private void messages() {
        String other = flow.start(
                Errand.class, StartOptions.withId(flow.id() + "-detached"), errand -> errand.run(List.of("wait")));
        flow.signal(Errand.class, other, errand -> errand.send("once"));
        awaitGo();
        flow.signal(Errand.class, other, errand -> errand.send("go"));
        work("sent");
    }
}
