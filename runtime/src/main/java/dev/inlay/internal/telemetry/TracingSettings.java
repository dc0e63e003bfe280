package dev.inlay.internal.telemetry;

import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.support.Durations;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The tracing settings: the section {@code tracing} of a Configuration and OpenTelemetry's environment variables. The
 * variables apply if the Configuration has no collector.
 *
 * @param samplingRate the share of new traces that is sampled, 0 to 1; for existing traces the caller has decided
 * @param stdout whether spans are written to the log
 * @param zipkin the URL of a Zipkin collector; null for none
 * @param otlp the OpenTelemetry collector; null for none
 */
public record TracingSettings(
        double samplingRate,
        boolean stdout,
        @Nullable String zipkin,
        @Nullable Otlp otlp) {

    /** Dapr's default, also used for values that cannot be read. */
    private static final double DEFAULT_RATE = 0.0001;

    private static final String TRACES_ENDPOINT = "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT";
    private static final String ENDPOINT = "OTEL_EXPORTER_OTLP_ENDPOINT";

    /**
     * An OpenTelemetry collector.
     *
     * @param endpoint host and port, or a URL
     * @param grpc whether to use gRPC instead of HTTP
     * @param secure whether to use TLS
     * @param headers sent with each export; may be secret
     * @param timeout the timeout of an export; null for the exporter's default
     */
    public record Otlp(
            String endpoint,
            boolean grpc,
            boolean secure,
            Map<String, String> headers,
            @Nullable Duration timeout) {

        /** Omits the headers, which may be secret. */
        @Override
        public String toString() {
            return (grpc ? "gRPC " : "HTTP ") + endpoint;
        }
    }

    /** Whether tracing is enabled. */
    public boolean isEnabled() {
        return samplingRate > 0 || stdout || zipkin != null || otlp != null;
    }

    /**
     * Reads the settings.
     *
     * @param spec the merged spec of the Configuration; receives its errors
     * @param environment reads environment variables
     */
    public static TracingSettings of(ManifestFields spec, UnaryOperator<@Nullable String> environment) {
        ManifestFields tracing = spec.child("tracing");
        String zipkin = tracing.child("zipkin").text("endpointAddress");
        Otlp otlp = tracing.has("otel") ? otlp(tracing.child("otel")) : otlp(environment);
        boolean byEnvironment = !tracing.has("otel") && otlp != null;
        return new TracingSettings(
                rate(spec, tracing, byEnvironment), tracing.flag("stdout"), zipkin.isEmpty() ? null : zipkin, otlp);
    }

    private static double rate(ManifestFields spec, ManifestFields tracing, boolean byEnvironment) {
        String text = tracing.text("samplingRate");
        if (text.isEmpty() && byEnvironment) {
            return 1;
        } else if (!spec.has("tracing")) {
            return 0;
        }
        try {
            double rate = Double.parseDouble(text);
            return Double.isFinite(rate) ? Math.max(0, Math.min(1, rate)) : DEFAULT_RATE;
        } catch (NumberFormatException e) {
            return DEFAULT_RATE;
        }
    }

    private static @Nullable Otlp otlp(ManifestFields otel) {
        String endpoint = otel.text("endpointAddress");
        if (endpoint.isEmpty()) {
            return null;
        }
        String protocol = otel.text("protocol").toLowerCase(Locale.ROOT);
        if (!protocol.equals("http") && !protocol.equals("grpc")) {
            otel.fault("protocol", "is '" + protocol + "' (expected: http or grpc)");
        }
        return new Otlp(
                endpoint,
                protocol.equals("grpc"),
                !otel.has("isSecure") || otel.flag("isSecure"),
                headers(otel),
                timeout(otel));
    }

    /** Kubernetes resources have separate fields for name and value; files can also contain {@code name=value}. */
    private static Map<String, String> headers(ManifestFields otel) {
        Map<String, String> headers = new LinkedHashMap<>();
        if (otel.raw("headers") instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
            List<String> pairs = otel.texts("headers");
            for (int i = 0; i < pairs.size(); i++) {
                if (!add(headers, pairs.get(i))) {
                    otel.fault("headers[" + i + "]", "names no header (expected: name=value)");
                }
            }
        } else {
            for (ManifestFields header : otel.items("headers")) {
                headers.put(header.requiredText("name", "authorization"), header.text("value"));
            }
        }
        return headers;
    }

    private static boolean add(Map<String, String> headers, String pair) {
        int mark = pair.indexOf('=');
        String name = pair.substring(0, Math.max(mark, 0)).strip();
        if (!name.isEmpty()) {
            headers.put(name, pair.substring(mark + 1).strip());
        }
        return !name.isEmpty();
    }

    private static @Nullable Duration timeout(ManifestFields otel) {
        String text = otel.text("timeout");
        if (text.isEmpty()) {
            return null;
        }
        try {
            return Durations.parse(text);
        } catch (IllegalArgumentException e) {
            otel.fault("timeout", "is '" + text + "' (expected: a duration, as 10s)");
            return null;
        }
    }

    private static @Nullable Otlp otlp(UnaryOperator<@Nullable String> environment) {
        String endpoint = first(environment, TRACES_ENDPOINT, ENDPOINT);
        if (endpoint.isEmpty()) {
            return null;
        }
        String protocol = first(environment, "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "OTEL_EXPORTER_OTLP_PROTOCOL");
        String insecure = first(environment, "OTEL_EXPORTER_OTLP_TRACES_INSECURE", "OTEL_EXPORTER_OTLP_INSECURE");
        boolean plaintext = insecure.equalsIgnoreCase("true") || endpoint.startsWith("http://");
        return new Otlp(
                endpoint.replaceFirst("^https?://", ""),
                !protocol.startsWith("http"),
                !plaintext,
                headers(first(environment, "OTEL_EXPORTER_OTLP_TRACES_HEADERS", "OTEL_EXPORTER_OTLP_HEADERS")),
                millis(first(environment, "OTEL_EXPORTER_OTLP_TRACES_TIMEOUT", "OTEL_EXPORTER_OTLP_TIMEOUT")));
    }

    private static String first(UnaryOperator<@Nullable String> environment, String... names) {
        for (String name : names) {
            String value = environment.apply(name);
            if (value != null && !value.isBlank()) {
                return value.strip();
            }
        }
        return "";
    }

    private static Map<String, String> headers(String text) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String pair : text.split(",")) {
            add(headers, pair);
        }
        headers.replaceAll((name, value) -> decoded(value));
        return headers;
    }

    /** OpenTelemetry requires percent-encoded values in its variables, so that they can contain commas and spaces. */
    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return value;
        }
    }

    private static @Nullable Duration millis(String text) {
        try {
            return text.isEmpty() ? null : Duration.ofMillis(Long.parseLong(text));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
