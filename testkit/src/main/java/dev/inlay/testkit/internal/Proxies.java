package dev.inlay.testkit.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Implements an interface with one function, for a test that fakes or intercepts a few of its methods. */
public final class Proxies {

    private Proxies() {}

    /** Returns an instance of the interface that passes each call to the handler. */
    public static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
