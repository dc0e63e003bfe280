package dev.inlay.benchmarks.rig;

import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import redis.embedded.RedisServer;

/** A redis-server process without persistence. */
public final class Redis implements AutoCloseable {

    private final int port = FreePorts.find();
    private final RedisServer server;

    public Redis() throws IOException {
        server = RedisServer.newRedisServer()
                .bind("127.0.0.1")
                .port(port)
                .setting("save \"\"")
                .setting("appendonly no")
                .build();
        server.start();
    }

    public int port() {
        return port;
    }

    @Override
    public void close() throws IOException {
        server.stop();
    }
}
