package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tasks in transactions whose connections have another schema, database or role than the scheduler. */
@Tag("slow")
class TenantTaskTransactionTests extends TaskShops {

    @Test
    void a_tenant_with_its_own_schema_reaches_the_jobs_and_finds_its_task_right_after_the_commit() {
        AtomicReference<String> name = new AtomicReference<>("");
        cluster.inJpa(status -> {
            cluster.sql().execute("set local search_path = tenant");
            name.set(cluster.send("found", LATER.withKey("found")));
        });

        assertThat(cluster.jobs().runNow(String.valueOf(name.get()))).isTrue();
        cluster.assertRuns("found");
    }

    @Test
    void a_task_is_refused_in_the_database_of_a_tenant() {
        TENANT.set("postgres");
        assertThatThrownBy(() -> cluster.inJpa(status -> cluster.send("refused")))
                .isInstanceOf(MissingTableException.class);
        TENANT.set("alone");
        assertThatThrownBy(() -> cluster.inJpa(status -> cluster.send("refused")))
                .hasMessageContainingAll("routed to a database", "immediately()");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_task_is_refused_in_a_transaction_of_an_unknown_resource(Shop shop) {
        TransactionTemplate unknown = new TransactionTemplate(new JdbcTransactionManager(database("postgres")));

        assertThatThrownBy(() -> unknown.executeWithoutResult(status -> shop.send("refused")))
                .hasMessageContainingAll("a transaction manager that is a bean", "immediately()");
    }

    @Test
    void a_user_who_may_not_insert_jobs_enqueues_through_the_outbox() {
        // Each transaction of a tenant has a new connection, so the role ends with it.
        TENANT.set("cluster");
        cluster.sql()
                .execute(
                        "create role clerk; grant all on all tables in schema public to clerk;"
                                + " alter default privileges grant all on tables to clerk; revoke insert on inlay_cluster_jobs from clerk");

        cluster.inJpa(status -> {
            cluster.sql().execute("set role clerk");
            cluster.send("relayed");
            assertThat(cluster.sql().queryForList("select pubsub from inlay_outbox", String.class))
                    .containsExactly("inlay:tasks");
        });

        cluster.assertRuns("relayed");
    }
}
