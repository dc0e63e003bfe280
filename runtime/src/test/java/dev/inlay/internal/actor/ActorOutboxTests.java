package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.ReadOnly;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.actor.typed.ActorBeans;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.internal.actor.typed.ActorClients;
import dev.inlay.internal.actor.typed.ActorDependencies;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Events and jobs as part of the commit of an actor, in whole runtimes that share a store. */
class ActorOutboxTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final ActorKey ORDER = new ActorKey("Order", "1");
    private static final String STATE = "shop||Order||1||state";
    private static final String OUTBOX = "shop||Order||1||inlay-outbox";
    private static final Mono<Void> DOWN = Mono.error(new IllegalStateException("the broker is down"));

    private final SharedStateStore store = new SharedStateStore();
    private final List<Instance> instances = new ArrayList<>();

    /** Each step is a word, and what it works with. */
    @Actor(value = "Order", reentrant = true)
    static class OrderActor {

        private final ActorState<Integer> calls;
        private final PublishClient publish;
        private final JobClient jobs;
        private final ActorClient actors;
        private final ActorContext context;

        OrderActor(ActorState<Integer> calls, ActorContext context, ActorClient actors) {
            this.calls = calls;
            this.publish = context.publishClient();
            this.jobs = context.jobClient();
            this.actors = actors;
            this.context = context;
        }

        public Mono<Void> run(List<String> steps) {
            calls.update(0, before -> before + 1);
            return steps.stream().map(this::step).reduce(Mono.empty(), Mono::then);
        }

        private Mono<Void> step(String step) {
            String value = step.substring(step.indexOf(' ') + 1);
            return switch (step.split(" ", 2)[0]) {
                case "publish" -> publish.publish("pubsub", "orders", value);
                case "immediately" -> publish.publish("pubsub", "orders", value, PublishOptions.DEFAULT.immediately());
                case "elsewhere" -> publish.publish("missing", "orders", value);
                case "schedule" -> jobs.schedule(value, JobOptions.after(Duration.ofDays(1)));
                case "delete" -> jobs.delete(value);
                case "remind" ->
                    Mono.fromRunnable(
                            () -> context.createReminder("due", Schedule.after(Duration.ofMinutes(1)), value));
                case "forget" -> Mono.fromRunnable(() -> context.deleteReminder(value));
                case "inner" ->
                    actors.invoke(ORDER, "run", List.of(value.split(",", -1)), Object.class)
                            .then()
                            .onErrorComplete();
                default -> Mono.error(new IllegalStateException("the order is not possible"));
            };
        }

        @Reminder
        Mono<Void> due(String event) {
            return step("publish " + event);
        }

        @ReadOnly
        public Mono<Void> look(List<String> steps) {
            return step(steps.get(0));
        }
    }

    /** A runtime with a clock and a broker of its own. It is as good as killed while its clock stands still. */
    private final class Instance implements ComponentFactory, MessageBroker {

        final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        final List<Map<?, ?>> attempts = new CopyOnWriteArrayList<>();
        final List<String> events = new CopyOnWriteArrayList<>();
        volatile Mono<Void> reply = Mono.empty();
        final ManagedRuntime runtime;
        final ActorClient actors;
        final ActorBeans host;

        Instance() {
            TimeSource time = TimeSource.of(clock);
            ResourceSource source = ResourceSource.of("the test");
            runtime = new RuntimeBuilder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
                    .time(time)
                    .withoutSecondInstanceProbe()
                    .factories(List.of(store, this))
                    .component(ComponentManifest.of(
                            "store", "state.shared", "v1", Map.of("actorStateStore", "true"), source))
                    .component(ComponentManifest.of("pubsub", type(), "v1", Map.of(), source))
                    .placement(ServiceAddresses.LOCAL)
                    .scheduler(ServiceAddresses.LOCAL)
                    .build();
            RawActorClient raw = runtime.client(RawActorClient.class);
            actors = ActorClients.of(raw, JsonCodec.standard());
            ActorClass type = new ActorClass(OrderActor.class);
            ActorDependencies dependencies = parameter -> actors;
            host = new ActorBeans(
                    List.of(type), raw, JsonCodec.standard(), dependencies, Schedulers.immediate(), runtime::client);
            runtime.client(ActorRegistry.class)
                    .register(List.of(type.settings(Duration.ofHours(1), Duration.ofSeconds(2))), host);
            instances.add(this);
            runtime.start()
                    .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                    .block(LIMIT);
        }

        Mono<Object> call(String method, String... steps) {
            return actors.invoke(ORDER, method, List.of(steps), Object.class);
        }

        void run(String... steps) {
            call("run", steps).block(LIMIT);
        }

        List<String> jobs() {
            return runtime.client(JobClient.class).blocking().list().stream()
                    .map(ScheduledJob::name)
                    .toList();
        }

        List<JobSpec> reminders() {
            return Objects.requireNonNull(runtime.client(RawActorClient.class)
                    .listReminders(ORDER)
                    .collectList()
                    .block(LIMIT));
        }

        void advanceUntil(Callable<Boolean> condition) {
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(LIMIT)
                    .until(() -> {
                        clock.advanceTimeBy(Duration.ofSeconds(1));
                        return condition.call();
                    });
        }

        /** Nothing can be published afterwards. */
        void settle() {
            advanceUntil(() -> reminders().isEmpty());
            assertThat(store.text(OUTBOX)).isNull();
        }

        @Override
        public Mono<Void> publish(BrokerMessage message) {
            return Mono.defer(() -> {
                Map<?, ?> event = Objects.requireNonNull(JsonCodec.standard().decode(message.data(), Map.class));
                attempts.add(event);
                return reply.doOnSuccess(accepted -> events.add(String.valueOf(event.get("data"))));
            });
        }

        @Override
        public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
            return Mono.never();
        }

        @Override
        public String type() {
            return "pubsub.test";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return this;
        }
    }

    @AfterEach
    void stop() {
        for (Instance instance : instances) {
            instance.advanceUntil(instance.runtime.stop().toFuture()::isDone);
        }
    }

    @Test
    void eventsAndJobsAreSentIfAndOnlyIfTheCallSucceeds() {
        Instance shop = new Instance();

        shop.run("publish 1", "schedule kept", "schedule deleted", "publish 2");
        assertThatThrownBy(() -> shop.run("publish lost", "schedule lost", "delete kept", "immediately 3", "fail"))
                .hasMessageContaining("not possible");
        shop.run("delete deleted", "publish 4");

        assertThat(shop.events).containsExactly("1", "2", "3", "4");
        assertThat(shop.jobs()).containsExactly("kept");
        shop.settle();
        assertThat(shop.events).hasSize(4);
    }

    @Test
    void aTransactionalReminderIsChangedIfAndOnlyIfTheCallSucceeds() {
        Instance shop = new Instance();

        shop.run("remind 1");
        assertThatThrownBy(() -> shop.run("remind lost", "fail")).hasMessageContaining("not possible");
        assertThatThrownBy(() -> shop.run("forget due", "fail")).hasMessageContaining("not possible");
        shop.settle();
        shop.run("remind forgotten");
        shop.run("forget due");
        shop.settle();

        assertThat(shop.events).containsExactly("1");
    }

    @Test
    void anInnerCallThatFailsTakesBackOnlyItsOwnEvents() {
        Instance shop = new Instance();

        shop.run("publish 1", "inner publish lost,fail", "inner publish 2", "publish 3");
        assertThatThrownBy(() -> shop.run("inner publish lost", "fail")).hasMessageContaining("not possible");

        shop.settle();
        assertThat(shop.events).containsExactly("1", "2", "3");
    }

    @Test
    void anActivationThatCannotSaveSendsNothing() {
        Instance stale = new Instance();
        stale.run();
        new Instance().run();

        assertThatThrownBy(() -> stale.run("publish lost", "schedule lost", "remind lost"))
                .hasMessageContaining("active in another instance");

        stale.settle();
        assertThat(stale.attempts).isEmpty();
        assertThat(stale.jobs()).isEmpty();
    }

    @Test
    void whatWasCommittedBeforeACrashIsSentWithoutAnotherCall() {
        Instance killed = new Instance();
        killed.reply = Mono.never();
        CompletableFuture<Object> call = killed.call("run", "publish 1", "schedule expire", "publish 2", "remind 3")
                .toFuture();
        await().atMost(LIMIT).until(() -> !killed.attempts.isEmpty());
        assertThat(store.text(STATE)).isEqualTo("1");

        Instance next = new Instance();
        next.settle();

        assertThat(call).isNotDone();
        assertThat(next.events).containsExactly("1", "2", "3");
        assertThat(next.attempts.get(0)).as("the event with its id").isEqualTo(killed.attempts.get(0));
        assertThat(next.jobs()).containsExactly("expire");
    }

    @Test
    void aStaleActivationCannotUseUpTheReminderOfTheCurrentOne() {
        Instance stale = new Instance();
        stale.run("publish 1");
        Instance current = new Instance();
        current.reply = DOWN;
        current.run("publish 2");

        for (JobSpec reminder : current.reminders()) {
            ActorTrigger trigger =
                    new ActorTrigger(reminder.key().name(), ActorTrigger.Kind.REMINDER, JobData.NONE, "", "", "");
            if (!stale.reminders().contains(reminder)) {
                assertThatThrownBy(() -> stale.host.trigger(ORDER, trigger).block(LIMIT))
                        .hasMessageContaining("active in another instance");
            }
        }

        assertThat(current.reminders()).hasSize(2);
        current.reply = Mono.empty();
        current.settle();
        assertThat(current.events).containsExactly("2");
    }

    @Test
    void aBrokerThatIsDownFailsNoCallHoldsUpNoJobAndGetsTheEventsLaterInOrder() {
        Instance shop = new Instance();
        shop.reply = DOWN;

        shop.run("publish 1", "publish 2");
        shop.run("publish 3", "schedule expire");
        assertThat(shop.jobs()).containsExactly("expire");
        assertThat(shop.attempts).hasSize(1);
        shop.advanceUntil(() -> shop.attempts.size() > 10);
        shop.run("publish 4");
        assertThat(shop.reminders()).hasSize(1);
        shop.reply = Mono.empty();

        shop.settle();
        assertThat(shop.events).containsExactly("1", "2", "3", "4");
    }

    @Test
    void anEventAfterTheEndOfTheReminderGetsAnotherOne() {
        Instance shop = new Instance();
        shop.run("publish 1");
        shop.settle();

        shop.reply = DOWN;
        shop.run("publish 2");
        shop.reply = Mono.empty();

        shop.settle();
        assertThat(shop.events).containsExactly("1", "2");
    }

    @Test
    void aBrokerThatDoesNotRespondDoesNotHoldTheCall() {
        Instance shop = new Instance();
        shop.reply = Mono.never();

        CompletableFuture<Object> call = shop.call("run", "publish 1").toFuture();
        shop.advanceUntil(call::isDone);
        shop.reply = Mono.empty();

        assertThat(call).isCompleted();
        shop.settle();
        assertThat(shop.events).containsExactly("1");
    }

    @Test
    void aCallThatWouldExceedTheLimitFailsAndChangesNothing() {
        Instance shop = new Instance();
        shop.reply = DOWN;
        String large = "publish " + "x".repeat(600_000);

        assertThatThrownBy(() -> shop.run(large, large)).hasMessageContaining("at most 1048576");
        shop.run(large);
        assertThatThrownBy(() -> shop.run(large)).hasMessageContaining("at most 1048576");

        assertThat(store.text(STATE)).isEqualTo("1");
        shop.reply = Mono.empty();
        shop.settle();
        shop.run(large);
        assertThat(shop.events).hasSize(2);
    }

    @Test
    void whatCanNeverBeSentIsAnErrorOfTheCall() {
        Instance shop = new Instance();

        assertThatThrownBy(() -> shop.run("elsewhere 1")).hasMessageContaining("missing");
        assertThatThrownBy(() -> shop.run("schedule a/b")).hasMessageContaining("no slash");
        assertThatThrownBy(() -> shop.run("forget a/b")).hasMessageContaining("no slash");
        assertThatThrownBy(() -> shop.call("look", "publish 1").block(LIMIT)).hasMessageContaining("@ReadOnly");

        assertThat(store.text(STATE)).isNull();
    }

    @Test
    void anOutboxOfALaterReleaseIsLeftAsItIs() {
        String later = "{\"version\":99}";
        store.set(new StoreSet(OUTBOX, StateValue.json(later.getBytes(StandardCharsets.UTF_8))))
                .block(LIMIT);

        assertThatThrownBy(() -> new Instance().run("publish 1")).hasMessageContaining("format version 99");

        assertThat(store.text(OUTBOX)).isEqualTo(later);
    }
}
