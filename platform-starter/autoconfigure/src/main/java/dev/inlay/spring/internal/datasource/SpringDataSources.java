package dev.inlay.spring.internal.datasource;

import dev.inlay.internal.sql.ConnectionSource.Login;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The data sources of {@code spring-jdbc}, which is an optional library. */
final class SpringDataSources {
    private SpringDataSources() {}

    /** Null unless it only calls a driver. Subclasses may do anything, such as sharing one connection. */
    static @Nullable Login login(DataSource source) {
        if ((source.getClass() != DriverManagerDataSource.class && source.getClass() != SimpleDriverDataSource.class)
                || !(source instanceof AbstractDriverBasedDataSource plain)
                || plain.getUrl() == null) {
            return null;
        }
        Properties properties =
                LoginReader.properties(plain.getConnectionProperties(), plain.getUsername(), plain.getPassword());
        Login login = source instanceof SimpleDriverDataSource simple && simple.getDriver() != null
                ? LoginReader.ofDriver(simple.getDriver(), plain.getUrl(), properties)
                : LoginReader.ofDriver((String) null, plain.getUrl(), properties);
        return login.inCatalog(plain.getCatalog()).inSchema(plain.getSchema());
    }

    /** Null unless it delegates. One that adds credentials is returned itself, since its target could not log in. */
    static @Nullable DataSource target(DataSource source) {
        if (source instanceof UserCredentialsDataSourceAdapter) {
            return source;
        }
        return source instanceof DelegatingDataSource proxy ? proxy.getTargetDataSource() : null;
    }

    /** The targets of a router, the default first. They are looked up for each connection, because a router can replace its pools. */
    static List<Supplier<@Nullable DataSource>> targets(DataSource source) {
        AbstractRoutingDataSource router = (AbstractRoutingDataSource) source;
        List<Supplier<@Nullable DataSource>> targets = new ArrayList<>();
        targets.add(() -> router.getResolvedDefaultDataSource() != null
                ? router.getResolvedDefaultDataSource()
                : (DataSource) LoginReader.call(router, "determineTargetDataSource"));
        try {
            router.getResolvedDataSources()
                    .keySet()
                    .forEach(key ->
                            targets.add(() -> router.getResolvedDataSources().get(key)));
        } catch (IllegalStateException ignored) {
            // A subclass keeps its targets elsewhere.
        }
        return targets;
    }
}
