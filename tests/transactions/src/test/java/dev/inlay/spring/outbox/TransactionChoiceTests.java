package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.internal.telemetry.InboundObservationContext;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.JdbcDatabases;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.ObservationView;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The outbox and the inbox write in the transaction of their caller, whichever of several managers has it. The primary
 * database commits what is written outside of a transaction; the others lose it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionChoiceTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();
    private final TestBroker broker = applications.broker;
    private ConfigurableApplicationContext shop;

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {

        private static HikariDataSource database(boolean autoCommit) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
            pool.setAutoCommit(autoCommit);
            return pool;
        }

        @Bean
        HikariDataSource ordersPool() {
            return database(true);
        }

        @Bean
        TestJta jta(@Qualifier("ordersPool") DataSource pool) {
            return new TestJta(pool);
        }

        @Bean
        @Primary
        DataSource orders(TestJta jta) {
            return new TransactionAwareDataSourceProxy(jta.dataSource());
        }

        @Bean
        HikariDataSource customers() {
            return database(false);
        }

        @Bean
        HikariDataSource invoices() {
            return database(false);
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(@Qualifier("invoices") DataSource invoices) {
            LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(invoices);
            factory.setPackagesToScan("com.example.none");
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            return factory;
        }

        @Bean
        @Primary
        JtaTransactionManager global(TestJta jta) {
            return new JtaTransactionManager(jta);
        }

        @Bean
        JdbcTransactionManager primary(DataSource orders) {
            return new JdbcTransactionManager(orders);
        }

        @Bean
        JdbcTransactionManager lazy(@Qualifier("customers") DataSource customers) {
            return new JdbcTransactionManager(new LazyConnectionDataSourceProxy(customers));
        }

        @Bean
        JpaTransactionManager jpa(EntityManagerFactory entities) {
            return new JpaTransactionManager(entities);
        }

        @Bean
        ObservationRegistry observations() {
            return ObservationRegistry.create();
        }
    }

    @BeforeAll
    void start() {
        shop = applications.start(
                Application.class,
                Stream.of(
                        Applications.WITHOUT_R2DBC,
                        "--spring.data.jpa.repositories.enabled=false",
                        "--inlay.outbox.create-tables=true"));
        shop.getBean(PublishClient.class);
        shop.getBean(Inbox.class);
    }

    @BeforeEach
    void forgetEvents() {
        broker.messages.clear();
    }

    @AfterAll
    void stop() {
        applications.close();
    }

    private void run(String manager, int propagation, boolean commits, Runnable work) {
        TransactionTemplate transaction =
                new TransactionTemplate(shop.getBean(manager, PlatformTransactionManager.class));
        transaction.setPropagationBehavior(propagation);
        transaction.executeWithoutResult(status -> {
            work.run();
            if (!commits) {
                status.setRollbackOnly();
            }
        });
    }

    private void commit(String manager, Runnable work) {
        run(manager, TransactionDefinition.PROPAGATION_REQUIRES_NEW, true, work);
    }

    private void rollBack(String manager, Runnable work) {
        run(manager, TransactionDefinition.PROPAGATION_REQUIRES_NEW, false, work);
    }

    private void readPrimary() {
        new JdbcTemplate(shop.getBean(TestJta.class).dataSource()).execute("SELECT 1");
    }

    private void publish(String event) {
        shop.getBean(PublishClient.class)
                .blocking()
                .publish("pubsub", "orders", event, PublishOptions.DEFAULT.withKey("shop"));
    }

    /** An event that is stored by mistake is in the broker before the last ones, which have its key. */
    private void assertPublished(String... events) {
        List<String> managers = List.of("primary", "lazy", "jpa");
        managers.forEach(manager -> commit(manager, () -> publish("end of " + manager)));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(broker.events())
                        .filteredOn(event -> event.startsWith("end of"))
                        .hasSameSizeAs(managers));
        assertThat(broker.events())
                .filteredOn(event -> !event.startsWith("end of"))
                .containsExactlyInAnyOrder(events);
    }

    @ParameterizedTest
    @ValueSource(strings = {"primary", "lazy", "jpa", "global"})
    void a_rollback_takes_back_the_event_and_the_id_although_the_primary_database_was_read(String manager) {
        Inbox inbox = shop.getBean(Inbox.class);

        rollBack(manager, () -> {
            readPrimary();
            assertThat(inbox.firstTime(manager)).isTrue();
            publish("rolled back");
        });
        commit(manager, () -> {
            readPrimary();
            assertThat(inbox.firstTime(manager)).isTrue();
            publish("committed");
        });

        commit(manager, () -> assertThat(inbox.firstTime(manager)).isFalse());
        assertPublished("committed");
    }

    @ParameterizedTest
    @CsvSource({"primary,primary", "primary,lazy", "primary,jpa", "jpa,primary", "jpa,lazy", "lazy,jpa", "global,jpa"})
    void an_event_belongs_to_the_innermost_transaction(String outer, String inner) {
        commit(outer, () -> {
            rollBack(inner, () -> publish("inner rolled back"));
            publish("outer");
        });
        rollBack(outer, () -> {
            commit(inner, () -> publish("inner"));
            publish("outer rolled back");
        });

        assertPublished("outer", "inner");
    }

    @Test
    void a_method_that_only_supports_transactions_is_in_that_of_its_caller_or_in_none() {
        rollBack(
                "jpa",
                () -> run("primary", TransactionDefinition.PROPAGATION_SUPPORTS, true, () -> {
                    readPrimary();
                    publish("rolled back");
                }));
        run("primary", TransactionDefinition.PROPAGATION_SUPPORTS, true, () -> {
            readPrimary();
            publish("at once");
            assertThat(broker.events()).contains("at once");
            assertThatIllegalStateException()
                    .isThrownBy(() -> shop.getBean(Inbox.class).firstTime("1"));
        });

        assertPublished("at once");
    }

    @Test
    void a_rollback_to_a_savepoint_takes_back_the_events_after_it() {
        commit("primary", () -> {
            publish("before");
            run("primary", TransactionDefinition.PROPAGATION_NESTED, false, () -> publish("rolled back"));
        });

        assertPublished("before");
    }

    @ParameterizedTest
    @ValueSource(strings = {"primary", "lazy", "jpa", "global"})
    void an_event_is_stored_until_the_commit_and_published_at_once_after_it(String manager) {
        commit(
                manager,
                () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        publish("before");
                        assertThat(broker.events()).isEmpty();
                    }

                    @Override
                    public void afterCommit() {
                        publish("after");
                        assertThat(broker.events()).contains("after");
                        assertThatIllegalStateException()
                                .isThrownBy(() -> shop.getBean(Inbox.class).firstTime("late"));
                    }
                }));

        assertPublished("before", "after");
    }

    @Test
    void an_action_after_the_commit_is_dropped_with_the_savepoint_before_it() {
        List<String> done = new CopyOnWriteArrayList<>();
        JdbcDatabase database = shop.getBean(JdbcDatabases.class).all().get(0);

        commit("primary", () -> {
            database.afterCommit(() -> done.add("before")).block(LIMIT);
            run(
                    "primary",
                    TransactionDefinition.PROPAGATION_NESTED,
                    false,
                    () -> database.afterCommit(() -> done.add("rolled back")).block(LIMIT));
        });

        assertThat(done).containsExactly("before");
    }

    @Test
    void events_without_an_id_are_no_duplicates_of_each_other() {
        CloudEvent<String> event = new CloudEvent<>("", "shop", "placed", null, null, "tea", Map.of());
        Inbox inbox = shop.getBean(Inbox.class);

        commit("primary", () -> assertThat(inbox.firstTime(event)).isTrue());
        commit("primary", () -> assertThat(inbox.firstTime(event)).isTrue());
        assertThatIllegalStateException().isThrownBy(() -> inbox.firstTime(event));
    }

    @Test
    void a_stored_event_is_published_in_its_trace() {
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        List<String> parents = new CopyOnWriteArrayList<>();
        shop.getBean(ObservationRegistry.class).observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStart(Observation.Context context) {
                ObservationView parent = context.getParentObservation();
                if (parent != null && parent.getContextView() instanceof InboundObservationContext relay) {
                    parents.add(
                            Objects.requireNonNull(relay.getCarrier()).first("traceparent") + " " + context.getName());
                }
            }
        });

        commit(
                "primary",
                () -> shop.getBean(PublishClient.class)
                        .blocking()
                        .publish(
                                "pubsub",
                                "orders",
                                "traced",
                                PublishOptions.DEFAULT.withKey("shop").withMetadata("cloudevent.traceparent", trace)));

        assertPublished("traced");
        assertThat(parents).containsExactly(trace + " inlay.pubsub.publish");
    }
}
