package dev.inlay.spring.internal.store;

import dev.inlay.component.ComponentFactory;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ClassUtils;

/** Lets a MySQL component that names no server use the application's database. */
@AutoConfiguration
@ConditionalOnClass(name = InlayMySqlAutoConfiguration.CLUSTER_FACTORY)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
class InlayMySqlAutoConfiguration {

    private static final String PACKAGE = "dev.inlay.component.mysql.internal.";

    static final String CLUSTER_FACTORY = PACKAGE + "MySqlClusterStoreFactory";

    @Bean
    @Lazy
    ApplicationMySql inlayApplicationMySql(ApplicationContext context) {
        return new ApplicationMySql(context);
    }

    /** An application whose stores all name their server is not searched: its {@code DataSource} may depend on the runtime. */
    @Bean
    ComponentFactory inlayMySqlStateStoreFactory(
            ApplicationContext context, InlayProperties properties, StoreChoice choice) {
        String factory = PACKAGE + "MySqlStateStoreFactory";
        if (choice.cluster() != Store.MYSQL
                && properties.components().values().stream()
                        .noneMatch(each -> "state.mysql".equalsIgnoreCase(each.type())
                                && each.metadata().keySet().stream().noneMatch("connectionString"::equalsIgnoreCase))) {
            return (ComponentFactory)
                    BeanUtils.instantiateClass(ClassUtils.resolveClassName(factory, context.getClassLoader()));
        }
        DefaultConnectionFactory.awaitMigrations(context);
        return withApplicationsDatabase(factory, context);
    }

    @Bean
    ComponentFactory inlayMySqlBrokerFactory(ApplicationContext context) {
        return withApplicationsDatabase(PACKAGE + "MySqlBrokerFactory", context);
    }

    @Bean
    ComponentFactory inlayMySqlLockStoreFactory(ApplicationContext context) {
        return withApplicationsDatabase(PACKAGE + "MySqlLockStoreFactory", context);
    }

    @Bean
    ComponentFactory inlayMySqlClusterStoreFactory(ApplicationContext context) {
        return withApplicationsDatabase(CLUSTER_FACTORY, context);
    }

    private static ComponentFactory withApplicationsDatabase(String factory, ApplicationContext context) {
        return DefaultConnectionFactory.of(
                factory, context.getClassLoader(), () -> context.getBean(ApplicationMySql.class));
    }
}
