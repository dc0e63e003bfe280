package dev.inlay.services.mqtt;

import static dev.inlay.services.mqtt.MqttFixture.eventually;
import static dev.inlay.services.mqtt.MqttFixture.into;
import static dev.inlay.services.mqtt.MqttFixture.publish;
import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** Inlay takes the place of a daprd with the same manifests. */
@EnabledIfEnvironmentVariable(named = "DAPR_BIN", matches = ".+", disabledReason = "set DAPR_BIN to the path of daprd")
class DaprdMqttTests {

    private static final String MANIFESTS = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: pubsub}
            spec: {type: pubsub.mqtt3, version: v1, metadata: [{name: url, value: '%1$s'}]}
            ---
            apiVersion: dapr.io/v2alpha1
            kind: Subscription
            metadata: {name: orders}
            spec: {pubsubname: pubsub, topic: orders, routes: {default: /orders}}
            ---
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: sensor}
            spec:
              type: bindings.mqtt3
              version: v1
              metadata: [{name: url, value: '%1$s'}, {name: topic, value: sensor}, {name: consumerID, value: shop}]
            """;

    private static final String EVENT = """
            {"specversion": "1.0", "id": "1", "source": "inlay", "type": "order", "data": "of Inlay"}""";

    @RegisterExtension
    static final Mosquitto SERVER = new Mosquitto();

    @RegisterExtension
    final MqttFixture fixture = new MqttFixture(SERVER);

    @Test
    void daprd_gets_messages_of_inlay_and_inlay_gets_what_daprd_has_left_in_its_sessions(@TempDir Path folder)
            throws IOException {
        MessageBroker broker = fixture.open(Map.of("consumerID", "shop"));
        InputBinding binding = TestManifest.of("bindings.mqtt3")
                .with(Map.of("url", SERVER.url(), "topic", "sensor", "consumerID", "shop"))
                .create(InputBinding.class);
        Set<String> accepted = ConcurrentHashMap.newKeySet();
        Set<String> rejected = ConcurrentHashMap.newKeySet();
        DisposableServer application = HttpServer.create()
                .host("127.0.0.1")
                .route(routes -> routes.options("/sensor", (request, response) -> response.send())
                        .post(
                                "/{route}",
                                (request, response) -> request.receive()
                                        .aggregate()
                                        .asString()
                                        .flatMap(body -> {
                                            boolean isAccepted = body.contains("of Inlay");
                                            (isAccepted ? accepted : rejected).add(request.path());
                                            return response.status(isAccepted ? 200 : 500)
                                                    .send();
                                        })))
                .bindNow();
        try {
            await(binding.init());
            try (Daprd daprd = Daprd.withAppId("shop")
                    .resource(MANIFESTS.formatted(SERVER.url()))
                    .appPort(application.port())
                    .start(folder)) {
                eventually(() -> {
                    publish(broker, "orders", EVENT);
                    await(((OutputBinding) binding)
                            .invoke(new BindingRequest("create", "of Inlay".getBytes(UTF_8), Map.of())));
                    assertThat(accepted).containsExactlyInAnyOrder("orders", "sensor");
                });
                daprd.send("POST", "/v1.0/publish/pubsub/orders", "order of daprd", "content-type", "text/plain");
                daprd.send("POST", "/v1.0/bindings/sensor", "{\"operation\": \"create\", \"data\": 21}");
                eventually(() -> assertThat(rejected).containsExactlyInAnyOrder("orders", "sensor"));
            }

            List<String> received = new CopyOnWriteArrayList<>();
            MqttFixture.subscribe(broker, "orders", Map.of(), into(received));
            binding.read(Mono.never(), event -> Mono.fromRunnable(() -> received.add(new String(event.data(), UTF_8))))
                    .subscribe(done -> {}, closed -> {});

            eventually(() -> assertThat(received).contains("21").anyMatch(text -> text.contains("order of daprd")));
        } finally {
            application.disposeNow(Duration.ofMinutes(1));
            await(binding.close());
        }
    }
}
