package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.network.identity.SwitchingSslContext;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.handler.ssl.SslContext;
import java.util.function.Supplier;

/** Credentials whose TLS contexts are asked for each connection, and are the same for every callee. */
public record ContextCredentials(Supplier<SslContext> client, Supplier<SslContext> server, String description)
        implements PeerCredentials {

    @Override
    public ChannelCredentials forClient(AppIdentity callee) {
        return NettySslContextChannelCredentials.create(new SwitchingSslContext(client));
    }

    @Override
    public ChannelCredentials forService(String service) {
        return NettySslContextChannelCredentials.create(new SwitchingSslContext(client));
    }

    @Override
    public ServerCredentials forServer() {
        return NettySslContextServerCredentials.create(new SwitchingSslContext(server));
    }

    @Override
    public String describe() {
        return description;
    }
}
