package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.network.placement.PlacementClient;
import dev.inlay.internal.network.placement.PlacementTransport;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.inlay.placement.v1.AssignedHost;
import dev.inlay.protocol.inlay.placement.v1.Assignment;
import dev.inlay.protocol.inlay.placement.v1.Draining;
import dev.inlay.protocol.inlay.placement.v1.DrainingActor;
import dev.inlay.protocol.inlay.placement.v1.DrainingHost;
import dev.inlay.protocol.inlay.placement.v1.HeldActors;
import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.Lease;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** An instance and its client of placement, in virtual time. */
class PlacementRestartTests {

    private static final String SELF = "127.0.0.1:50002";
    private static final String OTHER = "10.0.0.9:50002";
    private static final Status SHUTDOWN = Status.UNAVAILABLE.withDescription("placement server is shutting down");
    private static final InvokeResponse OK = new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty());

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final List<String> events = new ArrayList<>();
    private final List<InvokeRequest> sent = new ArrayList<>();
    private final List<InvokeRequest> received = new ArrayList<>();
    private final Sinks.One<InvokeResponse> slow = Sinks.one();
    private final Service service = new Service();
    private final PlacementClient placement =
            new PlacementClient(new AppIdentity("lab", ""), List.of("service"), service, Duration.ofSeconds(8), time);
    private final SimulatedInstance instance =
            new SimulatedInstance(new SimulatedStore(new Random(1), clock, true), placement, new Network(), time);
    private final RawActorClient actors = instance.client(RawActorClient.class);

    private static final class Service implements PlacementTransport {

        private Sinks.Many<PlacementMessage> stream = Sinks.many().unicast().onBackpressureBuffer();
        private HostStatus status = HostStatus.getDefaultInstance();
        private boolean waitsForDraining;

        @Override
        public Flux<PlacementOrder> report(String address, Flux<Host> messages) {
            return Flux.error(new UnsupportedOperationException());
        }

        @Override
        public Flux<PlacementMessage> join(String address, Flux<HostStatus> messages) {
            return Flux.defer(() -> {
                Sinks.Many<PlacementMessage> opened = Sinks.many().unicast().onBackpressureBuffer();
                stream = opened;
                messages.subscribe(received -> {
                    status = received;
                    opened.tryEmitNext(PlacementMessage.newBuilder()
                            .setLease(Lease.newBuilder()
                                    .setRenewal(received.getRenewal())
                                    .setDurationMillis(10_000)
                                    .setWaitsForDraining(waitsForDraining))
                            .build());
                });
                return opened.asFlux();
            });
        }

        @Override
        public void close() {}
    }

    private final class Network implements OutgoingActorCalls {

        @Override
        public Mono<InvokeResponse> invoke(
                PeerAddress address, String appId, String type, String id, InvokeRequest request) {
            events.add("remote " + request.method());
            sent.add(request);
            return Mono.just(OK);
        }

        @Override
        public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
            return Mono.empty();
        }
    }

    private final class Carts implements ActorHost {

        private boolean isInProcess = true;

        @Override
        public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
            events.add("local " + request.method());
            received.add(request);
            return request.method().equals("slow") ? slow.asMono() : Mono.just(OK);
        }

        @Override
        public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
            return Mono.just(TriggerResult.CONTINUE);
        }

        @Override
        public Mono<Void> deactivate(ActorKey actor) {
            events.add("deactivated");
            return Mono.empty();
        }

        @Override
        public boolean isInProcess() {
            return isInProcess;
        }
    }

    @BeforeEach
    void connect() {
        instance.client(ActorRegistry.class).register(List.of(ActorType.of("Cart")), new Carts());
        placement.start(PeerAddress.parse(SELF));
        assign(1, SELF, OTHER);
    }

    private static Assignment.Builder assignment(long version, String... hosts) {
        Assignment.Builder assignment = Assignment.newBuilder().setVersion(version);
        for (String host : hosts) {
            assignment.addHosts(
                    AssignedHost.newBuilder().setName(host).setAppId("lab").addActorTypes("Cart"));
        }
        return assignment;
    }

    private void assign(long version, String... hosts) {
        assign(assignment(version, hosts));
    }

    private void assign(Assignment.Builder assignment) {
        service.stream.tryEmitNext(
                PlacementMessage.newBuilder().setAssignment(assignment).build());
        clock.advanceTime();
    }

    /** Version 2, in which the other host belongs to this application. */
    private static Assignment.Builder sharedWith(String appId) {
        return assignment(2, SELF)
                .addHosts(
                        AssignedHost.newBuilder().setName(OTHER).setAppId(appId).addActorTypes("Cart"));
    }

    /** The other host has had all carts, and may still run them. */
    private void takeOverCartsFrom(String appId) {
        assign(sharedWith(appId)
                .addHeldActors(HeldActors.newBuilder()
                        .setActorType("Cart")
                        .addHosts(OTHER)
                        .addHolders(OTHER)));
    }

    private void reportAsDrainingOnOther(ActorKey cart) {
        Draining.Builder report = Draining.newBuilder()
                .setVersion(2)
                .addActors(DrainingActor.newBuilder().setType("Cart").setId(cart.id()));
        service.stream.tryEmitNext(PlacementMessage.newBuilder()
                .setDrainingHost(DrainingHost.newBuilder().setName(OTHER).setDraining(report))
                .build());
        clock.advanceTime();
    }

    private void hostReentrantCarts() {
        instance.client(ActorRegistry.class)
                .register(List.of(new ActorType("Cart", Duration.ofHours(1), Duration.ofSeconds(2), 32)), new Carts());
    }

    private void disconnect(Status reason) {
        service.stream.tryEmitError(reason.asRuntimeException());
        clock.advanceTimeBy(Duration.ofSeconds(5));
    }

    private ActorKey cart(boolean isHere) {
        return IntStream.range(0, 100)
                .mapToObj(id -> new ActorKey("Cart", "cart" + id))
                .filter(actor -> placement.belongsHere(actor.type(), actor.id()) == isHere)
                .findFirst()
                .orElseThrow();
    }

    private CompletableFuture<InvokeResponse> call(ActorKey actor, String method) {
        return call(actor, new InvokeRequest("", "PUT", method));
    }

    private CompletableFuture<InvokeResponse> call(ActorKey actor, InvokeRequest request) {
        CompletableFuture<InvokeResponse> response =
                actors.invoke(actor, request).toFuture();
        clock.advanceTime();
        return response;
    }

    private static InvokeRequest choosing(String appId, String method) {
        return new InvokeRequest("", "PUT", method).withHeader(ActorClient.APP_ID_HEADER, appId);
    }

    /** Lets the built-in retries pass. */
    private void assertFails(CompletableFuture<InvokeResponse> call, String message) {
        clock.advanceTimeBy(Duration.ofSeconds(5));
        assertThat(call).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining(message);
    }

    private void finishSlowCall() {
        slow.tryEmitValue(OK);
        clock.advanceTime();
    }

    @Test
    void aCallInProgressOutlastsTheRestartAndTheNextOneWaits() {
        ActorKey cart = cart(true);
        CompletableFuture<InvokeResponse> running = call(cart, "slow");

        disconnect(SHUTDOWN);
        CompletableFuture<InvokeResponse> next = call(cart, "add");
        assign(1, SELF, OTHER);
        assertThat(events).containsExactly("local slow");
        finishSlowCall();

        assertThat(running).isCompletedWithValue(OK);
        assertThat(next).isCompletedWithValue(OK);
        assertThat(events).containsExactly("local slow", "deactivated", "local add");
    }

    @Test
    void aConnectionThatBreaksCancelsCallsInProgress() {
        CompletableFuture<InvokeResponse> running = call(cart(true), "slow");

        disconnect(Status.UNAVAILABLE.withDescription("Network closed for unknown reason"));

        assertThat(running).isCompletedExceptionally();
    }

    @Test
    void theActorsOfAHostThatReconnectsLaterDoNotStartElsewhere() {
        ActorKey own = cart(true);
        ActorKey other = cart(false);
        disconnect(SHUTDOWN);
        assign(1, SELF);

        CompletableFuture<InvokeResponse> held = call(other, "other");
        assertThat(call(own, "own")).isCompletedWithValue(OK);
        assertThat(held).isNotDone();
        assign(2, SELF, OTHER);

        assertThat(held).isCompletedWithValue(OK);
        assertThat(events).containsExactly("local own", "remote other");
    }

    @Test
    void theActorsOfAHostThatDoesNotReconnectStartAfterTenSeconds() {
        ActorKey other = cart(false);
        disconnect(SHUTDOWN);
        assign(1, SELF);

        CompletableFuture<InvokeResponse> held = call(other, "other");
        clock.advanceTimeBy(Duration.ofMillis(9_999));
        assertThat(held).isNotDone();
        clock.advanceTimeBy(Duration.ofMillis(1));

        assertThat(held).isCompletedWithValue(OK);
        assertThat(events).containsExactly("local other");
    }

    @Test
    void onlyActorsWithACallInProgressAreReportedAsDraining() {
        assign(2, SELF);
        assertThat(call(new ActorKey("Cart", "idle"), "add")).isCompletedWithValue(OK);
        CompletableFuture<InvokeResponse> running = call(new ActorKey("Cart", "busy"), "slow");

        assign(3, OTHER);
        clock.advanceTimeBy(Duration.ofMillis(100));

        assertThat(service.status.getAcknowledgedVersion()).isEqualTo(2);
        assertThat(service.status.getDraining().getVersion()).isEqualTo(3);
        assertThat(service.status.getDraining().getActorsList())
                .extracting(DrainingActor::getId)
                .containsExactly("busy");
        finishSlowCall();
        assertThat(running).isCompletedWithValue(OK);
        assertThat(service.status.hasDraining()).isFalse();
    }

    @Test
    void aBusyActorStaysAsLongAsTheServiceWaitsForIt() {
        service.waitsForDraining = true;
        ActorKey cart = cart(false);
        assign(2, SELF);
        CompletableFuture<InvokeResponse> running = call(cart, "slow");

        assign(3, SELF, OTHER);
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assign(4, SELF, OTHER);
        assertThat(running).isNotDone();
        assertThat(service.status.getAcknowledgedVersion()).isEqualTo(2);
        assertThat(service.status.getDraining().getVersion()).isEqualTo(4);

        service.waitsForDraining = false;
        clock.advanceTimeBy(Duration.ofSeconds(3));
        assertThat(running).isCompletedExceptionally();
        assertThat(service.status.getAcknowledgedVersion()).isEqualTo(4);
    }

    @Test
    void anApplicationBesideASidecarKeepsDaprsDrainTimeout() {
        service.waitsForDraining = true;
        Carts outside = new Carts();
        outside.isInProcess = false;
        instance.client(ActorRegistry.class).register(List.of(ActorType.of("Cart")), outside);
        ActorKey cart = cart(false);
        assign(2, SELF);
        CompletableFuture<InvokeResponse> running = call(cart, "slow");

        assign(3, SELF, OTHER);
        clock.advanceTimeBy(Duration.ofMillis(1999));
        assertThat(running).isNotDone();
        clock.advanceTimeBy(Duration.ofMillis(1));

        assertThat(running).isCompletedExceptionally();
    }

    @Test
    void aCallOfAReentrantChainIsForwardedToTheHostThatStillRunsTheActor() {
        hostReentrantCarts();
        ActorKey cart = cart(true);
        takeOverCartsFrom("lab");
        CompletableFuture<InvokeResponse> inner = actors.invoke(
                        cart, new InvokeRequest("", "PUT", "add").withHeader(ActorRouter.CHAIN_HEADER, "chain"))
                .toFuture();
        assertThat(inner).isNotDone();

        reportAsDrainingOnOther(cart);

        assertThat(inner).isCompletedWithValue(OK);
        assertThat(events).containsExactly("remote add");
    }

    @Test
    void aCallWithAChosenApplicationGoesOnlyToHostsOfThatApplication() {
        ActorKey own = cart(true);
        ActorKey other = cart(false);
        assign(sharedWith("wholesale"));

        assertThat(call(own, choosing("lab", "own"))).isCompletedWithValue(OK);
        assertThat(call(other, choosing("wholesale", "other"))).isCompletedWithValue(OK);
        assertFails(call(own, choosing("wholesale", "wrong")), "placement gives the actor to the application 'lab'");
        assertFails(call(other, choosing("lab", "wrong")), "placement gives the actor to the application 'wholesale'");

        assertThat(events).containsExactly("local own", "remote other");
        assertThat(sent.get(0).headers().first(ActorClient.APP_ID_HEADER)).isEqualTo("wholesale");
        assertThat(received.get(0).headers().contains(ActorClient.APP_ID_HEADER))
                .as("an actor could pass it on")
                .isFalse();
    }

    @Test
    void aWaitingCallWithAChosenApplicationDoesNotFollowItsActorToAnother() {
        ActorKey cart = cart(false);
        assign(2, SELF);
        assertThat(call(cart, "slow")).isNotDone();
        CompletableFuture<InvokeResponse> waiting = call(cart, choosing("lab", "wrong"));

        assign(sharedWith("wholesale").setVersion(3));
        finishSlowCall();

        assertFails(waiting, "placement gives the actor to the application 'wholesale'");
        assertThat(events).containsExactly("local slow", "deactivated");
    }

    @Test
    void aCallThatAnotherInstanceMeantForAnEarlierApplicationAtThisAddressIsRefused() {
        ActorKey cart = cart(true);

        assertFails(
                instance.port()
                        .invoke(cart.type(), cart.id(), choosing("wholesale", "wrong"))
                        .toFuture(),
                "remote actor moved");

        assertThat(events).isEmpty();
    }

    @Test
    void aCallWithAChosenApplicationIsNotForwardedToAPreviousHostOfAnother() {
        hostReentrantCarts();
        ActorKey cart = cart(true);
        takeOverCartsFrom("wholesale");
        reportAsDrainingOnOther(cart);
        InvokeRequest nested = choosing("lab", "wrong").withHeader(ActorRouter.CHAIN_HEADER, "chain");

        assertFails(instance.port().invoke(cart.type(), cart.id(), nested).toFuture(), "the application 'wholesale'");
        assertFails(call(cart, nested), "the application 'wholesale'");

        assertThat(events).isEmpty();
    }

    @Test
    void aCallOfAReentrantChainThatChoosesItsOwnApplicationIsForwardedToo() {
        hostReentrantCarts();
        ActorKey cart = cart(true);
        takeOverCartsFrom("lab");
        reportAsDrainingOnOther(cart);

        assertThat(call(cart, choosing("lab", "add").withHeader(ActorRouter.CHAIN_HEADER, "chain")))
                .isCompletedWithValue(OK);
        assertThat(events).containsExactly("remote add");
    }

    @Test
    void aTypeThatThisApplicationSharesWithAnotherIsReportedOnceWithBothNames() {
        try (LogLines log = new LogLines("dev.inlay.internal")) {
            for (int version = 2; version <= 3; version++) {
                Assignment.Builder shared = assignment(version, SELF)
                        .addHosts(AssignedHost.newBuilder()
                                .setName(OTHER)
                                .setAppId("wholesale")
                                .addActorTypes("Cart")
                                .addActorTypes("Pallet"))
                        .addHosts(AssignedHost.newBuilder()
                                .setName("10.0.0.10:50002")
                                .setAppId("depot")
                                .addActorTypes("Pallet"));
                service.stream.tryEmitNext(
                        PlacementMessage.newBuilder().setAssignment(shared).build());
            }

            assertThat(log.at(Level.ERROR))
                    .singleElement()
                    .asString()
                    .contains("'Cart' is hosted by several applications: lab, wholesale");
        }
    }

    @Test
    void theOnlyHostDeactivatesItsActorsAndStopsAlthoughPlacementSendsNoNewTable() {
        assign(2, SELF);
        assertThat(call(cart(true), "add")).isCompletedWithValue(OK);

        CompletableFuture<Void> stopped = instance.shutDown().toFuture();
        clock.advanceTimeBy(Duration.ofSeconds(2));

        assertThat(stopped).isCompleted();
        assertThat(events).containsExactly("local add", "deactivated");
    }

    @Test
    void aReentrantChainContinuesAfterTheRestart() {
        hostReentrantCarts();
        ActorKey cart = cart(true);
        InvokeRequest outer = new InvokeRequest("", "PUT", "slow").withHeader(ActorRouter.CHAIN_HEADER, "chain");
        CompletableFuture<InvokeResponse> running = actors.invoke(cart, outer).toFuture();
        disconnect(SHUTDOWN);

        CompletableFuture<InvokeResponse> inner = actors.invoke(
                        cart, new InvokeRequest("", "PUT", "add").withHeader(ActorRouter.CHAIN_HEADER, "chain"))
                .toFuture();
        assign(1, SELF, OTHER);

        assertThat(inner).isCompletedWithValue(OK);
        finishSlowCall();
        assertThat(running).isCompletedWithValue(OK);
    }

    @Test
    void aCallInProgressCanCreateATimerWhileItsActorMovesAway() {
        ActorKey cart = cart(true);
        CompletableFuture<InvokeResponse> running = call(cart, "slow");
        assign(2, OTHER);

        CompletableFuture<Void> timer = actors.createTimer(
                        cart, new ActorTimer("tick", "1s", "", "", "tick", JobData.NONE))
                .toFuture();
        finishSlowCall();

        assertThat(timer).isCompleted();
        assertThat(running).isCompletedWithValue(OK);
        assertThat(service.status.getAcknowledgedVersion()).isEqualTo(2);
    }
}
