package dev.inlay.internal.state;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.contract.StateValues;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateStore;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Creates the clients of the state building block. */
public final class StateClients {

    private final ComponentClient<StateStore> stores;
    private final @Nullable StateOutbox outbox;
    private final Map<String, StoreClient> clients = new ConcurrentHashMap<>();

    private StateClients(ComponentClient<StateStore> stores, @Nullable StateOutbox outbox) {
        this.stores = stores;
        this.outbox = outbox;
    }

    /**
     * Creates a typed client.
     *
     * @param defaultStore the component name of the store that is used by default
     * @param codec converts values to and from JSON
     */
    public static StateClient of(
            ComponentLookup components,
            String defaultStore,
            ResiliencyPolicies policies,
            Telemetry telemetry,
            JsonCodec codec) {
        return of(raw(components, defaultStore, policies, telemetry), codec);
    }

    /** Creates a typed client that uses a raw one. */
    public static StateClient of(RawStateClient raw, JsonCodec codec) {
        return new DefaultStateClient(raw, new StateValues(codec));
    }

    /**
     * Creates a client for bytes, which publishes no events.
     *
     * @param defaultStore the component name of the store that is used by default
     */
    public static RawStateClient raw(
            ComponentLookup components, String defaultStore, ResiliencyPolicies policies, Telemetry telemetry) {
        return new StateClients(StoreClient.stores(components, policies, telemetry), null).client(defaultStore);
    }

    /** Creates a client for bytes whose transactions publish events if the store has an outbox. */
    static StoreClient raw(BlockContext context, String defaultStore, StateOutbox outbox) {
        return new StateClients(
                        StoreClient.stores(context.components(), context.policies(), context.telemetry()), outbox)
                .client(defaultStore);
    }

    /** Caches clients of existing stores only, because callers could fill the memory with other names. */
    private StoreClient client(String name) {
        StoreClient client = clients.get(name);
        if (client != null) {
            return client;
        }
        StoreClient created = new StoreClient(stores, this::client, outbox, name);
        return stores.has(name) ? clients.computeIfAbsent(name, any -> created) : created;
    }
}
