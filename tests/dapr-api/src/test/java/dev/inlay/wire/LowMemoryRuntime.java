package dev.inlay.wire;

import dev.inlay.RuntimeOptions;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.internal.network.app.HttpAppChannel;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import reactor.netty.resources.LoopResources;

/**
 * The main class of a process that runs the HTTP API with little memory. It prints the port, and stops when its
 * standard input is closed.
 */
final class LowMemoryRuntime {

    /** The start of the line that contains the port. */
    static final String PORT_PREFIX = "port ";

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private LowMemoryRuntime() {}

    public static void main(String[] args) throws Exception {
        URI application = URI.create("http://127.0.0.1:" + args[0]);
        LoopResources loops = LoopResources.create("low-memory");
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of("app").withHostAddress("127.0.0.1")).build();
        runtime.start().block(LIMIT);
        runtime.serve(new HttpAppChannel(() -> application)).block(LIMIT);
        ApiOptions options =
                new ApiOptions(List.of("127.0.0.1"), 0, 0, null, "", null, null, "", Integer.MAX_VALUE, 4 << 10, false);
        HttpApiServer server =
                HttpApiServer.builder(runtime.api(() -> {}), options, loops).build();
        server.start().block(LIMIT);
        System.out.println(PORT_PREFIX + ((InetSocketAddress) server.addresses().get(0)).getPort());
        while (System.in.read() >= 0) {
            // Ignore the input until it is closed.
        }
        server.stop(LIMIT).block(LIMIT);
        runtime.stop().block(LIMIT);
        System.exit(0);
    }
}
