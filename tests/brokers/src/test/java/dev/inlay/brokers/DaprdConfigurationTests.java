package dev.inlay.brokers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** The sidecar and a daprd give the same responses and make the same calls for the same items in Redis and PostgreSQL. */
@EnabledIfEnvironmentVariable(named = "DAPR_BIN", matches = ".+", disabledReason = DaprdAndInlay.NEEDS_DAPRD)
class DaprdConfigurationTests {

    private static final List<Daprd> SIDECARS = new ArrayList<>();
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    private static EmbeddedRedis redis;
    private static PostgresServer postgres;
    private static String database;
    private static HttpServer application;

    @BeforeAll
    static void start(@TempDir Path ofDaprd, @TempDir Path ofInlay) throws IOException, SQLException {
        redis = EmbeddedRedis.start();
        postgres = PostgresServer.start();
        database = postgres.createDatabase();
        execute(PostgresConfigurationStoreKitTests.SCHEMA.replace("\"order\"", "items"));
        application = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        application.createContext("/configuration/", call -> {
            CALLS.add(call.getRequestMethod() + " " + call.getRequestURI() + " "
                    + call.getRequestHeaders().getFirst("content-type") + " "
                    + new String(call.getRequestBody().readAllBytes(), UTF_8).strip());
            call.sendResponseHeaders(200, -1);
            call.close();
        });
        application.start();
        SIDECARS.add(sidecar().start(ofDaprd).awaitApplication());
        SIDECARS.add(sidecar()
                .program(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.inlay.sidecar.Daprd"))
                .start(ofInlay)
                .awaitApplication());
    }

    private static Daprd.Builder sidecar() {
        return Daprd.withAppId("shop")
                .appPort(application.getAddress().getPort())
                .resource(DaprdAndInlay.manifest(
                        "redis", "configuration.redis", "v1", Map.of("redisHost", redis.address())))
                .resource(DaprdAndInlay.manifest(
                        "sql",
                        "configuration.postgres",
                        "v1",
                        Map.of("connectionString", postgres.url(database), "table", "items")));
    }

    @AfterAll
    static void stop() throws IOException {
        SIDECARS.forEach(Daprd::close);
        application.stop(0);
        postgres.close();
        redis.close();
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = postgres.database(database).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String get(Daprd sidecar, String path) {
        HttpResponse<byte[]> response = sidecar.send("GET", "/v1.0/configuration/" + path, "");
        return response.statusCode() + " " + new String(response.body(), UTF_8).strip();
    }

    @Test
    void responses_are_the_same() throws SQLException {
        redis.commands().mset(Map.of("plain", "grüße", "two", "a||2", "empty", "", "versionOnly", "||1"));
        redis.commands().hset("hash", "field", "value");
        execute(
                "insert into items values ('a', 'nine', '9', null), ('a', 'ten', '10', '{\"by\": \"ada\"}'), ('b', 'x', 'v1', '{}')");

        for (String path : List.of(
                "redis",
                "redis?key=two&key=hash&key=missing",
                "redis?key=empty",
                "sql",
                "sql?key=a",
                "sql?key=missing",
                "other",
                "other/subscribe",
                "redis/unknown/unsubscribe")) {
            assertThat(get(SIDECARS.get(1), path)).as(path).isEqualTo(get(SIDECARS.get(0), path));
        }
    }

    @Test
    void the_application_gets_the_same_calls() throws SQLException {
        List<String> ids = new ArrayList<>();
        for (Daprd sidecar : SIDECARS) {
            for (String path :
                    List.of("redis/subscribe?key=shop/limit", "sql/subscribe?key=c&metadata.pgNotifyChannel=config")) {
                ids.add(get(sidecar, path).replaceFirst("200 \\{\"id\":\"(.{36})\"}", "$1"));
            }
        }
        // daprd responds before it listens.
        await().atMost(Calls.TIMEOUT).until(() -> {
            redis.commands().set("shop/limit", "5||1");
            execute("insert into items values ('c', '6', '2', '{\"by\": \"ada\"}')");
            return ids.stream().allMatch(id -> !callsOf(id).isEmpty());
        });
        redis.commands().del("shop/limit");

        await().atMost(Calls.TIMEOUT).untilAsserted(() -> {
            assertThat(callsOf(ids.get(2))).hasSize(2).isEqualTo(callsOf(ids.get(0)));
            assertThat(callsOf(ids.get(3))).hasSize(1).isEqualTo(callsOf(ids.get(1)));
        });
        assertThat(get(SIDECARS.get(1), "redis/" + ids.get(2) + "/unsubscribe"))
                .isEqualTo(get(SIDECARS.get(0), "redis/" + ids.get(0) + "/unsubscribe"));
    }

    private static List<String> callsOf(String id) {
        return CALLS.stream()
                .filter(call -> call.contains(id))
                .map(call -> call.replace(id, "ID"))
                .distinct()
                .toList();
    }
}
