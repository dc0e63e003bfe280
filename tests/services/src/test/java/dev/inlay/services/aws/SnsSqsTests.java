package dev.inlay.services.aws;

import static dev.inlay.services.aws.AwsFixture.eventually;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.services.aws.MotoServer.Reply;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.Tag;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

class SnsSqsTests {

    @RegisterExtension
    final AwsFixture aws = new AwsFixture();

    private final SqsClient sqs = aws.server.client(SqsClient.builder());
    private final SnsClient sns = aws.server.client(SnsClient.builder());
    private final String consumer = MotoServer.newName("shop");
    private final String topic = MotoServer.newName("orders");
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeClients() {
        sqs.close();
        sns.close();
    }

    private TestManifest manifest(Map<String, String> fields) {
        return aws.manifest("pubsub.aws.snssqs")
                .with(Map.of(
                        "consumerID",
                        consumer,
                        "messageVisibilityTimeout",
                        "1",
                        "assetsManagementTimeoutSeconds",
                        "30"))
                .with(fields);
    }

    private MessageBroker broker(Map<String, String> fields) {
        return aws.open(manifest(fields), MessageBroker.class);
    }

    private Disposable subscribe(MessageBroker broker, String to, Function<String, Mono<Void>> handler) {
        await(broker.createGroup(to, ""));
        return Calls.nonBlocking(broker.subscribe(SubscribeRequest.of(to), message -> {
                    String text = new String(message.data(), UTF_8);
                    received.add(text);
                    return handler.apply(message.topic() + ":" + text);
                }))
                .subscribe(done -> {}, errors::add);
    }

    private static Mono<Void> publication(MessageBroker broker, String to, String text) {
        return broker.publish(new BrokerMessage(to, text.getBytes(UTF_8), Map.of()));
    }

    private String url(String queue) {
        return sqs.getQueueUrl(request -> request.queueName(queue)).queueUrl();
    }

    private String attribute(String queue, QueueAttributeName name) {
        return sqs.getQueueAttributes(request -> request.queueUrl(url(queue)).attributeNames(name))
                .attributes()
                .get(name);
    }

    private int count(String queue) {
        Map<QueueAttributeName, String> all = sqs.getQueueAttributes(
                        request -> request.queueUrl(url(queue)).attributeNames(QueueAttributeName.ALL))
                .attributes();
        return Integer.parseInt(all.get(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES))
                + Integer.parseInt(all.get(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE));
    }

    private static String arn(String service, String name) {
        return String.join(":", "arn:aws", service, MotoServer.REGION, MotoServer.ACCOUNT, name);
    }

    @Test
    void names_tags_the_policy_and_messages_have_the_layout_of_dapr() {
        MessageBroker broker = broker(Map.of("consumerID", consumer + ".eu"));
        String queue = consumer + "eu";
        String name = topic + "new";
        await(broker.createGroup(topic + "/new", ""));
        await(broker.createGroup(topic + "/new", ""));

        await(publication(broker, topic + "/new", "{\"a\":\"ü😀\"}"));
        await(broker.publish(new BrokerMessage(topic + "/new", new byte[] {0, -1}, Map.of("partitionKey", "a b"))));
        await(publication(broker, topic + "/new", ""));

        assertThat(sqs.listQueueTags(request -> request.queueUrl(url(queue))).tags())
                .isEqualTo(Map.of("dapr-queue-name", queue));
        assertThat(sns.listTagsForResource(request -> request.resourceArn(arn("sns", name)))
                        .tags())
                .containsExactly(
                        Tag.builder().key("dapr-topic-name").value(name).build());
        assertThat(json(attribute(queue, QueueAttributeName.POLICY)))
                .isEqualTo(json("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"Service": "sns.amazonaws.com"},
                 "Action": "sqs:SendMessage", "Resource": "%s", "Condition": {"ArnEquals": {"aws:SourceArn": "%s"}}}]}
                """.formatted(arn("sqs", queue), arn("sns", name))));
        List<Map<?, ?>> bodies =
                sqs.receiveMessage(request -> request.queueUrl(url(queue)).maxNumberOfMessages(10)).messages().stream()
                        .<Map<?, ?>>map(message -> json(message.body()))
                        .toList();
        assertThat(bodies).<Object>map(body -> body.get("Message")).containsExactly("{\"a\":\"ü😀\"}", "AP8=", "-");
        assertThat(bodies)
                .<Object>map(body -> body.get("MessageAttributes"))
                .containsExactly(null, json("""
                {"inlay-encoding": {"Type": "String", "Value": "base64"},
                 "inlay-metadata": {"Type": "String", "Value": "partitionKey=a+b"}}"""), json("""
                {"inlay-encoding": {"Type": "String", "Value": "empty"}}"""));
    }

    private static Map<?, ?> json(String text) {
        return Objects.requireNonNull(JsonCodec.standard().decode(text.getBytes(UTF_8), Map.class));
    }

    @Test
    void the_policy_keeps_foreign_statements_and_earlier_topics_even_if_sqs_shows_an_old_one() {
        String old = """
                {"Statement": {"Sid": "audit", "Effect": "Allow", "Principal": "*", "Action": ["sqs:GetQueueUrl"]}}""";
        MessageBroker broker = broker(Map.of());
        aws.server.intercept((call, moto) -> call.action().equals("GetQueueAttributes")
                        && call.body().contains("Policy")
                ? Reply.json(200, "{\"Attributes\": {\"Policy\": " + new String(JsonText.string(old), UTF_8) + "}}")
                : moto.get());

        await(Mono.when(broker.createGroup(topic + "-a", ""), broker.createGroup(topic + "-b", "")));

        aws.server.passAll();
        assertThat(attribute(consumer, QueueAttributeName.POLICY)).contains("audit", topic + "-a", topic + "-b");
    }

    @Test
    void topics_share_a_queue_and_a_message_waits_for_the_subscriber_of_its_topic() {
        MessageBroker broker = broker(Map.of("messageRetryLimit", "2"));
        AtomicInteger strayReceipts = new AtomicInteger();
        aws.server.intercept((call, moto) -> {
            Reply reply = moto.get();
            if (call.action().equals("ReceiveMessage") && reply.body().contains(topic + "late")) {
                strayReceipts.incrementAndGet();
            }
            return reply;
        });
        List<String> routed = new CopyOnWriteArrayList<>();
        await(broker.createGroup(topic + ".late", ""));
        subscribe(broker, topic, text -> Mono.fromRunnable(() -> routed.add("first " + text)));
        await(publication(broker, topic + ".late", "1"));
        await(publication(broker, topic, "2"));
        eventually(() -> assertThat(received).containsExactly("2"));
        eventually(() -> assertThat(strayReceipts).hasValueGreaterThan(2));

        subscribe(broker, topic + ".late", text -> Mono.fromRunnable(() -> routed.add("second " + text)));

        eventually(() -> assertThat(routed).containsExactly("first " + topic + ":2", "second " + topic + ".late:1"));
        eventually(() -> assertThat(count(consumer)).isZero());
        assertThat(failureOf(broker.subscribe(SubscribeRequest.of(topic + "/late"), message -> Mono.empty())))
                .hasMessageContaining("rename one of them");
        assertThat(failureOf(publication(broker, topic + "/late", "3"))).hasMessageContaining("rename one of them");
    }

    @Test
    void messages_stay_hidden_while_they_wait_or_are_handled_and_single_mode_covers_all_topics() {
        MessageBroker broker = broker(Map.of("messageVisibilityTimeout", "2", "concurrencyMode", "single"));
        AtomicInteger extensions = new AtomicInteger();
        aws.server.intercept((call, moto) -> {
            extensions.addAndGet(call.action().equals("ChangeMessageVisibilityBatch") ? 1 : 0);
            return moto.get();
        });
        Sinks.Empty<Void> finish = Sinks.empty();
        subscribe(broker, topic, text -> finish.asMono());
        subscribe(broker, topic + "-b", text -> finish.asMono());
        await(publication(broker, topic, "1"));
        await(publication(broker, topic + "-b", "2"));

        eventually(() -> assertThat(extensions).hasValueGreaterThan(10));
        assertThat(received).hasSize(1);
        assertThat(attribute(consumer, QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES))
                .isEqualTo("0");
        finish.tryEmitEmpty();

        eventually(() -> assertThat(count(consumer)).isZero());
        assertThat(received).containsExactlyInAnyOrder("1", "2");
    }

    @Test
    void only_the_message_that_fails_goes_to_the_dead_letter_queue_of_a_fifo_queue() {
        MessageBroker broker = broker(
                Map.of("fifo", "true", "sqsDeadLettersQueueName", consumer + "-dead", "messageReceiveLimit", "2"));
        await(broker.createGroup(topic, ""));
        Stream.of("bad", "same", "same").forEach(text -> await(publication(broker, topic, text)));

        subscribe(
                broker,
                topic,
                text -> text.endsWith("bad") ? Mono.error(new IllegalStateException("no")) : Mono.empty());

        eventually(() -> assertThat(received).containsExactly("bad", "bad", "same", "same"));
        assertThat(count(consumer + "-dead.fifo")).isOne();
    }

    @Test
    void a_message_that_fails_is_deleted_at_the_retry_limit() {
        MessageBroker broker = broker(Map.of("messageRetryLimit", "2"));
        subscribe(broker, topic, text -> Mono.error(new IllegalStateException("no")));

        await(publication(broker, topic, "bad"));

        // The count is approximate, and can be zero between two deliveries.
        eventually(() -> assertThat(received).hasSizeGreaterThan(1));
        eventually(() -> assertThat(count(consumer)).isZero());
        assertThat(received).containsExactly("bad", "bad");
    }

    @Test
    void without_a_retry_limit_a_message_that_fails_is_kept() {
        MessageBroker broker = broker(Map.of());
        await(broker.createGroup(topic, ""));
        await(publication(broker, topic, "bad"));
        aws.server.intercept((call, moto) -> {
            Reply reply = moto.get();
            return new Reply(
                    reply.status(),
                    reply.contentType(),
                    reply.body().replaceAll("(ApproximateReceiveCount\": ?\")", "$150"));
        });

        subscribe(
                broker,
                topic,
                text -> received.size() < 2 ? Mono.error(new IllegalStateException("no")) : Mono.empty());

        eventually(() -> assertThat(received).containsExactly("bad", "bad"));
    }

    @Test
    void without_entity_management_nothing_is_created_and_a_missing_subscription_is_named() {
        await(broker(Map.of()).createGroup(topic, ""));
        sns.createTopic(request -> request.name(topic + "-other"));
        List<String> actions = new CopyOnWriteArrayList<>();
        aws.server.intercept((call, moto) -> {
            actions.add(call.action());
            return moto.get();
        });
        MessageBroker broker = broker(Map.of("disableEntityManagement", "true"));

        subscribe(broker, topic, text -> Mono.empty());
        await(publication(broker, topic, "1"));

        eventually(() -> assertThat(received).containsExactly("1"));
        assertThat(failureOf(broker.subscribe(SubscribeRequest.of(topic + "-other"), message -> Mono.empty())))
                .hasMessageContainingAll("is not subscribed to", "(cure: ");
        assertThat(failureOf(publication(broker, topic + "-missing", "1"))).hasMessageContaining("NotFound");
        assertThat(failureOf(broker.createGroup(topic, "inlay-dead-letters")))
                .hasMessageContaining("inlay-dead-letters-");
        assertThat(actions).noneMatch(action -> action.matches("Create.*|Set.*|Subscribe"));
    }

    @Test
    void a_deleted_topic_is_created_again_and_a_deleted_queue_ends_the_subscription() {
        MessageBroker broker = broker(Map.of());
        subscribe(broker, topic, text -> Mono.empty());
        await(publication(broker, topic, "1"));
        eventually(() -> assertThat(received).containsExactly("1"));

        sns.deleteTopic(request -> request.topicArn(arn("sns", topic)));
        sqs.deleteQueue(request -> request.queueUrl(url(consumer)));

        await(publication(broker, topic, "for nobody"));
        eventually(() -> assertThat(errors).singleElement().asString().contains("receive from queue " + consumer));
        assertThat(failureOf(broker.ping())).hasMessageContaining("reach queue " + consumer);
        subscribe(broker, topic, text -> Mono.empty());
        await(publication(broker, topic, "2"));
        eventually(() -> assertThat(received).containsExactly("1", "2"));
        await(broker.ping());
    }

    @Test
    void the_older_name_of_the_type_reaches_the_same_topic() {
        subscribe(broker(Map.of()), topic, text -> Mono.empty());

        await(publication(aws.open(aws.manifest("pubsub.snssqs"), MessageBroker.class), topic, "1"));

        eventually(() -> assertThat(received).containsExactly("1"));
    }

    @Test
    void bad_input_is_refused_with_what_is_expected() {
        MessageBroker broker = broker(Map.of());

        assertThat(failureOf(publication(broker, topic, "x".repeat(2_000_000)))).hasMessageContaining("at most 262144");
        assertThat(failureOf(publication(broker, topic, "x".repeat(300_000)))).hasMessageContaining("at most 262144");
        assertThat(failureOf(publication(broker, "注文", "1"))).hasMessageContaining("no character that AWS allows");
        Map.of(
                        "messageMaxNumber",
                        "11",
                        "messageWaitTimeSeconds",
                        "21",
                        "messageReceiveLimit",
                        "3",
                        "accountID",
                        "7",
                        "assetsManagementTimeoutSeconds",
                        "5s",
                        "trustAnchorArn",
                        "arn")
                .forEach((field, value) -> assertThatThrownBy(
                                () -> manifest(Map.of(field, value)).create(MessageBroker.class))
                        .isInstanceOf(InvalidComponentException.class)
                        .hasMessageContaining(field));
    }
}
