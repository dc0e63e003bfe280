package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.codec.JsonCodec;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** daprd and Inlay on the same containers, table and queue. Each has the account key, so neither looks for another identity. */
@EnabledIfEnvironmentVariable(
        named = "DAPR_BIN",
        matches = ".+",
        disabledReason = "set DAPR_BIN to the path of a daprd binary to run Inlay beside it")
@SuppressWarnings("NullAway.Init")
class DaprdAzureTests {

    private static Azurite server;
    private static Daprd daprd;
    private static String in;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = Azurite.shared();
        in = server.newName();
        daprd = Daprd.withAppId("shop")
                .resource(manifest("v1", "state.azure.blobstorage", "v1", server.container(in + "v1")))
                .resource(manifest("v2", "state.azure.blobstorage", "v2", server.container(in + "v2")))
                .resource(manifest("table", "state.azure.tablestorage", "v1", server.table(in)))
                .resource(manifest("blobs", "bindings.azure.blobstorage", "v1", server.container(in)))
                .resource(manifest("queue", "bindings.azure.storagequeues", "v1", server.queue(in)))
                .start(folder);
    }

    @AfterAll
    static void stop() {
        daprd.close();
    }

    private static String manifest(String name, String type, String version, Map<String, String> metadata) {
        return "apiVersion: dapr.io/v1alpha1\nkind: Component\nmetadata: {name: %s}\nspec: {type: %s, version: %s, initTimeout: 30s, metadata: %s}\n"
                .formatted(
                        name,
                        type,
                        version,
                        metadata.entrySet().stream()
                                .map(field -> "{name: %s, value: '%s'}".formatted(field.getKey(), field.getValue()))
                                .toList());
    }

    private static int save(String store, String key, String json, String etag) {
        String condition = etag.isEmpty()
                ? ""
                : ",\"etag\":" + new String(JsonCodec.standard().encode(etag), UTF_8);
        return daprd.send(
                        "POST",
                        "/v1.0/state/" + store,
                        "[{\"key\":\"" + key + "\",\"value\":" + json + condition + "}]",
                        "content-type",
                        "application/json")
                .statusCode();
    }

    @Test
    void each_reads_the_values_and_accepts_the_etags_of_the_other() {
        Map.of(
                        "v1",
                        Stores.blobs("v1", server.container(in + "v1")),
                        "v2",
                        Stores.blobs("v2", server.container(in + "v2")),
                        "table",
                        Stores.table(server.table(in)))
                .forEach((name, inlay) -> {
                    await(inlay.init());
                    String key = "ü k+1";
                    String path = "/v1.0/state/" + name + "/%C3%BC%20k%2B1";
                    assertThat(save(name, key, "{\"a\":\"ü\"}", "")).as(name).isEqualTo(204);
                    assertThat(Stores.get(inlay, "shop||" + key)).isEqualTo("{\"a\":\"ü\"}");

                    String etag = daprd.send("GET", path, "")
                            .headers()
                            .firstValue("etag")
                            .orElseThrow();
                    assertThat(result(inlay.get(new StoreGet("shop||" + key))).etag())
                            .isEqualTo(etag);
                    await(inlay.set(Stores.text("shop||" + key, "[\"ß\"]", etag)));
                    assertThat(daprd.send("GET", path, "").body())
                            .asString(UTF_8)
                            .isEqualTo("[\"ß\"]");
                    assertThat(save(name, key, "2", etag)).isEqualTo(409);
                    assertThat(save(
                                    name,
                                    key,
                                    "2",
                                    Objects.requireNonNull(result(inlay.get(new StoreGet("shop||" + key)))
                                            .etag())))
                            .isEqualTo(204);
                    await(inlay.close());
                });
    }

    @Test
    void daprd_reports_an_error_for_a_value_that_it_could_not_have_stored_in_a_table() {
        StateStore inlay = Stores.table(server.table(in));
        Stores.set(inlay, "shop||long", "x".repeat(40_000));

        assertThat(daprd.send("GET", "/v1.0/state/table/long", "").statusCode()).isEqualTo(500);
        await(inlay.close());
    }

    @Test
    void each_reads_the_blobs_of_the_other() {
        OutputBinding inlay = TestManifest.of("bindings.azure.blobstorage")
                .with(server.container(in))
                .create(OutputBinding.class);
        byte[] created = daprd.send("POST", "/v1.0/bindings/blobs", """
{"operation":"create","data":"hi","metadata":{"blobName":"a b/c","order-id":"42"}}""").body();
        BindingResponse read = result(
                inlay.invoke(BlobBindingTests.request("get", "", "blobName", "a b/c", "includeMetadata", "true")));
        assertThat(read.data()).asString(UTF_8).isEqualTo("hi");
        assertThat(read.metadata()).containsEntry("Orderid", "42");

        assertThat(result(inlay.invoke(BlobBindingTests.request("create", "\"ho\"", "blobName", "a b/c")))
                        .data())
                .asString(UTF_8)
                .isEqualTo(new String(created, UTF_8));
        assertThat(daprd.send("POST", "/v1.0/bindings/blobs", """
{"operation":"get","metadata":{"blobName":"a b/c"}}""").body())
                .asString(UTF_8)
                .isEqualTo("ho");
        await(inlay.close());
    }

    @Test
    void both_write_the_same_message_and_inlay_reads_it() {
        TestManifest manifest = TestManifest.of("bindings.azure.storagequeues").with(server.queue(in));
        assertThat(daprd.send("POST", "/v1.0/bindings/queue", "{\"operation\":\"create\",\"data\":\"grüß\"}")
                        .statusCode())
                .isEqualTo(204);
        OutputBinding inlay = manifest.create(OutputBinding.class);
        await(inlay.invoke(BlobBindingTests.request("create", "\"grüß\"")));
        assertThat(server.queueClient(in).peekMessages(32, null, null))
                .map(message -> message.getBody().toString())
                .containsExactly("grüß", "grüß");

        Sinks.Empty<Void> stop = Sinks.empty();
        List<String> texts = new CopyOnWriteArrayList<>();
        await(((InputBinding) inlay).read(stop.asMono(), event -> {
            texts.add(new String(event.data(), UTF_8));
            return Mono.fromRunnable(stop::tryEmitEmpty);
        }));
        assertThat(texts).containsExactly("grüß");
        await(inlay.close());
    }
}
