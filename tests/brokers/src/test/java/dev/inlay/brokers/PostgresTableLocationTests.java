package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;

/** Existing tables stay in use, and environments with a schema each share none. */
class PostgresTableLocationTests extends DataSourceTestBase {

    PostgresTableLocationTests(PostgresServer server) {
        super(server);
    }

    @Test
    void theDatabaseOfThePropertiesStaysWhateverTheBeansLeadTo() throws SQLException {
        String other = server.createDatabase();
        String otherUrl = url(server.port(), other);

        save(startWithProperties(pool(otherUrl, null)), "url");
        save(startWithProperties(pool(url + "?PGDBNAME=" + other, null)), "parameter");
        save(startWithProperties(router(pool(otherUrl, null), pool(url, TO_STAGING))), "tenant");
        save(startWithProperties(configured(new Qualified(), url, TO_STAGING)), "qualified later");

        assertThat(keys("public"))
                .containsExactlyInAnyOrder("shop||url", "shop||parameter", "shop||tenant", "shop||qualified later");
    }

    @Test
    void environmentsWithASchemaEachShareNothing() {
        save(startWithProperties(pool(url, null)), "production");
        save(startWithProperties(pool(url, TO_STAGING)), "staging");

        assertThat(keys("public")).containsExactly("shop||production");
        assertThat(keys("Staging")).containsExactly("shop||staging");
    }

    @Test
    void tablesStayInUseWhenTheSchemaOfADecoratorAppearsLater() throws SQLException {
        sql.execute("drop schema \"Staging\"");
        save(startWithProperties(inStaging("decorator")), "before");
        sql.execute("create schema \"Staging\"");
        save(startWithProperties(inStaging("decorator")), "after");

        assertThat(keys("public")).containsExactlyInAnyOrder("shop||before", "shop||after");
    }

    private void createTablesOfARelease() throws IOException {
        for (String name : List.of("cluster", "state-v2", "pubsub", "locks")) {
            sql.execute(new ClassPathResource("dev/inlay/component/postgres/" + name + ".sql")
                    .getContentAsString(StandardCharsets.UTF_8));
        }
        sql.execute("insert into state (key, value) values ('shop||old', '1')");
    }

    @ParameterizedTest
    @ValueSource(strings = {TO_STAGING, "set role pg_monitor"})
    void theTablesOfAReleaseAreFoundWhereThePoolDoesNotReachThem(String initSql) throws IOException {
        createTablesOfARelease();

        var application = start(List.of(pool(url, initSql), new Handlers()), "spring.datasource.url=" + url);
        useBlocks(application);

        assertThat(application.getBean(StateClient.class).blocking().get("old", Integer.class))
                .contains(1);
        assertThat(schemas()).containsExactly("public");
    }

    @Test
    void anEnvironmentThatHasLeftTheTablesOfAReleaseNeverReturns() throws IOException {
        createTablesOfARelease();

        save(startWithProperties(pool(url, TO_STAGING), "inlay.cluster.metadata.findFormerTables=false"), "first");
        save(startWithProperties(pool(url, TO_STAGING)), "second");

        assertThat(keys("Staging")).containsExactlyInAnyOrder("shop||first", "shop||second");
    }

    @Test
    void componentsInDifferentSchemasShareConnections() throws IOException {
        createTablesOfARelease();
        sql.execute("drop table inlay_pubsub_version, inlay_pubsub_groups, inlay_pubsub_messages");

        useBlocks(start(List.of(pool(url, TO_STAGING), new Handlers()), "spring.datasource.url=" + url));

        assertThat(keys("public")).contains("shop||old", "shop||order");
        assertThat(sql.queryForList("select topic from \"Staging\".inlay_pubsub_groups", String.class))
                .contains("orders");
    }

    @Test
    void theTablesOfAReleaseAreFoundInTheSearchPathOfTheDatabase() throws IOException {
        sql.execute("create schema shop; alter database " + database + " set search_path = shop");
        createTablesOfARelease();

        save(startWithProperties(pool(url + "?currentSchema=public", null)), "new");

        assertThat(keys("shop")).containsExactlyInAnyOrder("shop||old", "shop||new");
    }

    @Test
    void movedTablesStayInUseWhenOthersAppearInTheirFormerSchema() throws IOException {
        createTablesOfARelease();
        sql.queryForList("select tablename from pg_tables where schemaname = 'public'", String.class)
                .forEach(table -> sql.execute("alter table " + table + " set schema \"Staging\""));
        startWithProperties(pool(url, TO_STAGING)).close();
        createTablesOfARelease();

        save(startWithProperties(pool(url, TO_STAGING)), "new");

        assertThat(keys("Staging")).containsExactlyInAnyOrder("shop||old", "shop||new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", with a migration"})
    void theStoredCommentMarksTheTablesOfAnotherEnvironment(String ending) throws IOException {
        createTablesOfARelease();
        sql.execute(
                "comment on table dapr_metadata is 'Created by Inlay in the schema of its application" + ending + "'");

        save(startWithProperties(pool(url, TO_STAGING)), "new");

        assertThat(keys("Staging")).containsExactly("shop||new");
    }
}
