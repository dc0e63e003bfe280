package dev.inlay.testkit.redis;

import dev.inlay.testkit.process.FreePorts;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import redis.embedded.RedisServer;
import redis.embedded.core.ExecutableProvider;
import redis.embedded.core.RedisServerBuilder;

/**
 * Starts a real redis-server on the loopback interface, with a client to read and write its data in tests. The server
 * stores nothing on disk. Methods block; the client is thread-safe.
 */
public class EmbeddedRedis implements AutoCloseable {

    private static final String PASSWORD = "requirepass ";
    private static final File EXECUTABLE = unpack();

    private final RedisServer server;
    private final RedisClient client;
    private final StatefulRedisConnection<String, String> connection;

    /** Starts a server on this port. Settings are lines of {@code redis.conf}. */
    protected EmbeddedRedis(int port, String... settings) throws IOException {
        RedisServerBuilder builder = new RedisServerBuilder()
                .executableProvider(executable())
                .bind("127.0.0.1")
                .onShutdownForceStop(true)
                .setting("save \"\"")
                .setting("daemonize no")
                .port(port);
        RedisURI uri = RedisURI.create("127.0.0.1", port);
        for (String setting : settings) {
            builder.setting(setting);
            if (setting.startsWith(PASSWORD)) {
                RedisCredentials credentials = RedisCredentials.just(null, setting.substring(PASSWORD.length()));
                uri.setCredentialsProvider(RedisCredentialsProvider.from(() -> credentials));
            }
        }
        server = builder.build();
        server.start();
        client = RedisClient.create(uri);
        connection = client.connect();
    }

    /** Starts a server on a free port. Settings are lines of {@code redis.conf}. */
    public static EmbeddedRedis start(String... settings) throws IOException {
        return start(FreePorts.find(), settings);
    }

    /** Starts a server on this port, for example again after {@link #kill()}. */
    public static EmbeddedRedis start(int port, String... settings) throws IOException {
        return new EmbeddedRedis(port, settings);
    }

    /** The redis-server for this operating system. */
    public static ExecutableProvider executable() {
        return () -> EXECUTABLE;
    }

    public final int port() {
        return server.ports().get(0);
    }

    /** As {@code host:port}. */
    public final String address() {
        return "127.0.0.1:" + port();
    }

    /** A client that reads and writes the data directly. */
    public final RedisCommands<String, String> commands() {
        return connection.sync();
    }

    /** Stops the server without warning, as a crash does. */
    public final void kill() throws IOException {
        server.stop();
        FreePorts.awaitFree(port());
    }

    @Override
    public void close() throws IOException {
        connection.closeAsync();
        client.shutdown(Duration.ZERO, Duration.ofSeconds(2));
        server.stop();
    }

    private static File unpack() {
        try {
            return ExecutableProvider.newJarResourceProvider().get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
