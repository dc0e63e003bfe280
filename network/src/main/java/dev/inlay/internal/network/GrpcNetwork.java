package dev.inlay.internal.network;

import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.boot.Network;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.boot.RuntimeNetwork;
import dev.inlay.internal.network.invoke.InvokeBlock;
import dev.inlay.internal.network.peer.PeerCredentials;
import org.jspecify.annotations.Nullable;
import reactor.netty.resources.LoopResources;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The network of gRPC and Netty.
 *
 * @param loops null if each runtime has its own
 */
public record GrpcNetwork(@Nullable LoopResources loops, PeerCredentials credentials) implements Network {

    /** Without TLS, and with event loops for each runtime. */
    public GrpcNetwork() {
        this(null, PeerCredentials.plaintext());
    }

    /** The network that a builder has so far. */
    public static GrpcNetwork of(RuntimeBuilder builder) {
        return (GrpcNetwork) builder.network();
    }

    /** With these event loops, also for connections to Redis; the caller closes them. */
    public GrpcNetwork withLoops(LoopResources shared) {
        return new GrpcNetwork(shared, credentials);
    }

    /** With this security for the connections to other instances and to the control plane. A cluster has its own. */
    public GrpcNetwork withCredentials(PeerCredentials keys) {
        return new GrpcNetwork(loops, keys);
    }

    @Override
    public BuildingBlock<?> invocation() {
        return new InvokeBlock();
    }

    @Override
    public ContextView componentContext() {
        return loops == null ? Context.empty() : Context.of(LoopResources.class, loops);
    }

    @Override
    public RuntimeNetwork open() {
        return new GrpcRuntimeNetwork(
                loops == null ? LoopResources.create("inlay") : loops, loops == null, credentials);
    }
}
