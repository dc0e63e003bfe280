package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.StringValue;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.RuntimeActorCalls;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.workflow.CreateWorkflowInstanceRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Optional fields of clients, workers and daprd that change what a request means. */
class RequestFieldTests {

    private final Lab lab = new Lab(1, 1, Lab.settings(false));
    private final LabInstance host = lab.instances.get(0);
    private final String type = new ActorTypes(Lab.APP).workflows("");

    RequestFieldTests() {
        lab.workflows.put("echo", Flow::input);
        lab.workflows.put("waits", flow -> flow.event("go"));
    }

    /** Returns the input if the start is accepted. */
    private Mono<String> startUnique(String input) {
        return lab.client()
                .start(Lab.request("echo", "a", input).toBuilder()
                        .setEnforceUniqueInstanceId(true)
                        .build())
                .thenReturn(input)
                .onErrorComplete(error -> Refusal.of(error) == Refusal.EXISTS);
    }

    @Test
    void aUniqueIdIsUsedOnceUntilItsWorkflowIsPurged() {
        List<String> accepted = lab.result(
                Flux.merge(startUnique("1"), startUnique("2"), startUnique("3")).collectList());

        assertThat(accepted).containsExactly(lab.output("a"));
        assertThat(lab.result(startUnique("4").hasElement())).isFalse();
        lab.result(lab.client().purge("a", false, false));
        lab.result(startUnique("5"));
        assertThat(lab.output("a")).isEqualTo("5");
    }

    @Test
    void daprdCanAskForAUniqueId() {
        lab.start("echo", "a", "first");
        lab.end("a");
        CreateWorkflowInstanceRequest.Builder start =
                CreateWorkflowInstanceRequest.newBuilder().setEnforceUniqueInstanceId(true);
        start.getStartEventBuilder().getExecutionStartedBuilder().setName("echo");
        InvokeRequest request = Protocol.request(
                Protocol.CREATE,
                MessageHeaders.empty(),
                MessageBody.of(start.build().toByteArray()));

        assertThatThrownBy(
                        () -> lab.result(host.client(IncomingActorCalls.class).invoke(type, "a", request)))
                .hasMessageEndingWith("an ended workflow with ID 'a' already exists");
        assertThat(lab.output("a")).isEqualTo("first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MetadataFetchOnly", "CheckSubtreeTerminal"})
    void daprdCanReadAStatusWithoutWaiting(String flag) {
        lab.start("waits", "a", "");
        InvokeRequest request = Protocol.request(
                Protocol.WAIT_FOR_STATUS,
                MessageHeaders.builder().add(flag, "true").build(),
                MessageBody.empty());

        Flux<InvokeResponse> responses = Flux.just("a", "unknown")
                .concatMap(id -> host.client(RuntimeActorCalls.class).stream(type, id, request));

        assertThat(lab.result(responses.map(InvokeResponse::status).collectList()))
                .containsExactly(200, 404);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTaskForAnotherNamespaceDoesNotRunInThisOne(boolean isChild) {
        lab.workflows.put(
                "calls",
                flow -> flow.join(flow.begin(action -> {
                    action.getRouterBuilder().setTargetAppNamespace(flow.input());
                    if (isChild) {
                        action.getCreateChildWorkflowBuilder().setName("echo").setInput(StringValue.of("ran"));
                    } else {
                        action.getScheduleTaskBuilder().setName("echo").setInput(StringValue.of("ran"));
                    }
                })));

        lab.start("calls", "other", "production");
        assertThat(lab.end("other").getFailureDetails().getErrorMessage()).contains("outside the namespace 'default'");
        assertThat(lab.activities).isEmpty();
        assertThat(lab.keys()).noneMatch(key -> key.contains("other:0000"));

        lab.start("calls", "own", "default");
        assertThat(lab.output("own")).isEqualTo("ran");
    }
}
