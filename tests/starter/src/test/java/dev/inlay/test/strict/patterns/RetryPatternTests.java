package dev.inlay.test.strict.patterns;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Retries that wait for a slow service, without a loop in the workflow. */
class RetryPatternTests extends PatternTest {

    /** polling/infrequent. */
    @Workflow
    static class InkCheck {
        private final WorkflowContext flow;
        private final PrintShop shop;

        InkCheck(WorkflowContext flow, PrintShop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Run
        public String run(int dryAtMinute) {
            ActivityOptions hourly =
                    ActivityOptions.defaults().attempts(Activity.UNLIMITED).backoff(ofHours(1), ofHours(1));
            return flow.withOptions(shop, hourly).checkInk(dryAtMinute);
        }
    }

    @Test
    void anActivityIsRetriedAtALongIntervalUntilItSucceeds() {
        workflows.start(InkCheck.class, "job", check -> check.run(12 * 60));

        assertThat(resultAfter(ofHours(13), "job")).isEqualTo("dry");
        // The jitter shortens each delay by up to a fifth.
        assertThat(log.entries()).hasSizeBetween(13, 16);
    }

    /** polling/infrequentwithretryafter. */
    @Workflow
    static class Pickup {
        private final PrintShop shop;

        Pickup(PrintShop shop) {
            this.shop = shop;
        }

        @Run
        public String run(List<Integer> busyMinutes) {
            return shop.callCourier(busyMinutes);
        }
    }

    @Test
    void anActivityChoosesTheTimeOfItsNextAttempt() {
        workflows.start(Pickup.class, "job", pickup -> pickup.run(List.of(40, 5, 90)));

        assertThat(resultAfter(ofHours(3), "job")).isEqualTo("collected");
        assertThat(log.entries()).containsExactly("0: called", "40: called", "45: called", "135: called");
    }
}
