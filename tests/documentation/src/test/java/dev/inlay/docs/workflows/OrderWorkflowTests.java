package dev.inlay.docs.workflows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.verify;

import dev.inlay.docs.workflows.Shop.Order;
import dev.inlay.test.InlayTest;
import dev.inlay.test.TestTime;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

@InlayTest
class OrderWorkflowTests {

    @Autowired
    Orders orders;

    @Autowired
    BlockingWorkflowClient workflows;

    @Autowired
    TestTime time;

    @MockitoSpyBean
    Payments payments;

    @Test
    void anOrderThatNobodyApprovesIsRefunded() {
        Order order = new Order("42", "ann", 5);
        orders.place(order);

        time.advance(Duration.ofDays(3));

        assertThat(workflows.get("42").status()).isEqualTo(WorkflowStatus.FAILED);
        verify(payments).refund(order);
    }
}
