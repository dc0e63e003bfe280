package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Login;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Node;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Timing;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Tls;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Topology;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.support.Durations;
import io.lettuce.core.SslOptions;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The connection fields that all of Dapr's Redis components have, and their conversion to {@link
 * RedisConnectionSettings}.
 */
final class RedisMetadata {

    private static final String HOST = "redisHost";

    /**
     * Fields without effect on a single shared connection. They are accepted, so that Dapr's manifests work unchanged.
     */
    private static final List<MetadataField> IGNORED = List.of(
            MetadataField.duration("redeliverInterval"),
            MetadataField.duration("processingTimeout"),
            MetadataField.number("redisMaxRetries"),
            MetadataField.number("poolSize"),
            MetadataField.duration("poolTimeout"),
            MetadataField.duration("maxConnAge"),
            MetadataField.number("minIdleConns"),
            MetadataField.duration("idleCheckFrequency"),
            MetadataField.duration("idleTimeout"));

    private static final List<MetadataField> OIDC = List.of(
            MetadataField.bool("useOIDC"),
            MetadataField.string("oidcTokenEndpoint"),
            MetadataField.string("oidcClientID"),
            MetadataField.string("oidcClientAssertionCert"),
            MetadataField.string("oidcClientAssertionKey").asSensitive(),
            MetadataField.string("oidcResource"),
            MetadataField.string("oidcAudience"),
            MetadataField.string("oidcScopes"),
            MetadataField.string("oidcKid"),
            MetadataField.string("oidcCACert"));

    private RedisMetadata() {}

    /**
     * The fields.
     *
     * @param hostRequired whether {@code redisHost} is required
     */
    static List<MetadataField> fields(boolean hostRequired) {
        MetadataField host = MetadataField.string(HOST);
        Stream<MetadataField> own = Stream.of(
                hostRequired ? host.asRequired() : host,
                MetadataField.number("redisPort"),
                MetadataField.bool("enableTLS"),
                MetadataField.bool("insecureSkipTLSVerify"),
                MetadataField.string("clientCert"),
                MetadataField.string("clientKey").asSensitive(),
                MetadataField.string("caCert"),
                MetadataField.bool("failover"),
                MetadataField.string("sentinelMasterName"),
                MetadataField.string("redisType").withDefault("node").oneOf("node", "cluster"),
                MetadataField.number("redisDB"),
                MetadataField.duration("redisMinRetryInterval"),
                MetadataField.duration("redisMaxRetryInterval"),
                MetadataField.duration("dialTimeout"),
                MetadataField.duration("readTimeout"),
                MetadataField.duration("writeTimeout"),
                MetadataField.string("redisUsername"),
                MetadataField.string("redisPassword").asSensitive(),
                MetadataField.string("sentinelUsername"),
                MetadataField.string("sentinelPassword").asSensitive(),
                MetadataField.bool("useEntraID").withAliases("useAzureAD"));
        return Stream.of(own, IGNORED.stream(), OIDC.stream())
                .flatMap(fields -> fields)
                .toList();
    }

    /** Whether the manifest contains {@code redisHost}. */
    static boolean namesHost(ComponentMetadata metadata) {
        return metadata.find(HOST) != null;
    }

    /**
     * Reads the settings.
     *
     * @throws InvalidComponentException with all mistakes, one a line
     */
    static RedisConnectionSettings settings(ComponentMetadata metadata) {
        List<String> faults = new ArrayList<>();
        for (String flag : List.of("useOIDC", "useEntraID")) {
            if (metadata.flag(flag)) {
                faults.add("metadata field '" + flag
                        + "' is true, but logging in with an access token is not supported (expected: false, and"
                        + " redisUsername with redisPassword)");
            }
        }
        Topology topology = collect(faults, () -> topology(metadata));
        Tls tls = collect(faults, () -> metadata.flag("enableTLS") ? tls(metadata) : null);
        if (topology == null || !faults.isEmpty()) {
            throw new InvalidComponentException(String.join("\n", faults));
        }
        return RedisConnectionSettings.of(topology)
                .withLogin(new Login(metadata.find("redisUsername"), metadata.find("redisPassword")))
                .withDatabase(metadata.number("redisDB", 0))
                .withTls(tls)
                .withTiming(timing(metadata));
    }

    /** Describes the fields that are set but have no effect, where the user is likely to rely on one. */
    static List<String> warnings(ComponentMetadata metadata) {
        List<String> warnings = new ArrayList<>();
        BiConsumer<String, String> ignored = (field, reason) -> {
            if (metadata.find(field) != null) {
                warnings.add("metadata field '" + field + "' has no effect " + reason);
            }
        };
        if (!metadata.flag("enableTLS")) {
            Stream.of("clientCert", "caCert")
                    .forEach(field -> ignored.accept(field, "without enableTLS; the connection is not encrypted"));
        }
        if (!metadata.flag("failover")) {
            ignored.accept("sentinelMasterName", "without failover: true");
            if (isCluster(metadata) && metadata.number("redisDB", 0) != 0) {
                ignored.accept("redisDB", "in a cluster, which has only database 0");
            }
        }
        if (metadata.find("redisPassword") == null) {
            ignored.accept("redisUsername", "without redisPassword; the default user is used");
        }
        if (metadata.number("redisMaxRetries", 0) > 0) {
            ignored.accept("redisMaxRetries", "because each command is sent once; a Resiliency policy can retry");
        }
        return warnings;
    }

    private static boolean isCluster(ComponentMetadata metadata) {
        return "cluster".equalsIgnoreCase(metadata.get("redisType"));
    }

    private static <T> @Nullable T collect(List<String> faults, Supplier<@Nullable T> part) {
        try {
            return part.get();
        } catch (InvalidComponentException e) {
            faults.add(e.getMessage());
            return null;
        }
    }

    private static Topology topology(ComponentMetadata metadata) {
        Long port = metadata.number("redisPort");
        List<RedisAddress> addresses =
                RedisAddress.parse(metadata.get(HOST), port == null ? null : Math.toIntExact(port));
        if (addresses.isEmpty()) {
            throw new InvalidComponentException("metadata field 'redisHost' has no address (expected: host:port)");
        }
        if (metadata.flag("failover")) {
            String master = metadata.find("sentinelMasterName");
            if (master == null) {
                throw new InvalidComponentException("metadata field 'sentinelMasterName' is missing (expected: the name"
                        + " by which the Sentinels know the primary, because failover is true)");
            }
            Login login = new Login(metadata.find("sentinelUsername"), metadata.find("sentinelPassword"));
            return new Sentinel(master, addresses, login);
        }
        if (isCluster(metadata)) {
            return new Cluster(addresses);
        }
        if (addresses.size() > 1) {
            throw new InvalidComponentException("metadata field 'redisHost' has several addresses (expected: one, or"
                    + " redisType cluster, or failover true with sentinelMasterName)");
        }
        return new Node(addresses.get(0));
    }

    private static Tls tls(ComponentMetadata metadata) {
        String certificate = metadata.find("clientCert");
        String key = metadata.find("clientKey");
        if ((certificate == null) != (key == null)) {
            throw new InvalidComponentException("metadata field '" + (key == null ? "clientKey" : "clientCert")
                    + "' is missing (expected: PEM text, because its counterpart is there)");
        }
        Consumer<SslContextBuilder> material = builder -> {};
        if (certificate != null && key != null) {
            material = checked(
                    "clientCert' with 'clientKey",
                    builder -> builder.keyManager(Pem.privateKey(key), chain(certificate)));
        }
        String authority = metadata.find("caCert");
        if (authority != null) {
            material = material.andThen(checked("caCert", builder -> builder.trustManager(stream(authority))));
        }
        SslOptions.Builder options = SslOptions.builder().jdkSslProvider().sslContext(material);
        if (authority == null) {
            options.trustManager(authoritiesOfTheJvm());
        }
        return new Tls(!metadata.flag("insecureSkipTLSVerify"), options.build());
    }

    /** Loaded here, because the event loop that connects must not read files. */
    private static TrustManagerFactory authoritiesOfTheJvm() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            return factory;
        } catch (GeneralSecurityException e) {
            throw new InvalidComponentException("the JVM's trusted certificates cannot be read: " + e.getMessage()
                    + " (expected: a readable trust store, or the metadata field 'caCert')");
        }
    }

    /** Parses the PEM text once, so that mistakes are reported with the manifest and not with the first connection. */
    private static Consumer<SslContextBuilder> checked(String fields, Consumer<SslContextBuilder> material) {
        try {
            material.accept(SslContextBuilder.forClient());
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException(
                    "metadata field '" + fields
                            + "' cannot be read (expected: PEM text, an X.509 certificate and an unencrypted key: PKCS#8, PKCS#1 or SEC1)");
        }
        return material;
    }

    private static List<X509Certificate> chain(String pem) {
        List<X509Certificate> chain = Pem.certificates(pem);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("there is no certificate");
        }
        return chain;
    }

    private static InputStream stream(String pem) {
        return new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
    }

    private static Timing timing(ComponentMetadata metadata) {
        Timing standard = Timing.DEFAULT;
        Duration read = duration(metadata, "readTimeout", standard.command());
        Duration write = duration(metadata, "writeTimeout", read);
        // One timeout for the whole command; zero for none.
        Duration command = read.isZero() || write.compareTo(read) < 0 ? read : write;
        Duration minReconnect = atLeastOneMilli(duration(metadata, "redisMinRetryInterval", standard.minReconnect()));
        Duration maxReconnect = duration(metadata, "redisMaxRetryInterval", standard.maxReconnect());
        Duration dial = duration(metadata, "dialTimeout", standard.connect());
        return new Timing(
                // Lettuce rejects a connection attempt without a timeout.
                dial.isZero() ? standard.connect() : dial,
                command,
                minReconnect,
                maxReconnect.compareTo(minReconnect) <= 0 ? minReconnect.plusMillis(1) : maxReconnect);
    }

    private static Duration atLeastOneMilli(Duration duration) {
        return duration.compareTo(Duration.ofMillis(1)) < 0 ? Duration.ofMillis(1) : duration;
    }

    /** Reads a duration like Dapr's Redis components: zero means the default, -1 none. */
    private static Duration duration(ComponentMetadata metadata, String field, Duration otherwise) {
        String text = metadata.find(field);
        if (text == null) {
            return otherwise;
        }
        Duration duration = millisOrDuration(text);
        if (duration.isZero()) {
            return otherwise;
        }
        return duration.isNegative() ? Duration.ZERO : duration;
    }

    /** Parses a duration for which a number without unit means milliseconds. */
    static Duration millisOrDuration(String text) {
        boolean bare = text.strip().matches("[+-]?\\d+");
        return bare ? Duration.ofMillis(Long.parseLong(text.strip())) : Durations.parse(text);
    }
}
