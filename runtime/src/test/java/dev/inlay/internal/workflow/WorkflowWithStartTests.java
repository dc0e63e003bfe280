package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.core.WithStart;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Signals and updates that start their workflow, directly and through an outbox. */
class WorkflowWithStartTests {

    private static final StartOptions ANY_RUN =
            StartOptions.withId("w").replaceEnded().unlessExists();

    private final BeanLab beans = new BeanLab(1, 2, false);
    private final Lab lab = beans.lab;
    private final List<PublishRequest> rows = new ArrayList<>();

    @BeforeEach
    void deploy() {
        beans.deploy(run -> run.shop.echo(run.next()));
    }

    @AfterEach
    void close() {
        beans.close();
    }

    private WorkflowClient transaction() {
        Map<String, byte[]> starts = new HashMap<>();
        return beans.clientWith(new WorkflowOutbox() {
            @Override
            public Mono<Boolean> offer(Supplier<PublishRequest> event, Mono<Void> check) {
                return check.then(Mono.fromSupplier(() -> rows.add(event.get())));
            }

            @Override
            public Mono<Void> rememberStart(String instanceId, byte[] start) {
                return Mono.fromRunnable(() -> starts.putIfAbsent(instanceId, start));
            }

            @Override
            public Mono<byte[]> rememberedStart(String instanceId) {
                return Mono.justOrEmpty(starts.get(instanceId));
            }

            @Override
            public Mono<Boolean> mayHave(String instanceId) {
                return Mono.just(false);
            }
        });
    }

    private void relay(PublishRequest row) {
        lab.result(BeanWorkflows.relay(lab.instances.get(0).workflows, row));
        lab.pass(Duration.ofSeconds(1));
    }

    private static Mono<String> add(WorkflowClient client, StartOptions options, String item) {
        return client.signalWithStart(Script.class, options, script -> script.run(""), script -> script.add(item));
    }

    private int update(String updateId) {
        int size = lab.result(beans.client()
                .updateWithStart(
                        Script.class,
                        ANY_RUN,
                        script -> script.run(""),
                        updateId,
                        script -> script.addChecked(updateId)));
        lab.pass(Duration.ofSeconds(1));
        return size;
    }

    private void startAndSignal(String item) {
        WorkflowClient client = transaction();
        lab.result(client.start(Script.class, ANY_RUN, script -> script.run("")));
        lab.result(client.signal(Script.class, "w", script -> script.add(item)));
    }

    @Test
    void aSignalStartsAnUnknownWorkflowReachesAnOpenOneAndReplacesAnEndedOneOnlyIfAsked() {
        beans.deploy(run -> run.next() + run.next());
        StartOptions once = StartOptions.withId("w");

        assertThat(lab.result(add(beans.client(), once, "a"))).isEqualTo("w");
        lab.result(add(beans.client(), once, "b"));
        assertThat(beans.result("w")).isEqualTo("ab");
        assertThatThrownBy(() -> lab.result(add(beans.client(), once, "x"))).hasMessageContaining("has ended");
        assertThatThrownBy(() -> lab.result(add(transaction(), once, "x"))).hasMessageContaining("has ended");

        lab.result(add(beans.client(), ANY_RUN, "c"));
        lab.result(add(beans.client(), ANY_RUN, "d"));
        assertThat(beans.result("w")).isEqualTo("cd");
    }

    @Test
    void aBurstStartsOneRunThatGetsEachSignalOnce() {
        beans.deploy(run -> {
            run.flow.await(() -> false);
            return "";
        });
        List<String> items = IntStream.range(0, 300).mapToObj(Integer::toString).toList();
        List<WorkflowClient> clients = List.of(beans.client(), beans.clientOfHost("w"));

        lab.result(Mono.when(items.stream()
                .map(item -> add(clients.get(item.hashCode() % 2), ANY_RUN, item))
                .toList()));

        lab.pass(Duration.ofSeconds(5));
        assertThat(lab.result(lab.client().history("w")))
                .noneMatch(WithStart::isPacked)
                .filteredOn(HistoryEvent::hasEventRaised)
                .map(event -> event.getEventRaised().getInput().getValue().replace("\"", ""))
                .containsExactlyInAnyOrderElementsOf(items);
    }

    @Test
    void eachSignalIsHandledOnceWhileRunsKeepEnding() {
        beans.deploy(run -> {
            do {
                run.shop.echo(run.next());
            } while (!run.items.isEmpty());
            return "";
        });
        beans.stepTime = Duration.ofMillis(10);
        List<String> items = IntStream.range(0, 200).mapToObj(Integer::toString).toList();
        WorkflowClient client = beans.client();

        lab.result(Mono.when(items.stream()
                .map(item -> add(client, ANY_RUN, item)
                        .delaySubscription(Duration.ofMillis(lab.random.nextInt(15_000)), lab.clock))
                .toList()));

        lab.end("w");
        assertThat(beans.calls).containsExactlyInAnyOrderElementsOf(items);
        assertThat(lab.result(lab.client().read("w")).generation()).isGreaterThan(10);
    }

    @Test
    void aSignalThatComesDuringTheLastStepStartsTheNextRun() {
        beans.deploy(BeanLab.Scripted::next);
        beans.start("w", "");
        beans.stepTime = Duration.ofMillis(30);
        WorkflowClient client = beans.clientOfHost("w");

        lab.result(Mono.when(
                add(client, ANY_RUN, "a"),
                add(client, ANY_RUN, "b").delaySubscription(Duration.ofMillis(20), lab.clock)));

        assertThat(beans.result("w")).isEqualTo("b");
    }

    @Test
    void aRepeatedUpdateGetsItsResultAndStartsNothingEvenAfterAnotherRun() {
        assertThat(List.of(update("a"), update("a"), update("b"), update("a"))).containsOnly(1);

        assertThat(beans.calls).containsExactly("a", "b");
        assertThat(beans.result("w")).isEqualTo("b");
    }

    @Test
    void aBatchThatIsRelayedAgainHasNoEffectAlthoughEachOfItsRunsHasEnded() {
        lab.result(add(transaction(), ANY_RUN, "a"));
        startAndSignal("b");
        lab.result(add(transaction(), ANY_RUN, "c"));
        startAndSignal("d");

        rows.forEach(this::relay);
        lab.killAll();
        rows.forEach(this::relay);

        assertThat(beans.calls).containsExactly("a", "b", "c", "d");
        assertThat(beans.result("w")).isEqualTo("d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSignalAfterAStartInOneTransactionSurvivesAnEndBetweenTheTwo(boolean isOpenBefore) {
        if (isOpenBefore) {
            beans.start("w", "");
        }
        startAndSignal("committed");

        relay(rows.get(0));
        beans.signal("w", "other");
        assertThat(beans.result("w")).isEqualTo("other");
        relay(rows.get(1));
        rows.forEach(this::relay);

        assertThat(beans.result("w")).isEqualTo("committed");
        assertThat(beans.calls).containsExactly("other", "committed");
    }

    @Test
    void anEarlierReleaseCanReadThePlainCallsButNotASignalWhoseOnlyStartItWouldIgnore()
            throws InvalidProtocolBufferException {
        startAndSignal("a");
        lab.result(add(transaction(), ANY_RUN, "b"));

        assertThat(HistoryEvent.parseFrom(rows.get(0).data()).hasExecutionStarted())
                .isTrue();
        assertThat(HistoryEvent.parseFrom(rows.get(1).data()).getEventRaised().getName())
                .isEqualTo("add");
        assertThatThrownBy(() -> HistoryEvent.parseFrom(rows.get(2).data()))
                .isInstanceOf(InvalidProtocolBufferException.class);
    }

    @Test
    void theOutboxLearnsWhichCallsCannotBeDelivered() {
        lab.result(transaction().signal(Script.class, "w", script -> script.add("a")));
        lab.result(transaction().start(Script.class, "w", script -> script.run("")));

        assertThatThrownBy(() -> relay(rows.get(0)))
                .hasCauseInstanceOf(UndeliverableException.class)
                .hasMessageContainingAll("signal 'add'", "does not exist");
        beans.start("w", "");
        assertThatThrownBy(() -> relay(rows.get(1)))
                .hasCauseInstanceOf(UndeliverableException.class)
                .hasMessageContaining("exists already");
        relay(rows.get(0));
        assertThat(beans.result("w")).isEqualTo("a");
    }
}
