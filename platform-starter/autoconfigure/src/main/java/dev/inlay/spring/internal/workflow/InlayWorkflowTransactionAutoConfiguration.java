package dev.inlay.spring.internal.workflow;

import dev.inlay.InlayRuntime;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.call.ConnectionShares;
import dev.inlay.spring.internal.job.DurableTransactionCheck;
import dev.inlay.spring.internal.outbox.Outbox;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import dev.inlay.spring.internal.outbox.OutboxTableCheck;
import dev.inlay.spring.internal.sql.TableCreation;
import dev.inlay.spring.internal.transaction.RunTransactionListener;
import dev.inlay.spring.internal.transaction.TransactionAdmission;
import dev.inlay.time.TimeSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.PlatformTransactionManager;

/** {@link AutoConfiguration Auto-configuration} for workflows and other background work in the transactions of the application. */
@AutoConfiguration(afterName = "dev.inlay.spring.internal.outbox.InlayOutboxAutoConfiguration")
@ConditionalOnClass(PlatformTransactionManager.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
class InlayWorkflowTransactionAutoConfiguration {

    @Bean
    static RunTransactionListener.Installer inlayRunTransactionListeners() {
        return new RunTransactionListener.Installer();
    }

    @Bean
    @Lazy
    @ConditionalOnBean(Outbox.class)
    WorkflowOutbox inlayWorkflowOutbox(Outbox outbox) {
        return outbox.ofWorkflows();
    }

    @Bean
    DurableTransactionCheck inlayDurableTransactionCheck(ConfigurableListableBeanFactory beans) {
        return new DurableTransactionCheck(beans);
    }

    @Bean
    @ConditionalOnBean(Outbox.class)
    OutboxTableCheck inlayOutboxTableCheck(
            ConfigurableListableBeanFactory beans, OutboxLifecycle lifecycle, InlayProperties properties) {
        return new OutboxTableCheck(beans, lifecycle, properties.isolated());
    }

    @Bean
    @Lazy
    ConnectionShares inlayConnectionShares(ConfigurableListableBeanFactory beans, InlayProperties properties) {
        return new TransactionAdmission(beans, properties.background().connections());
    }

    @Bean
    @Lazy
    ActivityTransactions inlayActivityTransactions(
            ConfigurableListableBeanFactory beans,
            AppIdentity app,
            InlayProperties properties,
            OutboxLifecycle lifecycle,
            InlayRuntime runtime) {
        return new TransactionalActivities(
                beans,
                database -> lifecycle.use(new ActivityTable(
                        database,
                        app.appId(),
                        TableCreation.isAllowed(database, properties, beans),
                        runtime.client(ActorStore.class).keysOfWork(),
                        TimeSource.system())));
    }
}
