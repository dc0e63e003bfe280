package dev.inlay.component.middleware.internal.oauth;

import com.google.re2j.Pattern;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.middleware.internal.ComparedPath;
import dev.inlay.component.middleware.internal.Patterns;
import dev.inlay.message.InvokeRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the paths that a middleware applies to.
 *
 * @param pattern matches these paths; null for all paths
 */
record PathFilter(@Nullable Pattern pattern) {

    static final String FIELD = "pathFilter";

    static PathFilter of(ComponentMetadata metadata) {
        String expression = metadata.find(FIELD);
        return new PathFilter(expression == null ? null : Patterns.compile(FIELD, expression));
    }

    /** Whether the middleware applies to a request. It also applies to invalid paths. */
    boolean matches(InvokeRequest request) {
        if (pattern == null) {
            return true;
        }
        Set<String> readings = ComparedPath.readings(request);
        return readings.isEmpty()
                || readings.stream().anyMatch(path -> pattern.matcher(path).find());
    }
}
