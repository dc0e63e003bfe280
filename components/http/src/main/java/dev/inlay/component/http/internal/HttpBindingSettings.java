package dev.inlay.component.http.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.file.ConfinedFolder;
import dev.inlay.internal.network.invoke.ClientTls;
import dev.inlay.internal.text.ByteSizes;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The manifest of an HTTP binding. Not a record, whose text would show the credentials. */
final class HttpBindingSettings {

    private static final Logger LOG = LoggerFactory.getLogger(HttpBindingSettings.class);

    final HttpTarget target;
    final Map<String, String> credentials = new LinkedHashMap<>();
    final @Nullable Duration timeout;
    final long maxResponseBytes;
    final boolean failsIfNot2xx;
    private final ComponentMetadata metadata;

    HttpBindingSettings(ComponentContext context) {
        metadata = context.metadata();
        HttpTarget parsed = HttpTarget.parse(metadata.get("url"));
        if (parsed == null) {
            throw new InvalidComponentException(
                    "url is not valid (expected: http:// or https://, a host, and optionally a port, path and query)");
        }
        target = parsed;
        timeout = metadata.duration("responseTimeout");
        if (timeout != null && (timeout.isZero() || timeout.isNegative())) {
            throw new InvalidComponentException("responseTimeout is not positive (expected: a duration, as 10s)");
        }
        maxResponseBytes = size(text("maxResponseBodySize"));
        failsIfNot2xx = metadata.flag("errorIfNot2XX");
        String login = target.authorization();
        if (login != null) {
            credentials.put("Authorization", login);
        }
        if (hasBoth(context, "securityToken", "securityTokenHeader")) {
            if (!HttpMetadata.isHeader(text("securityTokenHeader"), text("securityToken"))) {
                throw new InvalidComponentException("securityTokenHeader and securityToken are not a valid header"
                        + " (expected: letters, digits and - in the name, and no line break in the token)");
            }
            credentials.put(text("securityTokenHeader"), text("securityToken"));
        }
        hasBoth(context, "MTLSClientCert", "MTLSClientKey");
        if (!text("MTLSRenegotiation").isEmpty()) {
            LOG.warn("{}: MTLSRenegotiation has no effect; the JVM decides that", context.displayName());
        }
    }

    private boolean hasBoth(ComponentContext context, String one, String other) {
        if (text(one).isEmpty() != text(other).isEmpty()) {
            LOG.warn("{}: {} and {} have an effect only together", context.displayName(), one, other);
        }
        return !text(one).isEmpty() && !text(other).isEmpty();
    }

    private static long size(String text) {
        try {
            long bytes = ByteSizes.bytes(text.isEmpty() ? "100Mi" : text);
            return bytes > 0 ? bytes : Long.MAX_VALUE;
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException("invalid value for maxResponseBodySize: " + e.getMessage());
        }
    }

    private String text(String field) {
        return Objects.toString(metadata.find(field), "").strip();
    }

    /** Reads files. */
    ClientTls readTls() {
        ClientTls tls = new ClientTls(pem("MTLSRootCA"), pem("MTLSClientCert"), pem("MTLSClientKey"));
        if (!tls.isReadable()) {
            throw new InvalidComponentException("MTLSRootCA, MTLSClientCert or MTLSClientKey cannot be read"
                    + " (expected: X.509 certificates and an unencrypted key, PEM)");
        }
        return tls;
    }

    private @Nullable String pem(String field) {
        String value = text(field);
        if (value.isEmpty() || value.contains("-----BEGIN")) {
            return value.isEmpty() ? null : value;
        }
        try {
            return new String(ConfinedFolder.read(Path.of(value)), ISO_8859_1);
        } catch (IOException | InvalidPathException e) {
            // Without the cause: the value may be a key that lacks its first line.
            throw new InvalidComponentException(field + " is neither PEM text nor the path of a file that can be read");
        }
    }
}
