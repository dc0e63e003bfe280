package dev.inlay.spring.internal.transaction;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.state.TransactionalClients;
import dev.inlay.spring.internal.outbox.InlayOutboxAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.state.StateClient;
import dev.inlay.time.TimeSource;
import io.r2dbc.spi.ConnectionFactory;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

/** {@link AutoConfiguration Auto-configuration} for a {@link StateClient} that takes part in the caller's database transaction. */
@AutoConfiguration(after = InlayOutboxAutoConfiguration.class, before = InlayAutoConfiguration.class)
@ConditionalOnClass(PlatformTransactionManager.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayStateTransactionAutoConfiguration {

    @Bean
    @Lazy(false)
    CallerTransactions inlayCallerTransactions(ObjectProvider<CallerTransactions.Databases> databases) {
        return new CallerTransactions(databases);
    }

    @Bean
    TransactionalClients inlayTransactionalStateClients(InlayRuntime runtime, CallerTransactions transactions) {
        return runtime.client(TransactionalClients.Factory.class).create(transactions);
    }

    @Bean
    ActorAdvice inlayActorTransactions(CallerTransactions transactions) {
        return new ActorTransactions(transactions);
    }

    @Bean
    @ConditionalOnMissingBean
    StateClient inlayStateClient(TransactionalClients clients) {
        return clients.bean();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JdbcTransactionManager.class)
    static class JdbcConfiguration {

        /** First, because asking a transaction of R2DBC changes the thread. */
        @Bean
        @Order(0)
        CallerTransactions.Databases inlayJdbcTransactions(ObjectProvider<JdbcDatabases> databases) {
            return () -> databases.stream().flatMap(each -> each.all().stream()).map(BlockingJdbcTransaction::source);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({ConnectionFactory.class, R2dbcTransactionManager.class})
    static class R2dbcConfiguration {

        /** Unlike the outbox, this needs no primary {@link ConnectionFactory}. */
        @Bean
        CallerTransactions.Databases inlayR2dbcTransactions(ListableBeanFactory beans) {
            return () -> Stream.concat(
                            all(beans, ConnectionFactory.class),
                            all(beans, R2dbcTransactionManager.class)
                                    .flatMap(manager -> Stream.ofNullable(manager.getConnectionFactory())))
                    .distinct()
                    .map(connections -> R2dbcTransaction.source(new R2dbcDatabase(connections, TimeSource.system())));
        }

        private static <T> Stream<T> all(ListableBeanFactory beans, Class<T> type) {
            return Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type))
                    .map(name -> beans.getBean(name, type));
        }
    }
}
