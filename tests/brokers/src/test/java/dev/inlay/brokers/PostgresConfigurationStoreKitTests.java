package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.configuration.ConfigurationStoreKit;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.testkit.internal.postgres.PostgresPair;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** The PostgreSQL store keeps what every configuration store promises, on a real server. */
class PostgresConfigurationStoreKitTests extends ConfigurationStoreKit {

    /** The table has a reserved word as its name. The payload is the one that Dapr expects. */
    static final String SCHEMA = """
            create table "order" (key varchar not null, value varchar not null, version varchar not null, metadata json);
            create function notify_change() returns trigger language plpgsql as $$
            begin
              perform pg_notify('config', json_build_object('table', tg_table_name, 'data', to_json(coalesce(new, old)))::text);
              return null;
            end $$;
            create trigger changes after insert or update or delete on "order" for each row execute function notify_change()""";

    private static PostgresPair servers;

    @BeforeAll
    static void startServers(@TempDir Path folder) throws IOException, SQLException {
        servers = PostgresServer.startPair(folder);
        execute(SCHEMA);
    }

    @AfterAll
    static void stopServers() throws IOException {
        servers.close();
    }

    private static String execute(String sql) throws SQLException {
        return servers.execute("postgres", sql);
    }

    private static TestManifest manifest() {
        return TestManifest.of("configuration.postgresql")
                .with(
                        "connectionString",
                        "postgres://postgres@127.0.0.1:" + servers.address().port() + "/postgres")
                .with("table", "public.order");
    }

    @Override
    protected ConfigurationStore createStore() {
        return manifest().with("notifyChannel", "config").create(ConfigurationStore.class);
    }

    @Override
    protected void write(Map<String, ConfigurationItem> items) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        PostgresPair.jdbcUrl("127.0.0.1:" + servers.primaryPort(), "postgres"));
                PreparedStatement replace = connection.prepareStatement(
                        "with gone as (delete from \"order\" where key = ?) insert into \"order\" select ?, ?, ? where ?")) {
            for (Map.Entry<String, ConfigurationItem> item : items.entrySet()) {
                replace.setString(1, item.getKey());
                replace.setString(2, item.getKey());
                replace.setString(3, item.getValue().value());
                replace.setString(4, item.getValue().version());
                replace.setBoolean(5, !item.getValue().isDeleted());
                replace.addBatch();
            }
            replace.executeBatch();
        }
    }

    @Override
    protected List<Outage> outages() {
        return List.of(
                write -> {
                    servers.address().silencePresent();
                    write.call();
                    servers.address().cut();
                },
                write -> {
                    // The store finds the server again only after the write.
                    servers.address().redirect(FreePorts.find());
                    servers.restartPrimary();
                    write.call();
                    servers.address().redirect(servers.primaryPort());
                    servers.awaitReplication();
                },
                write -> {
                    servers.demote();
                    servers.promote();
                    write.call();
                });
    }

    @Test
    void theGreatestVersionCountsAndHasItsMetadata() throws SQLException {
        Map<String, ConfigurationItem> view = follow(component(), "versions", "texts");

        execute("""
                insert into "order" values ('versions', 'ten', '10', '{"by": "ada", "n": 1, "none": null}'),
                  ('versions', 'nine', '9', null), ('versions', 'text', 'v11', '[]'),
                  ('texts', 'old', '1.0.0', 'null'), ('texts', 'new', '1.0.1', '{}')""");

        eventually(() -> assertThat(view)
                .isEqualTo(Map.of(
                        "versions", new ConfigurationItem("ten", "10", Map.of("by", "ada", "n", "1", "none", "")),
                        "texts", new ConfigurationItem("new", "1.0.1", Map.of()))));
        execute("delete from \"order\" where value = 'ten'");
        eventually(() -> assertThat(view).containsEntry("versions", new ConfigurationItem("nine", "9", Map.of())));
    }

    @Test
    void subscriptionsShareAConnectionWhichTheLastOneCloses() {
        ConfigurationStore store = manifest()
                .with(
                        "connectionString",
                        "postgres://postgres@127.0.0.1:" + servers.address().port()
                                + "/postgres?application_name=shared")
                .create(ConfigurationStore.class);
        Flux<Set<String>> watch = store.watch(Set.of(), Map.of("PGNOTIFYCHANNEL", "a.b"));
        List<Set<String>> reports = new CopyOnWriteArrayList<>();
        Disposable watches = Flux.range(0, 150).flatMap(each -> watch, 150).subscribe(reports::add);
        eventually(() -> assertThat(reports).hasSize(150));
        assertThat(connectionsOfShared()).isEqualTo("1");

        watches.dispose();

        eventually(() -> assertThat(connectionsOfShared()).isEqualTo("0"));
        assertThat(failureOf(store.watch(Set.of(), Map.of()).next())).hasMessageContaining("'notifyChannel'");
        assertThat(failureOf(store.watch(Set.of(), Map.of("pgNotifyChannel", "a\"; select 1"))
                        .next()))
                .hasMessageContaining("pgNotifyChannel is invalid");
        await(store.close());
    }

    private static String connectionsOfShared() {
        try {
            return execute("select count(*) from pg_stat_activity where application_name = 'shared'");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void anyOtherPayloadMakesTheSubscriberCompareAllKeys() throws SQLException {
        execute("insert into \"order\" values ('silent', 'old', '1')");
        Map<String, ConfigurationItem> view = follow(component(), "silent");

        execute(
                "set session_replication_role = replica; delete from \"order\" where key = 'silent'; notify config, 'changed'");

        eventually(() -> assertThat(view).isEmpty());
    }

    @Test
    void aMissingTableAWrongUserAndAnInvalidNameAreNamed() {
        for (List<String> mistake :
                List.of(List.of("table", "missing", "create table \"missing\""), List.of("user", "nobody", "nobody"))) {
            ConfigurationStore store =
                    manifest().with(mistake.get(0), mistake.get(1)).create(ConfigurationStore.class);
            Throwable failure = failureOf(store.init());
            assertThat(failure).hasMessageContaining(mistake.get(2));
            assertThat(failure instanceof InvalidComponentException).isEqualTo(mistake.contains("user"));
            await(store.close());
        }
        assertThatThrownBy(() -> manifest().with("table", "a\"b").create(ConfigurationStore.class))
                .hasMessageContaining("'table'");
    }

    @Test
    void theTriggerOfTheGuideReportsBothKeysOfARenamedItem() throws IOException, SQLException {
        String guide = Files.readString(Path.of("../../docs/configuration.md"));
        execute(guide.replaceFirst("(?s).*?```sql(.*?)```.*", "$1"));
        ConfigurationStore store = manifest()
                .with("table", "settings")
                .with("notifyChannel", "settings")
                .create(ConfigurationStore.class);
        Map<String, ConfigurationItem> view = follow(store);

        execute("insert into settings values ('old', repeat('x', 10000), '1')");
        eventually(() -> assertThat(view).containsOnlyKeys("old"));
        execute("update settings set key = 'new'");

        eventually(() -> assertThat(view).containsOnlyKeys("new"));
        await(store.close());
    }

    @Test
    void anImportedSecretLogsInTheDataSourceAndTheImportedStoreThatSharesItsDatabase(@TempDir Path folder)
            throws IOException, SQLException {
        execute("create user imported; grant select on \"order\" to imported");
        write(Map.of("shop.limit", ConfigurationItem.of("5")));
        Path secrets = Files.writeString(folder.resolve("secrets.json"), "{\"username\": \"imported\"}");

        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.config.name=none",
                        "--spring.application.name=shop",
                        "--spring.config.import=inlay:configuration:config/shop.limit,inlay:secrets:vault?prefix=spring.datasource.",
                        "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + servers.primaryPort() + "/postgres",
                        "--inlay.components.vault.type=secretstores.local.file",
                        "--inlay.components.vault.metadata.secretsFile=" + secrets,
                        "--inlay.components.config.type=configuration.postgresql",
                        "--inlay.components.config.init-timeout=30s",
                        "--inlay.components.config.metadata.table=order",
                        "--inlay.components.config.metadata.notifyChannel=config")) {
            try (Connection connection = context.getBean(DataSource.class).getConnection()) {
                assertThat(connection.getMetaData().getUserName()).isEqualTo("imported");
            }
            Environment environment = context.getEnvironment();
            assertThat(environment.getProperty("shop.limit")).isEqualTo("5");

            write(Map.of("shop.limit", ConfigurationItem.of("6")));

            eventually(() -> assertThat(environment.getProperty("shop.limit")).isEqualTo("6"));
        }
    }

    @EnableAutoConfiguration
    static class Shop {}

    @Test
    void aReadHasALimit() throws SQLException {
        execute(
                "create view large as select n::text as key, repeat('x', 1000000) as value, '' as version, null::jsonb as metadata"
                        + " from generate_series(1, 17) n");
        ConfigurationStore store = manifest().with("table", "large").create(ConfigurationStore.class);

        assertThat(failureOf(store.get(Set.of(), Map.of()))).hasMessageContaining("larger than 16 MiB");
        assertThat(result(store.get(Set.of("1"), Map.of()))).containsOnlyKeys("1");
        await(store.close());
    }

    @Test
    void changesArriveThroughPgBouncer(@TempDir Path folder) throws IOException, SQLException {
        try (PgBouncer pooler = new PgBouncer(servers.primaryPort(), "transaction", 2, folder)) {
            ConfigurationStore store = manifest()
                    .with("port", Integer.toString(pooler.port()))
                    .with("pgNotifyChannel", "config")
                    .create(ConfigurationStore.class);
            await(store.init());
            Map<String, ConfigurationItem> view = follow(store, "pooled");

            write(Map.of("pooled", ConfigurationItem.of("1")));

            eventually(() -> assertThat(view).containsOnlyKeys("pooled"));
            await(store.close());
        }
    }
}
