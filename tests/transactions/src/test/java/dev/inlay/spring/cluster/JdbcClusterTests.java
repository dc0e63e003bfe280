package dev.inlay.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BlockingBindingClient;
import dev.inlay.state.StateClient;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A cluster in the database of an application with a {@code DataSource}. */
@Tag("slow")
class JdbcClusterTests {

    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
                "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
                "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
                "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
            })
    static class Application {}

    @AutoClose
    private static EmbeddedPostgres postgres;

    private static ConfigurableApplicationContext application;
    private static JdbcTemplate jdbc;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        Path script = Files.writeString(
                home.resolve("schema.sql"),
                "create table tables_before as select tablename from pg_tables where schemaname = 'public';"
                        + " create schema shop; create table notes (writer text);");
        postgres = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start();
        application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"),
                        "--spring.sql.init.mode=always",
                        "--spring.sql.init.schema-locations=" + script.toUri(),
                        "--spring.data.jpa.repositories.enabled=false",
                        "--spring.application.name=shop",
                        "--inlay.cluster.store=postgresql",
                        "--inlay.start.components=all",
                        "--inlay.cluster.metadata.tablePrefix=shop.inlay_",
                        "--inlay.components.sqldb.type=bindings.postgresql",
                        "--inlay.components.sqldb.metadata.connectionString=postgres://postgres@127.0.0.1:"
                                + postgres.getPort() + "/postgres",
                        "--inlay.host-address=127.0.0.1",
                        "--inlay.isolated=false",
                        "--HOME=" + home);
        jdbc = application.getBean(JdbcTemplate.class);
    }

    @AfterAll
    static void stop() {
        if (application != null) {
            application.close();
        }
    }

    @Test
    void theTablesAreCreatedAfterTheMigrationsOfTheApplication() {
        application.getBean(StateClient.class).blocking().save("order", "tea");

        assertThat(jdbc.queryForList("select tablename from tables_before", String.class))
                .isEmpty();
        assertThat(jdbc.queryForList("select key from inlay_state", String.class))
                .containsExactly("shop||order");
        assertThat(jdbc.queryForList("select tablename from pg_tables where schemaname = 'shop'", String.class))
                .contains("inlay_cluster_members", "inlay_locks", "inlay_pubsub_messages");
    }

    @Test
    void aCallOfTheBindingCommitsByItselfAlthoughTheTransactionAroundItRollsBack() {
        BlockingBindingClient bindings = application.getBean(BlockingBindingClient.class);

        application.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
            jdbc.update("insert into notes values ('application')");
            bindings.invoke("sqldb", "exec", null, Map.of("sql", "insert into notes values ('binding')"));
            transaction.setRollbackOnly();
        });

        assertThat(jdbc.queryForList("select writer from notes", String.class)).containsExactly("binding");
    }
}
