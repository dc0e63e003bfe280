package dev.inlay.spring.outbox;

import dev.inlay.InlayRuntime;
import dev.inlay.component.AppIdentity;
import dev.inlay.job.JobClient;
import dev.inlay.job.internal.JobChanges;
import dev.inlay.job.internal.TaskSink;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.sql.ApplicationDatabases;
import dev.inlay.spring.lifecycle.OutboxLifecycle;
import dev.inlay.time.TimeSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * {@link AutoConfiguration Auto-configuration} for background tasks in transactions, and for the jobs of an application that does not
 * itself set {@code inlay.outbox.jobs=true}. The beans are lazy, so that the database of an application without jobs is left alone.
 */
@AutoConfiguration(
        afterName = "dev.inlay.spring.autoconfigure.InlayOutboxAutoConfiguration",
        beforeName = "dev.inlay.spring.autoconfigure.InlayAutoConfiguration")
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
            ObjectProvider<StoredJobWatcher> watcher,
            ObjectProvider<ApplicationDatabases> databases,
            TaskSink.Source tasks) {
        JobClient named = databases.getIfAvailable() == null
                ? runtime.client(JobClient.class)
                : ofNamedJobs(runtime, properties, outbox, watcher);
        return runtime.client(JobChanges.class).withTasks(named, tasks);
    }

    @Bean
    @Lazy
    TaskSink.Source inlayTaskTransactions(
            InlayRuntime runtime,
            AppIdentity app,
            InlayProperties properties,
            ObjectProvider<ApplicationDatabases> databases,
            ObjectProvider<Outbox> outbox,
            OutboxLifecycle lifecycle) {
        JobChanges changes = runtime.client(JobChanges.class);
        return lifecycle.use(new TaskTransactions(
                () -> databases.stream().flatMap(each -> each.all().stream()).toList(),
                changes,
                new TaskOutbox(outbox::getIfAvailable, settings(app, properties), changes, TimeSource.system()),
                (properties.cluster().store() == InlayProperties.Cluster.Store.POSTGRESQL
                                || properties.cluster().store() == InlayProperties.Cluster.Store.MYSQL)
                        && properties.cluster().member()));
    }

    private static OutboxSettings settings(AppIdentity app, InlayProperties properties) {
        return new OutboxSettings(
                app.appId(),
                properties.outbox().table(),
                database -> false,
                properties.outbox().pollInterval(),
                pubsub -> properties.isolated());
    }

    private static JobClient ofNamedJobs(
            InlayRuntime runtime,
            InlayProperties properties,
            ObjectProvider<Outbox> outbox,
            ObjectProvider<StoredJobWatcher> watcher) {
        Boolean chosen = properties.outbox().jobs();
        Outbox used = Boolean.FALSE.equals(chosen) ? null : outbox.getIfAvailable();
        if (used != null) {
            return chosen == null ? used.jobClientWithOptionalTable(runtime) : used.jobClient(runtime);
        }
        // Creating the bean starts it.
        watcher.getIfAvailable();
        return chosen == null
                ? new EarlyJobWarning("the outbox is disabled", "set inlay.outbox.enabled=true")
                        .immediateClient(runtime.client(JobChanges.class))
                : runtime.client(JobClient.class);
    }

    @Bean
    @Lazy
    @ConditionalOnBean(Outbox.class)
    StoredJobWatcher inlayStoredJobWatcher(
            ApplicationDatabases databases,
            AppIdentity app,
            InlayProperties properties,
            OutboxLifecycle lifecycle,
            ListableBeanFactory beans) {
        StoredJobWatcher watcher = new StoredJobWatcher(
                databases::all,
                settings(app, properties),
                () -> lifecycle.outbox().findAny().isPresent(),
                () -> beans.getBean(Outbox.class),
                TimeSource.system());
        // An isolated application keeps its jobs in memory, where those of other instances would be lost.
        return properties.isolated() ? watcher : lifecycle.use(watcher);
    }
}
