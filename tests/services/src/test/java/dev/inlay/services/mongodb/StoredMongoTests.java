package dev.inlay.services.mongodb;

import static dev.inlay.services.mongodb.MongoServer.all;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.model.Filters;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Operator;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.workflow.StoredWorkflowIndex;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What earlier releases and daprd have stored in MongoDB. */
class StoredMongoTests {

    private static MongoServer server;

    private StateStore store;

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = MongoServer.replicaSet(folder);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void openStore() {
        store = TestManifest.of("state.mongodb")
                .with("operationTimeout", "25s")
                .with("host", server.host())
                .create(StateStore.class);
        await(store.init());
    }

    @AfterEach
    void closeStore() {
        await(store.close());
    }

    private String read(String key) {
        return new String(result(store.get(new StoreGet(key))).value().bytes(), UTF_8);
    }

    @Test
    void aStoredIndexOfWorkflowsOpensUnlessItIsNewer() throws IOException {
        all(server.workflowIndex()
                .insertMany(
                        Files.readAllLines(Path.of("../formats/fixtures/after-cedbf669/workflow-index-mongodb.txt"))
                                .stream()
                                .filter(line -> !line.startsWith("#"))
                                .map(BsonDocument::parse)
                                .toList()));

        StoredWorkflowIndex.assertOpens(store);

        all(server.workflowIndex().insertOne(BsonDocument.parse("{_id: 'format', version: 99}")));
        try {
            StoredWorkflowIndex.assertIsRefused(store);
        } finally {
            all(server.workflowIndex().deleteOne(Filters.eq("_id", "format")));
        }
    }

    @Test
    void storedDocumentsOfDaprdAndOfInlayAreRead() throws IOException {
        try (InputStream fixture = Objects.requireNonNull(getClass().getResourceAsStream("documents.txt"))) {
            all(server.documents()
                    .insertMany(new String(fixture.readAllBytes(), UTF_8)
                            .lines()
                            .filter(line -> !line.startsWith("#"))
                            .map(line -> new RawBsonDocument(HexFormat.of().parseHex(line)))
                            .toList()));
        }

        SharedValues.JSON.forEach(
                (key, json) -> assertThat(read("shop||" + key)).isEqualTo(json));
        assertThat(result(store.get(new StoreGet("shop||binary"))).value().bytes())
                .isEqualTo(SharedValues.binary());
        StoredValue expiring = result(store.get(new StoreGet("shop||expiring")));
        assertThat(expiring.expiresAt()).isAfter("2090-01-01T00:00:00Z");
        assertThat(expiring.etag())
                .isEqualTo(all(server.documents().find(Filters.eq("_id", "shop||expiring")))
                        .get(0)
                        .getString("_etag")
                        .getValue());
        StateQuery query = new StateQuery(new Compare(Operator.GT, "age", 41), List.of(), 0, null, Map.of());
        assertThat(result(store.query(query)).items())
                .extracting(StoreGetResult::key)
                .containsExactly("shop||object");
        assertThat(read("shop||exact")).isEqualTo(SharedValues.EXACT);
    }
}
