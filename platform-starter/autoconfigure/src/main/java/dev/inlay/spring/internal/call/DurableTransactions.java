package dev.inlay.spring.internal.call;

import java.lang.reflect.Method;

/** Refuses the transaction of a durable method that could not commit exactly once. Only for the thread that starts the application. */
public interface DurableTransactions {

    /**
     * @param runsHere false on an instance that only enqueues the method
     * @throws IllegalArgumentException if the declaration of the method is the cause. Missing rights fail the start later
     */
    void check(Class<?> beanClass, Method method, boolean runsHere);
}
