package dev.inlay.spring.internal.call;

import dev.inlay.spring.method.BeanMethod;

/** Gives access to the invoker of a bean's method. */
public final class Invokers {

    private Invokers() {}

    /** @param isNewApi whether the method has the latest defaults, whatever {@code inlay.defaults} says */
    public static BeanInvoker of(BeanMethod method, boolean isNewApi) {
        return method.invoker(BeanInvoker.class, isNewApi);
    }
}
