package dev.inlay.internal.workflow.typed.activity;

import dev.inlay.internal.call.BackgroundMethod;
import java.lang.reflect.Method;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An object with activities.
 *
 * @param declaration its class or interface that has {@code @Activities}
 * @param bean is asked for each call, on the thread of the method
 * @param transactions for each method of the declaration; null for one without a transaction
 * @param methods for each method of the declaration; null for one of Inlay itself, which is never held back
 */
public record ActivityBean(
        Class<?> declaration,
        Supplier<Object> bean,
        Function<Method, @Nullable ExactlyOnce> transactions,
        Function<Method, @Nullable BackgroundMethod> methods) {

    public ActivityBean(Class<?> declaration, Object bean, Function<Method, @Nullable ExactlyOnce> transactions) {
        this(declaration, () -> bean, transactions, method -> null);
    }
}
