package com.example.agent;

import static com.example.agent.ScriptedModel.toolCall;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import com.example.agent.SupportAgent.Approval;
import com.example.agent.SupportAgent.Decision;
import dev.inlay.test.InlayTest;
import dev.inlay.test.TestTime;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;
import org.springframework.ai.chat.messages.AssistantMessage.ToolCall;
import org.springframework.ai.model.tool.ToolCallingChatOptions;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@InlayTest(properties = "spring.ai.openai.api-key=unused")
@Import(ScriptedModel.class)
class SupportAgentTests {

    static final ToolCall REFUND = toolCall("refund", "{\"orderId\": \"42\", \"cents\": 500}");

    @Autowired
    TicketController tickets;

    @Autowired
    ScriptedModel model;

    @Autowired
    TestTime time;

    @MockitoBean
    OrderSystem orders;

    @AfterEach
    void resetTheModel() {
        model.reset();
    }

    @Test
    void aRefundIsPaidOnlyAfterItsApproval() {
        model.calls(REFUND).answers("You get 5 euros back.");
        tickets.open("1", "The teapot of order 42 is broken.");
        time.awaitIdle();
        verifyNoInteractions(orders);

        tickets.decide("1", new Decision(tickets.show("1").approval().id(), true, null));
        time.awaitIdle();

        verify(orders).refund(eq("42"), eq(500), any());
        assertThat(tickets.show("1").answer()).isEqualTo("You get 5 euros back.");
    }

    @Test
    void theModelLearnsThatNobodyHasApprovedInTwoDays() {
        model.calls(REFUND).answers("A colleague will contact you.");
        tickets.open("1", "The teapot of order 42 is broken.");

        time.advance(Duration.ofDays(2));

        assertThat(model.lastResults()).containsExactly("Not done: nobody has approved the call in time.");
        verifyNoInteractions(orders);
    }

    @Test
    void theModelLearnsTheReasonForARefusal() {
        model.calls(REFUND).answers("Please send a photo.");
        open();

        decide(approval(), false, "we need a photo");

        assertThat(model.lastResults()).singleElement().asString().contains("refused", "we need a photo");
        assertThat(tickets.show("1").answer()).isEqualTo("Please send a photo.");
        verifyNoInteractions(orders);
    }

    @Test
    void aDecisionCountsOnceAndOnlyForTheCallThatWasShown(@Autowired WorkflowClient workflows) {
        // The model gives both calls the same id.
        ToolCall larger = toolCall("refund", "{\"orderId\": \"42\", \"cents\": 90000}");
        model.calls(REFUND, larger).answers("Done.");
        open();
        Approval first = approval();
        assertThat(first.arguments()).isEqualTo(REFUND.arguments());

        decide(first, true, null);
        assertThatThrownBy(() -> decide(first, true, null)).hasMessageContaining("409");
        // As if a second request had passed the controller's check at the same time.
        Decision repeated = new Decision(first.id(), true, null);
        workflows.blocking().signal(SupportAgent.class, "ticket-1", agent -> agent.decide(repeated));
        time.awaitIdle();

        assertThat(approval().arguments()).isEqualTo(larger.arguments());
        verify(orders).refund(eq("42"), eq(500), any());
        verifyNoMoreInteractions(orders);
    }

    @Test
    void aLateApprovalDoesNotApproveTheNextCall(@Autowired WorkflowClient workflows) {
        model.calls(REFUND).calls(REFUND).answers("Done.");
        open();
        Decision late = new Decision(approval().id(), true, null);
        time.advance(Duration.ofDays(2));

        workflows.blocking().signal(SupportAgent.class, "ticket-1", agent -> agent.decide(late));
        time.awaitIdle();

        assertThat(approval().id()).isNotEqualTo(late.approvalId());
        verifyNoInteractions(orders);
    }

    @Test
    void callsRunInParallelAndDoNotWaitForAnApproval() {
        CyclicBarrier both = new CyclicBarrier(2);
        when(orders.describe(any())).then(call -> {
            both.await(10, TimeUnit.SECONDS);
            return "order " + call.getArgument(0);
        });
        model.calls(REFUND, find("1"), find("2")).answers("Done.");
        open();
        verify(orders, times(2)).describe(any());

        decide(approval(), true, null);

        assertThat(model.lastResults()).containsExactly("\"Done\"", "\"order 1\"", "\"order 2\"");
    }

    @Test
    void theMistakesOfTheModelGoBackToItWithoutARetry() {
        model.calls(
                        toolCall("deleteOrder", "{}"),
                        toolCall("findOrder", "{\"orderId\": "),
                        toolCall("findOrder", ""),
                        toolCall("refund", "{\"orderId\": \"42\"}"),
                        toolCall("refund", "{\"orderId\": \"42\", \"cents\": \"all\"}"),
                        toolCall("refund", "{\"orderId\": \"42\", \"cents\": 4.5}"),
                        toolCall("refund", "{\"orderId\": \"42\", \"cents\": -1}"))
                .answers("Sorry.");
        open();

        for (int refund = 0; refund < 4; refund++) {
            decide(approval(), true, null);
        }

        assertThat(model.lastResults().get(0)).contains("no such tool", "[findOrder, refund]");
        assertThat(model.lastResults().subList(1, 7)).allMatch(result -> result.contains("arguments are invalid"));
        verifyNoInteractions(orders);
    }

    @Test
    void aFailingToolIsRetriedWithOneKeyAndThenReportedToTheModel() {
        IllegalStateException down = new IllegalStateException("the database db-7 is down");
        when(orders.describe("1")).thenThrow(down);
        doThrow(down).when(orders).refund(eq("42"), eq(500), any());
        model.calls(REFUND, find("1")).answers("Please try again later.");
        open();
        time.advance(Duration.ofMinutes(1));

        decide(approval(), true, null);
        time.advance(Duration.ofMinutes(1));

        ArgumentCaptor<String> keys = ArgumentCaptor.forClass(String.class);
        verify(orders, times(3)).refund(eq("42"), eq(500), keys.capture());
        assertThat(Set.copyOf(keys.getAllValues())).hasSize(1);
        assertThat(model.lastResults())
                .hasSize(2)
                .allMatch(result -> result.contains("the tool has failed") && !result.contains("db-7"));
    }

    @Test
    void aModelThatKeepsFailingFailsTheWorkflowAfterFiveAttempts() {
        open();

        time.advance(Duration.ofSeconds(75));

        assertThat(model.prompts).hasSize(5);
        assertThat(tickets.show("1").status()).isEqualTo(WorkflowStatus.FAILED);
    }

    @Test
    void aModelThatNeverAnswersIsStoppedBeforeTheHistoryIsFull() {
        when(orders.describe(any())).thenReturn("x".repeat(100_000));
        for (int step = 0; step < 11; step++) {
            model.calls(find("1"), find("2"));
        }

        open();

        assertThat(tickets.show("1").status()).isEqualTo(WorkflowStatus.FAILED);
        assertThat(model.prompts).hasSize(10);
        assertThat(model.lastResults()).allMatch(result -> result.length() < 8_100);
        verify(orders, times(18)).describe(any());
    }

    @Test
    void springAiOffersTheToolsButDoesNotRunThem() {
        model.calls(REFUND);

        open();

        ToolCallingChatOptions options =
                (ToolCallingChatOptions) model.prompts.get(0).getOptions();
        assertThat(options.getToolCallbacks()).hasSize(2);
        assertThat(model.prompts).hasSize(1);
        verifyNoInteractions(orders);
    }

    private static ToolCall find(String orderId) {
        return toolCall("findOrder", "{\"orderId\": \"" + orderId + "\"}");
    }

    private void open() {
        tickets.open("1", "The teapot of order 42 is broken.");
        time.awaitIdle();
    }

    private Approval approval() {
        return tickets.show("1").approval();
    }

    private void decide(Approval approval, boolean approved, String reason) {
        tickets.decide("1", new Decision(approval.id(), approved, reason));
        time.awaitIdle();
    }
}
