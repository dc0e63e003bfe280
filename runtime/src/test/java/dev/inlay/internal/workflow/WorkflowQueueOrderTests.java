package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The order in which a queue admits workflows, and what waiting costs. */
class WorkflowQueueOrderTests extends QueueScenarios {

    private static List<String> ids(int count) {
        return IntStream.range(0, count).mapToObj(number -> "w" + number).toList();
    }

    /** What a transaction leaves in the outbox. */
    private List<PublishRequest> commit(Function<WorkflowClient, Flux<?>> calls) {
        List<PublishRequest> rows = new ArrayList<>();
        WorkflowClient client = beans.clientWith(new WorkflowOutbox() {
            @Override
            public Mono<Boolean> offer(Supplier<PublishRequest> event, Mono<Void> check) {
                return Mono.just(rows.add(event.get()));
            }

            @Override
            public Mono<Void> rememberStart(String instanceId, byte[] start) {
                return Mono.empty();
            }

            @Override
            public Mono<byte[]> rememberedStart(String instanceId) {
                return Mono.empty();
            }

            @Override
            public Mono<Boolean> mayHave(String instanceId) {
                return Mono.just(false);
            }
        });
        beans.lab.result(calls.apply(client).then());
        return rows;
    }

    private List<PublishRequest> commitStarts(List<String> ids, UnaryOperator<String> keys) {
        return commit(client -> Flux.fromIterable(ids)
                .concatMap(id -> client.start(
                        Script.class, StartOptions.withId(id).queueKey(keys.apply(id)), script -> script.run(""))));
    }

    /** As the relay of an outbox does: concurrently, and all again after a failure. */
    private void relay(List<PublishRequest> rows) {
        beans.repeat(client -> Flux.fromIterable(rows)
                .flatMap(row -> BeanWorkflows.relay(beans.lab.instances.get(0).workflows, row))
                .then());
    }

    @ParameterizedTest
    @CsvSource({"1, , true", ", 1, true", "1, 1, true", "1, 1, false"})
    void startsInAnOutboxAreAdmittedInTheirOrder(Integer concurrency, Integer perKey, boolean shareKey) {
        deploy(concurrency, perKey, null, run -> run.shop.echo(run.flow.id()));

        relay(commitStarts(ids(45), id -> shareKey ? "key" : id));
        beans.lab.pass(Duration.ofSeconds(9));

        assertThat(beans.calls).isEqualTo(ids(45));
        assertNothingIsLeft();
    }

    @Test
    void aStartKeepsItsPlaceIfItsHostCrashesBeforeItHasEntered() {
        deploy(1, null, null, run -> run.shop.echo(run.flow.id()));
        for (String id : ids(6)) {
            // The start is acknowledged from the inbox, before its first step.
            beans.stepTime = id.equals("w1") ? MINUTE : Duration.ZERO;
            beans.lab.result(beans.client().start(Script.class, id, script -> script.run("")));
            beans.lab.kill(beans.lab.instances.get(0).placement.owner(id));
        }

        beans.result("w5");

        assertThat(beans.calls.stream().distinct()).isEqualTo(ids(6));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    @Tag("slow")
    void aCrashAtAnyWriteKeepsTheOrder(boolean usesOutbox, boolean writesDaprReminders) {
        for (int crash = 1; crash < 120; crash += 3) {
            beans.close();
            beans = new BeanLab(crash, 3, writesDaprReminders);
            deploy(1, 1, null, run -> run.shop.echo(run.flow.id()));
            UnaryOperator<String> keys = crash % 2 == 0 ? id -> id : id -> "key";
            crashAtWrite(crash);
            if (usesOutbox) {
                relay(commitStarts(ids(6), keys));
            } else {
                for (String id : ids(6)) {
                    StartOptions options =
                            StartOptions.withId(id).queueKey(keys.apply(id)).unlessExists();
                    beans.lab.result(Mono.defer(
                                    () -> beans.client().start(Script.class, options, script -> script.run("")))
                            .timeout(Duration.ofSeconds(40), beans.lab.clock)
                            .retry(3));
                }
            }
            beans.lab.pass(Duration.ofMinutes(5));

            assertThat(beans.calls.stream().distinct())
                    .as("with crash %d", crash)
                    .isEqualTo(ids(6));
        }
    }

    @Test
    void signalsWithAStartKeepTheirOrderAndTakeOnePlaceForEachRun() {
        deploy(1, null, null, run -> run.shop.echo(run.flow.id()) + run.next() + run.next());
        for (int round = 0; round < 2; round++) {
            relay(commit(client -> Flux.fromIterable(ids(10))
                    .concatMap(id -> client.signalWithStart(
                            Script.class,
                            StartOptions.withId(id),
                            script -> script.run(""),
                            script -> script.add("")))));
            beans.lab.pass(Duration.ofSeconds(2));
        }

        assertThat(beans.calls).isEqualTo(ids(10));
        assertNothingIsLeft();
    }

    @Test
    void startsThatTheRelayGivesUpOrRepeatsKeepTheirPlacesAndHoldUpNoOthers() {
        deploy(1, null, null, run -> run.shop.echo(run.flow.id()));
        List<PublishRequest> rows = commitStarts(ids(10), id -> id);
        List<Disposable> abandoned = rows.stream()
                .map(row -> BeanWorkflows.relay(beans.lab.instances.get(0).workflows, row)
                        .subscribe())
                .toList();
        assertThat(beans.calls).isEmpty();
        abandoned.forEach(Disposable::dispose);

        relay(List.of(rows.get(9), rows.get(5)));
        beans.lab.pass(Duration.ofSeconds(5));

        assertThat(beans.calls).isEqualTo(ids(10));
        assertNothingIsLeft();
    }

    @Test
    void aRefusedStartKeepsNoPlace() {
        deploy(2, 2, null, Scripted::next);
        start("a", "key");

        assertThatThrownBy(() -> start("a", "key")).hasCauseInstanceOf(WorkflowCallException.class);
        start("b", "key");

        assertThat(running("a", "b")).hasSize(2);
    }

    @Test
    void thePlaceOfAStartThatNeverArrivesExpires() {
        deploy(1, null, null, Scripted::next);
        Queues queues = beans.lab.instances.get(0).engine.queues();
        QueueRoute.Gate gate = queues.routeOf(new WorkflowGeneration(
                        "lost",
                        1,
                        ExecutionStartedEvent.newBuilder().setName("Script").build()))
                .shared();
        Ticket lost = Ticket.newBuilder().setInstanceId("lost").setId("1").build();
        beans.lab.result(
                queues.reserve(gate.id(), List.of(gate.request(lost, 0))).then());
        beans.start("a", "");

        beans.lab.pass(MINUTE);
        assertThat(running("a")).isEmpty();
        beans.lab.pass(Duration.ofSeconds(15));
        assertThat(running("a")).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"1, ", ", 1", "1, 1"})
    void theHighestPriorityIsAdmittedFirst(Integer concurrency, Integer perKey) {
        deploy(concurrency, perKey, null, run -> run.input.isEmpty() ? run.next() : run.shop.echo(run.input));
        start("holder", "key");
        for (String id : List.of("a0", "b5", "c100", "d0", "e5")) {
            StartOptions options = StartOptions.withId(id).queueKey("key").priority(Integer.parseInt(id.substring(1)));
            // A delayed start has no reservation.
            beans.lab.result(beans.client()
                    .start(
                            Script.class,
                            id.equals("e5")
                                    ? options.startAt(beans.lab.time.now().plusSeconds(1))
                                    : options,
                            script -> script.run(id)));
        }
        beans.lab.pass(Duration.ofSeconds(2));
        beans.lab.killAll();

        beans.signal("holder", "");

        assertNothingIsLeft();
        assertThat(beans.calls).containsExactly("c100", "b5", "e5", "a0", "d0");
    }

    @Test
    void aPendingWorkflowInheritsThePriorityOfThoseThatWaitForItsKey() {
        deploy(1, 1, null, run -> run.shop.echo(run.flow.id()) + run.next());
        start("holder", "other");
        for (String id : List.of("a0", "b1", "c1", "d1", "a100")) {
            StartOptions options =
                    StartOptions.withId(id).queueKey(id.substring(0, 1)).priority(Integer.parseInt(id.substring(1)));
            beans.lab.result(beans.client().start(Script.class, options, script -> script.run("")));
        }
        beans.lab.killAll();
        beans.lab.pass(Duration.ofHours(1));
        assertThat(beans.lab.keys())
                .filteredOn(key -> key.contains("waiter-"))
                .as("each once, and a0 again")
                .hasSize(6);
        for (int i = 0; i < 6; i++) {
            assertThat(beans.calls).hasSize(i + 1);
            beans.signal(beans.calls.get(i), "");
            beans.lab.pass(Duration.ofSeconds(1));
        }

        // b1 can get the slot while a100 is getting its key.
        assertThat(beans.calls).startsWith("holder", "a0").endsWith("c1", "d1").contains("a100");
        // For the checks that had backed off.
        beans.lab.pass(Duration.ofMinutes(11));
        assertNothingIsLeft();
    }

    @Test
    void aWorkflowThatIsResumedBeforeItsTurnKeepsIt() {
        deploy(1, null, null, Scripted::next);
        List.of("a", "b", "c").forEach(id -> start(id, id));
        beans.send(beans.client().suspend("b"));
        beans.send(beans.client().resume("b"));
        beans.signal("a", "");
        beans.lab.pass(Duration.ofSeconds(1));

        assertThat(running("b", "c")).containsExactly("b");
    }

    @ParameterizedTest
    @CsvSource({"1, , false", ", 1, false", "1, 1, false", "1, 2, false", "1, 1, true"})
    void aWorkflowThatIsSuspendedAtItsTurnLetsTheOthersPass(Integer concurrency, Integer perKey, boolean isCancelled) {
        deploy(concurrency, perKey, null, Scripted::next);
        List.of("a", "b", "c", "d").forEach(id -> start(id, "key"));
        beans.send(beans.client().suspend("b"));
        beans.signal("b", "kept");
        if (isCancelled) {
            beans.cancel("b");
        }
        beans.signal("a", "");
        beans.lab.pass(Duration.ofSeconds(2));
        assertThat(running("b", "c", "d")).containsExactly("c");

        beans.lab.killAll();
        beans.send(beans.client().resume("b"));
        beans.signal("c", "");
        beans.lab.pass(MINUTE);
        assertThat(running("b", "d")).containsExactly("d");
        beans.signal("d", "");

        assertThat(beans.lab.end("b").getOutput().getValue()).isEqualTo(isCancelled ? "" : "\"kept\"");
        assertNothingIsLeft();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 101})
    void aPriorityOutOfRangeIsRefused(int priority) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> StartOptions.withRandomId().priority(priority))
                .withMessageContaining("0 to 100");
    }

    @Test
    void pendingWorkflowsCostNothingAndATerminationStillAdmitsTheNextAtOnce() {
        deploy(1, null, null, Scripted::next);
        relay(commitStarts(ids(50), id -> id));
        beans.lab.pass(Duration.ofHours(1));
        long calls = beans.lab.store.calls;

        beans.lab.pass(Duration.ofHours(1));

        assertThat(beans.lab.store.calls - calls).as("for six checks").isLessThan(50);
        assertThat(beans.lab.scheduler.names()).hasSize(1);
        assertThat(beans.lab.instances.stream()
                        .flatMap(each -> each.client(RawActorClient.class).status().activeActors().values().stream()))
                .allMatch(count -> count == 0);
        beans.lab.result(beans.lab.client().purge("w0", true, true));
        beans.lab.pass(Duration.ofSeconds(1));
        assertThat(running("w1", "w2")).containsExactly("w1");
    }
}
