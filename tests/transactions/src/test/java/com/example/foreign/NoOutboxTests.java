package com.example.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.spring.test.TestEvents;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application whose transactions are not those of a SQL database, as with MongoDB. */
class NoOutboxTests {

    /** Of both generations of Spring Boot; it ignores names that do not exist. */
    private static final String DATABASES = String.join(
            ",",
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration");

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        /** Without a resource that Inlay knows. */
        @Bean
        PlatformTransactionManager transactionManager() {
            return new AbstractPlatformTransactionManager() {
                @Override
                protected Object doGetTransaction() {
                    return new Object();
                }

                @Override
                protected void doBegin(Object transaction, TransactionDefinition definition) {}

                @Override
                protected void doCommit(DefaultTransactionStatus status) {}

                @Override
                protected void doRollback(DefaultTransactionStatus status) {}
            };
        }
    }

    @Workflow
    static class Errand {

        @Run
        public void run() {}
    }

    @Test
    void a_call_that_no_rollback_could_take_back_needs_immediately() {
        try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=shop",
                        "spring.main.banner-mode=off",
                        "spring.autoconfigure.exclude=" + DATABASES)
                .run()) {
            BlockingPublishClient events = shop.getBean(BlockingPublishClient.class);
            JobClient jobs = shop.getBean(JobClient.class);
            BlockingWorkflowClient workflows = shop.getBean(BlockingWorkflowClient.class);
            JobOptions later = JobOptions.after(Duration.ofDays(1));
            TransactionTemplate foreign = shop.getBean(TransactionTemplate.class);

            foreign.executeWithoutResult(status -> {
                assertThatThrownBy(() -> events.publish("pubsub", "orders", "refused"))
                        .hasMessageContaining("PublishOptions.immediately()");
                assertThatThrownBy(() -> jobs.blocking().schedule("refused", later))
                        .hasMessageContaining("JobClient.immediately()");
                assertThatThrownBy(() -> workflows.start(Errand.class, "refused", Errand::run))
                        .hasMessageContaining("WorkflowClient.immediately()");

                events.publish("pubsub", "orders", "immediate", PublishOptions.DEFAULT.immediately());
                jobs.immediately().blocking().schedule("immediate", later);
                workflows.immediately().start(Errand.class, "immediate", Errand::run);
                status.setRollbackOnly();
            });
            foreign.executeWithoutResult(status ->
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void afterCommit() {
                            events.publish("pubsub", "orders", "after the commit");
                        }
                    }));

            assertThat(shop.getBean(TestEvents.class).published("pubsub", "orders", String.class))
                    .containsExactly("immediate", "after the commit");
            assertThat(jobs.blocking().list()).extracting(ScheduledJob::name).containsExactly("immediate");
            assertThat(workflows.get("immediate")).isNotNull();
            assertThat(workflows.get("refused")).isNull();
        }
    }
}
