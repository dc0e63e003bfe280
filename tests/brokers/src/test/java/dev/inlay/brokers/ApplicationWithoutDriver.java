package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.binding.BindingClient;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

/** An application with R2DBC that uses the PostgreSQL components, in a JVM whose class path lacks the JDBC driver. */
@EnableAutoConfiguration
class ApplicationWithoutDriver {

    static final String DONE = "All components have worked";

    private final CompletableFuture<Integer> delivered = new CompletableFuture<>();

    @Topic(name = "orders")
    void ordered(Integer number) {
        delivered.complete(number);
    }

    /** The arguments are the URL for R2DBC, and a connection string with TLS. */
    public static void main(String[] arguments) {
        assertThatThrownBy(() -> Class.forName("org.postgresql.Driver")).isInstanceOf(ClassNotFoundException.class);
        SpringApplicationBuilder application = new SpringApplicationBuilder(ApplicationWithoutDriver.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=shop",
                        "spring.r2dbc.url=" + arguments[0],
                        "spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
                        "inlay.isolated=true",
                        "inlay.components.statestore.type=state.postgresql",
                        "inlay.components.statestore.init-timeout=1m",
                        "inlay.components.pubsub.type=pubsub.postgresql",
                        "inlay.components.pubsub.init-timeout=1m",
                        "inlay.components.sql.type=bindings.postgresql",
                        "inlay.components.sql.init-timeout=1m",
                        "inlay.components.sql.metadata.connectionString=" + arguments[1]);
        try (ConfigurableApplicationContext context = application.run()) {
            StateClient state = context.getBean(StateClient.class);
            Calls.await(state.save("order", 7));
            assertThat(Calls.await(state.get("order", Integer.class))).isEqualTo(7);

            Calls.await(context.getBean(PublishClient.class).publish("pubsub", "orders", 7));
            assertThat(context.getBean(ApplicationWithoutDriver.class).delivered)
                    .succeedsWithin(Calls.TIMEOUT)
                    .isEqualTo(7);

            BindingClient binding = context.getBean(BindingClient.class);
            assertThat(Calls.await(query(binding, "select ssl, '?' from pg_stat_ssl where pid = pg_backend_pid()")))
                    .isEqualTo("[[true,\"?\"]]");
            assertThat(Calls.failureOf(query(binding, "select 1 / 0")))
                    .hasMessageContaining("postgres: division by zero");

            assertThat(notifiedKeys(arguments[1], binding)).containsExactly("colour");
        }
        System.out.println(DONE);
    }

    /** Events also arrive by polling, so only this shows that notifications do. The first element says that the store listens. */
    private static Set<String> notifiedKeys(String connectionString, BindingClient binding) {
        ConfigurationStore store = TestManifest.of("configuration.postgresql")
                .with(Map.of("connectionString", connectionString, "table", "unused", "notifyChannel", "no_driver"))
                .create(ConfigurationStore.class);
        Mono<String> notify = query(binding, "notify no_driver, '{\"data\":{\"key\":\"colour\"}}'");
        try {
            return Calls.result(store.watch(Set.of(), Map.of())
                    .concatMap(keys -> keys.isEmpty() ? notify.then(Mono.empty()) : Mono.just(keys))
                    .next());
        } finally {
            Calls.await(store.close());
        }
    }

    private static Mono<String> query(BindingClient binding, String sql) {
        return binding.invoke("sql", "query", null, Map.of("sql", sql)).map(result -> result.text());
    }
}
