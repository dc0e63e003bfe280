package dev.inlay.spring.internal.job;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskOptions;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.outbox.InlayOutboxAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import jakarta.persistence.EntityManagerFactory;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/** Hibernate chooses the schema of a tenant, so the application's data source is a plain pool. */
class HibernateTenantTests {

    private static final String URL = "jdbc:h2:mem:hibernate-tenants";
    private static final String DEFAULT = "PUBLIC";
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> DEFAULT);

    static class Mails {
        @Durable
        void send() {}
    }

    static class Tenants extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String>
            implements CurrentTenantIdentifierResolver<String> {

        private static final long serialVersionUID = 1;

        @Override
        protected DataSource selectAnyDataSource() {
            return selectDataSource(DEFAULT);
        }

        @Override
        protected DataSource selectDataSource(String tenant) {
            return new DriverManagerDataSource(URL + ";SCHEMA=" + tenant);
        }

        @Override
        public String resolveCurrentTenantIdentifier() {
            return TENANT.get();
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    static class Persistence {

        @Bean
        HikariDataSource dataSource() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(URL);
            return pool;
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource pool) {
            LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(pool);
            factory.setPackagesToScan("no.entities");
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setJpaPropertyMap(Map.of(
                    "hibernate.multi_tenant_connection_provider",
                    new Tenants(),
                    "hibernate.tenant_identifier_resolver",
                    new Tenants()));
            return factory;
        }

        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory entities) {
            return new JpaTransactionManager(entities);
        }
    }

    @AfterEach
    void leaveTenant() {
        TENANT.remove();
    }

    @Test
    void a_task_is_refused_in_a_schema_whose_outbox_is_not_read(@TempDir Path folder) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        InlayAutoConfiguration.class,
                        InlayMethodAutoConfiguration.class,
                        InlayOutboxAutoConfiguration.class,
                        InlayJobTransactionAutoConfiguration.class))
                .withUserConfiguration(Persistence.class, Mails.class)
                .withPropertyValues(
                        "spring.application.name=shop",
                        "HOME=" + folder,
                        "inlay.isolated=false",
                        "inlay.pubsub.embedded=false")
                .run(context -> {
                    BlockingJobClient jobs = context.getBean(JobClient.class).blocking();
                    Supplier<String> enqueue =
                            () -> new TransactionTemplate(context.getBean(JpaTransactionManager.class))
                                    .execute(status -> jobs.enqueue(
                                            Mails.class, Mails::send, TaskOptions.after(Duration.ofDays(1))));
                    String task = enqueue.get();
                    await().until(() -> jobs.status(task) != null);
                    new JdbcTemplate(context.getBean(DataSource.class))
                            .batchUpdate(
                                    "create schema acme",
                                    "create table acme.inlay_outbox as select * from inlay_outbox with no data",
                                    "create table acme.inlay_outbox_lease as select * from inlay_outbox_lease with no data");
                    TENANT.set("ACME");

                    assertThatThrownBy(enqueue::get).hasMessageContaining("whose outbox is not read");
                });
    }
}
