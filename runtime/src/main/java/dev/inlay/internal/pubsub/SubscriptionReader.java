package dev.inlay.internal.pubsub;

import dev.inlay.component.Fault;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.component.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads subscriptions from resources and from what applications say at {@code /dapr/subscribe}. */
final class SubscriptionReader {

    private static final String V2 = "dapr.io/v2alpha1";

    private SubscriptionReader() {}

    /**
     * Reads a Subscription resource, in both versions.
     *
     * @param faults what is wrong is added here
     */
    static Subscription read(Resource resource, List<Fault> faults) {
        ManifestFields body = ManifestFields.of(resource.source(), resource.body(), faults);
        ManifestFields spec = body.child("spec");
        List<Subscription.Route> routes = new ArrayList<>();
        if (body.text("apiVersion").equals(V2)) {
            routes.addAll(routes(spec.child("routes")));
        } else {
            routes.add(new Subscription.Route("", spec.requiredText("route", "/orders")));
        }
        if (routes.isEmpty()) {
            spec.fault("routes", "has no path (expected: default, or rules with a path)");
        }
        return subscription(spec, routes, Subscription.Type.DECLARATIVE);
    }

    /**
     * Reads the subscriptions of an application, and leaves out the invalid ones.
     *
     * @param needsPath whether a subscription without any path is ignored; applications that speak gRPC need none
     * @param faults what is wrong is added here
     */
    static List<Subscription> read(List<Object> document, boolean needsPath, List<Fault> faults) {
        ManifestFields body = ManifestFields.of(
                ResourceSource.of("the application's /dapr/subscribe"), Map.of("subscriptions", document), faults);
        List<Subscription> subscriptions = new ArrayList<>();
        for (ManifestFields item : body.items("subscriptions")) {
            int known = faults.size();
            List<Subscription.Route> routes = new ArrayList<>(routes(item.child("routes")));
            String route = item.text("route");
            if (!route.isEmpty()
                    && routes.stream().allMatch(rule -> !rule.match().isEmpty())) {
                routes.add(new Subscription.Route("", route));
            }
            if (routes.isEmpty() && !needsPath) {
                routes.add(new Subscription.Route("", ""));
            }
            Subscription read = routes.isEmpty() ? null : subscription(item, routes, Subscription.Type.PROGRAMMATIC);
            if (faults.size() > known) {
                String name = " [topic '" + item.values().get("topic") + "']";
                faults.subList(known, faults.size())
                        .replaceAll(fault -> new Fault(fault.source(), fault.field(), fault.problem() + name));
            } else if (read != null) {
                subscriptions.add(read);
            }
        }
        return subscriptions;
    }

    private static Subscription subscription(
            ManifestFields fields, List<Subscription.Route> routes, Subscription.Type type) {
        Map<String, String> metadata = new LinkedHashMap<>();
        ManifestFields given = fields.child("metadata");
        given.values().keySet().forEach(name -> metadata.put(name, given.text(name)));
        return new Subscription(
                fields.requiredText("pubsubname", "pubsub"),
                fields.requiredText("topic", "orders"),
                routes,
                fields.text("deadLetterTopic"),
                metadata,
                batches(fields.child("bulkSubscribe")),
                type);
    }

    private static Subscription.@Nullable Batches batches(ManifestFields fields) {
        if (!fields.flag("enabled")) {
            return null;
        }
        Subscription.Batches usual = Subscription.Batches.DEFAULT;
        int maxEvents = fields.integer("maxMessagesCount", 0);
        int maxWait = fields.integer("maxAwaitDurationMs", 0);
        return new Subscription.Batches(
                maxEvents > 0 ? maxEvents : usual.maxEvents(),
                maxWait > 0 ? Duration.ofMillis(maxWait) : usual.maxWait());
    }

    private static List<Subscription.Route> routes(ManifestFields routes) {
        List<Subscription.Route> read = new ArrayList<>();
        for (ManifestFields rule : routes.items("rules")) {
            String match = rule.text("match");
            if (!match.isEmpty()) {
                rule.parsed("match", RoutingRules::parse);
            }
            read.add(new Subscription.Route(match, rule.requiredText("path", "/orders")));
        }
        String otherwise = routes.text("default");
        if (!otherwise.isEmpty()) {
            read.add(new Subscription.Route("", otherwise));
        }
        return read;
    }
}
