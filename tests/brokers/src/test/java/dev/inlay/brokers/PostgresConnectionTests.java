package dev.inlay.brokers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.OutputBinding;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.TcpProxy;
import dev.inlay.time.TimeSource;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Mono;

/** The ways to a server that psql has, and the session that they lead to. */
@ExtendWith(SharedPostgres.class)
class PostgresConnectionTests {

    private static final String ZONE = "select current_setting('timezone')";
    private static final String IS_ENCRYPTED = "select ssl from pg_stat_ssl where pid = pg_backend_pid()";

    private static JdbcTemplate sql;
    private static int port;
    private static Path certificate;

    /** Other users of the shared server still need neither TLS nor a password. */
    @BeforeAll
    static void requireScram(PostgresServer server) throws IOException {
        port = server.port();
        sql = new JdbcTemplate(server.database("postgres"));
        Path data = Path.of(sql.queryForObject("show data_directory", String.class));
        TestAuthority authority = TestAuthority.create(
                "servers", KeyAlgorithm.ECDSA, TimeSource.system().now());
        Svid own = authority.issue(new SpiffeId("servers", "default", "db"), KeyAlgorithm.ECDSA, Duration.ofDays(1));
        certificate = Files.writeString(data.resolve("server.crt"), Pem.of(own.chain()));
        Path key = Files.writeString(
                data.resolve("server.key"), Pem.block("PRIVATE KEY", own.key().getEncoded()));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Path rules = data.resolve("pg_hba.conf");
        Files.writeString(rules, "host all zurich 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
        sql.execute("set password_encryption = 'scram-sha-256'; create user zurich password 'Grüezi-2024';"
                + " alter user zurich set timezone = 'Pacific/Chatham'");
        sql.execute("alter system set ssl = on");
        sql.execute("select pg_reload_conf()");
        await().atMost(Calls.TIMEOUT)
                .until(() -> sql.queryForObject("show ssl", String.class).equals("on"));
    }

    private static String zurich(String parameters) {
        return "postgres://zurich:Gr%C3%BCezi-2024@127.0.0.1:" + port + "/postgres?" + parameters;
    }

    private static String query(String connectionString, String statement, String params) {
        OutputBinding binding = TestManifest.of("bindings.postgresql")
                .with("connectionString", connectionString)
                .create(OutputBinding.class);
        try {
            BindingRequest request =
                    new BindingRequest("query", new byte[0], Map.of("sql", statement, "params", params));
            return new String(Calls.result(binding.invoke(request)).data(), UTF_8);
        } finally {
            Calls.await(binding.close());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sslmode=disable", "sslmode=require&channel_binding=require", "require_auth=scram-sha-256"})
    void aPasswordWithAnUmlautLogsInAndTheSessionHasTheTimeZoneOfItsRole(String parameters) {
        assertThat(query(zurich(parameters), ZONE + "; " + IS_ENCRYPTED, ""))
                .isEqualTo("[[\"Pacific/Chatham\"],[" + !parameters.contains("disable") + "]]");
    }

    @Test
    void aProtectionThatTheServerDoesNotGiveFailsTheLogin() {
        String trusted = "postgres://postgres@127.0.0.1:" + port + "/postgres?";

        assertThatThrownBy(() -> query(trusted + "channel_binding=require", ZONE, ""))
                .hasMessageContaining("binding is required");
        assertThatThrownBy(() -> query(zurich("sslmode=verify-ca"), ZONE, ""))
                .hasMessageContaining("certification path");
        assertThatThrownBy(() -> query(zurich("sslmode=verify-full&sslrootcert=" + certificate), ZONE, ""))
                .hasMessageContaining("could not be verified");
        assertThat(query(zurich("sslmode=verify-ca&sslrootcert=" + certificate), IS_ENCRYPTED, ""))
                .isEqualTo("[[true]]");
    }

    @Test
    void theDefaultRootCertificateIsTrusted(@TempDir Path home) throws IOException {
        Files.copy(
                certificate, Files.createDirectory(home.resolve(".postgresql")).resolve("root.crt"));
        String former = System.setProperty("user.home", home.toString());
        try {
            assertThat(query(zurich("sslmode=verify-ca"), IS_ENCRYPTED, "")).isEqualTo("[[true]]");
        } finally {
            System.setProperty("user.home", former);
        }
    }

    /** Maven leaves the driver out of an application that declares it with the scope {@code test}. */
    @Test
    void theComponentsWorkWithoutTheDriverOnTheClassPath(PostgresServer server, @TempDir Path home)
            throws SQLException {
        List<String> command = new ArrayList<>(ChildProcess.javaCommand(
                List.of("-XX:TieredStopAtLevel=1"),
                ApplicationWithoutDriver.class,
                "r2dbc:postgresql://postgres@127.0.0.1:" + port + "/" + server.createDatabase(),
                zurich("sslmode=require&channel_binding=require")));
        int classPath = command.indexOf("-cp") + 1;
        command.set(
                classPath,
                Stream.of(command.get(classPath).split(File.pathSeparator, -1))
                        .filter(entry ->
                                !String.valueOf(Path.of(entry).getFileName()).startsWith("postgresql-"))
                        .collect(Collectors.joining(File.pathSeparator)));

        try (ChildProcess application =
                ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve("log.txt"))) {
            assertThat(application.handle().onExit())
                    .as(() -> String.join("\n", application.lines()))
                    .succeedsWithin(Duration.ofMinutes(5));
            assertThat(application.lines()).contains(ApplicationWithoutDriver.DONE);
        }
    }

    /** Closing a TLS socket waits for its writer, unless the socket has a linger time. */
    @Test
    void theTimeoutFreesAConnectionThatWritesToAServerThatReadsNothing() throws IOException {
        CompletableFuture<Void> resume = new CompletableFuture<>();
        try (TcpProxy proxy = TcpProxy.to(port)) {
            StateStore store = PostgresStores.create(
                    "v2",
                    Map.of(
                            "connectionString",
                                    "postgres://postgres@127.0.0.1:" + proxy.port() + "/postgres?sslmode=require",
                            "tablePrefix", "stalled_",
                            "maxConns", "2",
                            "timeout", "3s"));
            try {
                await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> Calls.await(store.init()));
                AtomicInteger stalled = new AtomicInteger();
                proxy.alterRequests(bytes -> {
                    if (bytes.length > 4_000) {
                        stalled.incrementAndGet();
                        resume.join();
                    }
                    return bytes;
                });
                StoreSet large = new StoreSet("large", StateValue.raw(new byte[16 << 20]));
                Calls.await(Mono.when(
                        store.set(large).onErrorComplete(), store.set(large).onErrorComplete()));

                assertThat(stalled).hasValueGreaterThan(0);
                await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> Calls.await(store.ping()));
            } finally {
                resume.complete(null);
                Calls.await(store.close());
            }
        }
    }

    @Test
    void theSettingsOfTheConnectionStringReachTheSession() {
        String settings = "timezone=Asia/Tokyo&app.tenant=a%20b%5C&options=-c%20work_mem%3D9MB&search_path=one,%20two";

        assertThat(query(
                        zurich(settings),
                        ZONE
                                + ", current_setting('app.tenant'), current_setting('work_mem'), current_setting('search_path')",
                        ""))
                .isEqualTo("[[\"Asia/Tokyo\",\"a b\\\\\",\"9MB\",\"one, two\"]]");
    }

    @Test
    void aFolderAsHostIsAUnixSocket() {
        String folder =
                sql.queryForObject("show unix_socket_directories", String.class).split(",", -1)[0];
        String large = "x".repeat(1 << 20);

        assertThat(query(
                        "host=" + folder + " port=" + port + " user=zurich dbname=postgres",
                        ZONE + ", inet_client_addr(), $1::text",
                        "[\"" + large + "\"]"))
                .isEqualTo("[[\"Pacific/Chatham\",null,\"" + large + "\"]]");
    }

    @Test
    void theSqlOfPsqlIsNotTakenForThatOfJdbc() {
        String url = zurich("sslmode=disable");

        assertThat(query(url, "select '{\"a\":1}'::jsonb ? 'a', '{1}'::int[], $$?;$1$$", ""))
                .isEqualTo("[[true,[1],\"?;$1\"]]");
        assertThat(query(url, "select $2::jsonb ?| array[$1], $1, $2->'a';", "[\"a\", {\"a\": 1}]"))
                .isEqualTo("[[true,\"a\",1]]");
        assertThat(query(url, "prepare twice(int) as select 2 * $1; execute twice(4)", ""))
                .isEqualTo("[[8]]");
        assertThat(query(url, "set datestyle = german; select date '2024-02-29'::text", ""))
                .isEqualTo("[[\"29.02.2024\"]]");
        assertThat(query(url, "set datestyle = german", "")).isEqualTo("[]");
        assertThat(query(url, "select set_config('datestyle', 'SQL, DMY', true)", ""))
                .isEqualTo("[[\"SQL, DMY\"]]");
        assertThat(query(url, "set client_encoding = latin1; select 1", "")).isEqualTo("[[1]]");
        assertThat(query(url, "-- nothing", "")).isEqualTo("[]");
    }
}
