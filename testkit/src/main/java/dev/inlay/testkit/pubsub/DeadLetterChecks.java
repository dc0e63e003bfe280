package dev.inlay.testkit.pubsub;

import static dev.inlay.internal.pubsub.Subscription.DEAD_LETTER_GROUP;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static dev.inlay.testkit.internal.pubsub.RejectingApplication.PUBSUB;
import static dev.inlay.testkit.pubsub.BrokerChecks.eventually;
import static dev.inlay.testkit.pubsub.BrokerChecks.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.internal.pubsub.RejectingApplication;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * What a runtime does on a broker with the messages that an application rejects or cannot get.
 *
 * @param broker is initialized, and stays open
 * @param connections creates another broker for the same messages, which is not initialized
 * @param topic belongs to one test, as do the topics that begin with it
 */
record DeadLetterChecks(MessageBroker broker, Callable<MessageBroker> connections, String topic) {

    /** The end of the name of the topic to which {@link #sharedTopic} replays. */
    static final String PAYMENTS = "-payments";

    private static final List<String> INVALID = List.of("", "21.5", "ON", "[1]", "{\"data\":");

    /** Two subscriptions share a dead letter topic. The dead letters of one are discarded, and those of the other replayed. */
    void sharedTopic(boolean canPeek) throws Exception {
        String orders = topic + "-orders";
        String payments = topic + PAYMENTS;
        await(broker.createGroup(topic, DEAD_LETTER_GROUP));
        assumeTrue(await(broker.countWaiting(topic, DEAD_LETTER_GROUP)) != null, "the broker keeps no dead letters");
        try (RejectingApplication application =
                new RejectingApplication(connections.call(), topic, List.of(orders, payments))) {
            for (int i = 1; i <= 3; i++) {
                application.reject(payments, "payment-" + i);
                application.reject(orders, "order-" + i);
            }
            RawTopicClient letters = application.deadLetters();
            assertThat(await(letters.deadLetters(PUBSUB, orders, 10)))
                    .extracting(BrokerMessage::key)
                    .containsExactlyInAnyOrderElementsOf(
                            canPeek ? List.of("order-1", "order-2", "order-3") : List.of());

            await(letters.discard(PUBSUB, orders));
            // The payments have no subscriber, and had none.
            await(letters.replay(PUBSUB, payments));

            eventually(
                    () -> assertThat(await(broker.countWaiting(payments, ""))).isEqualTo(3));
            eventually(() -> assertThat(await(broker.countWaiting(topic, DEAD_LETTER_GROUP)))
                    .isZero());
        }
    }

    /** @param replayed is filled by a subscriber of the payments */
    static void assertReplayedPayments(List<BrokerMessage> replayed) {
        eventually(() -> assertThat(replayed)
                .extracting(BrokerMessage::key)
                .containsExactlyInAnyOrder("payment-1", "payment-2", "payment-3"));
        assertThat(replayed).allSatisfy(message -> {
            assertThat(text(message)).doesNotContain("expiration");
            assertThat(message.metadata()).doesNotContainKeys("ttlInSeconds", "deadLetterReason");
        });
    }

    /** Messages that are no events reach a subscription without dead letter topic. */
    void invalidMessages() throws Exception {
        List<String> topics = List.of(topic, topic + "-other");
        try (SubscribingApplication application = new SubscribingApplication(broker, topics)) {
            application.start();
            for (String each : topics) {
                // A broker may not keep what is published before the subscription has begun.
                String probe = "probe of " + each + ".";
                eventually(() -> {
                    await(broker.publish(ofDevice(each, "{\"data\":\"" + probe + "\"}")));
                    assertThat(application.count(probe)).isPositive();
                });
            }

            for (String text : INVALID) {
                await(broker.publish(ofDevice(topic, text)));
            }
            for (String each : topics) {
                await(broker.publish(ofDevice(each, "{\"data\":\"later in " + each + ".\"}")));
            }

            eventually(() -> assertThat(topics).allMatch(each -> application.count("later in " + each + ".") > 0));
        }
        if (broker instanceof OwnDeadLetters own && own.undeliverablePlace() == OwnDeadLetters.Place.TOPIC) {
            OwnDeadLetters.Usage usage = result(own.deadLetterUsage(OwnDeadLetters.TOPIC));
            assertThat(usage.messages()).isGreaterThanOrEqualTo(INVALID.size());
            assertThat(usage.bytes()).isGreaterThan(String.join("", INVALID).length());
            replayFromOwnTopic();
        }
    }

    /** The subscription gets the broker's own topic as its dead letter topic. */
    private void replayFromOwnTopic() throws Exception {
        try (RejectingApplication application =
                new RejectingApplication(connections.call(), OwnDeadLetters.TOPIC, List.of(topic))) {
            RawTopicClient letters = application.deadLetters();
            assertThat(result(letters.deadLetters(PUBSUB, topic, 100)))
                    .extracting(BrokerChecks::text)
                    .containsAll(INVALID);

            await(letters.replay(PUBSUB, topic));

            eventually(() ->
                    assertThat(result(letters.deadLetters(PUBSUB, topic, 100))).isEmpty());
            assertThat(result(
                            broker.peek(topic, "", 100).map(BrokerChecks::text).collectList()))
                    .containsAll(INVALID);
        }
    }

    private static BrokerMessage ofDevice(String to, String text) {
        return new BrokerMessage(to, text.getBytes(StandardCharsets.UTF_8), Map.of(BrokerMessage.KEY, "device"));
    }
}
