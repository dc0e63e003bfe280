package dev.inlay.spring.internal.serving;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.modules.ModuleCheck;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.web.MissingRouteMapping;
import dev.inlay.spring.internal.web.MissingRouteResolver;
import dev.inlay.spring.internal.web.RouteHeaderFilter;
import dev.inlay.spring.internal.web.RouteHeaderInterceptor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.web.servlet.handler.MappedInterceptor;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link AppChannel} that passes calls from other applications to
 * this one: directly to the {@link HttpHandler} in a WebFlux application, over a connection to its own web server in a
 * servlet application.
 */
@AutoConfiguration(
        before = InlayAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.autoconfigure.web.reactive.HttpHandlerAutoConfiguration",
            "org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration"
        })
@ConditionalOnProperty(
        name = {"inlay.enabled", "inlay.invoke.serve"},
        matchIfMissing = true)
@ConditionalOnProperty(name = "inlay.isolated", havingValue = "false", matchIfMissing = true)
@ConditionalOnClass(name = ModuleCheck.NETWORK)
public class InlayServingAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.REACTIVE)
    static class ReactiveConfiguration {

        @Bean
        @ConditionalOnMissingBean
        @ConditionalOnBean(HttpHandler.class)
        AppChannel inlayAppChannel(HttpHandler handler) {
            return new HandlerAppChannel(handler);
        }

        @Bean
        @ConditionalOnMissingBean
        RouteHeaderFilter inlayRouteHeaderFilter() {
            return new RouteHeaderFilter();
        }

        @Bean
        @ConditionalOnMissingBean
        MissingRouteMapping inlayMissingRouteMapping(ApplicationContext context) {
            return new MissingRouteMapping(context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.SERVLET)
    static class ServletConfiguration {

        @Bean
        @ConditionalOnMissingBean
        AppChannel inlayAppChannel(
                ApplicationWebServer server, ApplicationContext context, InlayProperties properties) {
            return new LoopbackAppChannel(server, context, properties.invoke().inMemory());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.SERVLET)
    @ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
    static class MvcConfiguration {

        @Bean
        @ConditionalOnMissingBean(name = "inlayRouteHeaderInterceptor")
        MappedInterceptor inlayRouteHeaderInterceptor() {
            return new MappedInterceptor(null, new RouteHeaderInterceptor());
        }

        @Bean
        @ConditionalOnMissingBean
        MissingRouteResolver inlayMissingRouteResolver() {
            return new MissingRouteResolver();
        }
    }
}
