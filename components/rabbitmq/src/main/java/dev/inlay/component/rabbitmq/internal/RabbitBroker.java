package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Envelope;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Topics in RabbitMQ: each is an exchange, with a queue for each consumer group.
 *
 * <p>Publishers and subscribers have a connection each: when the server is short of memory, it does not read from those that
 * publish, and could not be told either that messages are settled.
 */
final class RabbitBroker implements MessageBroker, OwnDeadLetters {

    private static final Logger LOG = LoggerFactory.getLogger(RabbitBroker.class);

    private final String displayName;
    private final RabbitSettings settings;
    private final TimeSource time;
    private final RabbitConnection publishing;
    private final RabbitConnection consuming;
    private final RabbitTopology topology;
    private final RabbitPublisher publisher;
    private final FirstSubscriberQueues firstSubscribers;
    private final List<String> warnings;

    /** The queues that the application has subscribed with, by topic. */
    private final Map<String, QueuePlan> ownQueues = new ConcurrentHashMap<>();

    RabbitBroker(ComponentContext context, RabbitSettings settings, ConnectionFactory connections) {
        this.displayName = context.displayName();
        this.settings = settings;
        this.time = context.time();
        String clientName = context.metadata().find("clientName");
        String name = clientName == null ? context.app().appId() : clientName;
        this.publishing = new RabbitConnection(connections, name);
        this.consuming = new RabbitConnection(connections, name);
        this.topology = new RabbitTopology(consuming, settings);
        this.publisher = new RabbitPublisher(publishing, new RabbitTopology(publishing, settings), settings, time);
        this.firstSubscribers = new FirstSubscriberQueues(
                consuming,
                publisher,
                new RabbitPublisher(publishing, new RabbitTopology(publishing, settings), settings, time),
                time);
        this.warnings = UnusedFields.of(context.metadata(), connections);
    }

    @Override
    public Mono<Void> init() {
        return ping().onErrorMap(RabbitConnection::isRefusedLogin, LoginRefusedException::new)
                .doOnSuccess(_ -> warnings.forEach(warning -> LOG.warn("{}: {}", displayName, warning)));
    }

    /** Without {@code enableDeadLetter}, a policy of the server can keep what is rejected. */
    @Override
    public Place undeliverablePlace() {
        return settings.hasDeadLetters() || settings.afterFailure() == Settlement.REJECT ? Place.SERVER : Place.NONE;
    }

    @Override
    public Mono<Void> ping() {
        return publishing.ping();
    }

    @Override
    public String address() {
        return publishing.address();
    }

    @Override
    public List<String> capabilities() {
        return List.of("MESSAGE_TTL");
    }

    @Override
    public boolean expiresMessages() {
        return true;
    }

    @Override
    public boolean redelivers() {
        return settings.afterFailure() == Settlement.REQUEUE;
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.defer(() -> {
            Outgoing outgoing = Outgoing.of(message, defaultKey(message), settings);
            return keepsForFirstSubscriber() && !outgoing.isMandatory()
                    ? firstSubscribers.publish(outgoing)
                    : publisher.publish(outgoing);
        });
    }

    /** With routing keys, or with queues that end with their consumers, a message without a queue is meant for nobody. */
    private boolean keepsForFirstSubscriber() {
        return isFanout() && !settings.deletedWhenUnused();
    }

    private boolean isFanout() {
        return settings.exchangeKind().equals("fanout");
    }

    /** The dead letters of Dapr and of older releases have no routing key. */
    private String defaultKey(BrokerMessage message) {
        QueuePlan queue = ownQueues.get(message.topic());
        return queue != null && message.metadata().containsKey(MessageProperties.REPLAYED) ? queue.matchingKey() : "";
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Mono.defer(() -> {
            QueuePlan queue = plan(request);
            DeliverySettings delivery = settings.delivery(request);
            Mono<Void> release = isFanout() && request.group().isEmpty()
                    ? firstSubscribers.release(request.topic(), declare(() -> queue))
                    : Mono.empty();
            return Consumption.run(new Consumption.Setup(
                            topology,
                            publisher,
                            time,
                            queue,
                            request,
                            delivery,
                            settings.prefetch(delivery),
                            (envelope, properties) -> metadata(request, envelope, properties),
                            handler))
                    .takeUntilOther(release.then(Mono.never()));
        });
    }

    private Map<String, String> metadata(SubscribeRequest request, Envelope envelope, BasicProperties properties) {
        Map<String, String> metadata =
                MessageProperties.read(envelope.getRoutingKey(), properties, settings.showsProperties());
        if (request.group().equals(Subscription.DEAD_LETTER_GROUP)) {
            metadata.put(MessageProperties.REPLAYED, "true");
        } else if (MessageProperties.isDeadLetter(metadata)) {
            // It is the key in the first topic, and only for the replay.
            metadata.remove(MessageProperties.ROUTING_KEY);
        }
        return metadata;
    }

    private QueuePlan plan(SubscribeRequest request) {
        QueuePlan queue = QueuePlan.of(request.topic(), request.group(), request.metadata(), settings);
        if (request.group().isEmpty()
                && ownQueues.put(request.topic(), queue) == null
                && !queue.routingKeys().equals(List.of(""))
                && List.of("fanout", "headers").contains(settings.exchangeKind())) {
            LOG.warn(
                    "{}: the routingKey of the subscription to topic {} has no effect (expected: exchangeKind direct or topic)",
                    displayName,
                    request.topic());
        }
        return queue;
    }

    private QueuePlan plan(String topic, String group) {
        QueuePlan own = group.isEmpty() ? ownQueues.get(topic) : null;
        return own == null ? QueuePlan.of(topic, group, Map.of(), settings) : own;
    }

    @Override
    public Mono<Void> createGroup(String topic, String group) {
        return declare(() -> plan(topic, group));
    }

    @Override
    public Mono<Void> createGroup(SubscribeRequest subscription) {
        return declare(() -> plan(subscription));
    }

    private Mono<Void> declare(Supplier<QueuePlan> queue) {
        return consuming.call(() -> {
            topology.declareQueue(queue.get());
            return null;
        });
    }

    /** Without those that are being handled, whose number RabbitMQ does not tell. */
    @Override
    public Mono<Long> countWaiting(String topic, String group) {
        return consuming.call(() -> {
            Channel channel = consuming.open().createChannel();
            try {
                return channel.messageCount(plan(topic, group).name());
            } catch (IOException e) {
                if (!RabbitConnection.isNotFound(e)) {
                    throw e;
                }
                // Without a queue, nothing waits.
                return 0L;
            } finally {
                channel.abort();
            }
        });
    }

    @Override
    public Mono<Void> close() {
        return Mono.when(publishing.close(), consuming.close());
    }
}
