package dev.inlay.internal.crypto;

import dev.inlay.crypto.CryptoClient;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.telemetry.ComponentObservation;
import java.util.List;

/** The building block for cryptography. */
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
