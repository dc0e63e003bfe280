package dev.inlay.component.mysql.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.support.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the parameters of a connection string mean here.
 *
 * @param authorities the PEM file with the certificates to trust; null for those of the JVM
 * @param isTlsOptional whether a server without TLS is accepted
 * @param maxPacket the client's limit for a statement, in bytes
 * @param variables assignments for {@code SET}
 * @param ignored the names of the settings that have no effect
 */
record ConnectionSettings(
        Dsn dsn,
        Tls tls,
        @Nullable Path authorities,
        boolean isTlsOptional,
        boolean allowsCleartextPasswords,
        Duration connectTimeout,
        Duration readTimeout,
        long maxPacket,
        @Nullable String attributes,
        List<String> variables,
        List<String> ignored) {

    enum Tls {
        OFF,
        UNVERIFIED,
        VERIFIED
    }

    /** They concern Go's API, or a part of the session that the statements rely on. */
    private static final Set<String> WITHOUT_EFFECT = Set.of(
            "allowAllFiles",
            "allowOldPasswords",
            "autocommit",
            "character_set_client",
            "character_set_connection",
            "character_set_results",
            "charset",
            "checkConnLiveness",
            "clientFoundRows",
            "collation",
            "collation_connection",
            "columnsWithAlias",
            "compress",
            "interpolateParams",
            "loc",
            "multiStatements",
            "parseTime",
            "rejectReadOnly",
            "sql_mode",
            "timeTruncate",
            "time_zone",
            "transaction_isolation",
            "tx_isolation",
            "writeTimeout");

    /**
     * @param timeout the limit for an operation
     * @throws InvalidComponentException if a parameter is invalid or not supported
     */
    static ConnectionSettings of(Dsn dsn, @Nullable String pemPath, Duration timeout) {
        Map<String, String> left = new LinkedHashMap<>(dsn.parameters());
        if (left.containsKey("serverPubKey")) {
            throw invalid("serverPubKey", "none, since the key is fetched from the server; tls=custom verifies it");
        }
        if (!flag(left, "allowNativePasswords", true)) {
            throw invalid("allowNativePasswords", "true, since the server chooses the method");
        }
        String tls = Objects.requireNonNullElse(left.remove("tls"), dsn.isLoopback() ? "false" : "skip-verify")
                .toLowerCase(Locale.ROOT);
        List<String> ignored = new ArrayList<>(
                left.keySet().stream().filter(WITHOUT_EFFECT::contains).toList());
        ignored.forEach(left::remove);
        boolean isCustom = tls.equals("custom");
        if (isCustom && pemPath == null) {
            throw new InvalidComponentException(
                    "metadata field 'pemPath' is missing (expected for tls=custom: a file with the certificates to trust)");
        }
        if (!isCustom && pemPath != null) {
            ignored.add("pemPath without tls=custom");
        }
        return new ConnectionSettings(
                dsn,
                tls(tls),
                isCustom && pemPath != null ? Path.of(pemPath) : null,
                flag(left, "allowFallbackToPlaintext", false) || tls.equals("preferred"),
                flag(left, "allowCleartextPasswords", false),
                duration(left, "timeout", timeout),
                duration(left, "readTimeout", timeout),
                maxPacket(left),
                left.remove("connectionAttributes"),
                // As in the Go driver, all that is left.
                left.entrySet().stream().map(ConnectionSettings::assignment).toList(),
                ignored);
    }

    /** The connections accept several statements in one text. */
    private static String assignment(Map.Entry<String, String> variable) {
        String assignment = variable.getKey() + " = " + variable.getValue();
        String unquoted = assignment.replaceAll("'[^'\\\\]*'|\"[^\"\\\\]*\"|;\\s*$", "");
        if (unquoted.contains(";")) {
            throw invalid(variable.getKey(), "one value, with a semicolon only in quotes");
        }
        return assignment;
    }

    /** How long a statement waits for a lock: as the connection string says, or else until its caller has given up. */
    LockTimeout lockTimeout() {
        String seconds = dsn.parameters().getOrDefault("innodb_lock_wait_timeout", "");
        return seconds.matches("\\d{1,10}") ? new LockTimeout(Long.parseLong(seconds)) : LockTimeout.after(readTimeout);
    }

    private static Tls tls(String value) {
        return switch (value) {
            case "false", "0" -> Tls.OFF;
            case "skip-verify", "preferred" -> Tls.UNVERIFIED;
            case "true", "1", "custom" -> Tls.VERIFIED;
            default -> throw invalid("tls", "true, false, custom, skip-verify or preferred");
        };
    }

    private static boolean flag(Map<String, String> left, String name, boolean fallback) {
        String value = left.remove(name);
        if (value != null && !value.matches("(?i)true|false|1|0")) {
            throw invalid(name, "true or false");
        }
        return value == null ? fallback : ComponentMetadata.isTrue(value);
    }

    private static Duration duration(Map<String, String> left, String name, Duration fallback) {
        String value = left.remove(name);
        try {
            Duration duration = value == null ? Duration.ZERO : Durations.parse(value);
            return duration.toMillis() > 0 ? duration : fallback;
        } catch (IllegalArgumentException e) {
            throw invalid(name, "a duration, as 5s");
        }
    }

    private static long maxPacket(Map<String, String> left) {
        String value = Objects.requireNonNullElse(left.remove("maxAllowedPacket"), "0");
        if (!value.matches("\\d{1,18}")) {
            throw invalid("maxAllowedPacket", "a number of bytes");
        }
        long bytes = Long.parseLong(value);
        return bytes == 0 ? Long.MAX_VALUE : bytes;
    }

    private static InvalidComponentException invalid(String name, String expected) {
        return new InvalidComponentException("metadata field 'connectionString' has an unusable parameter '" + name
                + "' (expected: " + expected + ")");
    }
}
