package dev.inlay.component.middleware.internal;

import dev.inlay.error.InlayException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MethodPath;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The path of a request for comparison with rules. {@code .} and {@code ..} are resolved, so that a request cannot
 * evade a rule.
 */
public final class ComparedPath {

    private ComparedPath() {}

    /** The decoded path with its leading slash; null if it is invalid. */
    public static @Nullable String decoded(InvokeRequest request) {
        MethodPath path = find(request);
        return path == null ? null : "/" + path.decoded();
    }

    /** All forms of the path that an application might use, with leading slash; none if it is invalid. */
    public static Set<String> readings(InvokeRequest request) {
        MethodPath path = find(request);
        return path == null
                ? Set.of()
                : path.interpretations().stream().map(reading -> "/" + reading).collect(Collectors.toUnmodifiableSet());
    }

    /** Path and query as in a request line; null if the path is invalid. */
    public static @Nullable String withQuery(InvokeRequest request) {
        MethodPath path = find(request);
        return path == null ? null : request.withMethod(path.encoded()).pathAndQuery();
    }

    private static @Nullable MethodPath find(InvokeRequest request) {
        try {
            return MethodPath.of(request.method());
        } catch (InlayException e) {
            return null; // rejected later with the reason
        }
    }
}
