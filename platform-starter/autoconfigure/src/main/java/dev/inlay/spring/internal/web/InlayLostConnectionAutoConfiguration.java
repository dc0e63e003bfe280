package dev.inlay.spring.internal.web;

import dev.inlay.error.InlayException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.WebExceptionHandler;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.support.DefaultHandlerExceptionResolver;
import org.springframework.web.util.DisconnectedClientHelper;
import reactor.core.publisher.Mono;

/**
 * Lets a request fail if Inlay loses its connection to another instance or a store. Spring takes an exception whose root cause says
 * "connection reset by peer" or "broken pipe" for a client that has gone away, and responds with an empty 200.
 */
@AutoConfiguration
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
@ConditionalOnClass(DisconnectedClientHelper.class)
public class InlayLostConnectionAutoConfiguration {

    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 32;

    private static boolean isMistakenForDisconnect(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .anyMatch(InlayException.class::isInstance)
                && DisconnectedClientHelper.isClientDisconnectedException(failure);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.SERVLET)
    @ConditionalOnClass(WebMvcConfigurer.class)
    static class ServletConfiguration implements WebMvcConfigurer {

        /** The exception stays unresolved, so it is logged and gets the error page like any other. */
        @Override
        public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
            resolvers.replaceAll(resolver -> resolver instanceof DefaultHandlerExceptionResolver
                    ? (request, response, handler, failure) -> isMistakenForDisconnect(failure)
                            ? null
                            : resolver.resolveException(request, response, handler, failure)
                    : resolver);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.REACTIVE)
    static class ReactiveConfiguration {

        /** The last handler. That of Spring Boot passes such an exception on. */
        @Bean
        @Order(Ordered.LOWEST_PRECEDENCE)
        WebExceptionHandler inlayLostConnectionHandler() {
            return (exchange, failure) -> {
                if (!isMistakenForDisconnect(failure)
                        || !exchange.getResponse().setStatusCode(HttpStatus.INTERNAL_SERVER_ERROR)) {
                    return Mono.error(failure);
                }
                LoggerFactory.getLogger(InlayLostConnectionAutoConfiguration.class)
                        .error("{}The request has failed", exchange.getLogPrefix(), failure);
                return exchange.getResponse().setComplete();
            };
        }
    }
}
