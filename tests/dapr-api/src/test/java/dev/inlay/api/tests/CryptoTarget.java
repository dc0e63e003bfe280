package dev.inlay.api.tests;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.crypto.CryptoClient;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.api.grpc.GrpcApiServer;
import dev.inlay.testkit.internal.component.Calls;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import reactor.netty.resources.LoopResources;

/** A runtime with its gRPC API and the provider {@code vault}, which has the keys {@code aes} and {@code pkcs8.pem}. */
final class CryptoTarget implements ApiTarget {

    static final Path KEYS =
            Path.of("../../components/crypto/src/test/resources/keys").toAbsolutePath();

    private final LoopResources loops = LoopResources.create("crypto-test", 1, true);
    private final ManagedRuntime runtime;
    private final GrpcApiServer api;

    CryptoTarget(Path keys) {
        runtime = new RuntimeBuilder(RuntimeOptions.of("app"))
                .component(ComponentManifest.of(
                        "vault",
                        "crypto.dapr.localstorage",
                        "v1",
                        Map.of("path", keys.toString()),
                        ResourceSource.of("the test")))
                .build();
        runtime.start().block(Calls.TIMEOUT);
        api = GrpcApiServer.builder(
                        runtime.api(() -> {}), EmbeddedTarget.options(List.of("127.0.0.1"), null, null), loops)
                .build();
        api.start().block(Calls.TIMEOUT);
    }

    CryptoClient client() {
        return runtime.client(CryptoClient.class);
    }

    @Override
    public int grpcPort() {
        return ((InetSocketAddress) api.addresses().get(0)).getPort();
    }

    @Override
    public void close() {
        api.stop(Duration.ZERO).block(Calls.TIMEOUT);
        runtime.stop().block(Calls.TIMEOUT);
        loops.dispose();
    }
}
