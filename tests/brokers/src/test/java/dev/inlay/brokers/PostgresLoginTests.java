package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A start with a login that a real server refuses. */
@ExtendWith(SharedPostgres.class)
class PostgresLoginTests {

    private final PostgresServer server;

    PostgresLoginTests(PostgresServer server) {
        this.server = server;
    }

    /** Other users of the shared server still need no password. */
    @BeforeAll
    static void requirePasswords(PostgresServer server) throws IOException, SQLException {
        try (Connection connection = server.database("postgres").getConnection();
                Statement statement = connection.createStatement()) {
            try (ResultSet setting = statement.executeQuery("show hba_file")) {
                assertThat(setting.next()).isTrue();
                Path rules = Path.of(setting.getString(1));
                Files.writeString(rules, "host all mistyped,late 127.0.0.1/32 md5\n" + Files.readString(rules));
            }
            statement.execute("select pg_reload_conf()");
            statement.execute("create user mistyped password 'secret'");
        }
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .until(() -> String.valueOf(initFailure(url("late:secret", server.port(), "postgres"))
                                .getMessage())
                        .contains("password authentication failed"));
    }

    @Test
    void a_wrong_password_fails_the_start_after_a_few_logins() throws IOException {
        AtomicInteger logins = new AtomicInteger();
        try (TcpProxy proxy = TcpProxy.to(server.port())) {
            proxy.alterRequests(request -> {
                // The first message of each connection has this parameter.
                if (new String(request, StandardCharsets.ISO_8859_1).contains("user\0mistyped")) {
                    logins.incrementAndGet();
                }
                return request;
            });
            ComponentRegistry registry =
                    registry(url("mistyped:wr0ng", proxy.port(), "postgres"), Duration.ofSeconds(3));
            try {
                assertThat(failureOf(registry.start())).hasMessageNotContaining("wr0ng");
                assertThat(logins).hasValueLessThan(5);
                Awaitility.await().atMost(Calls.TIMEOUT).until(() -> logins.get() > 0);
            } finally {
                await(registry.close());
            }
        }
    }

    @Test
    void a_user_that_is_created_during_the_start_logs_in() throws SQLException {
        ComponentRegistry registry =
                registry(url("late:secret", server.port(), server.createDatabase()), Duration.ofMinutes(1));
        try (Connection connection = server.database("postgres").getConnection();
                Statement statement = connection.createStatement()) {
            CompletableFuture<Void> start = registry.start().toFuture();
            Awaitility.await()
                    .atMost(Calls.TIMEOUT)
                    .until(() -> String.valueOf(registry.statuses().get(0).problem())
                            .contains("password authentication failed"));

            statement.execute("create user late superuser password 'secret'");

            assertThat(start).succeedsWithin(Duration.ofMinutes(1));
        } finally {
            await(registry.close());
        }
    }

    @Test
    void a_wrong_password_user_or_database_is_a_refused_login() {
        assertThat(initFailure(url("mistyped:wr0ng", server.port(), "postgres")))
                .hasMessageContaining("password authentication failed")
                .matches(LoginRefusedException::isCauseOf);
        assertThat(initFailure(url("stranger", server.port(), "postgres")))
                .hasMessageContaining("role \"stranger\" does not exist")
                .matches(LoginRefusedException::isCauseOf);
        assertThat(initFailure(server.url("missing")))
                .hasMessageContaining("database \"missing\" does not exist")
                .matches(LoginRefusedException::isCauseOf);
    }

    private static String url(String login, int port, String database) {
        return "postgres://" + login + "@127.0.0.1:" + port + "/" + database + "?sslmode=disable";
    }

    private static Throwable initFailure(String url) {
        StateStore store = PostgresStores.create("v2", Map.of("connectionString", url));
        try {
            return failureOf(store.init());
        } finally {
            await(store.close());
        }
    }

    private static ComponentRegistry registry(String url, Duration initTimeout) {
        ComponentManifest store = ComponentManifest.of(
                        "store",
                        "state.postgresql",
                        "v2",
                        Map.of("connectionString", url),
                        ResourceSource.of("the test"))
                .withInitTimeout(initTimeout);
        return ComponentRegistry.builder(new AppIdentity("app", ""), TimeSource.system(), JsonCodec.standard())
                .manifests(List.of(store))
                .build();
    }
}
