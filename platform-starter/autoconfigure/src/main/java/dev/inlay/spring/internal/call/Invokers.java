package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.Invocation;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.spring.method.BeanMethod;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Gives access to the invoker of a bean's method. */
public final class Invokers {

    private Invokers() {}

    /** @param isNewApi whether the method has the latest defaults, whatever {@code inlay.defaults} says */
    public static MethodInvoker of(BeanMethod method, boolean isNewApi) {
        return new MethodInvoker() {
            @Override
            public int capacity() {
                return isNewApi ? 64 : 1000;
            }

            @Override
            public <T> Mono<T> admit(int priority, Mono<T> work) {
                return work;
            }

            @Override
            public Mono<Void> invoke(Invocation invocation, @Nullable Object... arguments) {
                return method.call(arguments);
            }
        };
    }
}
