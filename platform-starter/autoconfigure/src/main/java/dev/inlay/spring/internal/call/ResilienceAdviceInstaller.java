package dev.inlay.spring.internal.call;

import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Adds the {@link ResilienceAdvice} to proxies. It has no order, so it follows the post-processors that create them. */
public final class ResilienceAdviceInstaller implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised proxy) {
            ResilienceAdvice.addTo(proxy);
        }
        return bean;
    }
}
