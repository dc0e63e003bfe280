package dev.inlay.services.mqtt;

import static dev.inlay.services.mqtt.MqttFixture.eventually;
import static dev.inlay.testkit.internal.component.Calls.await;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.core.publisher.Mono;

/** The MQTT binding passes the compatibility kits. */
class MqttBindingKitTests {

    @RegisterExtension
    static final Mosquitto SERVER = new Mosquitto();

    @RegisterExtension
    final MqttFixture fixture = new MqttFixture(SERVER);

    private final MessageBroker other = fixture.open(Map.of());

    private TestManifest manifest(String url) {
        return TestManifest.of("bindings.mqtt3")
                .with("url", url)
                .with("topic", fixture.name)
                .with("consumerID", fixture.name);
    }

    @Test
    void a_request_chooses_its_topic_and_an_event_names_it() {
        InputBinding binding = TestManifest.of("bindings.mqtt")
                .with("url", SERVER.url())
                .with("topic", fixture.name + "/+")
                .create(InputBinding.class);
        Map<String, String> metadata = Map.of("topic", fixture.name + "/kitchen", "retain", "true");
        List<BindingEvent> events = new CopyOnWriteArrayList<>();
        try {
            await(binding.init());
            await(((OutputBinding) binding).invoke(new BindingRequest("create", new byte[] {21}, metadata)));

            binding.read(Mono.never(), event -> Mono.fromRunnable(() -> events.add(event)))
                    .subscribe(done -> {}, closed -> {});

            eventually(() -> assertThat(events)
                    .extracting(BindingEvent::metadata)
                    .containsExactly(Map.of("topic", fixture.name + "/kitchen")));
        } finally {
            await(binding.close());
        }
    }

    @Nested
    class Input extends InputBindingKit {

        @Override
        protected InputBinding createBinding() {
            return manifest(SERVER.url()).create(InputBinding.class);
        }

        @Override
        protected void send(byte[] payload) {
            eventually(() -> assertThat(await(other.ping().thenReturn(true).onErrorReturn(false)))
                    .isTrue());
            await(other.publish(new BrokerMessage(fixture.name, payload, Map.of())));
        }

        @Override
        protected InputBinding createBindingWithSecret(String wrongSecret) {
            return manifest(SERVER.urlWithPassword(wrongSecret)).create(InputBinding.class);
        }

        @Override
        protected Restart restart() {
            return SERVER;
        }
    }

    @Nested
    class Output extends OutputBindingKit {

        private final List<byte[]> received = new CopyOnWriteArrayList<>();
        private final MessageBroker.MessageHandler handler =
                message -> Mono.fromRunnable(() -> received.add(message.data()));
        private final List<MqttFixture.Subscription> subscriptions = new CopyOnWriteArrayList<>();

        @BeforeEach
        void subscribe() {
            subscriptions.add(0, MqttFixture.subscribed(other, fixture.name, Map.of(), handler));
        }

        @Override
        protected OutputBinding createBinding() {
            return manifest(SERVER.url()).create(OutputBinding.class);
        }

        @Override
        protected BindingRequest write(byte[] payload) {
            return new BindingRequest("create", payload, Map.of());
        }

        @Override
        protected List<byte[]> written() {
            if (subscriptions.get(0).end().isDone()) {
                subscribe();
            }
            return received;
        }

        @Override
        protected List<BindingRequest> invalidRequests() {
            return List.of(
                    new BindingRequest("create", new byte[1], Map.of("topic", "rooms/#")),
                    new BindingRequest("create", new byte[1], Map.of("topic", "a\0b")),
                    new BindingRequest("create", new byte[1], Map.of("retain", "perhaps")));
        }

        @Override
        protected OutputBinding createBindingWithSecret(String wrongSecret) {
            return manifest(SERVER.urlWithPassword(wrongSecret)).create(OutputBinding.class);
        }

        @Override
        protected Restart restart() {
            return SERVER;
        }
    }
}
