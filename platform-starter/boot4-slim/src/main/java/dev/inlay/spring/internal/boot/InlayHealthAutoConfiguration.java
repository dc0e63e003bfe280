package dev.inlay.spring.internal.boot;

import dev.inlay.InlayRuntime;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.actuator.ComponentHealthCheck;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import dev.inlay.time.TimeSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.CompositeReactiveHealthContributor;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * {@link AutoConfiguration Auto-configuration} for the health of components. The health endpoint contains each
 * component as {@code inlay/<component>}.
 */
@AutoConfiguration(afterName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
@ConditionalOnClass({ReactiveHealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean(InlayRuntime.class)
public class InlayHealthAutoConfiguration {

    /** A nested class, because its annotation is a class of the actuator, which is optional. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnEnabledHealthIndicator("inlay")
    static class HealthContributorConfiguration {

        @Bean
        @ConditionalOnMissingBean(name = "inlayHealthContributor")
        CompositeReactiveHealthContributor inlayHealthContributor(
                InlayRuntime runtime, InlayProperties properties, ObjectProvider<OutboxLifecycle> outbox) {
            return new ComponentsHealthContributor(new ComponentHealthCheck(
                    runtime,
                    properties.healthTimeout(),
                    TimeSource.system(),
                    () -> outbox.stream().flatMap(OutboxLifecycle::outbox)));
        }
    }
}
