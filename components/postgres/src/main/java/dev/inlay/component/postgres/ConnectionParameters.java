package dev.inlay.component.postgres;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.identity.Pem;
import dev.inlay.internal.file.TextFiles;
import io.netty.handler.ssl.SslContextBuilder;
import io.r2dbc.postgresql.PostgresqlConnectionConfiguration.Builder;
import io.r2dbc.postgresql.client.SSLMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parameters that libpq and pgx define. One that demands a protection which the driver lacks is refused, never ignored. Messages
 * contain names only, since a value can be a secret.
 */
final class ConnectionParameters {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionParameters.class);

    /** Those that are honoured, and those that only tune what this driver does not have. */
    private static final Set<String> OF_THE_CLIENT = Set.of("""
            host hostaddr port dbname user password connect_timeout application_name fallback_application_name keepalives
            target_session_attrs ssl requiressl sslmode sslrootcert sslcert sslkey sslpassword sslsni ssl_min_protocol_version
            ssl_max_protocol_version default_query_exec_mode statement_cache_capacity description_cache_capacity
            min_read_buffer_size client_encoding keepalives_idle keepalives_interval keepalives_count tcp_user_timeout
            sslnegotiation sslcompression max_protocol_version krbsrvname krbspn gsslib gssdelegation passfile service
            servicefile""".split("\\s+"));

    private static final String VERIFY = "sslmode=verify-full, which authenticates the server by its certificate";

    private static final List<Restricted> RESTRICTED = List.of(
            new Restricted("channel_binding", List.of("prefer", "disable"), VERIFY),
            new Restricted("gssencmode", List.of("prefer", "disable"), VERIFY),
            new Restricted("require_auth", List.of(), VERIFY),
            new Restricted("requirepeer", List.of(), "a folder for the socket that only the server can write to"),
            new Restricted("sslcrl", List.of(), "certificates with a short lifetime"),
            new Restricted("sslcrldir", List.of(), "certificates with a short lifetime"),
            new Restricted("sslcertmode", List.of("allow"), "sslcert and sslkey if the server asks for a certificate"),
            new Restricted("sslkeylogfile", List.of(), "the server's log for debugging"),
            new Restricted("min_protocol_version", List.of("3.0"), "a server that speaks version 3.0"),
            new Restricted("replication", List.of("false", "off", "no", "0"), "an ordinary database user"),
            new Restricted(
                    "load_balance_hosts", List.of("disable", "random"), "the hosts of one primary and its standbys"),
            new Restricted("scram_client_key", List.of(), "a password"),
            new Restricted("scram_server_key", List.of(), "a password"),
            new Restricted("oauth_issuer", List.of(), "a password"),
            new Restricted("oauth_client_id", List.of(), "a password"),
            new Restricted("oauth_client_secret", List.of(), "a password"),
            new Restricted("oauth_scope", List.of(), "a password"));

    private static final List<String> TLS_VERSIONS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");

    /** A parameter of which only these values can be honoured. */
    private record Restricted(String name, List<String> values, String instead) {

        InvalidComponentException refusal() {
            return new InvalidComponentException(
                    "the parameter '" + name + "' of the connection string is not supported"
                            + (values.isEmpty()
                                    ? " (expected: a connection string without it"
                                    : " with this value (expected: " + String.join(" or ", values))
                            + ", and " + instead + ")");
        }
    }

    private ConnectionParameters() {}

    /** @throws InvalidComponentException if a parameter cannot be honoured */
    static void check(Map<String, String> parameters) {
        for (Restricted each : RESTRICTED) {
            String value = parameters.getOrDefault(each.name(), "");
            if (!value.isEmpty() && !each.values().contains(value)) {
                throw each.refusal();
            }
        }
        for (String name : List.of("passfile", "service", "servicefile")) {
            if (parameters.containsKey(name)) {
                LOG.warn("The parameter '{}' has no effect: put the file's settings into the connection string", name);
            }
        }
        if (!Set.of("any", "read-write", "primary").contains(parameters.getOrDefault("target_session_attrs", "any"))) {
            LOG.warn("The parameter 'target_session_attrs' has no effect: the component always needs the primary");
        }
    }

    /** The others, which are settings of the server, as {@code search_path}. */
    static Map<String, String> ofTheServer(Map<String, String> parameters) {
        Map<String, String> rest = new HashMap<>(parameters);
        rest.keySet().removeIf(name -> OF_THE_CLIENT.contains(name) || name.startsWith("pool_"));
        RESTRICTED.forEach(each -> rest.remove(each.name()));
        return rest;
    }

    /** @throws IllegalArgumentException if a value is invalid, or a file is missing */
    static void addTls(Builder builder, Map<String, String> parameters) {
        SSLMode mode = sslMode(parameters);
        if (mode == SSLMode.DISABLE) {
            return;
        }
        builder.sslMode(mode).sslSni(!"0".equals(parameters.get("sslsni")));
        String root = parameters.getOrDefault("sslrootcert", "");
        if (!root.isEmpty() && !root.equals("system")) {
            builder.sslRootCert(root);
        }
        String certificate = parameters.get("sslcert");
        String key = parameters.get("sslkey");
        Function<SslContextBuilder, SslContextBuilder> customizer = Function.identity();
        if (certificate != null && key != null) {
            String pem = text(key);
            // The driver reads only PKCS#8.
            if (pem.contains("BEGIN RSA PRIVATE KEY") || pem.contains("BEGIN EC PRIVATE KEY")) {
                PrivateKey secret = Pem.privateKey(pem);
                List<X509Certificate> chain = Pem.certificates(text(certificate));
                if (chain.isEmpty()) {
                    throw new IllegalArgumentException("sslcert has no certificate (expected: a PEM file)");
                }
                customizer = context -> context.keyManager(secret, chain);
            } else {
                builder.sslCert(certificate).sslKey(key).sslPassword(parameters.get("sslpassword"));
            }
        }
        if (parameters.containsKey("ssl_min_protocol_version") || parameters.containsKey("ssl_max_protocol_version")) {
            int min = TLS_VERSIONS.indexOf(parameters.getOrDefault("ssl_min_protocol_version", "TLSv1.2"));
            int max = TLS_VERSIONS.indexOf(parameters.getOrDefault("ssl_max_protocol_version", "TLSv1.3"));
            if (min < 0 || max < min) {
                throw new IllegalArgumentException(
                        "ssl_min_protocol_version and ssl_max_protocol_version allow no version"
                                + " (expected: TLSv1.2 or TLSv1.3)");
            }
            customizer = customizer.andThen(context -> context.protocols(TLS_VERSIONS.subList(min, max + 1)));
        }
        builder.sslContextBuilderCustomizer(customizer);
    }

    /** Empty if there is no such file: the driver also looks on the class path, and reports what it cannot find. */
    private static String text(String file) {
        try {
            return TextFiles.decodeLeniently(Files.readAllBytes(Path.of(file)));
        } catch (IOException e) {
            return "";
        }
    }

    /** As in libpq, a root certificate makes {@code require} verify the server's certificate. */
    static SSLMode sslMode(Map<String, String> parameters) {
        String root = parameters.getOrDefault("sslrootcert", "");
        if (root.equals("system")) {
            if (!parameters.getOrDefault("sslmode", "verify-full").equals("verify-full")) {
                throw new IllegalArgumentException(
                        "sslrootcert=system trusts every public certificate (expected: sslmode=verify-full)");
            }
            return SSLMode.VERIFY_FULL;
        }
        boolean isRequired = "1".equals(parameters.get("requiressl")) || "true".equals(parameters.get("ssl"));
        SSLMode mode = SSLMode.fromValue(parameters.getOrDefault("sslmode", isRequired ? "require" : "prefer"));
        return mode == SSLMode.REQUIRE && !root.isEmpty() ? SSLMode.VERIFY_CA : mode;
    }
}
