package dev.inlay.internal.app;

import dev.inlay.internal.support.PercentEncoding;
import dev.inlay.message.InvokeRequest;
import java.util.List;
import java.util.stream.Collectors;

/** The routes at which an application receives jobs and the calls of its actors. Names in them are text, and are encoded once. */
public final class CallbackPaths {

    private static final String ACTORS = "actors/";
    private static final String JOB = "job/";
    private static final String CONFIGURATION = "configuration/";

    private CallbackPaths() {}

    /**
     * The encoded path of an actor.
     *
     * @param rest what follows the id, not encoded: empty, or segments that each begin with a slash
     */
    public static String actor(String type, String id, String rest) {
        StringBuilder path = new StringBuilder(ACTORS)
                .append(PercentEncoding.encodeSegment(type))
                .append('/')
                .append(PercentEncoding.encodeSegment(id));
        String separator = "";
        for (String segment : rest.split("/", -1)) {
            path.append(separator).append(PercentEncoding.encodeSegment(segment));
            separator = "/";
        }
        return path.toString();
    }

    /** The encoded path of a job. */
    static String job(String name) {
        return JOB + PercentEncoding.encodeSegment(name);
    }

    /** The encoded path of a changed configuration item. The slashes of a key stay, as in Dapr, unless they could lead to another route. */
    public static String configuration(String store, String key) {
        List<String> segments = List.of(key.split("/", -1));
        boolean isPlain = segments.stream().noneMatch(segment -> segment.matches("\\.{0,2}"));
        return CONFIGURATION + PercentEncoding.encodeSegment(store) + "/"
                + (isPlain
                        ? segments.stream().map(PercentEncoding::encodeSegment).collect(Collectors.joining("/"))
                        : PercentEncoding.encodeSegment(key).replace(".", "%2E"));
    }

    public static boolean isActor(InvokeRequest request) {
        return request.method().startsWith(ACTORS);
    }
}
