package dev.inlay.spring.internal.outbox;

import dev.inlay.InlayRuntime;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.cluster.InstanceSigns;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.LateLookup;
import dev.inlay.spring.internal.inbox.InboxTable;
import dev.inlay.spring.internal.inbox.JdbcInbox;
import dev.inlay.spring.internal.inbox.R2dbcInbox;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.sql.ApplicationDatabases;
import dev.inlay.spring.internal.sql.TableCreation;
import dev.inlay.spring.internal.transaction.JdbcDatabases;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.internal.transaction.TransactionTracker;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.spring.outbox.ReactiveInbox;
import dev.inlay.time.TimeSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.r2dbc.spi.ConnectionFactory;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link Outbox}, the {@link Inbox} and the {@link PublishClient} of
 * applications with a database. They are created, with their tables and threads, when the application uses them.
 */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration"
        },
        before = InlayAutoConfiguration.class)
@ConditionalOnClass(PlatformTransactionManager.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayOutboxAutoConfiguration {

    @Bean
    static TransactionTracker inlayTransactionTracker() {
        return new TransactionTracker();
    }

    @Bean
    @ConditionalOnMissingBean
    OutboxLifecycle inlayOutboxLifecycle(InlayProperties properties) {
        return new OutboxLifecycle(properties.shutdownGrace());
    }

    @Bean
    @Lazy
    @Conditional(OnDatabase.class)
    @ConditionalOnMissingBean
    @ConditionalOnProperty(name = "inlay.outbox.enabled", matchIfMissing = true)
    PublishClient inlayPublishClient(Outbox outbox) {
        return outbox.client();
    }

    @Bean
    @ConditionalOnBean(name = LazyPublishers.CLIENT)
    LazyPublishers inlayLazyPublishers(ConfigurableListableBeanFactory beans) {
        return new LazyPublishers(
                beans, LazyPublishers.CLIENT, Set.of(PublishClient.class, BlockingPublishClient.class));
    }

    @Bean
    @Conditional(OnDatabase.class)
    @ConditionalOnProperty(name = "inlay.outbox.enabled", matchIfMissing = true)
    LazyPublishers inlayLazyJobPublishers(ConfigurableListableBeanFactory beans) {
        return new LazyPublishers(beans, "inlayJobClient", Set.of(JobClient.class, BlockingJobClient.class));
    }

    @Bean
    @Conditional(OnDatabase.class)
    ApplicationDatabases inlayApplicationDatabases(
            ObjectProvider<JdbcDatabases> jdbc, ObjectProvider<R2dbcDatabase> r2dbc, ListableBeanFactory beans) {
        // The same objects each time, by which tasks find the outbox of their database.
        Supplier<List<SqlDatabase>> databases = new LateLookup<>(() -> Stream.<SqlDatabase>concat(
                        jdbc.stream().flatMap(each -> each.all().stream()),
                        r2dbc.stream().flatMap(each -> each.withOthers(all(beans, ReactiveTransactionManager.class))))
                .toList());
        return databases::get;
    }

    @Bean
    @Lazy
    @Conditional(OnDatabase.class)
    @ConditionalOnProperty(name = "inlay.outbox.enabled", matchIfMissing = true)
    Outbox inlayOutbox(
            ApplicationDatabases databases,
            InlayRuntime runtime,
            AppIdentity app,
            InlayProperties properties,
            ListableBeanFactory beans,
            OutboxLifecycle lifecycle,
            ObjectProvider<MeterRegistry> meters) {
        InstanceSigns signs = runtime.client(InstanceSigns.class);
        OutboxSettings settings = new OutboxSettings(
                app.appId(),
                properties.outbox().table(),
                database -> TableCreation.isAllowed(database, properties, beans),
                properties.outbox().pollInterval(),
                pubsub -> isInMemory(properties, pubsub),
                () -> !signs.isWaiting().getAsBoolean() && reachesWorkflows(runtime),
                signs.isStandalone(),
                signs.seenInOutbox(),
                runtime.client(ActorStore.class).keys());
        RawPublishClient broker = runtime.client(RawPublishClient.class);
        Outbox outbox = lifecycle.use(new Outbox(
                databases.all(),
                settings,
                runtime.client(EventPreparation.class),
                broker,
                runtime.client(JobChanges.class)
                        .orElse(stored -> stored.pubsub().equals(WorkflowOutbox.DESTINATION)
                                ? BeanWorkflows.relay(runtime.client(LazyWorkflows.class), stored)
                                : broker.publish(stored)),
                TimeSource.system()));
        meters.ifUnique(registry -> new OutboxMetrics(outbox).bindTo(registry));
        return outbox;
    }

    /** One instance relays for all, so one that is cut off from the workflows would hold up the starts and signals of all. */
    private static boolean reachesWorkflows(InlayRuntime runtime) {
        ClusterStatus cluster = ManagedRuntime.of(runtime).clusterStatus();
        return cluster == null || cluster.unreachableTypes().stream().noneMatch(InternalActorTypes::contains);
    }

    /** Injection would leave out beans with {@code defaultCandidate = false}, which Spring Boot recommends for a second database. */
    private static <T> Stream<T> all(ListableBeanFactory beans, Class<T> type) {
        return BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, type).values().stream();
    }

    /** In tests, events are published when the call returns, and cannot reach another test. */
    private static boolean isInMemory(InlayProperties properties, String pubsub) {
        InlayProperties.Component configured = properties.components().get(pubsub);
        return properties.isolated() && (configured == null || "pubsub.in-memory".equals(configured.type()));
    }

    private static InboxTable inboxTable(
            SqlDatabase database,
            AppIdentity app,
            InlayProperties properties,
            ListableBeanFactory beans,
            OutboxLifecycle lifecycle) {
        return lifecycle.use(new InboxTable(
                database,
                app.appId(),
                properties.inbox().table(),
                TableCreation.isAllowed(database, properties, beans),
                properties.inbox().retention(),
                TimeSource.system()));
    }

    /** With a database of either kind. */
    static class OnDatabase extends AnyNestedCondition {

        OnDatabase() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnBean(JdbcDatabases.class)
        static class OnJdbc {}

        @ConditionalOnBean(R2dbcDatabase.class)
        static class OnR2dbc {}
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({DataSource.class, JdbcTransactionManager.class})
    @ConditionalOnBean(DataSource.class)
    static class JdbcConfiguration {

        @Bean
        @Lazy
        JdbcDatabases inlayJdbcDatabases(
                ObjectProvider<DataSource> dataSources,
                ObjectProvider<PlatformTransactionManager> managers,
                ListableBeanFactory beans) {
            PlatformTransactionManager unique = managers.getIfUnique();
            return JdbcDatabases.of(
                    dataSources.getIfUnique(),
                    unique != null && !(unique instanceof ResourceTransactionManager),
                    all(beans, PlatformTransactionManager.class).toList());
        }

        @Bean
        @Lazy
        @ConditionalOnMissingBean
        Inbox inlayInbox(
                JdbcDatabases databases,
                AppIdentity app,
                InlayProperties properties,
                ListableBeanFactory beans,
                OutboxLifecycle lifecycle) {
            return new JdbcInbox(databases.all().stream()
                    .map(database -> inboxTable(database, app, properties, beans, lifecycle))
                    .toList());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({ConnectionFactory.class, DatabaseClient.class})
    @ConditionalOnSingleCandidate(ConnectionFactory.class)
    static class R2dbcConfiguration {

        @Bean
        @Lazy
        @ConditionalOnMissingBean
        R2dbcDatabase inlayR2dbcDatabase(ConnectionFactory connections) {
            return new R2dbcDatabase(connections, TimeSource.system());
        }

        @Bean
        @Lazy
        @ConditionalOnMissingBean
        ReactiveInbox inlayReactiveInbox(
                R2dbcDatabase primary,
                AppIdentity app,
                InlayProperties properties,
                ListableBeanFactory beans,
                OutboxLifecycle lifecycle) {
            return new R2dbcInbox(primary.withOthers(all(beans, ReactiveTransactionManager.class))
                    .map(database -> inboxTable(database, app, properties, beans, lifecycle))
                    .toList());
        }
    }
}
