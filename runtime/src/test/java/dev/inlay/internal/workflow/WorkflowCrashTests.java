package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.workflow.StartOptions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A step ends its process at once, before the events that it has got are in the store. */
class WorkflowCrashTests {

    private final BeanLab beans = new BeanLab(1, 3, false);
    private final Lab lab = beans.lab;
    private final AtomicInteger crashes = new AtomicInteger();
    private volatile boolean isPoison = true;

    enum Cause {
        RESULT,
        TIMER,
        SCHEDULED_START
    }

    @AfterEach
    void close() {
        beans.close();
    }

    private String code(Scripted run) {
        if (run.input.equals("fine")) {
            return run.shop.echo("fine");
        } else if (run.input.equals(Cause.RESULT.name())) {
            run.shop.echo("effect");
        } else if (run.input.equals(Cause.TIMER.name())) {
            run.flow.sleep(Duration.ofSeconds(1));
        }
        if (isPoison) {
            crashes.incrementAndGet();
        }
        return "done";
    }

    private void start(Cause cause) {
        beans.deploy(this::code);
        StartOptions options = StartOptions.withId("w");
        lab.result(beans.client()
                .start(
                        Script.class,
                        cause == Cause.SCHEDULED_START
                                ? options.startAt(lab.time.now().plusSeconds(1))
                                : options,
                        script -> script.run(cause.name())));
    }

    @ParameterizedTest
    @EnumSource
    void aStepThatCrashesItsInstanceAtOnceIsSetAsideAndOthersGoOn(Cause cause) {
        beans.guardsSteps = true;
        beans.stepTime = Duration.ofMillis(300);
        start(cause);

        for (int tick = 0, seen = 0; tick < 1_500; tick++) {
            lab.pass(Duration.ofMillis(200));
            if (crashes.get() > seen) {
                seen = crashes.get();
                lab.killAll();
            }
        }

        // A crash counts after 15 seconds, in which the lab restarts its instances several times.
        assertThat(crashes).as("crashes in five minutes").hasValueBetween(5, 20);
        beans.start("other", "fine");
        assertThat(beans.result("other")).isEqualTo("fine");
        isPoison = false;
        assertThat(beans.result("w")).isEqualTo("done");
    }
}
