package dev.inlay.component.local.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class InMemoryBrokerTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void messages_for_a_batch_are_handed_over_together() {
        MessageBroker broker = TestManifest.of("pubsub.in-memory").create(MessageBroker.class);
        CountDownLatch batch = new CountDownLatch(3);
        Disposable subscription = broker.subscribe(
                        new SubscribeRequest("orders", "", Map.of(), 3, Mono.never()),
                        message -> Mono.never().doFirst(batch::countDown).then())
                .subscribe();

        for (int i = 0; i < 3; i++) {
            broker.publish(new BrokerMessage("orders", new byte[0], Map.of())).block(LIMIT);
        }

        await().atMost(LIMIT).until(() -> batch.getCount() == 0);
        subscription.dispose();
    }

    @Test
    void an_asterisk_at_the_end_stands_for_all_topics_that_begin_so() {
        MessageBroker broker = TestManifest.of("pubsub.in-memory").create(MessageBroker.class);
        List<String> topics = new CopyOnWriteArrayList<>();
        Disposable subscription = broker.subscribe(
                        SubscribeRequest.of("orders.*"),
                        message -> Mono.fromRunnable(() -> topics.add(message.topic())))
                .subscribe();

        for (String topic : List.of("orders.placed", "orders.", "payments.placed", "orders.paid")) {
            broker.publish(new BrokerMessage(topic, new byte[0], Map.of())).block(LIMIT);
        }

        await().atMost(LIMIT).until(() -> topics.contains("orders.paid"));
        assertThat(topics).containsExactly("orders.placed", "orders.paid");
        subscription.dispose();
    }

    /** Otherwise the subscriber would wait forever for a component that was replaced at this moment. */
    @Test
    void a_subscription_to_a_closed_broker_ends() {
        MessageBroker broker = TestManifest.of("pubsub.in-memory").create(MessageBroker.class);
        broker.close().block(LIMIT);
        StepVerifier.create(broker.subscribe(SubscribeRequest.of("orders"), message -> Mono.empty()))
                .expectComplete()
                .verify(LIMIT);
    }

    @Test
    void messages_are_refused_before_those_that_wait_exhaust_the_heap() {
        MessageBroker broker = TestManifest.of("pubsub.in-memory").create(MessageBroker.class);
        Disposable subscription = broker.subscribe(SubscribeRequest.of("orders"), message -> Mono.never())
                .subscribe();
        BrokerMessage message = new BrokerMessage("orders", new byte[4 << 20], Map.of());

        StepVerifier.create(broker.publish(message).repeat(Runtime.getRuntime().maxMemory() / message.data().length))
                .expectErrorSatisfies(error -> assertThat(error).hasMessageContaining("bytes are waiting for them"))
                .verify(LIMIT);
        subscription.dispose();
    }
}
