package dev.inlay.internal.state;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A state client with scripted stores, for the application {@code app} in the namespace {@code ns}. */
public final class StateFixture implements ComponentLookup, Telemetry {

    public static final Duration LIMIT = Duration.ofSeconds(10);

    final Map<String, Handle> handles = new LinkedHashMap<>();
    public final List<String> observed = new ArrayList<>();
    public final ScriptedStore store = new ScriptedStore();
    public final StateClient client;
    final RawStateClient raw;

    public StateFixture() {
        this(Map.of(), ResiliencyPolicies.none());
    }

    StateFixture(Map<String, String> metadata, ResiliencyPolicies policies) {
        add("statestore", store, metadata);
        raw = StateClients.raw(this, "statestore", policies, this);
        client = StateClients.of(raw, JsonCodec.standard());
    }

    public static StateFixture withPrefix(String strategy) {
        return new StateFixture(Map.of("keyPrefix", strategy), ResiliencyPolicies.none());
    }

    public void add(String name, ScriptedStore store, Map<String, String> metadata) {
        ComponentContext context = new ComponentContext(
                name,
                "state.scripted",
                "v1",
                ComponentMetadata.of(List.of(), metadata),
                new AppIdentity("app", "ns"),
                TimeSource.system(),
                JsonCodec.standard());
        handles.put(name, new Handle(context, store));
    }

    public Handle handle() {
        Handle handle = handles.get("statestore");
        if (handle == null) {
            throw new IllegalStateException("the test has removed the store");
        }
        return handle;
    }

    /** A component that is ready by default. */
    public static final class Handle implements ComponentHandle<StateStore> {
        private final ComponentContext context;
        private final ScriptedStore store;
        public final Sinks.One<StateStore> late = Sinks.one();
        public boolean ready = true;

        Handle(ComponentContext context, ScriptedStore store) {
            this.context = context;
            this.store = store;
        }

        @Override
        public ComponentContext context() {
            return context;
        }

        @Override
        public @Nullable StateStore ifReady() {
            return ready ? store : null;
        }

        @Override
        public Mono<StateStore> whenReady() {
            return ready ? Mono.just(store) : late.asMono();
        }

        @Override
        public ComponentStatus status() {
            return new ComponentStatus(context.name(), context.displayName(), ComponentStatus.State.READY, null);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // The client uses only StateStore.
    public <C extends Component> @Nullable ComponentHandle<C> find(Class<C> kind, String name) {
        return (ComponentHandle<C>) handles.get(name);
    }

    @Override
    @SuppressWarnings("unchecked") // The client uses only StateStore.
    public <C extends Component> List<ComponentHandle<C>> all(Class<C> kind) {
        return handles.values().stream()
                .map(handle -> (ComponentHandle<C>) handle)
                .toList();
    }

    @Override
    public <T> Mono<T> observeComponent(
            ComponentObservation observation, String component, String operation, Supplier<Mono<T>> call) {
        observed.add(observation.block() + " " + component + " " + operation);
        return call.get();
    }

    @Override
    public Mono<InvokeResponse> observeClientCall(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return call.apply(request);
    }

    @Override
    public Mono<InvokeResponse> observeServerCall(
            InvokeRequest request, String callerAppId, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return call.apply(request);
    }
}
