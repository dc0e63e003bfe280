package dev.inlay.spring.internal.actuator;

import dev.inlay.InlayRuntime;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import dev.inlay.time.TimeSource;
import java.util.Arrays;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** {@link AutoConfiguration Auto-configuration} for the endpoints {@code inlay} and {@code inlaydashboard}, if Actuator exposes them. */
@AutoConfiguration(afterName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnBean(InlayRuntime.class)
public class InlayEndpointAutoConfiguration {

    @Bean
    @ConditionalOnAvailableEndpoint
    @Conditional(IdIsFree.class)
    InlayEndpoint inlayRuntimeEndpoint(InlayRuntime runtime) {
        return new InlayEndpoint(runtime, TimeSource.system());
    }

    /** It shows the application's data, so a default for all endpoints does not turn it on. */
    @Bean
    @ConditionalOnAvailableEndpoint
    @ConditionalOnProperty("management.endpoint." + InlayDashboardEndpoint.ID + ".access")
    InlayDashboardEndpoint inlayDashboardEndpoint(
            InlayRuntime runtime,
            InlayProperties properties,
            ObjectProvider<OutboxLifecycle> outboxes,
            ConfigurableListableBeanFactory beans) {
        boolean allowsAnonymous = properties.api().allowAnonymous();
        if (!allowsAnonymous
                && !ClassUtils.isPresent(
                        "org.springframework.security.web.SecurityFilterChain", beans.getBeanClassLoader())) {
            throw new IllegalStateException("The endpoint " + InlayDashboardEndpoint.ID
                    + " would show state and payloads to whoever can reach Actuator (cure: add Spring Security, or set"
                    + " inlay.api.allow-anonymous=true if management.server.port is private)");
        }
        return new InlayDashboardEndpoint(
                runtime,
                outboxes.getIfUnique(),
                properties.maxBodySize().toBytes(),
                allowsAnonymous,
                TimeSource.system());
    }

    /** An application that has an endpoint with this id keeps it; with two, it would not start. */
    static final class IdIsFree implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ConfigurableListableBeanFactory beans = context.getBeanFactory();
            return beans == null
                    || Arrays.stream(beans.getBeanDefinitionNames())
                            .filter(name -> !beans.getBeanDefinition(name).isAbstract())
                            .map(name -> beans.findAnnotationOnBean(name, Endpoint.class, false))
                            .noneMatch(endpoint ->
                                    endpoint != null && endpoint.id().equals(InlayEndpoint.ID));
        }
    }
}
