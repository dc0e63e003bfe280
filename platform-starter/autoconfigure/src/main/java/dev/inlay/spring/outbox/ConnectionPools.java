package dev.inlay.spring.outbox;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeansException;
import org.springframework.beans.PropertyAccessorFactory;

/** Inspects data sources and connection factories by the names of their properties, because each pool is an optional library. */
final class ConnectionPools {

    /** The default of Hikari and of R2DBC's pool. */
    static final int USUAL_SIZE = 10;

    /** Where Hikari, R2DBC's pool, Tomcat's, DBCP and Oracle's say their size. */
    private static final List<String> SIZES =
            List.of("maximumPoolSize", "metrics.maxAllocatedSize", "maxActive", "maxTotal", "maxPoolSize");

    /** Hibernate's settings that choose a connection, a schema or a user for each tenant. */
    private static final List<String> MULTITENANCY = List.of(
            "hibernate.multi_tenant_connection_provider",
            "hibernate.multi_tenant.schema_mapper",
            "hibernate.multi_tenant.credentials_mapper");

    private static final String TARGET = "targetDataSource";

    private ConnectionPools() {}

    /** Also behind the proxies of Spring; 0 if it is not known. */
    static int sizeOf(Object pool) {
        Object target = property(pool, TARGET);
        return target == null ? ownSize(pool) : sizeOf(target);
    }

    private static int ownSize(Object pool) {
        for (String name : SIZES) {
            if (property(pool, name) instanceof Integer size && size > 0) {
                return size;
            }
        }
        return 0;
    }

    /** Whether a transaction takes its connection only for its first statement. */
    static boolean isLazy(Object pool) {
        Object target = property(pool, TARGET);
        return target != null
                && (PropertyAccessorFactory.forBeanPropertyAccess(pool).isWritableProperty("readOnlyDataSource")
                        || isLazy(target));
    }

    /** Whether something between the manager and a pool may choose a database or a schema for each transaction. */
    static boolean mayRoute(Object manager, Object source) {
        return !isPlain(source)
                || (property(manager, "entityManagerFactory.properties") instanceof Map<?, ?> settings
                        && MULTITENANCY.stream().anyMatch(settings::containsKey));
    }

    /** Whether it is a pool, or a proxy of Spring itself for one. */
    static boolean isPlain(Object source) {
        Object target = property(source, TARGET);
        return target == null
                ? ownSize(source) > 0
                : source.getClass().getName().startsWith("org.springframework.") && isPlain(target);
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
