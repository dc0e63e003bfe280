package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.workflow.typed.declaration.Proxies;
import java.lang.reflect.InvocationHandler;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;

/** Spring's proxies, which have no target here. */
public record ClassProxies(@Nullable ClassLoader loader) implements Proxies {

    @Override
    public <T> T create(Class<T> type, InvocationHandler handler) {
        ProxyFactory factory = new ProxyFactory();
        factory.setTargetClass(type);
        factory.setProxyTargetClass(true);
        factory.addAdvice((MethodInterceptor) call -> AopUtils.isToStringMethod(call.getMethod())
                ? "a proxy of " + type.getName()
                : handler.invoke(type, call.getMethod(), call.getArguments()));
        return type.cast(factory.getProxy(loader));
    }
}
