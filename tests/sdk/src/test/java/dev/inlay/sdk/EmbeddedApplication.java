package dev.inlay.sdk;

import dev.inlay.internal.network.ApiServers;
import java.net.InetSocketAddress;
import org.springframework.context.ConfigurableApplicationContext;

/** A running application with the starter, which serves Dapr's API itself. */
record EmbeddedApplication(ConfigurableApplicationContext context) implements AutoCloseable {

    private ApiServers heads() {
        return context.getBean(ApiServers.class);
    }

    int httpPort() {
        return ((InetSocketAddress) heads().httpAddresses().get(0)).getPort();
    }

    int grpcPort() {
        return ((InetSocketAddress) heads().grpcAddresses().get(0)).getPort();
    }

    @Override
    public void close() {
        context.close();
    }
}
