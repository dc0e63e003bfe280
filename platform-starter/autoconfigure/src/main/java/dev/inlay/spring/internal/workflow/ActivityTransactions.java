package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.workflow.typed.activity.ExactlyOnce;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Knows which activities have a transaction of the application's database. */
public interface ActivityTransactions {

    /**
     * Null if the method has none that may write.
     *
     * @param beanClass of the bean that has the method
     * @throws dev.inlay.workflow.InvalidWorkflowException if the method could commit twice
     */
    @Nullable ExactlyOnce of(Class<?> beanClass, Method method);
}
