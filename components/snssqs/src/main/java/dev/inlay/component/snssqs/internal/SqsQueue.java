package dev.inlay.component.snssqs.internal;

import dev.inlay.aws.internal.AwsFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.services.sqs.model.ChangeMessageVisibilityBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageResponse;

/** The calls for the messages of one queue. A call that changes a message never fails: at worst, the message is delivered again. */
final class SqsQueue {

    private static final Logger LOG = LoggerFactory.getLogger(SqsQueue.class);
    private static final int MAX_BATCH = 10;
    private static final int PARALLEL_BATCHES = 8;

    final String name;

    private final String url;
    private final Clients clients;
    private final SnsSqsSettings settings;
    private final Set<Mono<Void>> unfinished = ConcurrentHashMap.newKeySet();

    SqsQueue(String name, String url, Clients clients, SnsSqsSettings settings) {
        this.name = name;
        this.url = url;
        this.clients = clients;
        this.settings = settings;
    }

    Mono<List<Message>> receive(int count) {
        return clients.call(() -> clients.sqs.receiveMessage(request -> request.queueUrl(url)
                        .maxNumberOfMessages(count)
                        .visibilityTimeout(settings.visibilitySeconds)
                        .waitTimeSeconds(settings.waitSeconds)
                        .messageSystemAttributeNames(
                                MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT,
                                MessageSystemAttributeName.MESSAGE_GROUP_ID)))
                .map(ReceiveMessageResponse::messages);
    }

    Mono<Void> ping() {
        return clients.call(() -> clients.sqs.getQueueAttributes(
                        request -> request.queueUrl(url).attributeNames(QueueAttributeName.QUEUE_ARN)))
                .onErrorMap(error -> Clients.failure("reach queue " + name, error))
                .then();
    }

    void delete(String receipt) {
        start(clients.call(() -> clients.sqs.deleteMessage(
                        request -> request.queueUrl(url).receiptHandle(receipt)))
                .doOnError(error -> warn("delete a message", AwsFailures.describe(error)))
                .then());
    }

    /** Has the messages delivered again after a pause. */
    void giveBack(List<String> receipts, Duration pause) {
        long seconds = Math.min(pause.plusMillis(999).toSeconds(), SnsSqsSettings.MAX_HIDDEN_SECONDS);
        start(hide(receipts, (int) seconds));
    }

    /** Hides the messages for so long from now. */
    Mono<Void> hide(List<String> receipts, int seconds) {
        return Flux.fromIterable(receipts)
                .index((number, receipt) -> ChangeMessageVisibilityBatchRequestEntry.builder()
                        .id(number.toString())
                        .receiptHandle(receipt)
                        .visibilityTimeout(seconds)
                        .build())
                .buffer(MAX_BATCH)
                .flatMap(this::change, PARALLEL_BATCHES)
                .then();
    }

    private Mono<Void> change(List<ChangeMessageVisibilityBatchRequestEntry> entries) {
        // The next extension waits for this one, so a dead connection must not use up the visibility timeout.
        Duration timeout = Duration.ofMillis(Math.max(1000, settings.visibilitySeconds * 250L));
        return clients.call(() -> clients.sqs.changeMessageVisibilityBatch(request -> request.queueUrl(url)
                        .entries(entries)
                        .overrideConfiguration(override -> override.apiCallAttemptTimeout(timeout))))
                // No warning: a message may have been deleted while the request was on its way.
                .doOnNext(response -> response.failed()
                        .forEach(entry -> LOG.debug(
                                "Queue {} has kept the visibility timeout of a message: {}", name, entry.code())))
                .doOnError(error -> warn("change the visibility timeout of messages", AwsFailures.describe(error)))
                .onErrorComplete()
                .then();
    }

    private void warn(String attempt, String reason) {
        LOG.warn("Could not {} in queue {}, which may cause a duplicate or a delay: {}", attempt, name, reason);
    }

    private void start(Mono<Void> call) {
        Mono<Void> shared = call.onErrorComplete().cache();
        unfinished.add(shared);
        shared.doFinally(signal -> unfinished.remove(shared)).subscribe();
    }

    /** Completes when SQS has answered the deletions and returns that have begun. */
    Mono<Void> whenSettled() {
        return Mono.defer(() -> Mono.when(new ArrayList<>(unfinished)));
    }
}
