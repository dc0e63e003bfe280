package dev.inlay.internal.endpoint;

import dev.inlay.internal.component.ManifestFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The section {@code metric} or {@code metrics} of a Configuration.
 *
 * @param enabled whether metrics are enabled
 * @param increasedCardinality whether paths that match no pattern are used as labels
 * @param pathMatching path patterns that are used as labels, as {@code /orders/{id}}
 * @param excludeVerbs whether the HTTP verb is omitted from the labels
 * @param latencyBuckets upper bounds of the latency histograms, in milliseconds
 * @param recordErrorCodes whether error codes are counted
 * @param rules rewrite rules by metric name, then by label name
 */
public record MetricSettings(
        boolean enabled,
        boolean increasedCardinality,
        List<String> pathMatching,
        boolean excludeVerbs,
        List<Double> latencyBuckets,
        boolean recordErrorCodes,
        Map<String, Map<String, List<Rewrite>>> rules) {

    /**
     * A rewrite rule for label values.
     *
     * @param pattern every match is replaced
     * @param replacement the literal replacement
     */
    public record Rewrite(Pattern pattern, String replacement) {}

    private static final List<Double> DEFAULT_BUCKETS = List.of(
            1d, 2d, 3d, 4d, 5d, 6d, 8d, 10d, 13d, 16d, 20d, 25d, 30d, 40d, 50d, 65d, 80d, 100d, 130d, 160d, 200d, 250d,
            300d, 400d, 500d, 650d, 800d, 1_000d, 2_000d, 5_000d, 10_000d, 20_000d, 50_000d, 100_000d);

    /** The settings without a Configuration. */
    public static MetricSettings defaults() {
        return new MetricSettings(true, true, List.of(), false, DEFAULT_BUCKETS, false, Map.of());
    }

    /**
     * Reads the settings.
     *
     * @param spec the merged spec of the Configuration; receives its errors
     */
    public static MetricSettings of(ManifestFields spec) {
        // Kubernetes adds "metric: {enabled: true}" to every Configuration, which must not hide the section "metrics".
        boolean isDefault = Map.of("enabled", true).equals(spec.raw("metric"));
        String section = spec.has("metric") && !isDefault ? "metric" : "metrics";
        if (!spec.has(section)) {
            return defaults();
        }
        ManifestFields metric = spec.child(section);
        ManifestFields http = metric.child("http");
        return new MetricSettings(
                !metric.has("enabled") || metric.flag("enabled"),
                !http.has("increasedCardinality") || http.flag("increasedCardinality"),
                http.texts("pathMatching"),
                http.flag("excludeVerbs"),
                buckets(metric),
                metric.flag("recordErrorCodes"),
                rules(metric));
    }

    private static List<Double> buckets(ManifestFields metric) {
        List<Double> buckets = new ArrayList<>();
        for (String text : metric.texts("latencyDistributionBuckets")) {
            double bound = number(text);
            if (Double.isFinite(bound) && bound > (buckets.isEmpty() ? 0 : buckets.get(buckets.size() - 1))) {
                buckets.add(bound);
            } else {
                metric.fault(
                        "latencyDistributionBuckets",
                        "has '" + text + "' (expected: milliseconds above 0, each greater than the one before)");
                break;
            }
        }
        return buckets.isEmpty() ? DEFAULT_BUCKETS : List.copyOf(buckets);
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    private static Map<String, Map<String, List<Rewrite>>> rules(ManifestFields metric) {
        Map<String, Map<String, List<Rewrite>>> rules = new LinkedHashMap<>();
        for (ManifestFields rule : metric.items("rules")) {
            Map<String, List<Rewrite>> labels = rules.computeIfAbsent(
                    rule.requiredText("name", "dapr_http_server_request_count"), name -> new LinkedHashMap<>());
            for (ManifestFields label : rule.items("labels")) {
                labels.computeIfAbsent(label.requiredText("name", "path"), name -> new ArrayList<>())
                        .addAll(rewrites(label));
            }
        }
        return rules;
    }

    private static List<Rewrite> rewrites(ManifestFields label) {
        ManifestFields regex = label.child("regex");
        List<Rewrite> rewrites = new ArrayList<>();
        for (String replacement : regex.values().keySet()) {
            String pattern = regex.text(replacement);
            try {
                rewrites.add(new Rewrite(Pattern.compile(pattern), replacement));
            } catch (PatternSyntaxException e) {
                regex.fault(
                        replacement,
                        "has '" + pattern + "', which is not a valid regular expression: " + e.getDescription());
            }
        }
        return rewrites;
    }

    /** A summary for the log. */
    @Override
    public String toString() {
        return "{\"enabled\":%s,\"increasedCardinality\":%s,\"pathMatching\":%d,\"excludeVerbs\":%s,\"recordErrorCodes\":%s}"
                .formatted(enabled, increasedCardinality, pathMatching.size(), excludeVerbs, recordErrorCodes);
    }
}
