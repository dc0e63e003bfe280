package dev.inlay.component.redis.internal;

import io.lettuce.core.SslOptions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of connections to Redis. Immutable; start with {@link #of} and change what differs. {@code toString()}
 * contains no password.
 *
 * @param topology the servers
 * @param login the credentials
 * @param database the number of the database; 0 in a cluster
 * @param tls the encryption; null for none
 * @param timing the timeouts
 */
public record RedisConnectionSettings(
        Topology topology,
        Login login,
        int database,
        @Nullable Tls tls,
        Timing timing) {

    /** The kind of installation. */
    public sealed interface Topology {

        /** The addresses to connect to first. */
        List<RedisAddress> addresses();
    }

    /** A single server. */
    public record Node(RedisAddress address) implements Topology {
        @Override
        public List<RedisAddress> addresses() {
            return List.of(address);
        }
    }

    /** A primary and its replicas, in any order. */
    public record MasterReplica(List<RedisAddress> addresses) implements Topology {}

    /** A Redis Cluster. These nodes know all others. */
    public record Cluster(List<RedisAddress> addresses) implements Topology {}

    /**
     * A primary server that Sentinels monitor.
     *
     * @param master its name at the Sentinels
     * @param addresses the Sentinels
     * @param login the credentials for the Sentinels
     */
    public record Sentinel(String master, List<RedisAddress> addresses, Login login) implements Topology {}

    /**
     * Credentials.
     *
     * @param username null for the default user
     * @param password null for no password
     */
    public record Login(@Nullable String username, @Nullable String password) {

        /** The empty value of a placeholder is no credential. */
        public Login {
            username = username == null || username.isEmpty() ? null : username;
            password = password == null || password.isEmpty() ? null : password;
        }

        /** No credentials. */
        public static final Login NONE = new Login(null, null);

        @Override
        public String toString() {
            return (username == null ? "default" : username) + (password == null ? "" : " with password");
        }
    }

    /**
     * TLS settings.
     *
     * @param verifyPeer whether the server's certificate and host name are verified
     * @param options certificates; null for the authorities of the JVM and no client certificate
     */
    public record Tls(boolean verifyPeer, @Nullable SslOptions options) {}

    /**
     * Timeouts and reconnect delays.
     *
     * @param connect the timeout of a connection attempt
     * @param command the timeout of a command; zero for none
     * @param minReconnect the delay before the first reconnect attempt
     * @param maxReconnect the longest delay between attempts
     */
    public record Timing(Duration connect, Duration command, Duration minReconnect, Duration maxReconnect) {

        /** The defaults of Dapr's client, with at most two seconds between reconnect attempts. */
        public static final Timing DEFAULT =
                new Timing(Duration.ofSeconds(5), Duration.ofSeconds(3), Duration.ofMillis(8), Duration.ofSeconds(2));
    }

    /** Settings without login and encryption, for database 0, with default timing. */
    public static RedisConnectionSettings of(Topology topology) {
        return new RedisConnectionSettings(topology, Login.NONE, 0, null, Timing.DEFAULT);
    }

    public RedisConnectionSettings withLogin(Login newLogin) {
        return new RedisConnectionSettings(topology, newLogin, database, tls, timing);
    }

    public RedisConnectionSettings withDatabase(int newDatabase) {
        return new RedisConnectionSettings(topology, login, newDatabase, tls, timing);
    }

    public RedisConnectionSettings withTls(@Nullable Tls newTls) {
        return new RedisConnectionSettings(topology, login, database, newTls, timing);
    }

    public RedisConnectionSettings withTiming(Timing newTiming) {
        return new RedisConnectionSettings(topology, login, database, tls, newTiming);
    }

    /** The addresses as {@code host:port}, separated by commas, for messages. */
    public String address() {
        return topology.addresses().stream().map(RedisAddress::toString).collect(Collectors.joining(","));
    }
}
