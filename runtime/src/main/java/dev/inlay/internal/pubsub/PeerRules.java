package dev.inlay.internal.pubsub;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.pubsub.MessageBroker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Finds the events that only another instance of the application has a route for, as during a rolling deployment.
 *
 * <p>Instances advertise their rules, not a fingerprint of them, so that an event that none of them matches is still dropped at once. An
 * instance never hands back what one of its own rules matches, so two of them cannot pass an event to and fro. Thread-safe.
 */
final class PeerRules implements RuleDirectory.User {

    /** Their subscribers are in one process, or share a contract. */
    private static final Set<String> LOCAL_BROKERS = Set.of("pubsub.in-memory", "pubsub.sqlite");

    private final BlockContext context;
    private volatile RuleDirectory directory = RuleDirectory.NONE;

    PeerRules(BlockContext context) {
        this.context = context;
    }

    @Override
    public void use(RuleDirectory shared) {
        directory = shared;
    }

    /** See {@link RuleDirectory#advertise}. */
    Mono<Void> advertise(List<Subscription> subscriptions) {
        Map<String, Set<String>> rules = new HashMap<>();
        subscriptions.forEach(subscription -> rules.put(key(subscription), matches(subscription)));
        return directory.advertise(rules);
    }

    Routes routes(Subscription subscription, RoutingRules own) {
        return new Routes(subscription, own);
    }

    /** Names the consumer group, too: an instance in another group gets its own copy of each event. */
    private String key(Subscription subscription) {
        return topicKey(subscription) + group(subscription);
    }

    /** The consumer group; empty if the broker is missing. */
    String group(Subscription subscription) {
        ComponentHandle<MessageBroker> broker = broker(subscription);
        return broker == null ? "" : group(subscription, broker.context());
    }

    private static String topicKey(Subscription subscription) {
        return subscription.pubsub() + "/" + subscription.topic() + "/";
    }

    /** Kafka's and RabbitMQ's own settings override {@code consumerID}. */
    static String group(Subscription subscription, ComponentContext broker) {
        ComponentMetadata component = broker.metadata();
        return Stream.of(
                        subscription.metadata().get("queueName"),
                        component.find("consumerGroup"),
                        component.find("consumerID"))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(broker.app().appId());
    }

    private @Nullable ComponentHandle<MessageBroker> broker(Subscription subscription) {
        return context.components().find(MessageBroker.class, subscription.pubsub());
    }

    private static Set<String> matches(Subscription subscription) {
        return subscription.routes().stream().map(Subscription.Route::match).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Whether an event that goes back to the broker can reach another instance that has a listener for it. One that is starting has not
     * named its consumer group yet.
     */
    boolean canHandBack(Subscription subscription) {
        Set<String> keys = directory.ofOthers().keySet();
        String topic = topicKey(subscription);
        return (keys.contains(key(subscription)) || keys.stream().noneMatch(key -> key.startsWith(topic)))
                && redelivers(subscription);
    }

    /** Whether no instance with unknown rules can share the consumer group. */
    boolean knowsAllRules(Subscription subscription) {
        ComponentHandle<MessageBroker> broker = broker(subscription);
        return directory.knowsAllInstances()
                || (broker != null && LOCAL_BROKERS.contains(broker.context().type()));
    }

    /** Another broker would discard the event, which a dead letter topic can still keep. */
    boolean redelivers(Subscription subscription) {
        ComponentHandle<MessageBroker> handle = broker(subscription);
        MessageBroker broker = handle == null ? null : handle.ifReady();
        return broker == null || broker.redelivers();
    }

    /**
     * The advertised rules that this instance does not have.
     *
     * @param all null if there are none
     * @param withMatch the same without a default route
     */
    private record Parsed(
            Map<String, Set<String>> advertised,
            @Nullable RoutingRules all,
            @Nullable RoutingRules withMatch) {}

    /** Compares the routes of one subscription with those of the other instances. */
    final class Routes {

        private final Subscription subscription;
        private final RoutingRules own;
        private final RoutingRules ownWithMatch;
        private volatile Parsed latest = new Parsed(Map.of(), null, null);

        private Routes(Subscription subscription, RoutingRules own) {
            this.subscription = subscription;
            this.own = own;
            this.ownWithMatch = new RoutingRules(subscription.routes().stream()
                    .filter(route -> !route.match().isEmpty())
                    .toList());
        }

        /** Whether another instance has a route for the event, and this one has none. */
        boolean hasOnlyRoute(EventEnvelope event) {
            return isOnlyOfOthers(parsed().all(), own, event);
        }

        /** Whether another instance has a rule for the event, and this one at most its default route. */
        boolean hasOnlyMatch(EventEnvelope event) {
            return isOnlyOfOthers(parsed().withMatch(), ownWithMatch, event);
        }

        private static boolean isOnlyOfOthers(@Nullable RoutingRules others, RoutingRules here, EventEnvelope event) {
            if (others == null) {
                return false;
            }
            Supplier<byte[]> json = event::toRoutedJson;
            return !here.matchesAny(json) && others.matchesAny(json);
        }

        private Parsed parsed() {
            Map<String, Set<String>> advertised = directory.ofOthers();
            Parsed known = latest;
            if (known.advertised() != advertised) {
                Set<String> matches = new HashSet<>(advertised.getOrDefault(key(subscription), Set.of()));
                matches.removeAll(matches(subscription));
                RoutingRules all = matches.isEmpty() ? null : RoutingRules.ofOtherInstance(matches);
                matches.remove("");
                known = new Parsed(advertised, all, matches.isEmpty() ? null : RoutingRules.ofOtherInstance(matches));
                latest = known;
            }
            return known;
        }
    }
}
