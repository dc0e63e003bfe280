package dev.inlay.services.mysql;

import static dev.inlay.services.mysql.Stores.read;
import static dev.inlay.services.mysql.Stores.stored;
import static dev.inlay.services.mysql.Stores.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.Concurrency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** daprd and Inlay keep state in one table at the same time, and each reads what the other has written. */
class DaprdMySqlTests {

    private static final String STATE = "/v1.0/state/statestore";

    @RegisterExtension
    final Stores stores = new Stores();

    @ParameterizedTest
    @ValueSource(strings = {"daprd", "inlay"})
    void each_reads_what_the_other_writes_whichever_has_created_the_table(String creator, @TempDir Path folder)
            throws IOException {
        MySqlServer server = MySqlServer.shared();
        // daprd cuts the connection string at a slash in the password.
        server.execute("CREATE USER %1$s@'%%' IDENTIFIED BY 'pw'; GRANT ALL ON %1$s.* TO %1$s@'%%'".formatted(creator));
        if (creator.equals("inlay")) {
            stores.open(server.manifest(creator));
        }
        try (Daprd daprd = Daprd.withAppId("app")
                .resource("""
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: statestore}
                spec:
                  type: state.mysql
                  version: v1
                  metadata:
                  - {name: connectionString, value: "%1$s:pw@tcp(127.0.0.1:%2$d)/?allowNativePasswords=true"}
                  - {name: schemaName, value: %1$s}
                """.formatted(creator, server.port()))
                .start(folder)) {
            StateStore store = stores.open(server.manifest(creator));
            readsWhatDaprdWrites(store, daprd);
            writesWhatDaprdReads(store, daprd);
        }
    }

    private static void readsWhatDaprdWrites(StateStore store, Daprd daprd) {
        Instant before = TimeSource.system().now();
        assertThat(save(daprd, """
                [{"key":"order","value":{"id":1,"name":"käse"}},
                 {"key":"short","value":"x","metadata":{"ttlInSeconds":"100"}}]""")).isEqualTo(204);

        assertThat(read(store, "app||order")).isEqualTo("{\"id\":1,\"name\":\"käse\"}");
        assertThat(get(daprd, "order").headers().firstValue("etag")).contains(etag(store));
        assertThat(stored(store, "app||short").expiresAt())
                .isBetween(before.plusSeconds(99), TimeSource.system().now().plusSeconds(100));
    }

    private static void writesWhatDaprdReads(StateStore store, Daprd daprd) {
        String first = etag(store);
        byte[] bytes = {0, 1, (byte) 0xff, (byte) 0x80};
        String deep = "[".repeat(200) + "]".repeat(200);
        Calls.await(store.transact(List.of(
                write("app||order", "\"käse\"", first, Concurrency.FIRST_WRITE, Duration.ofSeconds(100)),
                new StoreSet("app||bytes", StateValue.raw(bytes)),
                write("app||deep", deep))));

        assertThat(get(daprd, "order").body()).asString(UTF_8).isEqualTo("\"käse\"");
        assertThat(get(daprd, "order").headers().firstValue("metadata.ttlExpireTime"))
                .isPresent();
        assertThat(get(daprd, "bytes").body()).isEqualTo(bytes);
        assertThat(get(daprd, "deep").body()).asString(UTF_8).isEqualTo(deep);
        String replace = "[{\"key\":\"order\",\"value\":3,\"etag\":\"%s\"}]";
        assertThat(save(daprd, replace.formatted(first))).isEqualTo(409);
        assertThat(save(daprd, replace.formatted(etag(store)))).isEqualTo(204);
    }

    private static String etag(StateStore store) {
        return Objects.requireNonNull(stored(store, "app||order").etag());
    }

    private static int save(Daprd daprd, String body) {
        return daprd.send("POST", STATE, body, "content-type", "application/json")
                .statusCode();
    }

    private static HttpResponse<byte[]> get(Daprd daprd, String key) {
        return daprd.send("GET", STATE + "/" + key, "");
    }
}
