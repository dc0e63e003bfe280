package com.example.depot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.postgres.internal.MigrationScript;
import dev.inlay.spring.internal.workflow.OutboxFormats;
import dev.inlay.state.StateClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowCriteria;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import liquibase.exception.LiquibaseException;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;

/** The complete schema as a migration. The user {@code clerk} has no DDL rights, and {@code migrator} is no superuser. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class MigrationTests {

    private static final String RESOURCE = "db/inlay/postgresql/R__inlay.sql";
    private static final Path SOURCE = Path.of("../../components/postgres/src/main/resources", RESOURCE);

    /** The tables with storage settings, which an instance may apply only after its start. */
    private static final List<String> QUEUES = List.of(
            "inlay_cluster_jobs",
            "inlay_cluster_scheduler_replicas",
            "inlay_outbox",
            "inlay_outbox_lease",
            "inlay_pubsub_messages");

    @TempDir
    static Path home;

    private static EmbeddedPostgres postgres;
    private static JdbcTemplate sql;
    private static List<String> createdByInlay;
    private static String script;

    @BeforeAll
    static void letInlayCreateItsTables() throws IOException {
        postgres = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start();
        new JdbcTemplate(postgres.getPostgresDatabase())
                .execute("create role clerk login; create role migrator login; alter schema public owner to migrator;"
                        + " grant create on database postgres to migrator");
        sql = new JdbcTemplate(postgres.getDatabase("migrator", "postgres"));
        useEveryBlock("migrator", "--inlay.cluster.calls=auto");
        createdByInlay = structure();
        script = MigrationScript.of(
                OutboxFormats.all("PostgreSQL"),
                sql.query(
                        "select relname, unnest(reloptions) collate \"C\" from pg_class"
                                + " where relnamespace = 'public'::regnamespace and relkind = 'r' order by 1, 2",
                        (row, number) -> new MigrationScript.Setting(row.getString(1), row.getString(2))));
    }

    @AfterAll
    static void stopServer() throws IOException {
        postgres.close();
    }

    @BeforeEach
    void emptyDatabase() {
        sql.execute(
                "drop schema public cascade; create schema public; grant usage on schema public to clerk;"
                        + " alter default privileges for role migrator grant select, insert, update, delete on tables to clerk");
    }

    private static ConfigurableApplicationContext start(String user, String... properties) {
        Stream<String> common = Stream.of(
                "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                "--spring.datasource.username=" + user,
                "--spring.data.jpa.repositories.enabled=false",
                "--spring.application.name=depot",
                "--inlay.cluster.store=postgresql",
                "--inlay.host-address=127.0.0.1",
                "--inlay.isolated=false",
                "--HOME=" + home);
        return new SpringApplicationBuilder(Depot.class)
                .web(WebApplicationType.NONE)
                .run(Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }

    private static void useEveryBlock(String user, String... properties) {
        try (ConfigurableApplicationContext depot = start(user, properties)) {
            BlockingWorkflowClient workflows =
                    depot.getBean(WorkflowClient.class).blocking();
            StateClient state = depot.getBean(StateClient.class);

            workflows.start(Depot.Delivery.class, "tea", delivery -> delivery.run("tea"));

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(state.blocking().get("tea", Integer.class)).isPresent();
                assertThat(column("select relname from pg_class where relkind = 'r' and reloptions is not null"))
                        .containsExactlyInAnyOrderElementsOf(QUEUES);
                assertThat(workflows.find(WorkflowCriteria.named("Delivery"), 10))
                        .hasSize(1);
            });
        }
    }

    private static List<String> column(String query) {
        return sql.queryForList(query, String.class);
    }

    /** Each line begins with the name of a table. */
    private static List<String> structure() {
        return column("""
                select line from (
                  select concat_ws(' ', table_name, ordinal_position, column_name, data_type, character_maximum_length,
                      collation_name, is_nullable, column_default, identity_generation)
                    from information_schema.columns where table_schema = 'public'
                  union all select tablename || ' ' || indexdef from pg_indexes where schemaname = 'public'
                  union all select relname || ' ' || unnest(reloptions) from pg_class where relnamespace = 'public'::regnamespace
                ) lines (line) where line !~ '^(flyway|databasechangelog)' order by 1""");
    }

    @Test
    void theFileIsWhatInlayCreatesItself() throws IOException {
        if (Boolean.getBoolean("inlay.rewrite")) {
            Files.writeString(SOURCE, script);
        }

        assertThat(SOURCE)
                .content(UTF_8)
                .as("run this method with -Dinlay.rewrite=true")
                .isEqualTo(script);
        sql.execute(script);
        assertThat(structure()).isEqualTo(createdByInlay).allMatch(line -> line.startsWith("inlay_"));
    }

    @Test
    void afterFlywayAUserWithoutDdlRightsUsesEveryBlock() {
        useEveryBlock(
                "clerk",
                "--inlay.cluster.calls=database",
                "--spring.flyway.enabled=true",
                "--spring.flyway.user=migrator",
                "--spring.flyway.locations=classpath:db/migration,classpath:db/inlay/postgresql");

        assertThat(structure()).isEqualTo(createdByInlay);
        assertThat(column("select instance_id from inlay_state_workflows")).contains("tea");
    }

    @Test
    void afterLiquibaseSuchAUserDoesSoEvenWithTheFirstDefaults() {
        useEveryBlock(
                "clerk",
                "--spring.liquibase.enabled=true",
                "--spring.liquibase.user=migrator",
                "--spring.liquibase.change-log=classpath:com/example/depot/changelog.yaml");

        assertThat(structure()).isEqualTo(createdByInlay);
        assertThat(column("select instance_id from inlay_state_workflows")).contains("tea");
    }

    @Test
    void theTablesOfTheSeparateFilesAreKeptAndCompleted() throws IOException {
        for (String file : List.of("cluster", "state-v2", "pubsub", "locks")) {
            sql.execute(
                    new ClassPathResource("dev/inlay/component/postgres/" + file + ".sql").getContentAsString(UTF_8));
        }
        sql.execute("insert into state (key, value) values ('depot||old', '1');"
                + " alter table inlay_pubsub_messages reset (autovacuum_vacuum_threshold)");

        sql.execute(script);

        assertThat(structure())
                .containsExactlyInAnyOrderElementsOf(createdByInlay.stream()
                        .map(line -> line.replace("inlay_state", "state").replace("inlay_metadata", "dapr_metadata"))
                        .toList());
        useEveryBlock("clerk");
        assertThat(column("select key from state")).contains("depot||old", "depot||tea");
        assertThat(column("select instance_id from state_workflows")).contains("tea");
    }

    @Test
    void bothToolsApplyTheFileOfAnotherReleaseDespiteItsChecksum(@TempDir Path folder)
            throws IOException, LiquibaseException {
        Path file = folder.resolve("R__inlay.sql");
        for (String release : List.of("first", "second", "first")) {
            Files.writeString(
                    file,
                    script + "create table if not exists runs (release text); insert into runs values ('" + release
                            + "');");
            Flyway.configure()
                    .dataSource(sql.getDataSource())
                    .locations("filesystem:" + folder)
                    .load()
                    .migrate();
            SpringLiquibase liquibase = new SpringLiquibase();
            liquibase.setDataSource(sql.getDataSource());
            liquibase.setResourceLoader(new DefaultResourceLoader());
            liquibase.setChangeLog("file:" + file);
            liquibase.afterPropertiesSet();
        }

        assertThat(column("select release from runs"))
                .containsExactly("first", "first", "second", "second", "first", "first");
    }

    @Test
    void flywayAcceptsABuildWithoutTheFileWithTheDocumentedSetting() {
        FluentConfiguration flyway = Flyway.configure().dataSource(sql.getDataSource());
        flyway.locations("classpath:db/inlay/postgresql").load().migrate();

        flyway.locations("filesystem:" + home);
        assertThat(flyway.load().validateWithResult().validationSuccessful).isFalse();
        flyway.ignoreMigrationPatterns("repeatable:missing", "*:future");
        assertThat(flyway.load().validateWithResult().validationSuccessful).isTrue();
    }

    @Test
    void theFileLeavesNewerVersionsAndWhatTheApplicationOwns() {
        sql.execute("create table state (id int); create table dapr_metadata (id int)");
        List<String> own = structure();
        sql.execute(script);
        assertThat(structure()).filteredOn(line -> !line.startsWith("inlay_")).isEqualTo(own);
        sql.execute("update inlay_metadata set value = '99';"
                + " alter table inlay_pubsub_messages set (autovacuum_vacuum_threshold = 7)");
        List<String> before = structure();

        sql.execute(script);

        assertThat(structure()).isEqualTo(before);
        assertThat(column("select value from inlay_metadata")).containsOnly("99");
    }

    @Test
    void theFileRefusesAnotherTableWithAnyOfItsNames() {
        for (String table : createdByInlay.stream()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .distinct()
                .toList()) {
            sql.execute("create table " + table + " (own int)");

            assertThatException()
                    .isThrownBy(() -> sql.execute(script))
                    .havingRootCause()
                    .withMessageContaining("the table " + table + " is not one of Inlay");
            sql.execute("drop table " + table);
        }
        assertThat(structure()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "inlay_state, inlay.state.metadata.tablePrefix",
        "inlay_cluster_jobs, inlay.cluster.metadata.tablePrefix"
    })
    void aStartBesideAnotherTableWithOneOfTheNamesFailsWithTheCure(String table, String cure, CapturedOutput output) {
        sql.execute("create table " + table + " (own int)");

        assertThatException().isThrownBy(() -> start("migrator").close());

        assertThat(output).contains(table + " that is not", cure).doesNotContain("reachable");
        assertThat(structure()).filteredOn(line -> line.startsWith(table + " ")).hasSize(1);
    }

    @Test
    void withoutTheMigrationAUserWithoutDdlRightsIsToldOfIt(CapturedOutput output) {
        assertThatException().isThrownBy(() -> start("clerk").close());

        assertThat(output)
                .contains("classpath:db/inlay/postgresql", "search path")
                .doesNotContain("reachable");
    }

    @Test
    void tablesBehindTheFirstSchemaOfTheSearchPathAreUsedWithAWarning(CapturedOutput output) {
        sql.execute(script + "create schema staging");

        start("migrator", "--spring.datasource.hikari.connection-init-sql=set search_path = staging, public")
                .close();

        assertThat(output).contains("in the schema public, which is not the first of the search path");
        assertThat(column("select tablename from pg_tables where schemaname = 'staging'"))
                .isEmpty();
    }
}
