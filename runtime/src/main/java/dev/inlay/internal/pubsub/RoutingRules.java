package dev.inlay.internal.pubsub;

import dev.inlay.internal.expression.Condition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the route of an event. Thread-safe. */
final class RoutingRules {

    private final List<Rule> rules;

    /** @param condition null to match every event */
    private record Rule(@Nullable Condition condition, Subscription.Route route) {}

    RoutingRules(List<Subscription.Route> routes) {
        this.rules = routes.stream()
                .map(route -> new Rule(route.match().isEmpty() ? null : parse(route.match()), route))
                .toList();
    }

    /** Rules without paths. One that this release cannot read matches every event, so that its own instance decides. */
    static RoutingRules ofOtherInstance(Set<String> matches) {
        try {
            return new RoutingRules(matches.stream()
                    .map(match -> new Subscription.Route(match, ""))
                    .toList());
        } catch (IllegalArgumentException unreadable) {
            return ofOtherInstance(Set.of(""));
        }
    }

    /**
     * Reads a CEL expression over {@code event}, as {@code event.type == "order"}.
     *
     * @throws IllegalArgumentException if it is invalid or its result cannot be a boolean
     */
    static Condition parse(String expression) {
        return Condition.parse(expression, Map.of("event", Condition.Type.JSON), "event.type == \"a\"");
    }

    /** Whether a route takes the event, if the rules that cannot be evaluated are skipped. */
    boolean matchesAny(Supplier<byte[]> event) {
        try {
            return path(event, true) != null;
        } catch (IllegalArgumentException failure) {
            return false;
        }
    }

    /**
     * The path of the first route that matches; null if none does.
     *
     * @param event gives the event as JSON; called at most once
     * @param skipsFailures whether the next route is tried if an expression cannot be evaluated, as over a field that the event does
     *     not have. Dapr does not do that
     * @throws IllegalArgumentException if an expression cannot be evaluated, and no other route takes the event
     */
    @Nullable String path(Supplier<byte[]> event, boolean skipsFailures) {
        Map<String, Object> variables = null;
        IllegalArgumentException failure = null;
        for (Rule rule : rules) {
            if (rule.condition() == null) {
                return rule.route().path();
            }
            variables = variables == null ? Map.of("event", event.get()) : variables;
            try {
                if (rule.condition().isTrue(variables)) {
                    return rule.route().path();
                }
            } catch (IllegalArgumentException e) {
                failure = new IllegalArgumentException(
                        "routing rule '" + rule.route().match() + "': " + e.getMessage(), e);
                if (!skipsFailures || e instanceof Condition.TooLargeException) {
                    throw failure;
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
        return null;
    }
}
