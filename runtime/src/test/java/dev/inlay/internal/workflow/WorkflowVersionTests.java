package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Instances with version 1 of a workflow run beside instances that also have version 2. */
class WorkflowVersionTests {

    private static final String OLD = """
            @Activities interface Till { String charge(String text); }
            record TillBean(List<String> effects, Mono<?> minute) implements Till {
                public String charge(String text) { effects.add(text); return text; }
            }
            @Workflow("Purchase") interface First {
                @Run String run(String way); @Signal void approve(); @Signal void remind();
            }
            @Workflow(value = "Purchase", queue = "sales") class FirstImpl implements First {
                final WorkflowContext flow; final Till till; boolean approved;
                FirstImpl(WorkflowContext flow, Till till) { this.flow = flow; this.till = till; }
                public void approve() { approved = true; }
                public void remind() {}
                public String run(String way) { flow.await(() -> approved || way.equals("now")); return till.charge("first"); }
            }
            """;

    private static final String NEW = OLD + """
            @Workflow(value = "Purchase", version = 2) interface Second {
                @Run String run(String way); @Signal void approve(); @Signal void withdraw(); @Update int discount();
            }
            @Workflow(value = "Purchase", version = 2, queue = "sales") class SecondImpl implements Second {
                final WorkflowContext flow; final Till till; boolean approved;
                SecondImpl(WorkflowContext flow, Till till) { this.flow = flow; this.till = till; }
                public void approve() { approved = true; }
                public void withdraw() {}
                public int discount() { return 30; }
                public String run(String way) {
                    if (way.equals("again")) return flow.continueAsNew("again");
                    flow.await(() -> approved || way.equals("now"));
                    return till.charge("second");
                }
            }
            @Workflow("Agent") interface Agent { @Run String run(String way, String id); }
            @Workflow("Agent") class AgentImpl implements Agent {
                final WorkflowContext flow;
                AgentImpl(WorkflowContext flow) { this.flow = flow; }
                public String run(String way, String id) {
                    if (way.equals("child")) return flow.child(Second.class, id).run("now");
                    if (way.equals("detached")) return flow.start(Second.class, StartOptions.withId(id), w -> w.run("now"));
                    flow.signal(Second.class, id, Second::withdraw);
                    return "sent";
                }
            }
            """;

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;
    private final List<PublishRequest> rows = new ArrayList<>();

    WorkflowVersionTests() {
        beans.queues = Map.of("sales", QueueSettings.of(10, null, null));
        lab.index.exists = true;
    }

    @AfterEach
    void close() {
        beans.close();
    }

    /** Its caller is always in a transaction. */
    private final class Outbox implements WorkflowOutbox {

        @Override
        public Mono<Boolean> offer(Supplier<PublishRequest> event, Mono<Void> check) {
            return check.then(Mono.fromSupplier(() -> rows.add(event.get())));
        }

        @Override
        public Mono<Void> rememberStart(String instanceId, byte[] start) {
            return Mono.empty();
        }

        @Override
        public Mono<byte[]> rememberedStart(String instanceId) {
            return Mono.empty();
        }

        @Override
        public Mono<Boolean> mayHave(String instanceId) {
            return Mono.just(false);
        }
    }

    private CompiledCode.Calls inTransaction(String type) {
        return CompiledCode.of(NEW).calls(beans.clientWith(new Outbox()), type);
    }

    private void relay() {
        rows.forEach(row -> beans.send(BeanWorkflows.relay(lab.instances.get(1).workflows, row)));
    }

    private void deployNewBesideOld() {
        beans.deploy(CompiledCode.of(OLD));
        beans.deployOn(0, CompiledCode.of(NEW));
    }

    private void assertWaitsForVersion2(String id) {
        beans.assertStalled(id, "started for version 2 of 'Purchase'", "has only version 1");
        lab.pass(Duration.ofMinutes(20));
        assertThat(beans.calls).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "outbox", "signal", "child", "detached"})
    void aStartWaitsForItsVersionAndGoesOnPromptly(String way) {
        deployNewBesideOld();
        String id = beans.idOn(1, "w");
        switch (way) {
            case "client" -> beans.send(beans.calls(0, "Second").start(id, "'now'"));
            case "outbox" -> beans.send(inTransaction("Second").start(id, "'now'"));
            case "signal" -> beans.send(beans.calls(0, "Second").signalWithStart(id, "approve", "''"));
            default -> beans.send(beans.calls(0, "Agent").start(beans.idOn(0, "a"), "'" + way + "'", "'" + id + "'"));
        }
        relay();
        assertWaitsForVersion2(id);

        beans.deployOn(1, CompiledCode.of(NEW));
        lab.pass(Duration.ofSeconds(5));
        assertThat(beans.calls).containsExactly("second");
    }

    @Test
    void noStartOfARollingDeploymentRunsTheOlderVersion() {
        deployNewBesideOld();
        IntStream.range(0, 20).forEach(n -> beans.send(beans.calls(0, "Second").start("w" + n, "'now'")));
        lab.pass(Duration.ofMinutes(5));
        assertThat(beans.calls).hasSize(10);

        beans.deployOn(1, CompiledCode.of(NEW));
        lab.pass(Duration.ofSeconds(10));
        assertThat(beans.calls).hasSize(20).containsOnly("second");
    }

    @Test
    void aRunThatHasContinuedAsNewDoesNotReturnToTheOlderVersionInARollback() {
        beans.stepTime = Duration.ofSeconds(1);
        beans.deploy(CompiledCode.of(NEW));
        beans.send(beans.calls(0, "Second").start("w", "'again'"));
        lab.pass(Duration.ofMinutes(1));
        assertThat(lab.result(lab.client().read("w")).generation()).isGreaterThan(1);

        beans.deploy(CompiledCode.of(OLD));
        assertWaitsForVersion2("w");
    }

    @Test
    void aStartOfTheOlderVersionGetsTheHighestOneThatReadsItsInput() {
        beans.deploy(CompiledCode.of(NEW));
        beans.send(beans.calls(0, "First").start("same", "'now'"));
        assertThat(beans.result("same")).isEqualTo("second");

        beans.deploy(CompiledCode.of(OLD + """
                @Workflow(value = "Purchase", version = 2) class Other { @Run public String run(int[] way) { return "other"; } }
                """));
        beans.send(beans.calls(0, "First").start("changed", "'now'"));
        assertThat(beans.result("changed")).isEqualTo("first");
    }

    @Test
    void eachVersionHasItsOwnEntriesInTheContract() {
        beans.deploy(CompiledCode.of(NEW));

        assertThat(lab.instances.get(0).contracts.entries())
                .map(Object::toString)
                .containsExactly(
                        "activity Till.charge",
                        "signal Purchase.approve",
                        "signal Purchase.remind",
                        "signal Purchase@2.approve",
                        "signal Purchase@2.withdraw",
                        "update Purchase@2.discount",
                        "workflow Agent",
                        "workflow Purchase",
                        "workflow Purchase@2");
    }

    private void openVersion1() {
        beans.deploy(CompiledCode.of(OLD));
        beans.send(beans.calls(0, "First").start("w", "''"));
        beans.deploy(CompiledCode.of(NEW));
    }

    private void assertRefused(Mono<?> call, String text) {
        assertThatThrownBy(() -> beans.send(call))
                .cause()
                .isInstanceOfSatisfying(
                        WorkflowCallException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(WorkflowCallException.Reason.INVALID))
                .hasMessageContaining(text);
    }

    @Test
    void everySenderOfASignalOrUpdateThatTheRunLacksIsRefusedAndTheRunGoesOn() {
        openVersion1();
        String refusal = "it runs version 1, which has no signal 'withdraw'";

        assertRefused(beans.calls(0, "Second").signal("w", "withdraw"), refusal);
        assertRefused(beans.calls(0, "Second").signalWithStart("w", "withdraw", "''"), refusal);
        assertRefused(inTransaction("Second").signal("w", "withdraw"), refusal);
        beans.send(beans.calls(0, "Agent").start("a", "'signal'", "'w'"));
        assertThatThrownBy(() -> beans.result("a")).hasMessageContaining(refusal);
        assertThatThrownBy(() -> beans.send(beans.calls(0, "Second").update("w", "discount")))
                .hasCauseInstanceOf(WorkflowFailure.class)
                .hasMessageContaining("the event 'discount' has no method");
        lab.raise("w", "withdraw", "");
        beans.send(beans.calls(0, "Second").signal("w", "approve"));

        assertThat(rows).isEmpty();
        assertThat(beans.result("w")).isEqualTo("first");
    }

    @Test
    void aSignalThatWasCommittedBeforeTheRunHadAVersionStallsItUntilItHasTheMethod() {
        deployNewBesideOld();
        String id = beans.idOn(1, "w");
        beans.send(inTransaction("Second").signal(id, "withdraw"));
        beans.send(beans.calls(1, "First").start(id, "''"));
        relay();
        beans.send(beans.calls(1, "First").signal(id, "approve"));
        beans.assertStalled(id, "it runs version 1, but was sent a signal of version 2", "give FirstImpl a method");
        assertThat(beans.calls).isEmpty();

        beans.deploy(CompiledCode.of(OLD.replace(
                "public void remind() {}",
                "public void remind() {} @Signal public void withdraw() { till.charge(\"withdrawn\"); }")));
        assertThat(beans.result(id)).isEqualTo("first");
        assertThat(beans.calls).containsExactlyInAnyOrder("withdrawn", "first");
    }

    @Test
    void aSignalThatTheNewerVersionHasDroppedIsRefused() {
        beans.deploy(CompiledCode.of(NEW));
        beans.send(beans.calls(0, "Second").start("w", "''"));

        assertRefused(beans.calls(0, "First").signal("w", "remind"), "it runs version 2, which has no signal 'remind'");
        assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.RUNNING);
    }
}
