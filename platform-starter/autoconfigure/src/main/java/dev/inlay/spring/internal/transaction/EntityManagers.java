package dev.inlay.spring.internal.transaction;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Reads the entity manager of a transaction by reflection, because JPA is optional. */
final class EntityManagers {

    private EntityManagers() {}

    /** Whether a resource of a transaction has an entity manager that writes its changes at the commit. */
    static boolean flushesAtCommit(@Nullable Object holder) {
        return holder != null
                && ClassUtils.hasMethod(holder.getClass(), "getEntityManager")
                && !"MANUAL".equals(String.valueOf(property(holder, "delegate.hibernateFlushMode")));
    }

    /**
     * Null if the entity manager has no such property.
     *
     * @param holder Spring's {@code EntityManagerHolder}
     */
    static @Nullable Object property(Object holder, String name) {
        // Spring's bean properties leave out a getter whose result is AutoCloseable.
        Method getter = ClassUtils.getMethodIfAvailable(holder.getClass(), "getEntityManager");
        Object entityManager = getter == null ? null : ReflectionUtils.invokeMethod(getter, holder);
        return entityManager == null ? null : ConnectionPools.property(entityManager, name);
    }
}
