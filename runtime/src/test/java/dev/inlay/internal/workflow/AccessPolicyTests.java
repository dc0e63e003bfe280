package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ResourceSource;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.ActorStatusException;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.RuntimeActorCalls;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.workflow.ActivityInvocation;
import dev.inlay.protocol.internal.workflow.CreateWorkflowInstanceRequest;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskCompletedEvent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** What the host of a workflow does with the calls of other applications. */
class AccessPolicyTests {

    private static final AppIdentity SHOP = new AppIdentity("shop", "");
    private static final HistoryEvent RAISED =
            HistoryEvent.newBuilder().setEventRaised(Lab.event("go", "now")).build();

    private final Lab lab = new Lab(1, 1, Lab.settings(false));
    private final LabInstance host = lab.instances.get(0);
    private final String type = new ActorTypes(Lab.APP).workflows("");

    AccessPolicyTests() {
        lab.workflows.put("waits", flow -> flow.event("go"));
        lab.workflows.put("slow", flow -> flow.call("slow", "true result"));
        lab.start("waits", "a", "");
    }

    private void allow(String pattern, String... operations) {
        load(Map.of(
                "callers", List.of(Map.of("appID", "shop")),
                "workflows", List.of(Map.of("name", pattern, "operations", List.of(operations)))));
    }

    private void load(Map<String, Object> rule) {
        host.workflows.reload(new WorkflowBlock.Manifests(
                lab.settings,
                false,
                List.of(new Resource(
                        ResourceKind.WORKFLOW_ACCESS_POLICY,
                        "policy",
                        "",
                        List.of(),
                        Map.of("spec", Map.of("rules", List.of(rule))),
                        ResourceSource.of("test")))));
    }

    @Test
    void workflowsAreRefusedRatherThanRunWithoutTheSignaturesThatWereAskedFor() {
        host.workflows.reload(new WorkflowBlock.Manifests(lab.settings, true, List.of()));

        assertThatThrownBy(host.workflows::engine).hasMessageContaining("enables WorkflowHistorySigning");
    }

    private static InvokeRequest request(AppIdentity caller, String method, Message body) {
        MessageHeaders headers =
                caller == null ? MessageHeaders.empty() : CallerHeaders.withCaller(MessageHeaders.empty(), caller);
        return new InvokeRequest("", "POST", method, "", headers, MessageBody.of(body.toByteArray()), method);
    }

    private void call(AppIdentity caller, String id, String method, Message body) {
        lab.result(host.client(IncomingActorCalls.class).invoke(type, id, request(caller, method, body)));
    }

    private static void assertDenied(ThrowingCallable call, String reason) {
        assertThatThrownBy(call)
                .cause()
                .cause()
                .isInstanceOfSatisfying(
                        ActorStatusException.class,
                        denial -> assertThat(denial.code()).isEqualTo(ErrorCode.GrpcStatus.PERMISSION_DENIED))
                .hasMessageStartingWith("access denied by workflow access policy: " + reason);
    }

    @Test
    void withoutAPolicyAnybodyCanCall() {
        call(null, "a", Protocol.ADD_EVENT, RAISED);

        assertThat(lab.output("a")).isEqualTo("now");
    }

    @Test
    void anotherApplicationNeedsTheOperationForTheNameOfTheWorkflow() {
        String reason = "app 'shop' operation 'raise' on workflow 'waits' (instance 'a')";
        allow("wa*", "get", "terminate");
        assertDenied(() -> call(SHOP, "a", Protocol.ADD_EVENT, RAISED), reason);
        allow("other", "raise");
        assertDenied(() -> call(SHOP, "a", Protocol.ADD_EVENT, RAISED), reason);

        allow("wa*", "raise");
        call(SHOP, "a", Protocol.ADD_EVENT, RAISED);

        assertThat(lab.output("a")).isEqualTo("now");
        assertDenied(() -> call(SHOP, "a", Protocol.PURGE, Empty.getDefaultInstance()), "app 'shop' operation 'purge'");
        assertDenied(
                () -> call(SHOP, "a", Protocol.PURGE_TREE, Empty.getDefaultInstance()), "app 'shop' operation 'purge'");
        assertDenied(() -> call(SHOP, "a", Protocol.RETRY, Empty.getDefaultInstance()), "app 'shop' cannot invoke");
    }

    @Test
    void aCallerMustBeAuthenticatedAndInTheNamespace() {
        allow("*", "raise");

        assertDenied(() -> call(null, "a", Protocol.ADD_EVENT, RAISED), "the caller is not authenticated");
        assertDenied(
                () -> call(new AppIdentity("lab", "other"), "a", Protocol.ADD_EVENT, RAISED),
                "app 'lab' is in the namespace 'other'");
    }

    @Test
    void aStreamNeedsTheOperationGet() {
        Mono<InvokeResponse> first = host.client(RuntimeActorCalls.class).stream(
                        type, "a", request(SHOP, Protocol.WAIT_FOR_STATUS, Empty.getDefaultInstance()))
                .next();
        allow("*", "raise");
        assertDenied(() -> lab.result(first), "app 'shop' operation 'get'");

        allow("*", "get");

        assertThat(lab.result(first).body().type())
                .isEqualTo("type.googleapis.com/durabletask.protos.backend.v1.WorkflowMetadata");
    }

    @Test
    void anotherApplicationCannotGiveAResultForATaskThatItDoesNotHave() {
        allow("*", "raise");
        lab.start("slow", "b", "");
        HistoryEvent forged = HistoryEvent.newBuilder()
                .setTaskCompleted(TaskCompletedEvent.getDefaultInstance())
                .build();
        ActorReminder reminder = new ActorReminder(type, "b", "activity-result-1", "any", forged.toByteArray());

        call(SHOP, "b", Protocol.ADD_EVENT, forged);
        assertDenied(
                () -> lab.result(host.client(RuntimeActorCalls.class).remind(reminder, SHOP)),
                "app 'shop' cannot deliver a reminder");

        assertThat(lab.output("b")).isEqualTo("true result");
    }

    static Stream<Object> conditions() {
        Map<String, String> paid = Map.of("appID", "shop", "eventType", "activity.completed", "name", "pay");
        return Stream.of(List.of(paid), List.of(Map.of()), paid, "malformed");
    }

    @ParameterizedTest
    @MethodSource("conditions")
    void anEntryWithAConditionAllowsNothingAndTheOthersApply(Object requires) {
        load(Map.of(
                "callers", List.of(Map.of("appID", "shop")),
                "activities", List.of(Map.of("name", "*", "requires", requires)),
                "workflows",
                        List.of(
                                Map.of("name", "*", "operations", List.of("schedule"), "requires", requires),
                                Map.of("name", "*", "operations", List.of("raise"), "requires", List.of()))));
        CreateWorkflowInstanceRequest.Builder start = CreateWorkflowInstanceRequest.newBuilder();
        start.getStartEventBuilder().getExecutionStartedBuilder().setName("waits");
        ActivityInvocation.Builder task = ActivityInvocation.newBuilder();
        task.getHistoryEventBuilder().getTaskScheduledBuilder().setName("ship");
        Mono<InvokeResponse> execution = host.client(IncomingActorCalls.class)
                .invoke(
                        new ActorTypes(Lab.APP).activities(""),
                        "b::0::0",
                        request(SHOP, Protocol.EXECUTE, task.build()));

        assertDenied(() -> call(SHOP, "b", Protocol.CREATE, start.build()), "app 'shop' operation 'schedule'");
        assertDenied(() -> lab.result(execution), "app 'shop' schedule on activity 'ship'");
        call(SHOP, "a", Protocol.ADD_EVENT, RAISED);
        assertThat(lab.output("a")).isEqualTo("now");
    }

    @Test
    void an_invalid_first_policy_allows_nothing() {
        allow("*", "raise", "misspelt");

        assertDenied(() -> call(SHOP, "a", Protocol.ADD_EVENT, RAISED), "app 'shop' operation 'raise'");
    }

    @Test
    void anInvalidPolicyLeavesItsLastVersionInForce() {
        allow("*", "get");

        allow("*", "raise", "misspelt");

        assertDenied(() -> call(SHOP, "a", Protocol.ADD_EVENT, RAISED), "app 'shop' operation 'raise'");
    }

    @ParameterizedTest
    @CsvSource({
        "*, '', true",
        "Order*, OrderV2, true",
        "Order*, order, false",
        "*, a/b, false",
        "a*b*c, aXbXbXc, true",
        "a*b*c, aXbXcX, false",
        "a?c, aéc, true",
        "a?c, ac, false",
        "v[0-9x], v7, true",
        "v[^0-9], v7, false",
        "a\\*, a*, true",
        "a\\*, ab, false"
    })
    void patternsMatchAsInGo(String pattern, String name, boolean matches) {
        assertThat(new Glob(pattern).matches(name)).isEqualTo(matches);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "[]", "[a", "[a-]", "[-a]", "a\\"})
    void malformedPatternsAreRefused(String pattern) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Glob(pattern));
    }
}
