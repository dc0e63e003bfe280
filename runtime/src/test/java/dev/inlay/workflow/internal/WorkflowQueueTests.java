package dev.inlay.workflow.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.RawActorClient;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowStatus;
import dev.inlay.workflow.internal.BeanLab.ChangedShop;
import dev.inlay.workflow.internal.BeanLab.Script;
import dev.inlay.workflow.internal.BeanLab.Scripted;
import dev.inlay.workflow.internal.BeanLab.Shop;
import dev.inlay.workflow.internal.core.QueueRoute;
import dev.inlay.workflow.internal.core.Run;
import dev.inlay.workflow.internal.typed.BeanWorkflows;
import dev.inlay.workflow.internal.typed.QueueSettings;
import dev.inlay.workflow.internal.typed.WorkflowOutbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The limits of queues, on three instances. */
class WorkflowQueueTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private BeanLab beans = new BeanLab(1, 3, false);

    @Workflow(value = "Script", queue = "orders")
    static class Queued extends Scripted {

        Queued(WorkflowContext flow, Shop shop, ChangedShop changed) {
            super(flow, shop, changed);
        }
    }

    @AfterEach
    void close() {
        beans.close();
    }

    private void deploy(Integer concurrency, Integer perKey, String rate, Function<Scripted, String> code) {
        beans.queues = Map.of("orders", QueueSettings.of(concurrency, perKey, rate));
        beans.deployClasses(Queued.class);
        beans.deploy(code);
    }

    private void start(String id, String key) {
        beans.lab.result(
                beans.client().start(Script.class, StartOptions.withId(id).queueKey(key), script -> script.run("")));
        beans.lab.pass(Duration.ofMillis(200));
    }

    private List<String> running(String... ids) {
        return Stream.of(ids)
                .filter(id -> beans.info(id).status() == WorkflowStatus.RUNNING)
                .toList();
    }

    private void assertNothingIsLeft() {
        beans.lab.pass(Duration.ofMinutes(2));
        assertThat(beans.lab.scheduler.names()).isEmpty();
        assertThat(beans.lab.store.values.keySet()).noneMatch(key -> key.contains(".queue||"));
    }

    @Test
    void workflowsArePendingUntilTheyAreAdmittedInTheirOrderAndKeepTheirSignals() {
        deploy(2, null, null, Scripted::next);
        Stream.of("a", "b", "c", "d").forEach(id -> beans.start(id, ""));
        beans.signal("d", "early");
        assertThat(running("a", "b", "c", "d")).containsExactly("a", "b");
        assertThat(beans.info("d").status()).isEqualTo(WorkflowStatus.PENDING);

        beans.signal("a", "");
        assertThat(running("a", "b", "c", "d")).containsExactly("b", "c");

        beans.signal("b", "");
        beans.signal("c", "");
        assertThat(beans.result("d")).isEqualTo("early");
        assertNothingIsLeft();
    }

    @Test
    void aBusyKeyHoldsUpNoOtherAndAnHourOfWaitingAddsNoEvents() {
        deploy(2, 1, null, Scripted::next);
        Stream.of("x1", "x2", "y1", "z1", "z2").forEach(id -> start(id, id.substring(0, 1)));
        beans.lab.pass(Duration.ofHours(1));

        assertThat(running("x1", "x2", "y1", "z1", "z2")).containsExactly("x1", "y1");
        assertThat(beans.lab.result(beans.lab.client().history("z1"))).hasSizeLessThan(15);

        beans.signal("x1", "");
        beans.signal("y1", "");
        assertThat(running("x2", "z1", "z2")).containsExactly("x2", "z1");
    }

    @Test
    void theRateHoldsAlsoAfterAPause() {
        deploy(null, null, "2/s", run -> run.shop.echo(run.flow.id()) + run.next());
        beans.start("first", "");
        beans.lab.pass(MINUTE);
        beans.calls.clear();

        beans.lab.result(Flux.range(0, 30)
                .flatMap(number -> beans.client().start(Script.class, "w" + number, script -> script.run("")))
                .then());

        beans.lab.pass(Duration.ofMillis(5_250));
        assertThat(beans.calls).hasSize(11);
        beans.lab.pass(Duration.ofSeconds(10));
        assertThat(beans.calls).hasSize(30);
    }

    @Test
    void aWorkflowThatIsTerminatedPurgedOrCancelledKeepsNoPermit() {
        deploy(1, null, null, Scripted::next);
        Stream.of("a", "b", "c", "d").forEach(id -> beans.start(id, ""));

        beans.lab.result(beans.client().cancel("b"));
        beans.lab.result(beans.lab.client().purge("c", true, true));
        beans.lab.result(beans.client().terminate("a"));
        beans.lab.pass(Duration.ofSeconds(11));

        assertThat(beans.info("b").status()).isEqualTo(WorkflowStatus.CANCELED);
        assertThat(running("d")).containsExactly("d");
        beans.signal("d", "");
        assertNothingIsLeft();
    }

    @Test
    void aWorkflowThatIsCancelledKeepsItsPermitUntilItsActivityHasEnded() {
        deploy(1, null, null, run -> run.flow.async(() -> run.shop.slow(run.flow.id())) + run.next());
        Stream.of("a", "b").forEach(id -> beans.start(id, ""));

        beans.lab.result(beans.client().cancel("a"));
        beans.lab.pass(MINUTE.plusSeconds(5));

        assertThat(beans.calls).containsExactly("a", "a ended", "b");
    }

    @Test
    void waitersThatWereTerminatedDoNotUseUpTheRate() {
        deploy(null, null, "1/m", Scripted::next);
        Stream.of("a", "b", "c", "d", "e").forEach(id -> beans.start(id, ""));
        Stream.of("b", "c", "d").forEach(id -> beans.lab.result(beans.client().terminate(id)));

        beans.lab.pass(MINUTE.minusSeconds(10));
        assertThat(running("a", "e")).containsExactly("a");

        beans.lab.pass(Duration.ofSeconds(15));
        assertThat(running("a", "e")).containsExactly("a", "e");
    }

    @Test
    void newLimitsReachABacklog() {
        deploy(1, null, null, Scripted::next);
        Stream.of("a", "b", "c", "d").forEach(id -> beans.start(id, ""));

        deploy(2, null, null, Scripted::next);
        beans.signal("a", "");

        assertThat(running("b", "c", "d")).containsExactly("b", "c");
    }

    @Test
    void descendantsDoNotWaitForTheirAncestorWhichKeepsItsPermitWhenItContinues() {
        deploy(1, null, null, run -> switch (run.input) {
            case "" -> run.flow.continueAsNew("root");
            case "root" -> run.flow.child(Script.class).run("child") + run.next();
            case "child" -> run.flow.child(Script.class).run("grandchild");
            default -> run.shop.echo(run.input);
        });
        beans.start("a", "");
        beans.start("b", "second");
        beans.lab.pass(MINUTE);
        assertThat(beans.calls).containsExactly("grandchild");

        beans.signal("a", "");

        assertThat(beans.result("b")).isEqualTo("second");
        assertNothingIsLeft();
    }

    @Test
    void aQueueCanBeAddedAndRemovedWhileWorkflowsAreOpen() {
        beans.deploy(Scripted::next);
        beans.start("before", "");
        deploy(1, null, null, Scripted::next);
        Stream.of("a", "b").forEach(id -> beans.start(id, ""));
        beans.signal("before", "1");
        assertThat(beans.result("before")).isEqualTo("1");

        beans.deployClasses(Scripted.class);
        beans.signal("b", "3");
        beans.signal("a", "2");

        assertThat(beans.result("b")).isEqualTo("3");
        assertNothingIsLeft();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aCrashAtAnyWriteBreaksNoLimitAndLeaksNoPermit(boolean writesDaprReminders) {
        AtomicInteger left = new AtomicInteger();
        for (int crash = 1; left.get() <= 0; crash += 3) {
            beans.close();
            beans = new BeanLab(crash, 3, writesDaprReminders);
            deploy(1, 1, null, run -> run.shop.echo(run.flow.id()) + run.next());
            List<String> ids = List.of("x1", "x2", "y1");
            ids.forEach(id -> start(id, id.substring(0, 1)));
            left.set(crash);
            beans.lab.store.aroundWrite = writer -> {
                if (left.decrementAndGet() == 0) {
                    beans.lab.killAll();
                }
            };
            for (String id : List.of("x1", "y1", "x2")) {
                beans.lab.pass(MINUTE);
                assertThat(running("x1", "x2", "y1")).as("with crash %d", crash).containsExactly(id);
                beans.repeat(client -> client.update(Script.class, id, "end", script -> script.addChecked("end")));
                beans.lab.pass(MINUTE.multipliedBy(2));
                assertThat(beans.info(id).status()).isEqualTo(WorkflowStatus.COMPLETED);
            }
        }
    }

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

    private void crashAtWrite(int number) {
        AtomicInteger left = new AtomicInteger(number);
        beans.lab.store.aroundWrite = writer -> {
            if (left.decrementAndGet() == 0) {
                beans.lab.killAll();
            }
        };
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
                    beans.lab.result(
                            Mono.defer(() -> beans.client().start(Script.class, options, script -> script.run("")))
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
        QueueRoute.Gate gate = queues.routeOf(new Run(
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

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aCrashAtATerminationDoesNotKeepTheSlotUntilTheNextCheck(int write) {
        deploy(1, null, null, Scripted::next);
        start("a", "key");
        start("b", "key");
        beans.lab.pass(Duration.ofMinutes(25));

        crashAtWrite(write);
        beans.repeat(client -> client.terminate("a"));
        beans.lab.pass(Duration.ofSeconds(30));

        assertThat(running("a", "b")).containsExactly("b");
    }

    private void failFirstAndAdmitSecond() {
        deploy(1, 1, null, run -> run.shop.echo(run.flow.id()) + run.next());
        beans.failing.add("a");
        Stream.of("ahead", "a", "b", "c").forEach(id -> start(id, "key"));
        beans.signal("ahead", "");
        beans.lab.pass(MINUTE);
        beans.failing.clear();
        beans.calls.clear();
    }

    @Test
    void aResumedRetryTakesTheNextSlotAndReturnsIt() {
        failFirstAndAdmitSecond();

        CompletableFuture<Void> retry = beans.client().retry("a", false).toFuture();
        beans.lab.pass(Duration.ofSeconds(25));
        assertThat(beans.calls).isEmpty();
        beans.signal("b", "");
        beans.lab.pass(Duration.ofMinutes(5));

        assertThat(retry).isCompleted();
        assertThat(running("a", "b", "c")).containsExactly("a");
        beans.signal("a", "");
        assertThat(beans.calls).containsExactly("a", "c");
    }

    @Test
    void aResumedRetryIsRefusedIfNoSlotBecomesFree() {
        failFirstAndAdmitSecond();

        assertThatThrownBy(() -> beans.lab.result(beans.client().retry("a", false)))
                .hasMessageContaining("its queue 'orders' has no free slot");
        beans.signal("b", "");

        assertThat(beans.info("a").status()).isEqualTo(WorkflowStatus.FAILED);
        assertThat(beans.calls).containsExactly("c");
    }

    @ParameterizedTest
    @CsvSource({
        "0, , concurrency is 0",
        "1001, , 1 to 1000",
        ", 10, rate is '10'",
        ", 1/0s, rate is '1/0s'",
        ", , has no limit"
    })
    void invalidLimitsAreRefused(Integer concurrency, String rate, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> QueueSettings.of(concurrency, null, rate))
                .withMessageContaining(message);
    }
}
