package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An instance lacks an activity, or cannot read its call. The activity has one attempt, so a spent one would fail its workflow. */
class ActivityForwardingTests {

    private static final String WITHOUT_BEAN = """
            enum Speed { SLOW, FAST }
            @Activities(appId = "lab") interface Desk { @Activity(attempts = 1) Mono<String> ship(Speed speed); }
            @Workflow("Order") interface Order { @Run String run(); }
            @Workflow("Order") class OrderImpl implements Order {
                final Desk desk;
                OrderImpl(Desk desk) { this.desk = desk; }
                public String run() { return desk.ship(Speed.values()[Speed.values().length - 1]).block(); }
            }
            """;

    private static final String WITH_BEAN = WITHOUT_BEAN + """
            record DeskBean(List<String> effects, Mono<?> minute) implements Desk {
                public Mono<String> ship(Speed speed) { effects.add(speed + " by " + ActivityContext.current().attempt()); return minute.thenReturn("shipped"); }
            }
            """;

    private static final String WITHOUT_CONSTANT = WITH_BEAN.replace("SLOW, FAST", "SLOW");

    private final BeanLab beans = new BeanLab(1, 3, false);
    private final Lab lab = beans.lab;

    @AfterEach
    void close() {
        beans.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOneInstanceThatHasTheActivityRunsEachCallOnce(boolean writesDaprReminders) {
        lab.settings = Lab.settings(writesDaprReminders);
        beans.deploy(CompiledCode.of(WITHOUT_BEAN));
        beans.deployOn(2, CompiledCode.of(WITH_BEAN));

        IntStream.range(0, 6).forEach(n -> beans.send(beans.calls(0, "Order").start("w" + n)));

        IntStream.range(0, 6).forEach(n -> assertThat(beans.result("w" + n)).isEqualTo("shipped"));
        assertThat(beans.calls).hasSize(6).containsOnly("FAST by 1");
    }

    @Test
    void anActivityThatNoInstanceHasWaitsAndSaysWhy() {
        beans.deploy(CompiledCode.of(WITHOUT_BEAN));
        String id = beans.idOn(0, "w");
        beans.send(beans.calls(0, "Order").start(id));
        lab.pass(Duration.ofMinutes(10));
        assertThat(beans.info(id).stuckReason()).contains("no @Activities bean with the activity 'Desk.ship'");

        beans.deployOn(1, CompiledCode.of(WITH_BEAN));
        lab.pass(Duration.ofSeconds(12));
        assertThat(beans.calls).containsExactly("FAST by 1");
    }

    @Test
    void theAttemptIsRepeatedAtNoCostIfTheOtherInstanceDies() {
        beans.deploy(CompiledCode.of(WITHOUT_BEAN));
        beans.deployOn(2, CompiledCode.of(WITH_BEAN));
        String id = beans.idOn(0, "w");
        beans.send(beans.calls(0, "Order").start(id));
        lab.pass(Duration.ofSeconds(10));
        lab.kill(2);

        assertThat(beans.result(id)).isEqualTo("shipped");
        assertThat(beans.calls).containsExactly("FAST by 1", "FAST by 1");
    }

    private String leaveACallThatCannotBeRead() {
        beans.deploy(CompiledCode.of(WITH_BEAN));
        String id = beans.idOn(0, "w");
        beans.send(beans.calls(0, "Order").start(id));
        beans.deploy(CompiledCode.of(WITHOUT_CONSTANT));
        beans.calls.clear();
        lab.pass(Duration.ofMinutes(10));
        return id;
    }

    @Test
    void aCallThatCannotBeReadWaitsForAnInstanceThatCan() {
        String id = leaveACallThatCannotBeRead();
        assertThat(beans.info(id).status()).isEqualTo(WorkflowStatus.RUNNING);
        assertThat(beans.info(id).stuckReason()).contains("mismatch", "the call of the activity 'Desk.ship'");
        assertThat(beans.calls).isEmpty();

        beans.deployOn(1, CompiledCode.of(WITH_BEAN));
        assertThat(beans.result(id)).isEqualTo("shipped");
        assertThat(beans.calls).containsExactly("FAST by 1");
    }

    @Test
    void aCancellationEndsTheWaitOfACallThatCannotBeRead() {
        String id = leaveACallThatCannotBeRead();
        beans.cancel(id);

        assertThatThrownBy(() -> beans.result(id)).hasMessageContaining("cancelled");
        assertThat(beans.calls).isEmpty();
    }
}
