package dev.inlay.brokers;

import static dev.inlay.brokers.RabbitFixture.eventually;
import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** A daprd and Inlay take turns with the same manifest of a binding. */
@EnabledIfEnvironmentVariable(named = "DAPR_BIN", matches = ".+", disabledReason = DaprdAndInlay.NEEDS_DAPRD)
@ExtendWith({SharedRabbit.class, SharedKafka.class})
class DaprdBindingTests {

    @TempDir
    Path folder;

    @Test
    void events_pass_both_ways_on_kafka(KafkaServer server) throws IOException {
        takeTurns(
                "bindings.kafka",
                Map.of(
                        "brokers", server.address(),
                        "authType", "none",
                        "topics", "turns",
                        "publishTopic", "turns",
                        "consumerGroup", "turns",
                        "initialOffset", "oldest"),
                "__key");
    }

    @Test
    void events_pass_both_ways_on_rabbitmq(RabbitServer server) throws IOException {
        takeTurns(
                "bindings.rabbitmq",
                Map.of(
                        "host", server.uri(),
                        "queueName", "turns",
                        "durable", "true",
                        "ttlInSeconds", "600",
                        "maxPriority", "5"),
                "partitionKey");
    }

    /** Inlay comes first, because daprd does not accept a queue with other arguments than its own. */
    private void takeTurns(String type, Map<String, String> metadata, String keyName) throws IOException {
        InputBinding binding = TestManifest.of(type).with(metadata).create(InputBinding.class);
        List<String> received = new CopyOnWriteArrayList<>();
        DisposableServer application = HttpServer.create()
                .host("127.0.0.1")
                .route(routes -> routes.options("/turns", (request, response) -> response.send())
                        .post(
                                "/turns",
                                (request, response) -> request.receive()
                                        .aggregate()
                                        .asString()
                                        .doOnNext(body -> received.add(body + " "
                                                + request.requestHeaders().get(keyName)))
                                        .then()))
                .bindNow();
        try {
            await(binding.init());
            await(((OutputBinding) binding)
                    .invoke(new BindingRequest("create", "1".getBytes(UTF_8), Map.of("partitionKey", "ann"))));
            Daprd.Builder builder =
                    Daprd.withAppId("shop").resource(DaprdAndInlay.manifest("turns", type, "v1", metadata));
            try (Daprd daprd = builder.appPort(application.port()).start(folder)) {
                eventually(() -> assertThat(received).as("%s", daprd.log()).containsExactly("1 ann"));
            }
            try (Daprd daprd = Daprd.withAppId("shop")
                    .resource(DaprdAndInlay.manifest("turns", type, "v1", metadata))
                    .start(Files.createDirectory(folder.resolve("output")))) {
                String request = """
                        {"operation": "create", "data": 2, "metadata": {"partitionKey": "bob"}}""";
                assertThat(daprd.send("POST", "/v1.0/bindings/turns", request).statusCode())
                        .isEqualTo(204);

                binding.read(
                                Mono.never(),
                                event -> Mono.fromRunnable(() -> received.add(new String(event.data(), UTF_8) + " "
                                        + event.metadata().get(keyName))))
                        .subscribe(done -> {}, closed -> {});
                eventually(() -> assertThat(received).contains("2 bob"));
            }
        } finally {
            application.disposeNow(Duration.ofMinutes(1));
            await(binding.close());
        }
    }
}
