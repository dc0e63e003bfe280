package dev.inlay.services.mongodb;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.daprd.Daprd;
import io.dapr.v1.CommonProtos.StateItem;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprStateProtos.GetStateRequest;
import io.dapr.v1.DaprStateProtos.SaveStateRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** daprd and Inlay on one collection. */
@EnabledIfEnvironmentVariable(
        named = "DAPR_BIN",
        matches = ".+",
        disabledReason = "set DAPR_BIN to the path of a daprd binary to run Inlay beside it")
@SuppressWarnings("NullAway.Init")
class DaprdMongoTests {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static MongoServer server;
    private static Daprd daprd;
    private static ManagedChannel channel;
    private static StateStore inlay;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = MongoServer.replicaSet(folder);
        daprd = Daprd.withAppId("shop").resource("""
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: store}
                spec:
                  type: state.mongodb
                  version: v1
                  initTimeout: 30s
                  metadata: [{name: host, value: '%s'}, {name: params, value: '?replicaSet=rs0'}]
                """.formatted(server.host())).start(folder);
        channel = NettyChannelBuilder.forAddress("127.0.0.1", daprd.grpcPort())
                .usePlaintext()
                .build();
        inlay = TestManifest.of("state.mongodb")
                .with(Map.of("host", server.host(), "params", "?replicaSet=rs0", "operationTimeout", "25s"))
                .create(StateStore.class);
        await(inlay.init());
    }

    @AfterAll
    static void stop() {
        await(inlay.close());
        channel.shutdownNow();
        daprd.close();
        server.close();
    }

    private static int saveWithDaprd(String key, String json, String more) {
        String body = "[{\"key\":\"" + key + "\",\"value\":" + json + more + "}]";
        return daprd.send("POST", "/v1.0/state/store", body, "content-type", "application/json")
                .statusCode();
    }

    private static HttpResponse<byte[]> getWithDaprd(String key) {
        return daprd.send("GET", "/v1.0/state/store/" + key, "");
    }

    private static StoreSet set(String key, String json, @Nullable String etag, @Nullable Duration ttl) {
        return new StoreSet(
                "shop||" + key,
                StateValue.json(json.getBytes(UTF_8)),
                etag,
                Concurrency.UNSPECIFIED,
                Consistency.UNSPECIFIED,
                ttl,
                Map.of());
    }

    private static StoredValue get(String key) {
        return result(inlay.get(new StoreGet("shop||" + key)));
    }

    @Test
    void eachReadsTheJsonOfTheOther() throws IOException {
        for (Map.Entry<String, String> shared : SharedValues.JSON.entrySet()) {
            String key = shared.getKey();
            String json = shared.getValue();
            assertThat(saveWithDaprd(key, json, "")).isEqualTo(204);
            byte[] read = get(key).value().bytes();
            if (json.startsWith("{")) {
                // daprd stores the fields of an object in random order, and sorts them only when it reads.
                assertThat(JSON.readTree(read)).isEqualTo(JSON.readTree(json));
            } else {
                assertThat(read).asString(UTF_8).isEqualTo(json);
            }

            await(inlay.set(set("own-" + key, json, null, null)));
            assertThat(getWithDaprd("own-" + key).body()).asString(UTF_8).isEqualTo(json);
        }
        String query = "{\"filter\":{\"EQ\":{\"age\":42}}}";
        assertThat(daprd.send("POST", "/v1.0-alpha1/state/store/query", query).body())
                .asString(UTF_8)
                .contains("\"own-object\"");
    }

    @Test
    void eachReadsTheBytesOfTheOther() {
        DaprGrpc.DaprBlockingStub api = DaprGrpc.newBlockingStub(channel);
        ByteString bytes = ByteString.copyFrom(SharedValues.binary());
        var unused = api.saveState(SaveStateRequest.newBuilder()
                .setStoreName("store")
                .addStates(StateItem.newBuilder().setKey("binary").setValue(bytes))
                .build());
        await(inlay.set(new StoreSet("shop||own-binary", StateValue.raw(SharedValues.binary()))));

        assertThat(get("binary").value().bytes()).isEqualTo(SharedValues.binary());
        assertThat(api.getState(GetStateRequest.newBuilder()
                                .setStoreName("store")
                                .setKey("own-binary")
                                .build())
                        .getData()
                        .toByteArray())
                .isEqualTo(SharedValues.binary());
    }

    @Test
    void daprdReadsWhatBsonCannotHoldAndReplacesIt() {
        String extended = "{\"at\":{\"$date\":\"2020-01-01T00:00:00Z\"}}";
        await(inlay.set(set("extended", extended, null, null)));
        await(inlay.set(set("exact", SharedValues.EXACT, null, null)));
        await(inlay.set(set("replaced", SharedValues.EXACT, null, null)));

        assertThat(getWithDaprd("extended").body()).asString(UTF_8).isEqualTo(extended);
        assertThat(getWithDaprd("exact").body()).asString(UTF_8).isEqualTo("{\"price\":19.9}");
        assertThat(saveWithDaprd("replaced", "{\"price\":19.9}", "")).isEqualTo(204);
        assertThat(get("replaced").value().bytes()).asString(UTF_8).isEqualTo("{\"price\":19.9}");
    }

    @Test
    void eachAcceptsTheEtagOfTheOtherOnce() {
        await(inlay.set(set("versioned", "1", null, null)));
        // A check of the value changes the document, but not its ETag.
        String own = get("versioned").etag();
        await(inlay.transact(
                List.of(),
                List.of(new ExpectedValue("shop||versioned", get("versioned").value()))));
        assertThat(saveWithDaprd("versioned", "2", ",\"etag\":\"" + own + "\"")).isEqualTo(204);
        assertThat(saveWithDaprd("versioned", "3", ",\"etag\":\"" + own + "\"")).isEqualTo(409);

        String other = getWithDaprd("versioned").headers().firstValue("etag").orElseThrow();
        await(inlay.set(set("versioned", "4", other, null)));
        assertThat(failureOf(inlay.set(set("versioned", "5", other, null)))).isInstanceOf(EtagMismatchException.class);
    }

    @Test
    void eachReadsTheExpiryOfTheOther() {
        assertThat(saveWithDaprd("expiring", "1", ",\"metadata\":{\"ttlInSeconds\":\"2147483647\"}"))
                .isEqualTo(204);
        await(inlay.set(set("own-expiring", "1", null, Duration.ofHours(1))));

        assertThat(get("expiring").expiresAt()).isAfter("2090-01-01T00:00:00Z");
        Instant seen = Instant.parse(getWithDaprd("own-expiring")
                .headers()
                .firstValue("metadata.ttlExpireTime")
                .orElseThrow());
        assertThat(Duration.between(seen, get("own-expiring").expiresAt()))
                .isBetween(Duration.ZERO, Duration.ofSeconds(1));
    }
}
