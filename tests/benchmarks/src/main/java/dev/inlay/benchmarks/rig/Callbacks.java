package dev.inlay.benchmarks.rig;

import java.util.List;
import java.util.stream.Collectors;
import reactor.netty.http.server.HttpServerRoutes;

/** What the applications of the benchmarks tell their runtime. */
public final class Callbacks {

    private Callbacks() {}

    /** Adds the routes that every host of these actor types has, apart from those of its methods. */
    public static HttpServerRoutes hostActors(HttpServerRoutes routes, List<String> types) {
        return routes.get(
                        "/dapr/config",
                        HttpApplication.json("{\"entities\":[\"" + String.join("\",\"", types) + "\"]}"))
                .get("/healthz", HttpApplication.json(""))
                .delete("/actors/{type}/{id}", HttpApplication.json(""));
    }

    /** Returns the response to {@code /dapr/subscribe} of an application that gets these topics at one path. */
    public static String subscriptions(List<String> topics, String path) {
        return topics.stream()
                .map(topic -> "{\"pubsubname\":\"%s\",\"topic\":\"%s\",\"route\":\"%s\"}"
                        .formatted(Manifests.PUBSUB, topic, path))
                .collect(Collectors.joining(",", "[", "]"));
    }
}
