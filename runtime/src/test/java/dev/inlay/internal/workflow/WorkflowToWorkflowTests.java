package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Workflows start and signal each other. */
class WorkflowToWorkflowTests {

    private static String code(BeanLab.Scripted run) {
        if (run.input.equals("child")) {
            return run.next();
        } else if (run.input.equals("detached")) {
            run.flow.signal(Script.class, "w", parent -> parent.add("done"));
            return run.next();
        }
        Task<String> child =
                run.flow.async(() -> run.flow.child(Script.class, "c").run("child"));
        run.flow.signal(Script.class, "c", each -> each.add("hello"));
        run.flow.start(Script.class, StartOptions.withId("d"), each -> each.run("detached"));
        run.flow.start(Script.class, StartOptions.withRandomId(), each -> each.run("detached"));
        run.flow.sleep(Duration.ofMinutes(3));
        return child.join() + run.items;
    }

    @Test
    void eachStartAndSignalArrivesOnceWhereverTheCrashIs() {
        AtomicInteger left = new AtomicInteger();
        for (int crash = 1; left.get() <= 0; crash++) {
            try (BeanLab beans = new BeanLab(1, 2, false)) {
                beans.deploy(WorkflowToWorkflowTests::code);
                left.set(crash);
                beans.lab.store.aroundWrite = writer -> {
                    if (left.decrementAndGet() == 0) {
                        beans.lab.killAll();
                    }
                };
                beans.repeat(client -> client.start(Script.class, "w", script -> script.run("")));
                beans.lab.pass(Duration.ofMinutes(6));
                beans.lab.store.aroundWrite = writer -> {};

                assertThat(beans.result("w")).as("crash %d", crash).isEqualTo("hello[done, done]");
                beans.lab.result(beans.client().purge("w"));
                assertThat(beans.info("d").status()).isEqualTo(WorkflowStatus.RUNNING);
            }
        }
    }

    @Test
    void aRefusalReachesTheCodeButHoldsUpNoCompensation() {
        try (BeanLab beans = new BeanLab(1, 2, false)) {
            beans.deploy(run -> {
                List<Runnable> calls = List.of(
                        () -> run.flow.signal(Script.class, "nobody", each -> each.add("")),
                        () -> run.flow.signal(Script.class, "a/b", each -> each.add("")),
                        () -> run.flow.start(Script.class, StartOptions.withId("w"), each -> each.run("")));
                for (Runnable call : calls) {
                    try {
                        call.run();
                    } catch (WorkflowFailure refusal) {
                        run.items.add(refusal.getMessage());
                    }
                }
                run.flow.onFailure(calls.get(0));
                run.flow.compensate();
                return run.flow.start(Script.class, StartOptions.withId("w").unlessExists(), each -> each.run(""))
                        + run.items;
            });
            beans.start("w", "");

            assertThat(beans.result("w"))
                    .containsSubsequence("w[", "'nobody' does not exist", "id is not allowed", "'w' exists already");
        }
    }
}
