package dev.inlay.spring.internal.store;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.ApplicationConnections;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.spring.internal.datasource.DataSourceBeans;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.context.ApplicationContext;

/** Finds the application's MySQL or MariaDB: that of the qualified {@code DataSource}, or else of the primary or only one. */
public final class ApplicationMySql implements ApplicationConnections {

    private @Nullable ConnectionSource source;
    private @Nullable RuntimeException problem;

    /** Gets the beans at once: components are created on threads that must not wait for the application context. */
    ApplicationMySql(ApplicationContext context) {
        try {
            DataSourceBeans beans = new DataSourceBeans(context, SqlProduct.MYSQL);
            ConnectionSource qualified = beans.qualified();
            source = qualified == null ? beans.primaryOrOnly() : qualified;
        } catch (InvalidComponentException | BeansException e) {
            // Only a component that names no server fails for it.
            problem = e;
        }
    }

    @Override
    public @Nullable ConnectionSource source() {
        if (problem != null) {
            throw new InvalidComponentException(ErrorMessages.of(problem), problem);
        }
        return source;
    }
}
