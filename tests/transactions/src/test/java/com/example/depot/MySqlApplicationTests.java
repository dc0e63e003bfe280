package com.example.depot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.component.mysql.internal.MySqlMigrationScript;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskOptions;
import dev.inlay.spring.internal.workflow.OutboxFormats;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateOptions;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** An application whose cluster is in the MySQL or MariaDB of its {@code DataSource}. */
@Tag("slow")
class MySqlApplicationTests {

    private static final Path SCRIPT = Path.of("../../components/mysql/src/main/resources/db/inlay/mysql/R__inlay.sql");
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    Path home;

    private MySqlServer server;
    private String database;

    private void createDatabase(Vendor vendor) {
        server = MySqlServer.shared(vendor);
        database = server.createDatabase();
    }

    private ConfigurableApplicationContext start(String url, String... properties) {
        Stream<String> common = Stream.of(
                "--spring.datasource.url=" + url,
                "--spring.data.jpa.repositories.enabled=false",
                "--spring.application.name=depot",
                "--inlay.cluster.store=mysql",
                "--inlay.host-address=127.0.0.1",
                "--inlay.isolated=false",
                "--HOME=" + home);
        return new SpringApplicationBuilder(Depot.class)
                .web(WebApplicationType.NONE)
                .run(Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }

    private void useEveryBlock(String url, String... properties) {
        try (ConfigurableApplicationContext depot = start(url, properties)) {
            BlockingWorkflowClient workflows =
                    depot.getBean(WorkflowClient.class).blocking();
            String parcel = "tea \\'東京😀";

            workflows.start(Depot.Delivery.class, "tea", delivery -> delivery.run(parcel));
            depot.getBean(TransactionTemplate.class)
                    .executeWithoutResult(transaction -> depot.getBean(StateClient.class)
                            .blocking()
                            .save("receipt", parcel, StateOptions.expiringAfter(LIMIT)));

            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(depot.getBean(StateClient.class).blocking().get(parcel, Integer.class))
                        .contains(1);
                assertThat(server.execute("SELECT instance_id FROM " + database + ".inlay_state_workflows"))
                        .contains("tea");
                assertThat(server.execute("SELECT id FROM " + database + ".inlay_outbox"))
                        .isEmpty();
            });
        }
    }

    private List<String> structure() {
        return server.execute("SHOW TABLES IN " + database + " LIKE 'inlay%'").stream()
                .map(table -> server.execute("SHOW CREATE TABLE " + database + "." + table)
                        .get(0))
                .map(definition -> definition.replaceAll(" AUTO_INCREMENT=\\d+", ""))
                .toList();
    }

    @Test
    void theMigrationHasTheStatementsThatInlayExecutes() throws IOException {
        String script = MySqlMigrationScript.of(OutboxFormats.all("MySQL"));
        if (Boolean.getBoolean("inlay.rewrite")) {
            Files.createDirectories(SCRIPT.getParent());
            Files.writeString(SCRIPT, script);
        }

        assertThat(SCRIPT).as("run this method with -Dinlay.rewrite=true").hasContent(script);
    }

    @ParameterizedTest
    @EnumSource
    void afterFlywayOrLiquibaseAUserWithoutDdlRightsHasTheTablesThatInlayCreates(Vendor vendor) {
        createDatabase(vendor);
        // The driver of the other vendor, with settings that suit only the application's own statements.
        Vendor other = vendor == Vendor.MYSQL ? Vendor.MARIADB : Vendor.MYSQL;
        useEveryBlock(
                other.url(server.port(), "") + "&useAffectedRows=true&useServerPrepStmts=true&useBulkStmts=true",
                "--spring.datasource.hikari.catalog=" + database,
                "--spring.datasource.hikari.connection-init-sql=SET time_zone = '-07:00'",
                "--spring.datasource.hikari.auto-commit=false",
                "--inlay.cluster.calls=database");
        List<String> createdByInlay = structure();
        server.execute("CREATE USER IF NOT EXISTS clerk@'%' IDENTIFIED BY '" + MySqlServer.PASSWORD + "'");

        for (String tool : List.of("flyway", "liquibase")) {
            createDatabase(vendor);
            server.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON " + database + ".* TO clerk@'%'");
            useEveryBlock(
                    server.jdbcUrl(database).replace("user=shop", "user=clerk"),
                    "--spring." + tool + ".enabled=true",
                    "--spring." + tool + ".url=" + server.jdbcUrl(database),
                    "--spring.flyway.locations=classpath:db/inlay/mysql",
                    "--spring.liquibase.change-log=classpath:db/inlay/mysql/R__inlay.sql");

            assertThat(structure()).as(tool).isEqualTo(createdByInlay);
        }
    }

    @ParameterizedTest
    @EnumSource
    void stateAndTasksCommitWithTheTransactionOfTheApplication(Vendor vendor) {
        createDatabase(vendor);
        try (ConfigurableApplicationContext depot = start(server.jdbcUrl(database), "--inlay.outbox.enabled=false")) {
            BlockingStateClient state = depot.getBean(StateClient.class).blocking();
            BlockingJobClient jobs = depot.getBean(JobClient.class).blocking();
            JdbcTemplate sql = depot.getBean(JdbcTemplate.class);
            String settings = "SELECT CONCAT(@@time_zone, @@sql_mode, LAST_INSERT_ID())";

            for (String parcel : List.of("undone", "kept")) {
                depot.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
                    sql.execute("DO LAST_INSERT_ID(500)");
                    if (vendor == Vendor.MARIADB) {
                        sql.execute("SET sql_mode = CONCAT(@@sql_mode, ',SIMULTANEOUS_ASSIGNMENT')");
                    }
                    String before = sql.queryForObject(settings, String.class);
                    state.delete("absent");
                    // Commits by itself, beside the key that was not found.
                    depot.getBean(InlayRuntime.class)
                            .state()
                            .save("absent " + parcel, 1)
                            .block(Duration.ofSeconds(10));
                    state.save("note " + parcel, "replaced");
                    state.save("note " + parcel, "it's \\ here");
                    for (int duplicate = 0; duplicate < 2; duplicate++) {
                        jobs.enqueue(
                                Depot.Porter.class,
                                porter -> porter.store(parcel),
                                TaskOptions.now().withKey(parcel));
                    }
                    assertThat(state.get("note " + parcel, String.class)).contains("it's \\ here");
                    assertThat(server.execute("SELECT id FROM " + database + ".inlay_state"))
                            .noneMatch(id -> id.contains("note"));
                    assertThat(sql.queryForObject(settings, String.class)).isEqualTo(before);
                    if (parcel.equals("undone")) {
                        transaction.setRollbackOnly();
                    }
                });
            }

            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(server.execute(
                                "SELECT queue FROM " + database + ".inlay_cluster_jobs WHERE job_key LIKE '%kept%'"))
                        .isEmpty();
                assertThat(state.get("kept", Integer.class)).contains(1);
            });
            assertThat(state.get("note kept", String.class)).isPresent();
            assertThat(state.get("note undone", String.class)).isEmpty();
            assertThat(state.get("undone", Integer.class)).isEmpty();
        }
    }

    @Test
    void everyBlockWorksBehindDruidsFirewallWithSafeUpdatesAndMyIsamAsTheDefault() {
        createDatabase(Vendor.MYSQL);
        // Spring Boot sets no other properties of this pool.
        System.setProperty("druid.filters", "wall");
        try {
            useEveryBlock(
                    server.jdbcUrl(database) + "&sessionVariables=sql_safe_updates=1,default_storage_engine=MyISAM",
                    "--spring.datasource.type=com.alibaba.druid.pool.DruidDataSource");
        } finally {
            System.clearProperty("druid.filters");
        }

        assertThat(structure())
                .filteredOn(table -> !table.contains("ENGINE=InnoDB"))
                .allMatch(table -> table.matches("(?s)inlay_(metadata|state_workflow_version)\\s.*"));
    }

    @Test
    void anApplicationWithAnotherDatabaseIsToldWhatToSet() {
        assertThatThrownBy(() -> start("jdbc:h2:mem:depot"))
                .hasStackTraceContaining("The application has no DataSource for MySQL or MariaDB");
    }
}
