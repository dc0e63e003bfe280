package dev.inlay.component.postgres.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.component.ConnectionStringException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parameters that libpq and pgx define. One that demands a protection which the driver lacks is refused, never ignored. Messages
 * contain names only, since a value can be a secret.
 */
final class ConnectionParameters {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionParameters.class);

    /** The prefix of properties that the JDBC driver gets as they are, as {@code jdbc.socketFactory}. */
    static final String OF_THE_DRIVER = "jdbc.";

    /** Those that are honoured, and those that only tune what this driver does not have. */
    private static final Set<String> OF_THE_CLIENT = Set.of("""
            host hostaddr port dbname user password connect_timeout application_name fallback_application_name keepalives
            target_session_attrs ssl requiressl sslmode sslrootcert sslcert sslkey sslpassword sslsni ssl_min_protocol_version
            ssl_max_protocol_version default_query_exec_mode statement_cache_capacity description_cache_capacity
            require_auth min_read_buffer_size client_encoding keepalives_idle keepalives_interval keepalives_count tcp_user_timeout
            sslnegotiation sslcompression max_protocol_version krbsrvname krbspn gsslib gssdelegation passfile service
            servicefile""".split("\\s+"));

    private static final String VERIFY = "sslmode=verify-full, which authenticates the server by its certificate";

    private static final List<Restricted> RESTRICTED = List.of(
            new Restricted("channel_binding", List.of("require", "prefer", "disable"), VERIFY),
            new Restricted("gssencmode", List.of("prefer", "disable"), VERIFY),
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

    private static final List<String> SSL_MODES =
            List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full", "tunnel");

    /** A parameter of which only these values can be honoured. */
    private record Restricted(String name, List<String> values, String instead) {

        InvalidComponentException refusal() {
            return ConnectionStringException.refusal(
                    "the parameter '" + name + "' of the connection string is not supported"
                            + (values.isEmpty()
                                    ? " (expected: a connection string without it"
                                    : " with this value (expected: " + String.join(" or ", values))
                            + ", and " + instead + ")");
        }
    }

    private ConnectionParameters() {}

    /** @throws InvalidComponentException if a parameter cannot be honoured */
    static void check(Map<String, String> parameters, JdbcDriver driver) {
        for (Restricted each : RESTRICTED) {
            String value = parameters.getOrDefault(each.name(), "");
            if (!value.isEmpty() && !each.values().contains(value)) {
                throw each.refusal();
            }
        }
        // Older drivers can be made to log in without channel binding: CVE-2025-49146 and CVE-2026-54291.
        if ("require".equals(parameters.get("channel_binding")) && !isAtLeast(driver.version(), 42, 7, 12)) {
            throw driverTooOld("channel_binding", driver);
        }
        if (!parameters.getOrDefault("require_auth", "").isEmpty() && !driver.hasProperty("requireAuth")) {
            throw driverTooOld("require_auth", driver);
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
        rest.keySet()
                .removeIf(name ->
                        OF_THE_CLIENT.contains(name) || name.startsWith("pool_") || name.startsWith(OF_THE_DRIVER));
        RESTRICTED.forEach(each -> rest.remove(each.name()));
        return rest;
    }

    private static InvalidComponentException driverTooOld(String parameter, JdbcDriver driver) {
        return ConnectionStringException.refusal("the parameter '" + parameter
                + "' of the connection string is not enforced by " + driver.version()
                + " (expected: org.postgresql:postgresql 42.7.12 or later; with Spring Boot's parent, set the Maven"
                + " property postgresql.version)");
    }

    private static boolean isAtLeast(String driver, int... version) {
        int[] found = Pattern.compile("\\d+")
                .matcher(driver)
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
        return Arrays.compare(found, version) >= 0;
    }

    /**
     * As in libpq, a root certificate makes {@code require} verify the server's certificate.
     *
     * @throws IllegalArgumentException if the mode is unknown
     */
    static String sslMode(Map<String, String> parameters) {
        String root = parameters.getOrDefault("sslrootcert", "");
        if (root.equals("system")) {
            if (!parameters.getOrDefault("sslmode", "verify-full").equals("verify-full")) {
                throw new IllegalArgumentException(
                        "sslrootcert=system trusts every public certificate (expected: sslmode=verify-full)");
            }
            return "verify-full";
        }
        boolean isRequired = "1".equals(parameters.get("requiressl")) || "true".equals(parameters.get("ssl"));
        String mode = parameters
                .getOrDefault("sslmode", isRequired ? "require" : "prefer")
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
        if (!SSL_MODES.contains(mode)) {
            throw new IllegalArgumentException("sslmode is unknown (expected: " + String.join(", ", SSL_MODES) + ")");
        }
        return mode.equals("require") && !root.isEmpty() ? "verify-ca" : mode;
    }
}
