package dev.inlay.component.snssqs.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Refuses a topic whose name in SNS this component already uses for another topic. Thread-safe. */
final class TopicNames {

    private static final int MAX_TOPICS = 10_000;

    private final AwsNames names;
    private final Map<String, String> topicsByName = new ConcurrentHashMap<>();

    TopicNames(AwsNames names) {
        this.names = names;
    }

    /** @throws IllegalArgumentException if the subscribers of another topic would get the events */
    String of(String topic) {
        String name = names.of("the topic", topic);
        String other =
                topicsByName.size() < MAX_TOPICS ? topicsByName.putIfAbsent(name, topic) : topicsByName.get(name);
        if (other != null && !other.equals(topic)) {
            throw new IllegalArgumentException("the topics '" + other + "' and '" + topic + "' are both " + name
                    + " in SNS (cure: rename one of them)");
        }
        return name;
    }
}
