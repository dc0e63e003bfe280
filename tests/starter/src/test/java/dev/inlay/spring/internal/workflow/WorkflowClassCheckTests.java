package dev.inlay.spring.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.workflow.WorkflowContext;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** The start names the calls of a workflow that depend on its thread or that a replay would not repeat. */
class WorkflowClassCheckTests {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    static class Careless {
        Object[] run(WorkflowContext flow) {
            return new Object[] {
                TENANT.get(),
                new ReentrantLock(),
                new Semaphore(1),
                Instant.now(),
                flow.once(UUID.class, () -> UUID.randomUUID())
            };
        }
    }

    @Test
    void eachCallIsReportedWithItsCureExceptInOnce() {
        assertThat(WorkflowClassCheck.findings(Careless.class))
                .map(text -> text.replaceAll("^line \\d+ calls |, or an activity", ""))
                .containsExactly(
                        "ThreadLocal.get (cure: a field)",
                        "ReentrantLock.<init> (cure: WorkflowContext.newLock)",
                        "Semaphore.<init> (cure: WorkflowContext.newLock)",
                        "Instant.now (cure: WorkflowContext.now)");
    }
}
