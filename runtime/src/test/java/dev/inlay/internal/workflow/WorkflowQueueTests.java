package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** The limits of queues, on three instances. */
class WorkflowQueueTests extends QueueScenarios {

    @Test
    void workflowsArePendingUntilTheyAreAdmittedInTheirOrderAndKeepTheirSignals() {
        deploy(2, null, null, Scripted::next);
        Stream.of("a", "b", "c", "d").forEach(id -> beans.start(id, ""));
        beans.signal("d", "early");
        assertThat(running("a", "b", "c", "d")).containsExactly("a", "b");
        assertThat(beans.info("d").status()).isEqualTo(WorkflowStatus.PENDING);

        beans.signal("a", "");
        assertThat(running("a", "b", "c", "d")).containsExactly("b", "c");

        beans.signal("b", "");
        beans.signal("c", "");
        assertThat(beans.result("d")).isEqualTo("early");
        assertNothingIsLeft();
    }

    @Test
    void aBusyKeyHoldsUpNoOtherAndAnHourOfWaitingAddsNoEvents() {
        deploy(2, 1, null, Scripted::next);
        Stream.of("x1", "x2", "y1", "z1", "z2").forEach(id -> start(id, id.substring(0, 1)));
        beans.lab.pass(Duration.ofHours(1));

        assertThat(running("x1", "x2", "y1", "z1", "z2")).containsExactly("x1", "y1");
        assertThat(beans.lab.result(beans.lab.client().history("z1"))).hasSizeLessThan(15);

        beans.signal("x1", "");
        beans.signal("y1", "");
        assertThat(running("x2", "z1", "z2")).containsExactly("x2", "z1");
    }

    @Test
    void theRateHoldsAlsoAfterAPause() {
        deploy(null, null, "2/s", run -> run.shop.echo(run.flow.id()) + run.next());
        beans.start("first", "");
        beans.lab.pass(MINUTE);
        beans.calls.clear();

        beans.lab.result(Flux.range(0, 30)
                .flatMap(number -> beans.client().start(Script.class, "w" + number, script -> script.run("")))
                .then());

        beans.lab.pass(Duration.ofMillis(5_250));
        assertThat(beans.calls).hasSize(11);
        beans.lab.pass(Duration.ofSeconds(10));
        assertThat(beans.calls).hasSize(30);
    }

    @Test
    void aWorkflowThatIsTerminatedPurgedOrCancelledKeepsNoPermit() {
        deploy(1, null, null, Scripted::next);
        Stream.of("a", "b", "c", "d").forEach(id -> beans.start(id, ""));

        beans.lab.result(beans.client().cancel("b"));
        beans.lab.result(beans.lab.client().purge("c", true, true));
        beans.lab.result(beans.client().terminate("a"));
        beans.lab.pass(Duration.ofSeconds(11));

        assertThat(beans.info("b").status()).isEqualTo(WorkflowStatus.CANCELED);
        assertThat(running("d")).containsExactly("d");
        beans.signal("d", "");
        assertNothingIsLeft();
    }

    @Test
    void aWorkflowThatIsCancelledKeepsItsPermitUntilItsActivityHasEnded() {
        deploy(1, null, null, run -> run.flow.async(() -> run.shop.stubborn(run.flow.id())) + run.next());
        Stream.of("a", "b").forEach(id -> beans.start(id, ""));

        beans.lab.result(beans.client().cancel("a"));
        beans.lab.pass(MINUTE.plusSeconds(5));

        assertThat(beans.calls).containsExactly("a", "a ended", "b");
    }

    @Test
    void waitersThatWereTerminatedDoNotUseUpTheRate() {
        deploy(null, null, "1/m", Scripted::next);
        Stream.of("a", "b", "c", "d", "e").forEach(id -> beans.start(id, ""));
        Stream.of("b", "c", "d").forEach(id -> beans.lab.result(beans.client().terminate(id)));

        beans.lab.pass(MINUTE.minusSeconds(10));
        assertThat(running("a", "e")).containsExactly("a");

        beans.lab.pass(Duration.ofSeconds(15));
        assertThat(running("a", "e")).containsExactly("a", "e");
    }

    @Test
    void newLimitsReachABacklog() {
        deploy(1, null, null, Scripted::next);
        Stream.of("a", "b", "c", "d").forEach(id -> beans.start(id, ""));

        deploy(2, null, null, Scripted::next);
        beans.signal("a", "");

        assertThat(running("b", "c", "d")).containsExactly("b", "c");
    }

    @Test
    void descendantsDoNotWaitForTheirAncestorWhichKeepsItsPermitWhenItContinues() {
        deploy(1, null, null, run -> switch (run.input) {
            case "" -> run.flow.continueAsNew("root");
            case "root" -> run.flow.child(Script.class).run("child") + run.next();
            case "child" -> run.flow.child(Script.class).run("grandchild");
            default -> run.shop.echo(run.input);
        });
        beans.start("a", "");
        beans.start("b", "second");
        beans.lab.pass(MINUTE);
        assertThat(beans.calls).containsExactly("grandchild");

        beans.signal("a", "");

        assertThat(beans.result("b")).isEqualTo("second");
        assertNothingIsLeft();
    }

    @Test
    void aQueueCanBeAddedAndRemovedWhileWorkflowsAreOpen() {
        beans.deploy(Scripted::next);
        beans.start("before", "");
        deploy(1, null, null, Scripted::next);
        Stream.of("a", "b").forEach(id -> beans.start(id, ""));
        beans.signal("before", "1");
        assertThat(beans.result("before")).isEqualTo("1");

        beans.deployClasses(Scripted.class);
        beans.signal("b", "3");
        beans.signal("a", "2");

        assertThat(beans.result("b")).isEqualTo("3");
        assertNothingIsLeft();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aCrashAtAnyWriteBreaksNoLimitAndLeaksNoPermit(boolean writesDaprReminders) {
        AtomicInteger left = new AtomicInteger();
        for (int crash = 1; left.get() <= 0; crash += 3) {
            beans.close();
            beans = new BeanLab(crash, 3, writesDaprReminders);
            deploy(1, 1, null, run -> run.shop.echo(run.flow.id()) + run.next());
            List<String> ids = List.of("x1", "x2", "y1");
            ids.forEach(id -> start(id, id.substring(0, 1)));
            left.set(crash);
            beans.lab.store.aroundWrite = writer -> {
                if (left.decrementAndGet() == 0) {
                    beans.lab.killAll();
                }
            };
            for (String id : List.of("x1", "y1", "x2")) {
                beans.lab.pass(MINUTE);
                assertThat(running("x1", "x2", "y1")).as("with crash %d", crash).containsExactly(id);
                beans.repeat(client -> client.update(Script.class, id, "end", script -> script.addChecked("end")));
                beans.lab.pass(MINUTE.multipliedBy(2));
                assertThat(beans.info(id).status()).isEqualTo(WorkflowStatus.COMPLETED);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aCrashAtATerminationDoesNotKeepTheSlotUntilTheNextCheck(int write) {
        deploy(1, null, null, Scripted::next);
        start("a", "key");
        start("b", "key");
        beans.lab.pass(Duration.ofMinutes(25));

        crashAtWrite(write);
        beans.repeat(client -> client.terminate("a"));
        beans.lab.pass(Duration.ofSeconds(30));

        assertThat(running("a", "b")).containsExactly("b");
    }

    private void failFirstAndAdmitSecond() {
        deploy(1, 1, null, run -> run.shop.echo(run.flow.id()) + run.next());
        beans.failing.add("a");
        Stream.of("ahead", "a", "b", "c").forEach(id -> start(id, "key"));
        beans.signal("ahead", "");
        beans.lab.pass(MINUTE);
        beans.failing.clear();
        beans.calls.clear();
    }

    @Test
    void aResumedRetryTakesTheNextSlotAndReturnsIt() {
        failFirstAndAdmitSecond();

        CompletableFuture<Void> retry = beans.client().retry("a", false).toFuture();
        beans.lab.pass(Duration.ofSeconds(25));
        assertThat(beans.calls).isEmpty();
        beans.signal("b", "");
        beans.lab.pass(Duration.ofMinutes(5));

        assertThat(retry).isCompleted();
        assertThat(running("a", "b", "c")).containsExactly("a");
        beans.signal("a", "");
        assertThat(beans.calls).containsExactly("a", "c");
    }

    @Test
    void aResumedRetryIsRefusedIfNoSlotBecomesFree() {
        failFirstAndAdmitSecond();

        assertThatThrownBy(() -> beans.lab.result(beans.client().retry("a", false)))
                .hasMessageContaining("its queue 'orders' has no free slot");
        beans.signal("b", "");

        assertThat(beans.info("a").status()).isEqualTo(WorkflowStatus.FAILED);
        assertThat(beans.calls).containsExactly("c");
    }

    @ParameterizedTest
    @CsvSource({
        "0, , concurrency is 0",
        "1001, , 1 to 1000",
        ", 10, rate is '10'",
        ", 1/0s, rate is '1/0s'",
        ", , has no limit"
    })
    void invalidLimitsAreRefused(Integer concurrency, String rate, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> QueueSettings.of(concurrency, null, rate))
                .withMessageContaining(message);
    }
}
