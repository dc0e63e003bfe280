package dev.inlay.spring.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.workflow.AllowNondeterminism;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.WorkflowContext;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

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

    static class Base {
        Object inherited() {
            return Stream.generate(UUID::randomUUID);
        }
    }

    static class Careful extends Base {

        Object run(WorkflowContext flow) {
            return List.of(
                    flow.once(UUID.class, UUID::randomUUID), flow.once(Long.class, () -> onlyRecorded()), logged());
        }

        private long onlyRecorded() {
            return System.nanoTime();
        }

        @AllowNondeterminism
        Supplier<Instant> logged() {
            return () -> Instant.now();
        }

        @Query
        public Instant age() {
            return Instant.now();
        }
    }

    @Test
    void onlyTheCodeThatAReplayRepeatsCountsAlsoInASuperclass() {
        assertThat(WorkflowClassCheck.findings(Careful.class))
                .singleElement()
                .asString()
                .contains("UUID.randomUUID");
    }

    @AllowNondeterminism
    static class Retired extends Careless {}

    @Test
    void theStartRefusesSuchAClassUnlessItIsAllowed() {
        assertThatThrownBy(() -> WorkflowClassCheck.checkAll(List.of(Careless.class), new DefaultListableBeanFactory()))
                .hasMessageContainingAll("Instant.now", "WorkflowContext.now", "@AllowNondeterminism");
        assertThat(WorkflowClassCheck.findings(Retired.class)).isEmpty();
    }
}
