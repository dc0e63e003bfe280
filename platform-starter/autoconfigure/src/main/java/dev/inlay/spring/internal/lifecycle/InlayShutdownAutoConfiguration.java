package dev.inlay.spring.internal.lifecycle;

import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.start.Deployment;
import dev.inlay.spring.internal.store.StoreChoice;
import dev.inlay.spring.internal.web.ConnectionCloseFilter;
import dev.inlay.time.TimeSource;
import jakarta.servlet.Filter;
import java.time.Duration;
import java.util.Objects;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.SpringProperties;
import org.springframework.core.annotation.Order;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.http.HttpHeaders;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/**
 * {@link AutoConfiguration Auto-configuration} for {@code inlay.shutdown-delay}. A web server that shuts down closes
 * its persistent connections without notice, which fails the requests that clients are just sending. During the delay,
 * {@code Connection: close} moves these clients away first.
 */
@AutoConfiguration(after = InlayAutoConfiguration.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
@Conditional(InlayShutdownAutoConfiguration.OnDelay.class)
public class InlayShutdownAutoConfiguration {

    /** A load balancer sends requests until it has noticed the shutdown. */
    private static final Duration DEFAULT_DELAY = Duration.ofSeconds(2);

    /** Ahead-of-time processing cannot know where the application will run. */
    static final class OnDelay implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return context.getEnvironment().containsProperty("inlay.shutdown-delay")
                    || SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)
                    || Deployment.of(context.getEnvironment(), context.getClassLoader())
                                    .place()
                            != null;
        }
    }

    @Bean
    ShutdownDelay inlayShutdownDelay(
            ApplicationContext context,
            InlayProperties properties,
            ObjectProvider<ShutdownDelay.Ingress> api,
            StoreChoice choice) {
        boolean hasLoadBalancer = choice.deployment().place() != null
                && !properties.isolated()
                && !properties.kubernetes().enabled()
                && context.containsBean("inlayConnectionCloseFilter");
        ShutdownDelay.Ingress servers = api.getIfAvailable();
        return new ShutdownDelay(
                context,
                Objects.requireNonNullElse(properties.shutdownDelay(), hasLoadBalancer ? DEFAULT_DELAY : Duration.ZERO),
                servers == null ? Mono.empty() : servers.drain(),
                TimeSource.system());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.REACTIVE)
    static class ReactiveConfiguration {

        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        WebFilter inlayConnectionCloseFilter(ShutdownDelay delay) {
            return (exchange, chain) -> {
                // Not at once, because a request may arrive before the delay and end after it.
                exchange.getResponse()
                        .beforeCommit(() -> Mono.fromRunnable(() -> {
                            if (delay.isDraining()) {
                                exchange.getResponse().getHeaders().set(HttpHeaders.CONNECTION, "close");
                            }
                        }));
                return chain.filter(exchange);
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.SERVLET)
    static class ServletConfiguration {

        @Bean
        Filter inlayConnectionCloseFilter(ShutdownDelay delay) {
            return new ConnectionCloseFilter(delay::isDraining);
        }
    }
}
