package dev.inlay.spring.internal.invoke;

import dev.inlay.invoke.InvokeClient;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.invoke.InvokeExchangeClients;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * {@link AutoConfiguration Auto-configuration} for calls to other applications with Spring's HTTP interfaces and
 * {@code WebClient}. The clients are lazy: Spring Boot's builder reads the certificates of the JVM, which applications
 * without such interfaces do not need.
 */
@AutoConfiguration(
        after = InlayAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.autoconfigure.web.reactive.function.client.WebClientAutoConfiguration",
            "org.springframework.boot.autoconfigure.web.client.RestClientAutoConfiguration",
            "org.springframework.boot.webclient.autoconfigure.WebClientAutoConfiguration",
            "org.springframework.boot.restclient.autoconfigure.RestClientAutoConfiguration"
        })
@ConditionalOnClass(RestClient.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
@Import(InvokeExchangeRegistrar.class)
public class InlayInvokeExchangeAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebClient.class)
    static class WebClientExchangeConfiguration {

        @Bean
        @Lazy
        @ConditionalOnMissingBean
        InvokeExchangeClients inlayInvokeExchangeClients(
                ObjectProvider<WebClient.Builder> builder,
                ObjectProvider<ClientDefaults<WebClient.Builder>> defaults,
                InvokeClient invoke,
                Environment environment,
                InlayProperties properties) {
            WebClientAdapterFactory adapters = new WebClientAdapterFactory(
                    ClientDefaults.builder(builder, WebClient::builder, defaults),
                    invoke,
                    properties.invoke().blockTimeout());
            return new DefaultInvokeExchangeClients(adapters, environment);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass("org.springframework.web.reactive.function.client.WebClient")
    static class RestClientExchangeConfiguration {

        @Bean
        @Lazy
        @ConditionalOnMissingBean
        InvokeExchangeClients inlayInvokeExchangeClients(
                ObjectProvider<RestClient.Builder> builder,
                ObjectProvider<ClientDefaults<RestClient.Builder>> defaults,
                InvokeClient invoke,
                Environment environment,
                InlayProperties properties) {
            BlockingRestClientAdapterFactory adapters = new BlockingRestClientAdapterFactory(
                    ClientDefaults.builder(builder, RestClient::builder, defaults),
                    invoke,
                    properties.invoke().blockTimeout(),
                    Math.toIntExact(properties.maxBodySize().toBytes()));
            return new DefaultInvokeExchangeClients(adapters, environment);
        }
    }
}
