package dev.inlay.crypto;

import dev.inlay.annotation.InternalApi;
import dev.inlay.block.BlockContext;
import dev.inlay.block.BlockInstance;
import dev.inlay.block.BlockManifests;
import dev.inlay.block.BuildingBlock;
import dev.inlay.block.NoSettings;
import dev.inlay.telemetry.ComponentObservation;
import java.util.List;

/** The building block for cryptography. */
@InternalApi
public final class CryptoBlock implements BuildingBlock<NoSettings> {

    static final ComponentObservation OBSERVATION = new ComponentObservation(
            "crypto", "crypto", "A cryptography component wraps or unwraps the key of a message.");

    @Override
    public List<ComponentObservation> observations() {
        return List.of(OBSERVATION);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(CryptoClient.class);
    }

    @Override
    public NoSettings read(BlockManifests manifests) {
        return NoSettings.INSTANCE;
    }

    @Override
    public BlockInstance<NoSettings> create(BlockContext context, NoSettings settings) {
        ProviderCalls calls =
                new ProviderCalls(context.components(), context.policies(), context.telemetry(), context.time());
        List<Object> clients = List.of(new DefaultCryptoClient(calls), calls);
        return () -> clients;
    }
}
