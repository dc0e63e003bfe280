package dev.inlay.component.snssqs.internal;

import dev.inlay.aws.internal.AwsService;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import software.amazon.awssdk.services.sns.model.NotFoundException;
import software.amazon.awssdk.services.sns.model.PublishRequest;

/**
 * Publish/subscribe with a topic of SNS for each topic, and one queue of SQS for all topics of a consumer. Thread-safe.
 */
final class SnsSqsBroker implements MessageBroker, OwnDeadLetters {

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private record Session(Clients clients, Entities entities) {}

    private final SnsSqsSettings settings;
    private final TopicNames topicNames;
    private final TimeSource time;
    private final AwsService<Session> service;
    private final Map<String, QueueReader> readers = new ConcurrentHashMap<>();
    private final Sinks.Empty<Void> closed = Sinks.empty();

    private SnsSqsBroker(SnsSqsSettings settings, TimeSource time) {
        this.settings = settings;
        this.topicNames = new TopicNames(settings.names);
        this.time = time;
        this.service = new AwsService<>("the broker", settings.aws, connection -> {
            Clients clients = new Clients(connection);
            return new Session(clients, new Entities(clients, settings, time.uncontrolled()));
        });
    }

    static Component of(ComponentContext context) {
        return new SnsSqsBroker(new SnsSqsSettings(context), context.time());
    }

    @Override
    public Mono<Void> init() {
        return service.open()
                .flatMap(session -> session.entities()
                        .identify()
                        .onErrorMap(error -> Clients.failure("find the AWS account in " + address(), error)));
    }

    /** Asks only the queues, because a publisher's policy may allow nothing but publishing. */
    @Override
    public Mono<Void> ping() {
        return Mono.defer(() -> Mono.when(
                readers.values().stream().map(reader -> reader.queue.ping()).toList()));
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return service.open()
                .flatMap(session -> session.clients()
                        .publications
                        .run(message.data().length, Mono.defer(() -> send(session, message))))
                .onErrorMap(error -> Clients.failure("publish to topic " + message.topic(), error));
    }

    private Mono<Void> send(Session session, BrokerMessage message) {
        String name = topicNames.of(message.topic());
        PublishRequest.Builder request = Notification.request(message);
        if (settings.isFifo) {
            String group = settings.messageGroup.isEmpty()
                    ? Objects.requireNonNullElse(message.key(), settings.consumerId)
                    : settings.messageGroup;
            request.messageGroupId(AwsNames.messageGroup(group));
        }
        Mono<Void> attempt = Mono.defer(() -> session.entities().topicArn(name))
                .flatMap(arn -> session.clients()
                        .call(() -> session.clients()
                                .sns
                                .publish(request.topicArn(arn)
                                        // Without an id, SNS would discard a message whose data equal those of an
                                        // earlier one.
                                        .messageDeduplicationId(
                                                settings.isFifo
                                                        ? UUID.randomUUID().toString()
                                                        : null)
                                        .build())))
                .then();
        return attempt.onErrorResume(
                error -> error instanceof NotFoundException && settings.managesEntities, deleted -> {
                    session.entities().forget(name);
                    return attempt;
                });
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return connect(request.topic(), request.group())
                .flatMap(reader -> new Subscriber(request, handler, reader, settings, time).run(closed.asMono()));
    }

    @Override
    public Mono<Void> createGroup(String topic, String group) {
        // Without entity management, this checks that dead letters have a queue. SNS would discard them silently.
        return settings.managesEntities || !group.isEmpty()
                ? connect(topic, group).then()
                : Mono.empty();
    }

    @Override
    public Place undeliverablePlace() {
        return Place.NONE;
    }

    /** The retention period of their queue limits the dead letters. */
    @Override
    public Mono<Usage> deadLetterUsage(String topic) {
        return Mono.just(new Usage(0, 0));
    }

    private Mono<QueueReader> connect(String topic, String group) {
        return service.open().flatMap(session -> {
            String name = group.isEmpty() ? settings.queueName : settings.names.ofGroup(group, topic);
            return session.entities()
                    .connect(topicNames.of(topic), name)
                    .map(url -> readers.computeIfAbsent(
                            name,
                            any -> new QueueReader(new SqsQueue(name, url, session.clients(), settings), settings)))
                    .onErrorMap(error -> Clients.failure("subscribe queue " + name + " to topic " + topic, error));
        });
    }

    @Override
    public String address() {
        return settings.aws.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
                    closed.tryEmitEmpty();
                    return Mono.when(readers.values().stream()
                            .map(reader -> reader.queue.whenSettled())
                            .toList());
                })
                .timeout(CLOSE_TIMEOUT, Mono.empty(), time.uncontrolled().scheduler())
                .then(service.close());
    }
}
