package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.azure.core.util.BinaryData;
import com.azure.data.tables.TableClient;
import com.azure.data.tables.models.TableEntity;
import com.azure.storage.blob.BlobContainerClient;
import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.binding.InputBinding;
import dev.inlay.component.Component;
import dev.inlay.services.JsonFixture;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.TestManifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The blobs, entities and messages that a release has left in Azure Storage. */
class StoredAzureTests {

    private final Azurite server = Azurite.shared();
    private final String name = server.newName();
    private final List<Component> opened = new ArrayList<>();

    private <C extends Component> C open(C component) {
        opened.add(component);
        await(component.init());
        return component;
    }

    @AfterEach
    void close() {
        opened.forEach(component -> await(component.close()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void blobs_are_found_by_their_keys_and_can_be_replaced(String version) throws IOException {
        BlobContainerClient container = server.containerClient(name);
        container.create();
        for (JsonNode blob : JsonFixture.read("89d4ba38/state-azure-blobs-" + version + ".txt")) {
            container
                    .getBlobClient(blob.get("name").asText())
                    .upload(BinaryData.fromBytes(blob.get("content").binaryValue()));
        }

        assertOpens(open(Stores.blobs(version, server.container(name))));
    }

    @Test
    void entities_are_found_by_their_keys_with_all_their_parts_and_can_be_replaced() throws IOException {
        TableClient table = server.tableClient(name);
        table.createTable();
        for (JsonNode stored : JsonFixture.read("89d4ba38/state-azure-tables.txt")) {
            Map<String, Object> properties = new HashMap<>();
            for (Map.Entry<String, JsonNode> field : stored.properties()) {
                properties.put(field.getKey(), property(field.getValue()));
            }
            table.createEntity(new TableEntity(
                            stored.get("PartitionKey").asText(),
                            stored.get("RowKey").asText())
                    .setProperties(properties));
        }
        StateStore store = open(Stores.table(server.table(name)));

        assertOpens(store);
        assertThat(Stores.get(store, "shop||large")).isEqualTo("x".repeat(65_536) + "end");
    }

    private static Object property(JsonNode value) throws IOException {
        if (value.has("binary")) {
            return value.get("binary").binaryValue();
        }
        return value.isInt() ? value.numberValue() : value.asText();
    }

    private static void assertOpens(StateStore store) {
        assertThat(Stores.get(store, "shop||order")).isEqualTo("{\"product\":\"Grüntee\"}");
        assertThat(Stores.get(store, "shop||empty")).isEmpty();
        assertThat(Stores.get(store, "shop||Cart||ann||items")).isEqualTo("[1,2]");
        assertThat(Stores.get(store, "bare")).isEqualTo("1");
        assertThat(Stores.get(store, "shop||a/b#c?東京")).isEqualTo("2");
        assertThat(Stores.get(store, "shop||" + "k".repeat(1100))).isEqualTo("3");
        assertThat(Stores.get(store, "inlay-sha256/x")).isEqualTo("4");
        StoredValue picture = result(store.get(new StoreGet("shop||picture")));
        assertThat(picture.value().bytes()).containsExactly(0, -1, 't');

        await(store.set(Stores.text("shop||picture", "new", picture.etag())));

        assertThat(Stores.get(store, "shop||picture")).isEqualTo("new");
    }

    @Test
    void messages_reach_the_binding_with_their_data() throws IOException {
        List<String> received = new CopyOnWriteArrayList<>();
        for (JsonNode message : JsonFixture.read("89d4ba38/messages-azure-queues.txt")) {
            String queue = server.newName();
            InputBinding binding = open(TestManifest.of("bindings.azure.storagequeues")
                    .with(server.queue(queue))
                    .with("decodeBase64", message.get("encodeBase64").asText())
                    .create(InputBinding.class));
            server.queueClient(queue).sendMessage(message.get("text").asText());
            Sinks.Empty<Void> stop = Sinks.empty();

            await(binding.read(stop.asMono(), event -> {
                received.add(new String(event.data(), UTF_8));
                return Mono.fromRunnable(stop::tryEmitEmpty);
            }));
        }

        assertThat(received).hasSize(2).containsOnly("{\"product\":\"<Grüntee> & mate\"}");
    }
}
