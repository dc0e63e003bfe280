package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.scheduler.SchedulerRules;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.pubsub.TopicRegistry;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Instances of an application that exchange routing rules through schedulers. Their timeouts and back-offs are in virtual time. */
@SuppressWarnings("NullAway.Init")
class RuleRelayTests implements ClientInterceptor {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final LoopResources LOOPS = LoopResources.create("rules", 1, 2, true);
    private static final AtomicInteger APPS = new AtomicInteger();
    private static final String KEY = "pubsub/orders/shop";
    private static final String PAID = "event.data == 'paid'";
    private static final String REFUNDED = "event.data == 'refunded'";

    @TempDir
    static Path folder;

    private static SchedulerServer shared;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final AtomicInteger calls = new AtomicInteger();
    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private final String appId = "shop" + APPS.incrementAndGet();

    @BeforeAll
    static void startScheduler() {
        shared = scheduler(FreePorts.find());
    }

    @AfterEach
    void stopInstances() {
        cleanup.forEach(Runnable::run);
    }

    @AfterAll
    static void stopScheduler() {
        shared.stop();
        LOOPS.dispose();
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        calls.incrementAndGet();
        return next.newCall(method, options);
    }

    private static SchedulerServer scheduler(int port) {
        return TestScheduler.start(port, "jdbc:sqlite:" + folder.resolve(port + ".db"), LOOPS, TimeSource.system());
    }

    private static ConditionFactory eventually() {
        return await().atMost(LIMIT).pollInterval(Duration.ofMillis(10));
    }

    private static Map<String, Set<String>> rules(String... matches) {
        return Map.of(KEY, Set.of(matches));
    }

    private SchedulerRules connect(int... ports) {
        List<ManagedChannel> channels = IntStream.of(ports)
                .mapToObj(port -> NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .intercept(this)
                        .build())
                .toList();
        SchedulerRules instance = new SchedulerRules(new AppIdentity(appId, ""), TimeSource.of(clock));
        instance.setSchedulers(channels);
        cleanup.push(() -> {
            instance.setSchedulers(List.of());
            channels.forEach(ManagedChannel::shutdownNow);
        });
        return instance;
    }

    private SchedulerRules advertise(String match, int... ports) {
        SchedulerRules instance = connect(ports);
        instance.advertise(rules(match)).block(LIMIT);
        return instance;
    }

    private void advanceUntil(SchedulerRules instance, Map<String, Set<String>> expected) {
        eventually().until(() -> {
            clock.advanceTimeBy(Duration.ofSeconds(5));
            return instance.ofOthers().equals(expected);
        });
    }

    private ManagedRuntime runtime(String... matches) {
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of(appId).withHostAddress("127.0.0.1"))
                .scheduler(ServiceAddresses.parse("127.0.0.1:" + shared.port()))
                .build();
        cleanup.push(() -> runtime.stop().block(LIMIT));
        List<Subscription.Route> routes = Stream.of(matches)
                .map(match -> new Subscription.Route(match, "/orders"))
                .toList();
        runtime.client(TopicRegistry.class)
                .register(
                        new Subscription("pubsub", "orders", routes, "", Map.of(), Subscription.Type.PROGRAMMATIC),
                        Map.of());
        runtime.start()
                .then(runtime.serve(
                        request -> Mono.just(new InvokeResponse(404, MessageHeaders.empty(), MessageBody.empty()))))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        return runtime;
    }

    /** Throws if the broker would deliver the event again. */
    private static void deliver(ManagedRuntime runtime, String event) {
        runtime.client(TopicRegistry.class).direct().blocking().publish("pubsub", "orders", event);
    }

    @Test
    void anOldInstanceHandsBackTheEventsOfANewListenerWhileTheNewInstanceRuns() {
        ManagedRuntime old = runtime(PAID);

        runtime(PAID, REFUNDED);
        eventually()
                .untilAsserted(() -> assertThatThrownBy(() -> deliver(old, "refunded"))
                        .hasMessageContaining("only another instance"));
        assertThatNoException().isThrownBy(() -> deliver(old, "offered"));

        cleanup.pop().run();
        eventually().untilAsserted(() -> assertThatNoException().isThrownBy(() -> deliver(old, "refunded")));
    }

    @Test
    void anInstanceWithoutASubscriptionOpensNoStream() {
        SchedulerRules instance = connect(shared.port());

        assertThat(instance.advertise(Map.of()).toFuture()).isCompleted();

        assertThat(calls).hasValue(0);
    }

    @Test
    void anInstanceWithoutAMatchAdvertisesItsRouteAndDoesNotWait() {
        SchedulerRules old = advertise(PAID, shared.port());

        assertThat(connect(shared.port()).advertise(rules("")).toFuture()).isCompleted();

        eventually().until(() -> old.ofOthers().equals(rules("")));
    }

    @Test
    void untilASchedulerAnswersAnotherInstanceMayMatchAnyEventButOnlyForTwoSeconds() {
        SchedulerRules instance = connect();

        var advertised = instance.advertise(rules(PAID)).toFuture();
        assertThat(advertised).isNotDone();
        assertThat(instance.ofOthers()).isEqualTo(rules(""));

        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(advertised).isCompleted();
        assertThat(instance.ofOthers()).isEmpty();
    }

    @Test
    void reloadedRulesReplaceTheEarlierOnes() {
        SchedulerRules old = advertise(PAID, shared.port());
        SchedulerRules reloaded = advertise(REFUNDED, shared.port());
        assertThat(reloaded.ofOthers()).isEqualTo(rules(PAID));

        reloaded.advertise(rules(PAID, "")).block(LIMIT);

        eventually().until(() -> old.ofOthers().equals(rules(PAID, "")));
        advanceUntil(reloaded, rules(PAID));
    }

    @Test
    void theRulesFromAllReplicasCountAndOutlastTheEndOfOneForAWhile() {
        SchedulerServer second = scheduler(FreePorts.find());
        SchedulerRules old;
        try {
            advertise(REFUNDED, shared.port());
            advertise("false", second.port());
            old = advertise(PAID, shared.port(), second.port());
            assertThat(old.ofOthers()).isEqualTo(rules(REFUNDED, "false"));
        } finally {
            second.stop();
        }

        clock.advanceTimeBy(Duration.ofSeconds(29));
        assertThat(old.ofOthers()).isEqualTo(rules(REFUNDED, "false"));
        advanceUntil(old, rules(REFUNDED));
    }

    @Test
    void rulesThatAreTooLargeAreRefusedOnceAndHoldUpNobody() {
        advertise("x".repeat(RuleRegistry.MAX_RULE_SET), shared.port());

        assertThat(advertise(PAID, shared.port()).ofOthers()).isEmpty();
        clock.advanceTimeBy(Duration.ofHours(1));
        assertThat(calls).hasValue(2);
    }

    @Test
    void aSchedulerWithoutTheServiceIsAskedAgainOnlyWhenItHasBeenReplaced() throws IOException, InterruptedException {
        int port = FreePorts.find();
        Server earlier = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", port))
                .build()
                .start();
        SchedulerRules old;
        try {
            advertise(REFUNDED, port);
            old = advertise(PAID, port);
            clock.advanceTimeBy(Duration.ofHours(1));
            assertThat(old.ofOthers()).isEmpty();
            assertThat(calls).hasValue(2);
        } finally {
            earlier.shutdownNow().awaitTermination();
        }

        cleanup.addLast(scheduler(port)::stop);

        advanceUntil(old, rules(REFUNDED));
    }
}
