package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.InstanceMetadata;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.traffic.TopicActivity;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts together what instances say about topics.
 *
 * @param backlogs what waits for each application
 */
record Topics(List<InstanceState> states, List<Backlog> backlogs) {

    /**
     * A topic.
     *
     * @param pubsub the component
     * @param publishers the applications that have published events since their start
     */
    record Topic(
            String pubsub,
            String name,
            Collection<String> publishers,
            double publishedPerSecond,
            List<Subscriber> subscribers) {}

    /**
     * An application that subscribes to a topic.
     *
     * @param rejected how many events it did not accept in the last minute
     * @param waiting the events that it has not handled; null if that is not known
     * @param deadLetters those in its dead letter topic; null if it has none, or if that is not known
     */
    record Subscriber(
            String app,
            double deliveredPerSecond,
            long rejected,
            @Nullable Long waiting,
            @Nullable Long deadLetters) {}

    /**
     * What waits for the subscriptions of an application.
     *
     * @param instance the one that was asked
     */
    record Backlog(Instance instance, JsonNode subscriptions) {}

    /** Components of different namespaces can have the same name. */
    private record Key(String namespace, String pubsub, String topic) {

        static Key of(InstanceState state, String pubsub, String topic) {
            return new Key(state.instance().namespace(), pubsub, topic);
        }
    }

    /** One ready instance of each application that subscribes to something. */
    static Collection<InstanceState> subscribers(List<InstanceState> states) {
        return states.stream()
                .filter(state -> state.health() != InstanceState.Health.SILENT
                        && subscriptions(state).findAny().isPresent())
                .collect(Collectors.toMap(
                        state -> state.instance().appId(), state -> state, (first, other) -> first, TreeMap::new))
                .values();
    }

    private static Stream<InstanceMetadata.Subscription> subscriptions(InstanceState state) {
        InstanceMetadata metadata = state.metadata();
        return metadata == null ? Stream.empty() : metadata.subscriptions().stream();
    }

    /** All topics by their names, except for those that only have dead letters. */
    List<Topic> all() {
        Set<Key> keys = new TreeSet<>(
                Comparator.comparing(Key::topic).thenComparing(Key::pubsub).thenComparing(Key::namespace));
        Set<Key> deadLetterTopics = new HashSet<>();
        for (InstanceState state : states) {
            state.topics().stream()
                    .filter(activity -> activity.isPublisher() && !isOutbox(activity.topic(), state))
                    .forEach(activity -> keys.add(Key.of(state, activity.pubsub(), activity.topic())));
            subscriptions(state)
                    .forEach(one -> deadLetterTopics.add(
                            Key.of(state, one.pubsub(), Objects.requireNonNullElse(one.deadLetterTopic(), ""))));
        }
        keys.removeAll(deadLetterTopics);
        states.forEach(state ->
                subscriptions(state).forEach(one -> keys.add(Key.of(state, one.pubsub(), one.topic()))));
        return keys.stream().map(this::topic).toList();
    }

    /** Whether a topic is the one between an application and the outbox of its state store. */
    private static boolean isOutbox(String topic, InstanceState state) {
        InstanceMetadata metadata = state.metadata();
        return metadata != null && topic.endsWith("outbox") && topic.contains(metadata.id());
    }

    private Topic topic(Key key) {
        Map<String, List<TopicActivity>> byApp = new TreeMap<>();
        for (InstanceState state : states) {
            List<TopicActivity> activities = state.topics().stream()
                    .filter(one -> Key.of(state, one.pubsub(), one.topic()).equals(key))
                    .toList();
            byApp.merge(
                    state.instance().appId(),
                    activities,
                    (one, other) -> Stream.concat(one.stream(), other.stream()).toList());
        }
        List<Subscriber> subscribers = states.stream()
                .filter(state -> subscriptions(state)
                        .anyMatch(
                                one -> Key.of(state, one.pubsub(), one.topic()).equals(key)))
                .map(state -> state.instance().appId())
                .distinct()
                .map(app -> subscriber(app, key, byApp.getOrDefault(app, List.of())))
                .toList();
        return new Topic(
                key.pubsub(),
                key.topic(),
                byApp.entrySet().stream()
                        .filter(app -> app.getValue().stream().anyMatch(TopicActivity::isPublisher))
                        .map(Map.Entry::getKey)
                        .toList(),
                byApp.values().stream()
                        .flatMap(List::stream)
                        .mapToDouble(TopicActivity::publishedPerSecond)
                        .sum(),
                subscribers);
    }

    private Subscriber subscriber(String app, Key key, List<TopicActivity> activities) {
        Long waiting = null;
        Long deadLetters = null;
        for (Backlog backlog : backlogs) {
            for (JsonNode one : backlog.subscriptions()) {
                if (backlog.instance().appId().equals(app)
                        && one.path("pubsubname").asText().equals(key.pubsub())
                        && one.path("topic").asText().equals(key.topic())) {
                    waiting = count(one, "waiting");
                    deadLetters = count(one, "deadLetters");
                }
            }
        }
        return new Subscriber(
                app,
                activities.stream()
                        .mapToDouble(TopicActivity::deliveredPerSecond)
                        .sum(),
                activities.stream().mapToLong(TopicActivity::rejected).sum(),
                waiting,
                deadLetters);
    }

    private static @Nullable Long count(JsonNode subscription, String name) {
        return subscription.has(name) ? subscription.path(name).asLong() : null;
    }
}
