package dev.inlay.internal.secret;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.secret.SecretClient;
import java.util.List;

/** The secrets building block. */
public final class SecretBlock implements BuildingBlock<SecretScopes> {

    static final ComponentObservation OBSERVATION =
            new ComponentObservation("secrets", "secret", "A read request of the application to a secret store.");

    @Override
    public List<ComponentObservation> observations() {
        return List.of(OBSERVATION);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(SecretClient.class);
    }

    @Override
    public SecretScopes read(BlockManifests manifests) {
        return SecretScopes.of(manifests.configuration(), manifests.faults());
    }

    @Override
    public BlockInstance<SecretScopes> create(BlockContext context, SecretScopes scopes) {
        SecretClient client = SecretClients.of(context.components(), scopes, context.policies(), context.telemetry());
        return () -> List.of(client);
    }
}
