package dev.inlay.brokers;

import static dev.inlay.brokers.RabbitFixture.eventually;
import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.testkit.binding.InputBindingKit;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.binding.Restart;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

/** The RabbitMQ binding passes the compatibility kits, and has the queues and messages of Dapr's. */
@ExtendWith(SharedRabbit.class)
class RabbitBindingTests {

    private final String queue = UUID.randomUUID().toString();
    private final List<InputBinding> bindings = new ArrayList<>();
    private final RabbitServer server;
    private Connection connection;
    private Channel channel;

    /** The queue is transient, so it is gone afterwards. */
    private final Restart crash = new Restart() {
        @Override
        public void stop() {
            connection.abort();
            server.kill();
        }

        @Override
        public void start() throws IOException, TimeoutException {
            server.restart();
            connection = server.connect();
            channel = confirmingChannel(connection);
        }
    };

    RabbitBindingTests(RabbitServer server) throws IOException, TimeoutException {
        this.server = server;
        this.connection = server.connect();
        this.channel = confirmingChannel(connection);
    }

    private static Channel confirmingChannel(Connection connection) throws IOException {
        Channel channel = connection.createChannel();
        channel.confirmSelect();
        return channel;
    }

    @AfterEach
    void close() throws IOException {
        bindings.forEach(binding -> await(binding.close()));
        connection.close();
    }

    private TestManifest manifest(String password) {
        return TestManifest.of("bindings.rabbitmq")
                .with("host", "amqp://guest:" + password + "@127.0.0.1:" + server.port())
                .with("queueName", queue)
                .with("reconnectWaitInSeconds", "100ms");
    }

    private InputBinding open(Map<String, String> metadata) {
        InputBinding binding = manifest("guest").with(metadata).create(InputBinding.class);
        bindings.add(binding);
        await(binding.init());
        return binding;
    }

    private static void create(InputBinding binding, String text, Map<String, String> metadata) {
        await(((OutputBinding) binding).invoke(new BindingRequest("create", text.getBytes(UTF_8), metadata)));
    }

    @Test
    void the_queue_and_its_messages_have_the_arguments_and_properties_that_dapr_gives_them() throws IOException {
        InputBinding binding = open(Map.of("durable", "true", "ttlInSeconds", "60", "maxPriority", "300"));

        create(binding, "plain", Map.of());
        create(binding, "urgent", Map.of("priority", "5", "ttlInSeconds", "50", "contentType", "text/csv"));

        // The server would reject other arguments.
        channel.queueDeclare(queue, true, false, false, Map.of("x-message-ttl", 60_000, "x-max-priority", 255));
        BasicProperties urgent = channel.basicGet(queue, true).getProps();
        assertThat(urgent)
                .returns(5, BasicProperties::getPriority)
                .returns("50000", BasicProperties::getExpiration)
                .returns("text/csv", BasicProperties::getContentType)
                .returns(2, BasicProperties::getDeliveryMode);
        assertThat(urgent.getHeaders()).containsOnlyKeys("priority", "ttlInSeconds", "contentType");
        assertThat(channel.basicGet(queue, true).getProps().getContentType()).isEqualTo("text/plain");
    }

    @Test
    void a_new_queue_is_durable() throws IOException {
        open(Map.of());

        // The server refuses a declaration with other settings.
        assertThat(channel.queueDeclare(queue, true, false, false, null).getQueue())
                .isEqualTo(queue);
    }

    @Test
    void an_exclusive_queue_is_read_in_order_with_its_headers_and_a_failing_event_lets_others_pass() {
        InputBinding binding = open(Map.of("exclusive", "true"));
        List<BindingEvent> events = new CopyOnWriteArrayList<>();
        List.of("poison", "1", "2", "3").forEach(text -> create(binding, text, Map.of("my number", text)));

        binding.read(
                        Mono.never(),
                        event -> event.data().length > 1
                                ? Mono.error(new IllegalStateException("never"))
                                : Mono.fromRunnable(() -> events.add(event)))
                .subscribe(done -> {}, closed -> {});

        eventually(() -> assertThat(events)
                .extracting(BindingEvent::metadata)
                .containsExactly(Map.of("my+number", "1"), Map.of("my+number", "2"), Map.of("my+number", "3")));
    }

    @Test
    void metadata_that_amqp_cannot_carry_are_refused_and_cause_no_duplicates_of_other_messages() throws IOException {
        OutputBinding binding = (OutputBinding) open(Map.of("durable", "true"));
        List<Map<String, String>> invalid = List.of(
                Map.of("CC", "ann"),
                Map.of("BCC", "bob"),
                Map.of("note", "x".repeat(128 * 1024)),
                Map.of("ü".repeat(128), "a name that is too long"),
                Map.of("correlationID", "x".repeat(256)));

        for (Map<String, String> metadata : invalid) {
            Mono<?> valid = binding.invoke(new BindingRequest("create", new byte[1], Map.of()));
            Mono<?> refused = binding.invoke(new BindingRequest("create", new byte[2], metadata));

            assertThat(Calls.failureOf(Mono.whenDelayError(valid, refused))).isInstanceOf(BindingException.class);
        }

        assertThat(channel.messageCount(queue)).isEqualTo(invalid.size());
    }

    @Nested
    class Input extends InputBindingKit {

        @Override
        protected InputBinding createBinding() {
            return manifest("guest").create(InputBinding.class);
        }

        @Override
        protected void send(byte[] payload) throws Exception {
            channel.basicPublish("", queue, null, payload);
            channel.waitForConfirmsOrDie(Calls.TIMEOUT.toMillis());
        }

        @Override
        protected InputBinding createBindingWithSecret(String wrongSecret) {
            return manifest(wrongSecret).create(InputBinding.class);
        }

        @Override
        protected Restart restart() {
            return crash;
        }
    }

    @Nested
    class Output extends OutputBindingKit {

        private final List<byte[]> received = new ArrayList<>();

        @Override
        protected OutputBinding createBinding() {
            return manifest("guest").create(OutputBinding.class);
        }

        @Override
        protected BindingRequest write(byte[] payload) {
            return new BindingRequest("create", payload, Map.of());
        }

        @Override
        protected List<byte[]> written() throws IOException {
            for (GetResponse got = channel.basicGet(queue, true); got != null; got = channel.basicGet(queue, true)) {
                received.add(got.getBody());
            }
            return received;
        }

        @Override
        protected List<BindingRequest> invalidRequests() {
            return List.of(
                    new BindingRequest("create", new byte[1], Map.of("priority", "high")),
                    new BindingRequest("create", new byte[1], Map.of("ttlInSeconds", "0")),
                    new BindingRequest("create", new byte[1], Map.of("x".repeat(300), "a name that is too long")));
        }

        @Override
        protected OutputBinding createBindingWithSecret(String wrongSecret) {
            return manifest(wrongSecret).create(OutputBinding.class);
        }

        @Override
        protected Restart restart() {
            return crash;
        }
    }
}
