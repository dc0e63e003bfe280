package dev.inlay.dashboard.internal.instance;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the runtime of an instance says about itself: the response of {@code GET /v1.0/metadata} of Inlay and of Dapr.
 * Fields that are missing are empty.
 *
 * @param version the version of the runtime
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record InstanceMetadata(
        String id,
        @JsonAlias("runtimeVersion") String version,
        List<Component> components,
        List<Subscription> subscriptions,
        @JsonAlias("actorRuntime") @Nullable ActorRuntime actors,
        @Nullable Workflows workflows) {

    public InstanceMetadata {
        id = textOf(id);
        version = textOf(version);
        components = listOf(components);
        subscriptions = listOf(subscriptions);
    }

    /** A loaded component. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Component(String name, String type, String version, List<String> capabilities) {

        public Component {
            name = textOf(name);
            type = textOf(type);
            version = textOf(version);
            capabilities = listOf(capabilities);
        }
    }

    /** A subscription of the application. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Subscription(
            @JsonAlias("pubsubname") String pubsub,
            String topic,
            @Nullable String deadLetterTopic,
            List<Map<String, Object>> rules) {

        public Subscription {
            pubsub = textOf(pubsub);
            topic = textOf(topic);
            rules = listOf(rules);
        }
    }

    /** The actors that the instance hosts. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record ActorRuntime(@JsonAlias("activeActors") List<ActorType> types) {

        public ActorRuntime {
            types = listOf(types);
        }
    }

    /**
     * A type of actors.
     *
     * @param count the number of active actors
     * @param stuck the number of turns that are stuck; Dapr does not report it
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record ActorType(String type, int count, int stuck) {

        public ActorType {
            type = textOf(type);
        }
    }

    /** The workers that run the code of workflows in the instance. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Workflows(int connectedWorkers) {}

    private static String textOf(@Nullable String value) {
        return value == null ? "" : value;
    }

    private static <T> List<T> listOf(@Nullable List<T> values) {
        return values == null ? List.of() : List.copyOf(values);
    }
}
