package dev.inlay.internal.pubsub;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.InlayException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The topics that an application may use, by the metadata of the component. Immutable.
 *
 * @param allowed the only topics of the component; empty for any
 * @param isProtected topics that need an entry in the scopes
 * @param publishing the topics by app id
 * @param subscription the topics by app id
 */
record TopicScopes(
        Set<String> allowed,
        Set<String> isProtected,
        Map<String, Set<String>> publishing,
        Map<String, Set<String>> subscription) {

    static TopicScopes of(ComponentContext component) {
        return new TopicScopes(
                topics(component.metadata().find("allowedTopics")),
                topics(component.metadata().find("protectedTopics")),
                byApp(component.metadata().find("publishingScopes")),
                byApp(component.metadata().find("subscriptionScopes")));
    }

    /** Fails with an {@link InlayException} if the application may not publish to the topic. */
    void checkPublishing(String pubsub, String appId, String topic) {
        check(publishing, pubsub, appId, topic);
    }

    /** Fails with an {@link InlayException} if the application may not subscribe to the topic. */
    void checkSubscription(String pubsub, String appId, String topic) {
        check(subscription, pubsub, appId, topic);
    }

    /** Whether a subscription with wildcards must not deliver the messages of this topic. */
    boolean hidesFrom(String appId, String topic) {
        return isProtected.contains(topic)
                && !subscription.getOrDefault(appId, Set.of()).contains(topic);
    }

    private void check(Map<String, Set<String>> scopes, String pubsub, String appId, String topic) {
        if (!allows(scopes, appId, topic)) {
            throw PubsubErrors.forbidden(pubsub, topic, appId);
        }
    }

    /** What the broker has before the names of topics: the namespace, if the component belongs to one. */
    static String prefix(ComponentContext component) {
        return component.metadata().isNamespaced() ? component.app().namespaceOrDefault() : "";
    }

    private boolean allows(Map<String, Set<String>> scopes, String appId, String topic) {
        if (!allowed.isEmpty() && !allowed.contains(topic)) {
            return false;
        }
        Set<String> ofApp = scopes.get(appId);
        return ofApp == null ? !isProtected.contains(topic) : ofApp.contains(topic);
    }

    private static Set<String> topics(@Nullable String list) {
        return list == null
                ? Set.of()
                : Arrays.stream(list.split(","))
                        .map(String::strip)
                        .filter(topic -> !topic.isEmpty())
                        .collect(Collectors.toUnmodifiableSet());
    }

    /** Reads {@code app1=topic1,topic2;app2=}. */
    private static Map<String, Set<String>> byApp(@Nullable String scopes) {
        Map<String, Set<String>> byApp = new HashMap<>();
        for (String scope : scopes == null ? new String[0] : scopes.split(";")) {
            List<String> parts = List.of(scope.split("=", 2));
            if (parts.size() == 2) {
                byApp.put(parts.get(0).strip(), topics(parts.get(1)));
            }
        }
        return Map.copyOf(byApp);
    }
}
