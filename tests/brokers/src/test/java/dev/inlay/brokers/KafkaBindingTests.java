package dev.inlay.brokers;

import static dev.inlay.brokers.RabbitFixture.eventually;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.binding.InputBindingKit;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.binding.Restart;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

/** The Kafka binding passes the compatibility kits. */
@ExtendWith(SharedKafka.class)
class KafkaBindingTests {

    private final String topic = UUID.randomUUID().toString();
    private final KafkaServer server;
    private final MessageBroker other;

    KafkaBindingTests(KafkaServer server) {
        this.server = server;
        this.other = manifest("pubsub.kafka").create(MessageBroker.class);
        await(other.init());
    }

    @AfterEach
    void closeBroker() {
        await(other.close());
    }

    private TestManifest manifest(String type) {
        return TestManifest.of(type)
                .with("brokers", server.address())
                .with("authType", "none")
                .with("consumerGroup", topic)
                .with("initialOffset", "oldest");
    }

    private Restart crash() {
        return new Restart() {
            @Override
            public void stop() {
                server.kill();
            }

            @Override
            public void start() {
                server.restart();
            }
        };
    }

    private TestManifest withPassword(String password) {
        return manifest("bindings.kafka")
                .with(Map.of("brokers", server.secureAddress(), "authType", "password", "disableTls", "true"))
                .with(Map.of("saslUsername", "shop", "saslPassword", password));
    }

    @Test
    void events_of_all_topics_have_their_key_and_headers_and_without_retries_a_failed_one_is_skipped() {
        InputBinding binding = manifest("bindings.kafka")
                .with("consumeRetryEnabled", "false")
                .with("topics", topic + ", " + topic + "-2")
                .with("publishTopic", topic)
                .create(InputBinding.class);
        List<BindingEvent> events = new CopyOnWriteArrayList<>();
        try {
            await(binding.init());
            for (String number : List.of("1", "2")) {
                await(((OutputBinding) binding)
                        .invoke(new BindingRequest("create", new byte[1], Map.of("partitionKey", "ann", "n", number))));
            }
            await(other.publish(new BrokerMessage(topic + "-2", new byte[1], Map.of("n", "3"))));

            binding.read(Mono.never(), event -> {
                        events.add(event);
                        return Mono.error(new IllegalStateException("never"));
                    })
                    .subscribe(done -> {}, closed -> {});

            eventually(() -> assertThat(events)
                    .extracting(event -> event.metadata().get("n"))
                    .containsExactlyInAnyOrder("1", "2", "3"));
            assertThat(events)
                    .extracting(BindingEvent::metadata)
                    .anySatisfy(metadata -> assertThat(metadata)
                            .containsAllEntriesOf(Map.of("n", "2", "__key", "ann", "__topic", topic, "__offset", "1")));
            assertThat(binding.redelivers()).isFalse();
        } finally {
            await(binding.close());
        }
    }

    @Test
    void without_settings_the_first_group_gets_an_earlier_event_until_it_is_handled_and_a_later_group_does_not() {
        await(other.publish(new BrokerMessage(topic, "early".getBytes(UTF_8), Map.of())));
        InputBinding binding = manifest("bindings.kafka")
                .with("initialOffset", "")
                .with("topics", topic)
                .create(InputBinding.class);
        MessageBroker later = manifest("pubsub.kafka").with("initialOffset", "").create(MessageBroker.class);
        await(binding.init().then(later.init()));
        List<BindingEvent> attempts = new CopyOnWriteArrayList<>();
        try {
            binding.read(
                            Mono.never(),
                            event -> attempts.add(event) && attempts.size() == 1
                                    ? Mono.error(new IllegalStateException("down"))
                                    : Mono.empty())
                    .subscribe(_ -> {}, _ -> {});

            eventually(() -> assertThat(attempts).hasSize(2));
            eventually(
                    () -> assertThat(await(later.countWaiting(topic, "later"))).isZero());
        } finally {
            await(binding.close().then(later.close()));
        }
    }

    @Test
    void without_a_topic_to_publish_to_a_request_names_the_field() {
        OutputBinding binding = manifest("bindings.kafka").create(OutputBinding.class);

        assertThat(failureOf(binding.invoke(new BindingRequest("create", new byte[1], Map.of()))))
                .hasMessageContaining("publishTopic");
    }

    @Nested
    class Input extends InputBindingKit {

        @Override
        protected InputBinding createBinding() {
            return manifest("bindings.kafka")
                    .with("topics", topic)
                    .with("consumeRetryEnabled", "true")
                    .create(InputBinding.class);
        }

        @Override
        protected void send(byte[] payload) {
            await(other.publish(new BrokerMessage(topic, payload, Map.of())));
        }

        @Override
        protected InputBinding createBindingWithSecret(String wrongSecret) {
            return withPassword(wrongSecret).create(InputBinding.class);
        }

        @Override
        protected Restart restart() {
            return crash();
        }
    }

    @Nested
    class Output extends OutputBindingKit {

        @Override
        protected OutputBinding createBinding() {
            return manifest("bindings.kafka").with("publishTopic", topic).create(OutputBinding.class);
        }

        @Override
        protected BindingRequest write(byte[] payload) {
            return new BindingRequest("create", payload, Map.of());
        }

        @Override
        protected List<byte[]> written() {
            return other.peek(topic, "", 1000)
                    .map(BrokerMessage::data)
                    .toStream()
                    .toList();
        }

        @Override
        protected List<BindingRequest> invalidRequests() {
            return List.of(
                    new BindingRequest("create", new byte[1], Map.of("partitionNumber", "3")),
                    new BindingRequest("create", new byte[1], Map.of("valueSchemaType", "Avro")),
                    write(new byte[2 << 20]));
        }

        @Override
        protected OutputBinding createBindingWithSecret(String wrongSecret) {
            return withPassword(wrongSecret).create(OutputBinding.class);
        }

        @Override
        protected Restart restart() {
            return crash();
        }
    }
}
