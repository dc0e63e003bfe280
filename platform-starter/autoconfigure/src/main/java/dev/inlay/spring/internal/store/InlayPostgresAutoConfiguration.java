package dev.inlay.spring.internal.store;

import dev.inlay.component.ComponentFactory;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link AutoConfiguration Auto-configuration} for PostgreSQL components: one that names no server uses the application's database.
 */
@AutoConfiguration
@ConditionalOnClass(name = InlayPostgresAutoConfiguration.STATE_FACTORY)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayPostgresAutoConfiguration {

    private static final String PACKAGE = "dev.inlay.component.postgres.internal.";

    static final String STATE_FACTORY = PACKAGE + "PostgresStateStoreFactory";
    public static final String CONFIGURATION_FACTORY = PACKAGE + "PostgresConfigurationStoreFactory";

    @Bean
    @Lazy
    ApplicationPostgres inlayApplicationPostgres(ApplicationContext context) {
        return new ApplicationPostgres(context);
    }

    @Bean
    ComponentFactory inlayPostgresStateStoreFactory(
            ApplicationContext context, InlayProperties properties, StoreChoice choice) {
        if (choice.cluster() == Store.POSTGRESQL
                || properties.components().values().stream()
                        .anyMatch(each -> "state.postgresql".equalsIgnoreCase(each.type()))) {
            DefaultConnectionFactory.awaitMigrations(context);
        }
        return withApplicationsDatabase(STATE_FACTORY, context);
    }

    @Bean
    ComponentFactory inlayPostgresBrokerFactory(ApplicationContext context) {
        return withApplicationsDatabase(PACKAGE + "PostgresBrokerFactory", context);
    }

    @Bean
    ComponentFactory inlayPostgresConfigurationStoreFactory(ApplicationContext context) {
        return withApplicationsDatabase(CONFIGURATION_FACTORY, context);
    }

    @Bean
    ComponentFactory inlayPostgresLockStoreFactory(ApplicationContext context) {
        return withApplicationsDatabase(PACKAGE + "PostgresLockStoreFactory", context);
    }

    @Bean
    ComponentFactory inlayPostgresClusterStoreFactory(ApplicationContext context) {
        return withApplicationsDatabase(PACKAGE + "PostgresClusterStoreFactory", context);
    }

    private static ComponentFactory withApplicationsDatabase(String factory, ApplicationContext context) {
        return DefaultConnectionFactory.of(
                factory, context.getClassLoader(), () -> context.getBean(ApplicationPostgres.class));
    }
}
