package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Requests that the broker refuses with a retriable error, as it does while it creates a partition. */
class KafkaRetryTests {

    private static final String TOPIC = "orders";

    /** Long enough for a producer to send a second request, if it does not wait for the response to the first. */
    private static final Duration DELAY = Duration.ofMillis(500);

    @Test
    void a_refused_first_message_of_a_partition_is_not_overtaken(@TempDir Path folder) throws Exception {
        int port = FreePorts.find();
        try (KafkaServer server = KafkaServer.startBehind(port, folder);
                TcpProxy proxy = TcpProxy.between(port, server.securePort())) {
            Mono<Void> firstSent = corruptOnce(proxy, "first");
            MessageBroker broker = TestManifest.of("pubsub.kafka")
                    .with(Map.of("brokers", "127.0.0.1:" + port, "authType", "none", "initialOffset", "oldest"))
                    .create(MessageBroker.class);
            try {
                await(broker.init());

                await(Mono.when(broker.publish(message("first")), firstSent.then(broker.publish(message("second")))));

                assertThat(result(broker.peek(TOPIC, "", 3)
                                .map(message -> new String(message.data(), ISO_8859_1))
                                .collectList()))
                        .containsExactly("first", "second");
            } finally {
                await(broker.close());
            }
        }
    }

    /** Delays the first request with this text and breaks its checksum. Completes when the delay begins. */
    private static Mono<Void> corruptOnce(TcpProxy proxy, String text) {
        Sinks.Empty<Void> seen = Sinks.empty();
        proxy.alterRequests(bytes -> {
            int position = new String(bytes, ISO_8859_1).indexOf(text);
            if (position >= 0 && seen.tryEmitEmpty().isSuccess()) {
                bytes[position]++;
                Mono.delay(DELAY).block();
            }
            return bytes;
        });
        return seen.asMono();
    }

    private static BrokerMessage message(String text) {
        return new BrokerMessage(TOPIC, text.getBytes(ISO_8859_1), Map.of());
    }
}
