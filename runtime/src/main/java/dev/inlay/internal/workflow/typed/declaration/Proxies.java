package dev.inlay.internal.workflow.typed.declaration;

import java.lang.reflect.InvocationHandler;

/** Creates the proxies of classes and interfaces, without calling a constructor. Thread-safe. */
public interface Proxies {

    <T> T create(Class<T> type, InvocationHandler handler);
}
