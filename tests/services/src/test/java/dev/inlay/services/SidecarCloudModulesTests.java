package dev.inlay.services;

import static dev.inlay.services.SidecarModulesTests.component;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inlay.services.aws.MotoServer;
import dev.inlay.services.azure.Azurite;
import dev.inlay.services.llm.ScriptedService;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

/**
 * Uses the components for AWS, Azure and language models in the packaged sidecar. Only there do the SDKs have a class loader of their own,
 * and those of the models only a part of their classes. AWS is reached with a web identity, as on EKS.
 */
class SidecarCloudModulesTests {

    private static final String SUBSCRIPTIONS =
            "[{\"pubsubname\": \"sns\", \"topic\": \"sidecar-orders\", \"route\": \"/orders\"}]";

    /** The latest event at each path. */
    private static final Map<String, String> EVENTS = new ConcurrentHashMap<>();

    private static ScriptedService models;
    private static HttpServer app;
    private static Daprd sidecar;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        models = new ScriptedService();
        app = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        app.createContext("/", SidecarCloudModulesTests::respond);
        app.start();
        MotoServer moto = MotoServer.shared();
        Azurite azurite = Azurite.shared();
        Map<String, String> aws = Map.of("endpoint", moto.url(), "region", MotoServer.REGION);
        Map<String, String> model = Map.of("endpoint", models.url(), "key", ScriptedService.KEY);
        Path token = Files.writeString(folder.resolve("token"), "the-token-of-the-pod");

        sidecar = Daprd.withAppId("sidecar-shop")
                .program(SidecarModulesTests.SIDECAR)
                .environment("JAVA_HOME", System.getProperty("java.home"))
                .environment("HOME", folder.toString())
                .environment("AWS_EC2_METADATA_DISABLED", "true")
                .environment("AWS_ACCESS_KEY_ID", "")
                .environment("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString())
                .environment("AWS_ROLE_ARN", "arn:aws:iam::" + MotoServer.ACCOUNT + ":role/shop")
                .environment("AWS_ENDPOINT_URL_STS", moto.url())
                .appPort(app.getAddress().getPort())
                .flag("--placement-host-address=local")
                .resource(manifest(
                        "dynamodb",
                        "state.aws.dynamodb",
                        aws,
                        "table",
                        moto.createTable("key"),
                        "actorStateStore",
                        "true"))
                .resource(manifest("sns", "pubsub.aws.snssqs", aws))
                .resource(manifest("secrets", "secretstores.aws.secretmanager", aws))
                .resource(manifest("blobs", "state.azure.blobstorage", azurite.container(azurite.newName())))
                .resource(manifest("table", "state.azure.tablestorage", azurite.table(azurite.newName())))
                .resource(manifest("files", "bindings.azure.blobstorage", azurite.container(azurite.newName())))
                .resource(manifest("queue", "bindings.azure.storagequeues", azurite.queue(azurite.newName())))
                .resource(manifest("openai", "conversation.openai", model))
                .resource(manifest(
                        "azure", "conversation.openai", model, "apiType", "azure", "apiVersion", "2025-01-01-preview"))
                .resource(manifest("reasoning", "conversation.openai", model))
                .resource(manifest("deepseek", "conversation.deepseek", model))
                .resource(manifest("anthropic", "conversation.anthropic", model))
                .start(folder);
        sidecar.awaitApplication();
    }

    @AfterAll
    static void stop() {
        if (sidecar != null) {
            sidecar.close();
        }
        app.stop(0);
        models.close();
    }

    private static String manifest(String name, String type, Map<String, String> common, String... more) {
        Map<String, Object> fields = new HashMap<>(common);
        for (int i = 0; i < more.length; i += 2) {
            fields.put(more[i], more[i + 1]);
        }
        return component(name, type, fields);
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (exchange.getRequestMethod().equals("POST")) {
                EVENTS.put(path, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            }
            String response = switch (path) {
                case "/dapr/config" -> "{\"entities\": [\"Cart\"]}";
                case "/dapr/subscribe" -> SUBSCRIPTIONS;
                default -> "{}";
            };
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(response.getBytes(UTF_8));
        }
    }

    private static String call(String method, String path, String body) {
        HttpResponse<byte[]> response = sidecar.send(method, path, body, "Content-Type", "application/json");
        String text = new String(response.body(), UTF_8);
        assertThat(response.statusCode())
                .as(() -> text + "\n" + String.join("\n", sidecar.log()))
                .isBetween(200, 204);
        return text;
    }

    @ParameterizedTest
    @ValueSource(strings = {"dynamodb", "blobs", "table"})
    void state_is_saved_and_read(String store) {
        call("POST", "/v1.0/state/" + store, "[{\"key\": \"order\", \"value\": {\"item\":\"tea\"}}]");

        assertThat(call("GET", "/v1.0/state/" + store + "/order", "")).isEqualTo("{\"item\":\"tea\"}");
    }

    @Test
    void an_actor_keeps_its_state_in_dynamodb() {
        call("PUT", "/v1.0/actors/Cart/ann/method/open", "");

        call("POST", "/v1.0/actors/Cart/ann/state", """
                [{"operation": "upsert", "request": {"key": "item", "value": "tea"}}]""");

        assertThat(call("GET", "/v1.0/actors/Cart/ann/state/item", "")).isEqualTo("\"tea\"");
    }

    @Test
    void a_secret_comes_from_secrets_manager() {
        String name = MotoServer.newName("pin");
        try (SecretsManagerClient client = MotoServer.shared().client(SecretsManagerClient.builder())) {
            client.createSecret(secret -> secret.name(name).secretString("1234"));
            try {
                assertThat(call("GET", "/v1.0/secrets/secrets/" + name, "")).isEqualTo("{\"" + name + "\":\"1234\"}");
            } finally {
                client.deleteSecret(secret -> secret.secretId(name).forceDeleteWithoutRecovery(true));
            }
        }
    }

    @Test
    void an_event_is_delivered_through_sns_and_sqs() {
        // SNS drops what is published before the subscription, which may begin after the sidecar is healthy.
        await().atMost(Calls.TIMEOUT).until(() -> {
            call("POST", "/v1.0/publish/sns/sidecar-orders", "{\"item\":\"tea\"}");
            return EVENTS.containsKey("/orders");
        });

        assertThat(EVENTS.get("/orders")).contains("\"data\":{\"item\":\"tea\"}");
    }

    @Test
    void a_message_of_an_azure_queue_reaches_the_application() {
        call("POST", "/v1.0/bindings/queue", "{\"operation\": \"create\", \"data\": {\"item\":\"tea\"}}");

        await().atMost(Calls.TIMEOUT).until(() -> "{\"item\":\"tea\"}".equals(EVENTS.get("/queue")));
    }

    @Test
    void a_blob_is_written_and_listed() {
        call("POST", "/v1.0/bindings/files", """
                {"operation": "create", "data": "an invoice", "metadata": {"blobName": "invoices/1"}}""");

        assertThat(call("POST", "/v1.0/bindings/files", "{\"operation\": \"list\"}"))
                .contains("\"invoices/1\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"openai", "azure", "deepseek", "anthropic"})
    void a_model_gets_a_request_with_every_option_after_a_rate_limit(String component) {
        for (String choice : new String[] {"auto", "none", "required", "clock"}) {
            models.respond(429, "{}", "Retry-After", "0");

            String response =
                    call("POST", "/v1.0-alpha2/conversation/" + component + "/converse", """
                    {"inputs": [{"messages": [
                       {"ofSystem": {"content": [{"text": "Be brief."}]}},
                       {"ofUser": {"name": "ann", "content": [{"text": "What time is it?"}]}},
                       {"ofAssistant": {"content": [{"text": "Wait."}],
                                        "toolCalls": [{"id": "1", "function": {"name": "clock", "arguments": "{}"}}]}},
                       {"ofTool": {"toolId": "1", "name": "clock", "content": [{"text": "noon"}]}}]}],
                     "tools": [{"function": {"name": "clock"}}], "toolChoice": "%s", "temperature": 0.5,
                     "responseFormat": {"type": "object", "properties": {"hour": {"type": "integer"}}},
                     "promptCacheRetention": "86400s"}""".formatted(choice));

            assertThat(response).contains("\"content\":\"Hello\"");
            assertThat(models.last().text()).contains("noon", "clock");
        }
    }

    @Test
    void the_reduced_module_of_openai_reaches_the_responses_api() {
        models.respond(400, "use /v1/responses").respond(200, """
                {"output": [{"type": "message", "content": [{"text": "Hello"}]}]}""");

        String response = call("POST", "/v1.0-alpha2/conversation/reasoning/converse", """
                {"inputs": [{"messages": [{"ofUser": {"content": [{"text": "What time is it?"}]}}]}],
                 "tools": [{"function": {"name": "clock"}}], "responseFormat": {"type": "object"}}""");

        assertThat(response).contains("\"content\":\"Hello\"");
        assertThat(models.last().uri()).endsWith("/responses");
    }
}
