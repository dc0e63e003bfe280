package dev.inlay.internal.network.metrics;

import dev.inlay.internal.endpoint.MetricSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts paths into a limited number of labels, by Dapr's rules. A path that matches a pattern becomes the pattern.
 * From any other path the variable parts are removed (keys, secret names, actor ids); with low cardinality it becomes
 * empty. Patterns have the syntax of Go's router: {@code {name}} matches a segment, {@code {name...}} and a trailing
 * slash match the rest, and the most specific pattern wins. A pattern for a path of the application also applies to its
 * invocation. Immutable.
 */
final class PathLabels {

    private static final Set<String> APP_ENDPOINTS = Set.of("/dapr/config", "/dapr/subscribe");
    private static final int SEGMENTS = 6;
    private static final String INVOKE = "/v1.0/invoke/";
    private static final String ANY_APPLICATION = INVOKE + "{app_id}/method";

    private final List<Pattern> patterns;
    private final boolean increasedCardinality;

    /** A pattern, split into segments. */
    private record Pattern(String text, List<String> segments, boolean openEnded) {

        static Pattern of(String text) {
            List<String> segments = new ArrayList<>(List.of(split(text)));
            String last = segments.get(segments.size() - 1);
            boolean openEnded = last.isEmpty() || (last.startsWith("{") && last.endsWith("...}"));
            if (openEnded) {
                segments.remove(segments.size() - 1);
            }
            return new Pattern(text, List.copyOf(segments), openEnded);
        }

        boolean matches(String[] path) {
            if (openEnded ? path.length <= segments.size() : path.length != segments.size()) {
                return false;
            }
            for (int i = 0; i < segments.size(); i++) {
                if (!isWildcard(segments.get(i)) && !segments.get(i).equals(path[i])) {
                    return false;
                }
            }
            return true;
        }

        int literals() {
            return (int)
                    segments.stream().filter(segment -> !isWildcard(segment)).count();
        }

        private static boolean isWildcard(String segment) {
            return segment.startsWith("{") && segment.endsWith("}");
        }
    }

    PathLabels(MetricSettings settings) {
        this.increasedCardinality = settings.increasedCardinality();
        this.patterns = settings.pathMatching().stream()
                .map(path -> path.startsWith("/") ? path : "/" + path)
                .flatMap(path -> path.startsWith(INVOKE) ? Stream.of(path) : Stream.of(path, ANY_APPLICATION + path))
                .map(Pattern::of)
                .sorted(Comparator.comparing(Pattern::openEnded)
                        .thenComparing(
                                Comparator.comparingInt(Pattern::literals).reversed())
                        .thenComparing(pattern -> -pattern.segments().size()))
                .toList();
    }

    /** The label of a path, given with its leading slash and without its query. */
    String of(String path) {
        if (APP_ENDPOINTS.contains(path)) {
            return path;
        }
        String pattern = patterns.isEmpty() ? null : matching(path);
        if (pattern != null) {
            return pattern;
        }
        return increasedCardinality ? withoutVariableParts(path) : "";
    }

    private @Nullable String matching(String path) {
        String[] segments = split(path);
        for (Pattern pattern : patterns) {
            if (pattern.matches(segments)) {
                return pattern.text();
            }
        }
        return null;
    }

    private static String[] split(String path) {
        return (path.startsWith("/") ? path.substring(1) : path).split("/", -1);
    }

    private static String withoutVariableParts(String path) {
        String[] segments = (path.startsWith("/") ? path.substring(1) : path).split("/", SEGMENTS);
        if (segments.length < 3) {
            return path;
        }
        if (segments[0].equals("actors")) {
            segments[2] = "{id}";
            return String.join("/", segments);
        }
        return switch (segments[1]) {
            case "state", "secrets" -> "/" + segments[0] + "/" + segments[1] + "/" + segments[2];
            case "actors" -> {
                if (segments.length > 4) {
                    segments[3] = "{id}";
                    // Without the name of the method, reminder or timer.
                    yield "/" + String.join("/", Arrays.copyOf(segments, 5));
                }
                yield path;
            }
            default -> path;
        };
    }
}
