package dev.inlay.test.strict.patterns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.test.InlayTest;
import dev.inlay.test.TestTime;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Common patterns of workflows. The comment of each workflow names its counterpart in temporalio/samples-java. The
 * properties equal those of {@code StrictWorkflowTests}, so that Spring reuses its context.
 */
@InlayTest(properties = {"spring.main.web-application-type=none", "inlay.workflows.queues.stays.rate=100/s"})
abstract class PatternTest {

    @Autowired
    TestTime time;

    @Autowired
    ShopLog log;

    BlockingWorkflowClient workflows;

    @BeforeEach
    void openTheShop(@Autowired WorkflowClient client) {
        workflows = client.blocking();
        log.reset();
    }

    WorkflowStatus status(String id) {
        return workflows.get(id).status();
    }

    /** Fails for a stalled workflow, for which {@code result} would wait without end. */
    String resultAfter(Duration duration, String id) {
        time.advance(duration);
        assertThat(status(id))
                .as("stuck: %s, log: %s", workflows.get(id).stuckReason(), log.entries())
                .isEqualTo(WorkflowStatus.COMPLETED);
        return workflows.result(id, String.class);
    }
}
