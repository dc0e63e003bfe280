package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.ConnectionShare;
import dev.inlay.internal.call.WorkAdmission;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Knows the connection pools behind the transactions of the application. */
public interface ConnectionShares {

    /** Null unless the method itself begins a transaction in a pool that is limited. */
    @Nullable ConnectionShare of(Class<?> beanClass, Method method);

    /** Lets the admission see how busy the pools are. */
    void reportLoadTo(WorkAdmission admission);
}
