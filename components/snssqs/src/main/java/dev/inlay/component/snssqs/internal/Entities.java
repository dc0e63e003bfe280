package dev.inlay.component.snssqs.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.aws.internal.SdkThreads;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.json.JsonText;
import dev.inlay.time.TimeSource;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.model.ListSubscriptionsByTopicResponse;
import software.amazon.awssdk.services.sns.model.Tag;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Creates topics, queues and their subscriptions as Dapr does, or finds them if the component may not manage them. */
final class Entities {

    private static final int MAX_KNOWN_TOPICS = 10_000;

    private final Clients clients;
    private final SnsSqsSettings settings;
    private final TimeSource time;

    /** A change of a policy reads it first. */
    private final Limiter policyChanges = new Limiter("the changes of queue policies", 1, QueueLimit.STANDARD);

    private final Map<String, Mono<String>> topicArns = new ConcurrentHashMap<>();

    /** SQS may take a minute to show a change, so each change of the shared queue's policy repeats the earlier ones. */
    private final Set<String> ownTopicArns = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Account account;

    private record Account(String partition, String id) {}

    Entities(Clients clients, SnsSqsSettings settings, TimeSource time) {
        this.clients = clients;
        this.settings = settings;
        this.time = time;
    }

    /** Finds the account, which also shows whether AWS accepts the credentials. */
    Mono<Void> identify() {
        return account().then();
    }

    private Mono<Account> account() {
        Account known = account;
        if (known != null) {
            return Mono.just(known);
        }
        Mono<String> id = settings.account.isEmpty()
                ? call(() -> clients.sts.getCallerIdentity()).map(identity -> identity.account())
                : Mono.just(settings.account);
        // The SDK reads its table of regions from the jar.
        return id.flatMap(found -> SdkThreads.blocking(() -> new Account(partition(), found)))
                .doOnNext(found -> account = found);
    }

    private String partition() {
        return settings.partition.isEmpty()
                ? PartitionMetadata.of(Region.of(settings.aws.region())).id()
                : settings.partition;
    }

    /** The publications of a burst share one request, because SNS allows few of them in a second. */
    Mono<String> topicArn(String name) {
        if (topicArns.size() > MAX_KNOWN_TOPICS) {
            topicArns.clear();
        }
        return topicArns.computeIfAbsent(
                name, any -> findTopic(name).doOnError(error -> forget(name)).cache());
    }

    void forget(String topicName) {
        topicArns.remove(topicName);
    }

    private Mono<String> findTopic(String name) {
        if (!settings.managesEntities) {
            return account()
                    .map(owner ->
                            String.join(":", "arn", owner.partition(), "sns", settings.aws.region(), owner.id(), name));
        }
        return call(() -> clients.sns.createTopic(request -> request.name(name)
                        .tags(Tag.builder().key("dapr-topic-name").value(name).build())
                        .attributes(
                                settings.isFifo
                                        ? Map.of("FifoTopic", "true", "ContentBasedDeduplication", "true")
                                        : null)))
                .map(created -> created.topicArn());
    }

    /** The URL of a queue that gets the messages of the topic. Relies on nothing known, as either may have been deleted. */
    Mono<String> connect(String topicName, String queueName) {
        return findTopic(topicName)
                .flatMap(topicArn -> queueUrl(queueName)
                        .delayUntil(url -> attribute(url, QueueAttributeName.QUEUE_ARN)
                                .flatMap(queueArn -> settings.managesEntities
                                        ? subscribe(topicArn, url, queueArn, queueName.equals(settings.queueName))
                                        : checkSubscription(topicArn, queueArn))));
    }

    private Mono<String> queueUrl(String name) {
        if (!settings.managesEntities) {
            return account()
                    .flatMap(owner -> call(() -> clients.sqs.getQueueUrl(
                            request -> request.queueName(name).queueOwnerAWSAccountId(owner.id()))))
                    .map(found -> found.queueUrl());
        }
        Map<QueueAttributeName, String> fifo =
                Map.of(QueueAttributeName.FIFO_QUEUE, "true", QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true");
        return call(() -> clients.sqs.createQueue(request -> request.queueName(name)
                        .tags(Map.of("dapr-queue-name", name))
                        .attributes(settings.isFifo ? fifo : Map.of())))
                .map(created -> created.queueUrl());
    }

    /** The policy comes first: SNS discards what it may not send. */
    private Mono<Void> subscribe(String topicArn, String url, String queueArn, boolean isOwn) {
        Mono<Void> allow = Mono.defer(() -> {
            Set<String> topics = new LinkedHashSet<>(isOwn ? ownTopicArns : Set.of());
            topics.add(topicArn);
            return attribute(url, QueueAttributeName.POLICY)
                    .mapNotNull(policy -> QueuePolicy.allowing(policy, queueArn, topics))
                    .flatMap(policy -> set(url, QueueAttributeName.POLICY, policy))
                    .doOnSuccess(done -> {
                        if (isOwn) {
                            ownTopicArns.add(topicArn);
                        }
                    });
        });
        return policyChanges
                .run(0, allow)
                .then(isOwn && !settings.deadLetterQueue.isEmpty() ? redrive(url) : Mono.empty())
                .then(call(() -> clients.sns.subscribe(
                        request -> request.topicArn(topicArn).protocol("sqs").endpoint(queueArn))))
                .then();
    }

    private Mono<Void> redrive(String url) {
        return queueUrl(settings.deadLetterQueue)
                .flatMap(target -> attribute(target, QueueAttributeName.QUEUE_ARN))
                .map(arn -> JsonText.object(Map.of(
                        "deadLetterTargetArn", JsonText.string(arn),
                        "maxReceiveCount", JsonText.string(Integer.toString(settings.receiveLimit)))))
                .flatMap(policy -> set(url, QueueAttributeName.REDRIVE_POLICY, new String(policy, UTF_8)));
    }

    private Mono<Void> checkSubscription(String topicArn, String queueArn) {
        return subscriptions(topicArn, null)
                .expand(page -> page.nextToken() == null ? Mono.empty() : subscriptions(topicArn, page.nextToken()))
                .any(page -> page.subscriptions().stream()
                        .anyMatch(subscription -> queueArn.equals(subscription.endpoint())))
                .flatMap(
                        exists -> exists
                                ? Mono.empty()
                                : Mono.error(
                                        new IllegalStateException(
                                                "the queue " + queueArn + " is not subscribed to " + topicArn
                                                        + " (cure: create the subscription in SNS, or remove disableEntityManagement)")));
    }

    private Mono<ListSubscriptionsByTopicResponse> subscriptions(String topicArn, @Nullable String token) {
        return call(() -> clients.sns.listSubscriptionsByTopic(
                request -> request.topicArn(topicArn).nextToken(token)));
    }

    /** An empty text if the queue does not have it. */
    private Mono<String> attribute(String url, QueueAttributeName name) {
        return call(() -> clients.sqs.getQueueAttributes(
                        request -> request.queueUrl(url).attributeNames(name)))
                .map(found -> found.attributes().getOrDefault(name, ""));
    }

    private Mono<Void> set(String url, QueueAttributeName name, String value) {
        return call(() -> clients.sqs.setQueueAttributes(
                        request -> request.queueUrl(url).attributes(Map.of(name, value))))
                .then();
    }

    private <T> Mono<T> call(Supplier<CompletableFuture<T>> call) {
        return clients.call(call).timeout(settings.managementTimeout, time.scheduler());
    }
}
