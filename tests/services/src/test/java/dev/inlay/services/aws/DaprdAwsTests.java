package dev.inlay.services.aws;

import static dev.inlay.services.aws.AwsFixture.eventually;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.network.http.HttpServers;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.secret.SecretStore;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

/** Inlay and daprd use the same table, secrets, topics and queues. */
@EnabledIfEnvironmentVariable(named = "DAPR_BIN", matches = ".+", disabledReason = "set DAPR_BIN to the path of daprd")
class DaprdAwsTests {

    private static final String EVENT = """
            {"specversion": "1.0", "id": "1", "source": "inlay", "type": "order", "data": "of Inlay"}""";

    @RegisterExtension
    final AwsFixture aws = new AwsFixture();

    @TempDir
    Path folder;

    private Daprd.Builder daprd(String appId, String type, Map<String, String> fields) {
        String metadata = Stream.concat(aws.server.fields().entrySet().stream(), fields.entrySet().stream())
                .map(field -> "{name: " + field.getKey() + ", value: '" + field.getValue() + "'}")
                .collect(Collectors.joining(", "));
        return Daprd.withAppId(appId)
                .environment("AWS_EC2_METADATA_DISABLED", "true")
                .resource("""
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: aws}
                spec: {type: %s, version: v1, metadata: [%s]}
                """.formatted(type, metadata));
    }

    @Test
    void each_reads_the_values_etags_and_expiries_of_the_other() throws IOException {
        Map<String, String> fields = Map.of("table", aws.server.createTable("key"), "ttlAttributeName", "ttl");
        StateStore store = aws.open(aws.manifest("state.aws.dynamodb").with(fields), StateStore.class);
        try (Daprd daprd = daprd("shop", "state.aws.dynamodb", fields).start(folder)) {
            daprd.send("POST", "/v1.0/state/aws", """
                    [{"key": "k", "value": {"by": "daprd"}, "metadata": {"ttlInSeconds": "600"}}]""");
            StoredValue read = result(store.get(new StoreGet("shop||k")));
            assertThat(read.value().bytes()).asString(UTF_8).isEqualTo("{\"by\":\"daprd\"}");
            assertThat(read.expiresAt())
                    .isBetween(Instant.now().plusSeconds(500), Instant.now().plusSeconds(601));

            StateValue json = StateValue.json("{\"by\":\"Inlay\"}".getBytes(UTF_8));
            await(store.transact(
                    List.of(
                            new StoreSet(
                                    "shop||k",
                                    json,
                                    read.etag(),
                                    Concurrency.FIRST_WRITE,
                                    Consistency.STRONG,
                                    Duration.ofHours(1),
                                    Map.of()),
                            new StoreSet("shop||bytes", StateValue.raw(new byte[] {0, -1}))),
                    List.of(new ExpectedValue("shop||k", read.value()))));

            HttpResponse<byte[]> response = daprd.send("GET", "/v1.0/state/aws/k", "");
            assertThat(response.body()).isEqualTo(json.bytes());
            assertThat(response.headers().firstValue("metadata.ttlExpireTime")).isPresent();
            assertThat(daprd.send("GET", "/v1.0/state/aws/bytes", "").body()).containsExactly(0, -1);
            String etag = response.headers().firstValue("ETag").orElseThrow();
            assertThat(daprd.send("DELETE", "/v1.0/state/aws/k", "", "If-Match", etag)
                            .statusCode())
                    .isEqualTo(204);
            assertThat(await(store.get(new StoreGet("shop||k")))).isNull();
        }
    }

    @Test
    void both_split_a_secret_into_the_same_entries() throws IOException {
        Map<String, String> fields = Map.of("multipleKeyValuesPerSecret", "true");
        String name = MotoServer.newName("db");
        try (SecretsManagerClient client = aws.server.client(SecretsManagerClient.builder())) {
            client.createSecret(secret ->
                    secret.name(name).secretString("{\"user\": \"ü\", \"port\": 1, \"x\": null, \"y\": [1, 2]}"));
        }
        SecretStore store =
                aws.open(aws.manifest("secretstores.aws.secretmanager").with(fields), SecretStore.class);
        try (Daprd daprd =
                daprd("shop", "secretstores.aws.secretmanager", fields).start(folder)) {
            Object entries = JsonCodec.standard()
                    .decode(daprd.send("GET", "/v1.0/secrets/aws/" + name, "").body(), Map.class);

            assertThat(result(store.get(name, Map.of()))).hasSize(4).isEqualTo(entries);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void daprd_gets_events_of_inlay_and_inlay_gets_what_daprd_has_left_in_its_queue(String fifo) throws IOException {
        String appId = MotoServer.newName("shop");
        String topic = MotoServer.newName("orders.new");
        Map<String, String> fields =
                Map.of("fifo", fifo, "messageVisibilityTimeout", "1", "assetsManagementTimeoutSeconds", "30");
        MessageBroker broker =
                aws.open(aws.manifest("pubsub.aws.snssqs").with(fields).with("consumerID", appId), MessageBroker.class);
        await(broker.createGroup(topic, ""));
        await(broker.publish(new BrokerMessage(topic, EVENT.getBytes(UTF_8), Map.of(BrokerMessage.KEY, "ann"))));
        List<String> delivered = new CopyOnWriteArrayList<>();
        DisposableServer application = HttpServers.create()
                .host("127.0.0.1")
                .route(routes -> routes.post(
                        "/orders",
                        (request, response) -> request.receive()
                                .aggregate()
                                .asString()
                                .doOnNext(delivered::add)
                                .flatMap(body -> response.status(body.contains("of Inlay") ? 200 : 500)
                                        .send())))
                .bindNow();
        try (Daprd daprd = daprd(appId, "pubsub.aws.snssqs", fields)
                .resource("""
                        apiVersion: dapr.io/v2alpha1
                        kind: Subscription
                        metadata: {name: orders}
                        spec: {pubsubname: aws, topic: %s, routes: {default: /orders}}
                        """.formatted(topic))
                .appPort(application.port())
                .start(folder)) {
            eventually(() -> assertThat(delivered).anyMatch(body -> body.contains("of Inlay")));
            daprd.send("POST", "/v1.0/publish/aws/" + topic, "of daprd", "content-type", "text/plain");
        } finally {
            application.disposeNow(Duration.ofMinutes(1));
        }

        List<String> received = new CopyOnWriteArrayList<>();
        broker.subscribe(
                        SubscribeRequest.of(topic),
                        message -> Mono.fromRunnable(() -> received.add(new String(message.data(), UTF_8))))
                .subscribe(done -> {}, closed -> {});

        eventually(() -> assertThat(received).anyMatch(text -> text.contains("of daprd")));
    }
}
