package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorState;
import dev.inlay.pubsub.Topic;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateOperation;
import dev.inlay.testkit.internal.component.Calls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** {@code state.postgresql} with the connection settings of the application. */
class PostgresApplicationTests {

    private static final String STORE = "inlay.components.statestore.type=state.postgresql";
    private static final String PATIENT = "inlay.components.statestore.init-timeout=1m";
    private static final String NO_JDBC =
            "spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";

    private static PostgresServer server;

    private String database;
    private JdbcTemplate sql;

    @EnableAutoConfiguration
    static class Application {

        final List<Integer> published = new CopyOnWriteArrayList<>();

        @Topic(name = "orders")
        void ordered(Integer number) {
            published.add(number);
        }
    }

    interface Counter {
        int next();
    }

    @Actor("Counter")
    static class CounterActor {

        private final ActorState<Integer> count;

        CounterActor(ActorState<Integer> count) {
            this.count = count;
        }

        public int next() {
            return count.update(0, before -> before + 1);
        }
    }

    @BeforeAll
    static void startServer() throws IOException {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = server.createDatabase();
        sql = new JdbcTemplate(server.database(database));
        sql.execute("create schema shop");
    }

    private String address() {
        return "postgresql://127.0.0.1:" + server.port() + "/" + database;
    }

    private static SpringApplicationBuilder application(String... properties) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=shop", "spring.main.banner-mode=off", "inlay.isolated=true")
                .properties(properties);
    }

    private static void save(SpringApplicationBuilder application) {
        try (ConfigurableApplicationContext context = application.run()) {
            context.getBean(StateClient.class).save("order", 1).block(Calls.TIMEOUT);
        }
    }

    /** Without those of Inlay, such as the application's contract. */
    private List<String> keys(String table) {
        return sql.queryForList("select key from " + table + " where key not like '%||dapr.internal.%'", String.class);
    }

    @Test
    void the_store_uses_the_data_source_after_the_applications_own_scripts() {
        sql.execute("create role \"a&b c\" login; grant usage on schema shop to public;"
                + " alter default privileges in schema shop grant select, insert, update, delete on tables to public");

        save(application(
                STORE,
                PATIENT,
                "inlay.components.statestore.version=v2",
                "spring.datasource.url=jdbc:" + address() + "?currentSchema=shop&reWriteBatchedInserts=true",
                "spring.datasource.username=a&b c",
                "spring.sql.init.mode=always",
                "spring.sql.init.username=postgres",
                "spring.sql.init.password=unused",
                "spring.sql.init.separator=^^^ END OF SCRIPT ^^^",
                "spring.sql.init.schema-locations=classpath:dev/inlay/component/postgres/state-v2.sql"));

        assertThat(keys("shop.state")).containsExactly("shop||order");
    }

    /** Reaches the server whatever the host is, as the connectors of cloud providers do. */
    public static final class Tunnel extends SocketFactory {

        private final int target;

        public Tunnel(Properties properties) {
            target = Integer.parseInt(properties.getProperty("tunnelPort"));
        }

        @Override
        public Socket createSocket() throws IOException {
            return new Socket(InetAddress.getLoopbackAddress(), target);
        }

        @Override
        public Socket createSocket(String host, int unused) throws IOException {
            return createSocket();
        }

        @Override
        public Socket createSocket(String host, int unused, InetAddress local, int localPort) throws IOException {
            return createSocket();
        }

        @Override
        public Socket createSocket(InetAddress host, int unused) throws IOException {
            return createSocket();
        }

        @Override
        public Socket createSocket(InetAddress host, int unused, InetAddress local, int localPort) throws IOException {
            return createSocket();
        }
    }

    @Test
    void the_store_uses_the_socket_factory_of_the_applications_url() {
        save(application(
                STORE,
                PATIENT,
                "spring.datasource.url=jdbc:postgresql:///" + database + "?socketFactory=" + Tunnel.class.getName()
                        + "&tunnelPort=" + server.port(),
                "spring.datasource.username=postgres"));

        assertThat(keys("inlay_state")).containsExactly("shop||order");
    }

    @Test
    void actors_and_the_outbox_work_with_the_settings_of_r2dbc() {
        for (int start = 1; start <= 2; start++) {
            try (ConfigurableApplicationContext context = application(
                            STORE,
                            PATIENT,
                            NO_JDBC,
                            "inlay.components.statestore.metadata.outboxPublishPubsub=pubsub",
                            "inlay.components.statestore.metadata.outboxPublishTopic=orders",
                            "spring.r2dbc.url=r2dbc:pool:" + address() + "?schema=shop",
                            "spring.r2dbc.username=postgres")
                    .run()) {
                Calls.await(context.getBean(StateClient.class).transaction(List.of(StateOperation.upsert("order", 7))));

                await().atMost(Calls.TIMEOUT)
                        .until(() ->
                                context.getBean(Application.class).published.contains(7));
                assertThat(context.getBean(ActorClient.class)
                                .proxy(Counter.class, "a")
                                .next())
                        .isEqualTo(start);
            }
        }
        assertThat(keys("shop.inlay_state")).contains("shop||order", "shop||Counter||a||state");
    }

    @Test
    void connection_details_come_before_properties() {
        JdbcConnectionDetails details = new JdbcConnectionDetails() {
            @Override
            public String getUsername() {
                return "postgres";
            }

            @Override
            public String getPassword() {
                return "";
            }

            @Override
            public String getJdbcUrl() {
                return "jdbc:" + address();
            }
        };

        save(application(
                        STORE,
                        PATIENT,
                        "inlay.components.events.type=pubsub.postgresql",
                        "inlay.components.events.init-timeout=1m",
                        "inlay.components.locks.type=lock.postgresql",
                        "inlay.components.locks.init-timeout=1m",
                        "spring.datasource.url=jdbc:" + address() + "?currentSchema=shop")
                .initializers(context -> context.getBeanFactory().registerSingleton("details", details)));

        assertThat(keys("public.inlay_state")).containsExactly("shop||order");
        assertThat(sql.queryForList("select tablename from pg_tables", String.class))
                .contains("inlay_pubsub_messages", "inlay_locks");
    }

    @Test
    void an_application_that_does_not_ask_for_it_keeps_its_store() {
        save(application("spring.datasource.url=" + server.jdbcUrl(database)));

        assertThat(sql.queryForObject("select to_regclass('inlay_state')", String.class))
                .isNull();
    }

    @Test
    void a_setting_that_the_store_cannot_use_is_refused() {
        assertThatThrownBy(() -> save(application(
                        STORE,
                        PATIENT,
                        NO_JDBC,
                        "spring.datasource.url=" + server.jdbcUrl(database),
                        "spring.datasource.hikari.data-source-properties.service=pinned")))
                .hasStackTraceContaining("has the setting 'service'");
    }

    @Test
    void a_refusal_names_the_property_that_the_connection_string_comes_from() {
        assertThatThrownBy(() -> save(application(
                        STORE, PATIENT, NO_JDBC, "spring.datasource.url=jdbc:" + address() + "?gssEncMode=require")))
                .hasStackTraceContaining("the parameter 'gssencmode'")
                .hasStackTraceContaining("the connection string comes from spring.datasource.url");
    }

    @Test
    void an_empty_ssl_parameter_demands_tls_as_it_does_for_the_applications_driver() {
        assertThatThrownBy(() -> save(application(
                        STORE,
                        "inlay.components.statestore.init-timeout=2s",
                        NO_JDBC,
                        "spring.datasource.url=jdbc:" + address() + "?ssl=",
                        "spring.datasource.username=postgres")))
                .hasStackTraceContaining("does not support SSL");
    }
}
