package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.actor.typed.ActorBlock;
import dev.inlay.internal.block.ActorServices;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.component.ResourceValueResolver;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.job.scheduler.JobSchedulers;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** An instance with the real building block for actors. Its actors are counters that do not remember anything themselves. */
final class SimulatedInstance implements ActorHost {

    static final String TYPE = "Counter";

    private static final AppIdentity APP = new AppIdentity("lab", "");

    private final BlockInstance<NoSettings> block;
    private final Readiness readiness = new Readiness();

    @SuppressWarnings("NullAway") // Actors do not need the access to other applications.
    SimulatedInstance(SimulatedStore store, Placement placement, OutgoingActorCalls network, TimeSource time) {
        ComponentLookup components = new OneStore(store, time);
        block = new ActorBlock()
                .create(
                        new BlockContext(
                                APP,
                                components,
                                new ResourceValueResolver(APP, components, name -> null),
                                ResiliencyPolicies.none(),
                                Telemetry.none(),
                                JsonCodec.standard(),
                                time,
                                () -> null,
                                Set.of(),
                                (request, next) -> next.apply(request),
                                null,
                                JobSchedulers.none(),
                                new ActorServices(
                                        placement,
                                        Duration.ofSeconds(30),
                                        "store",
                                        network,
                                        () -> new PeerAddress("127.0.0.1", 0),
                                        readiness),
                                1 << 20,
                                Keyring.NONE),
                        NoSettings.INSTANCE);
        client(ActorRegistry.class)
                .register(List.of(new ActorType(TYPE, Duration.ofMinutes(10), Duration.ofSeconds(2), 0)), this);
        block.startInbound().subscribe();
    }

    Readiness readiness() {
        return readiness;
    }

    /** The steps of a shutdown that come before the components are closed. */
    Mono<Void> shutDown() {
        return block.drainInbound().then(Mono.defer(block::endInbound));
    }

    <T> T client(Class<T> type) {
        return block.clients().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /** Adds one to a counter, wherever it is. */
    Mono<InvokeResponse> increment(String id, String change) {
        return client(RawActorClient.class).invoke(new ActorKey(TYPE, id), new InvokeRequest("", "PUT", change));
    }

    /** What other instances call. */
    IncomingActorCalls port() {
        return client(IncomingActorCalls.class);
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        RawActorClient state = client(RawActorClient.class);
        return state.getState(actor, "counter")
                .map(SimulatedStore.Counter::parse)
                .defaultIfEmpty(SimulatedStore.Counter.parse(null))
                .flatMap(before -> {
                    SimulatedStore.Counter after = new SimulatedStore.Counter(before.count() + 1, request.method());
                    StateValue value = StateValue.raw(after.bytes());
                    return state.changeState(
                            actor, List.of(new RawActorClient.StateChange("counter", value, Map.of())));
                })
                .thenReturn(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        return Mono.just(TriggerResult.CONTINUE);
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        return Mono.empty();
    }

    @Override
    public boolean isInProcess() {
        return true;
    }

    /** Components that consist of one state store, which is ready. */
    private static final class OneStore implements ComponentLookup {

        private final List<Handle> all;

        OneStore(SimulatedStore store, TimeSource time) {
            ComponentMetadata metadata = ComponentMetadata.of(List.of(), Map.of());
            all = List.of(new Handle(
                    store,
                    new ComponentContext("store", "state.simulated", "v1", metadata, APP, time, JsonCodec.standard())));
        }

        @Override
        public <C extends Component> @Nullable ComponentHandle<C> find(Class<C> kind, String name) {
            return all(kind).stream().findFirst().orElse(null);
        }

        @Override
        @SuppressWarnings("unchecked") // the only kind is that of the store
        public <C extends Component> List<ComponentHandle<C>> all(Class<C> kind) {
            return kind == StateStore.class ? (List<ComponentHandle<C>>) (List<?>) all : List.of();
        }
    }

    private record Handle(StateStore component, ComponentContext context) implements ComponentHandle<StateStore> {

        @Override
        public StateStore ifReady() {
            return component;
        }

        @Override
        public Mono<StateStore> whenReady() {
            return Mono.just(component);
        }

        @Override
        public ComponentStatus status() {
            throw new UnsupportedOperationException();
        }
    }
}
