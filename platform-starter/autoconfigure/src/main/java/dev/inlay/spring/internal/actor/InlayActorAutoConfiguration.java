package dev.inlay.spring.internal.actor;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.Actor;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** {@link AutoConfiguration Auto-configuration} for the {@link Actor} classes of the application. */
@AutoConfiguration(after = InlayAutoConfiguration.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
@Import(ActorClassRegistrar.class)
public class InlayActorAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    ActorRegistration inlayActorRegistration(
            ObjectProvider<ActorClass> types,
            InlayRuntime runtime,
            JsonCodec codec,
            InlayProperties properties,
            ConfigurableListableBeanFactory beans,
            Environment environment) {
        return new ActorRegistration(
                types.orderedStream().toList(), runtime, codec, properties.actors(), beans, environment);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.SERVLET)
    @ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
    static class ServletConfiguration {

        @Bean
        @ConditionalOnMissingBean
        ActorStatusResolver inlayActorStatusResolver() {
            return new ActorStatusResolver();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.REACTIVE)
    static class ReactiveConfiguration {

        @Bean
        @ConditionalOnMissingBean
        ActorStatusHandler inlayActorStatusHandler() {
            return new ActorStatusHandler();
        }
    }
}
