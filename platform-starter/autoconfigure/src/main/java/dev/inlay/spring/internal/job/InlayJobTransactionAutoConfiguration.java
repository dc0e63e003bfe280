package dev.inlay.spring.internal.job;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.job.JobClient;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.outbox.NoOutbox;
import dev.inlay.spring.internal.outbox.Outbox;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import dev.inlay.spring.internal.sql.ApplicationDatabases;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * {@link AutoConfiguration Auto-configuration} for jobs and background tasks in transactions.
 * The bean is lazy, so that the database of an application without jobs is left alone.
 */
@AutoConfiguration(
        afterName = "dev.inlay.spring.internal.outbox.InlayOutboxAutoConfiguration",
        beforeName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
@ConditionalOnClass(PlatformTransactionManager.class)
@ConditionalOnBean(OutboxLifecycle.class)
class InlayJobTransactionAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    JobClient inlayJobClient(
            InlayRuntime runtime,
            InlayProperties properties,
            ObjectProvider<Outbox> outbox,
            ObjectProvider<ApplicationDatabases> databases) {
        JobChanges changes = runtime.client(JobChanges.class);
        Outbox used = outbox.getIfAvailable();
        TaskTransactions tasks = new TaskTransactions(
                () -> databases.stream().flatMap(each -> each.all().stream()).toList(),
                changes,
                new TaskOutbox(used, properties.isolated(), changes));
        return changes.client(used == null ? NoOutbox.of(properties) : used.ofJobs(), tasks);
    }
}
