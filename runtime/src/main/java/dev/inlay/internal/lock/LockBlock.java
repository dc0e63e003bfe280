package dev.inlay.internal.lock;

import dev.inlay.component.MetadataField;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.lock.LockClient;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The building block for distributed locks. */
public final class LockBlock implements BuildingBlock<NoSettings> {

    /** The component name of the store that is used by default, as in Dapr's examples. */
    public static final String DEFAULT_STORE = "lockstore";

    static final ComponentObservation OBSERVATION =
            new ComponentObservation("lock", "lock", "An operation on a lock store.");

    @Override
    public Map<String, List<MetadataField>> componentFields() {
        return Map.of("lock", List.of(MetadataField.string("keyPrefix")));
    }

    @Override
    public List<ComponentObservation> observations() {
        return List.of(OBSERVATION);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(LockClient.class);
    }

    @Override
    public NoSettings read(BlockManifests manifests) {
        return NoSettings.INSTANCE;
    }

    @Override
    public BlockInstance<NoSettings> create(BlockContext context, NoSettings settings) {
        StoreCalls calls = new StoreCalls(context.components(), context.policies(), context.telemetry());
        Leases leases = new Leases(calls, context.time());
        LockClient client = new DefaultLockClient(
                leases, context.time(), DEFAULT_STORE, DefaultLockClient.DEFAULT_LEASE, Mono.empty());
        return new Instance(List.of(client, calls), leases);
    }

    private record Instance(List<Object> clients, Leases leases) implements BlockInstance<NoSettings> {

        @Override
        public Mono<Void> reset() {
            return leases.releaseAll();
        }

        @Override
        public Mono<Void> close() {
            return Mono.fromRunnable(leases::close);
        }
    }
}
