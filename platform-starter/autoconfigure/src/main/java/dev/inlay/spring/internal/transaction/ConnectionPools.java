package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.call.PoolLoad;
import dev.inlay.spring.internal.datasource.DataSourceWrappers;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeansException;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Inspects data sources and connection factories by the names of their properties, because each pool is an optional library. */
public final class ConnectionPools {

    /** The default of Hikari and of R2DBC's pool. */
    static final int USUAL_SIZE = 10;

    /** Where Hikari, R2DBC's pool, Tomcat's, DBCP and Oracle's say their size. */
    private static final List<String> SIZES =
            List.of("maximumPoolSize", "metrics.maxAllocatedSize", "maxActive", "maxTotal", "maxPoolSize");

    /** Where Hikari, Tomcat's pool, DBCP, Druid and Oracle's say how many threads wait. */
    private static final List<String> WAITING = List.of(
            "hikariPoolMXBean.threadsAwaitingConnection",
            "pool.waitCount",
            "connectionPool.numWaiters",
            "waitThreadCount",
            "statistics.pendingRequestsCount");

    /** Where they say how many connections are in use. */
    private static final List<String> ACTIVE =
            List.of("hikariPoolMXBean.activeConnections", "numActive", "activeCount", "borrowedConnectionsCount");

    /** Hibernate's settings that choose a connection, a schema or a user for each tenant. */
    private static final List<String> MULTITENANCY = List.of(
            "hibernate.multi_tenant_connection_provider",
            "hibernate.multi_tenant.schema_mapper",
            "hibernate.multi_tenant.credentials_mapper");

    private static final String TARGET = "targetDataSource";

    private static final boolean HAS_SPRING_JDBC = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy",
            ConnectionPools.class.getClassLoader());

    private ConnectionPools() {}

    /** The pools behind all wrappers and routers, the default one first; at least the source itself. */
    static List<?> behind(Object source) {
        if (source instanceof DataSource jdbc) {
            return DataSourceWrappers.pools(jdbc);
        }
        // R2DBC's wrappers have this method, but so has its pool.
        Method unwrap = ownSize(source) > 0 ? null : ClassUtils.getMethodIfAvailable(source.getClass(), "unwrap");
        Object inner =
                unwrap == null || !unwrap.trySetAccessible() ? null : ReflectionUtils.invokeMethod(unwrap, source);
        return inner == null || inner == source ? List.of(source) : behind(inner);
    }

    /** That of the largest pool, because the default one of a router may serve no more than a list of tenants; 0 if it is not known. */
    public static int sizeOf(Object source) {
        return behind(source).stream().mapToInt(ConnectionPools::ownSize).max().orElse(0);
    }

    /** That of the busiest pool. */
    static PoolLoad loadOf(Object source) {
        return behind(source).stream()
                .map(pool -> {
                    int size = ownSize(pool);
                    return new PoolLoad(
                            size, size == 0 ? 0 : firstPositive(pool, ACTIVE), firstPositive(pool, WAITING));
                })
                .reduce(PoolLoad.UNKNOWN, PoolLoad::busier);
    }

    private static int ownSize(Object pool) {
        return firstPositive(pool, SIZES);
    }

    private static int firstPositive(Object pool, List<String> properties) {
        for (String name : properties) {
            if (property(pool, name) instanceof Integer number && number > 0) {
                return number;
            }
        }
        return 0;
    }

    /** Whether a transaction takes its connection only for its first statement. */
    public static boolean isLazy(Object pool) {
        Object target = property(pool, TARGET);
        return target != null && ((HAS_SPRING_JDBC && pool instanceof LazyConnectionDataSourceProxy) || isLazy(target));
    }

    /** Whether something between the manager and a pool may choose a database or a schema for each transaction. */
    public static boolean mayRoute(Object manager, Object source) {
        return !isPlain(source)
                || (property(manager, "entityManagerFactory.properties") instanceof Map<?, ?> settings
                        && MULTITENANCY.stream().anyMatch(settings::containsKey));
    }

    /** Whether it is a pool, or a proxy of Spring itself for one. */
    public static boolean isPlain(Object source) {
        Object target = property(source, TARGET);
        return target == null
                ? ownSize(source) > 0
                : source.getClass().getName().startsWith("org.springframework.") && isPlain(target);
    }

    /** That of a transaction manager, or null if the manager has none. */
    public static @Nullable DataSource dataSourceOf(Object manager) {
        return property(manager, "dataSource") instanceof DataSource source ? source : null;
    }

    static @Nullable Object property(Object owner, String name) {
        BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(owner);
        try {
            return properties.isReadableProperty(name) ? properties.getPropertyValue(name) : null;
        } catch (BeansException outsideOfItsScope) {
            return null;
        }
    }
}
