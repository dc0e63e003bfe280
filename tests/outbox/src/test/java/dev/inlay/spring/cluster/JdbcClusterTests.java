package dev.inlay.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateClient;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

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

    @Test
    void theTablesAreCreatedAfterTheMigrationsOfTheApplication(@TempDir Path home) throws IOException {
        Path script = Files.writeString(
                home.resolve("schema.sql"),
                "create table tables_before as select tablename from pg_tables where schemaname = 'public';"
                        + " create schema shop;");
        try (EmbeddedPostgres postgres = EmbeddedPostgres.builder()
                        .setPGStartupWait(Duration.ofMinutes(1))
                        .start();
                ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                        .web(WebApplicationType.NONE)
                        .run(
                                "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"),
                                "--spring.sql.init.mode=always",
                                "--spring.sql.init.schema-locations=" + script.toUri(),
                                "--spring.data.jpa.repositories.enabled=false",
                                "--spring.application.name=shop",
                                "--inlay.cluster.store=postgresql",
                                "--inlay.cluster.metadata.tablePrefix=shop.inlay_",
                                "--inlay.host-address=127.0.0.1",
                                "--inlay.isolated=false",
                                "--HOME=" + home)) {
            application.getBean(StateClient.class).blocking().save("order", "tea");

            JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
            assertThat(jdbc.queryForList("select tablename from tables_before", String.class))
                    .isEmpty();
            assertThat(jdbc.queryForList("select key from state", String.class)).containsExactly("shop||order");
            assertThat(jdbc.queryForList("select tablename from pg_tables where schemaname = 'shop'", String.class))
                    .contains("inlay_cluster_members", "inlay_locks", "inlay_pubsub_messages");
        }
    }
}
