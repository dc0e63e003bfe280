package dev.inlay.spring.internal.boot;

import dev.inlay.invoke.InvokeClient;
import dev.inlay.spring.invoke.InvokeExchangeFilter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.web.codec.CodecCustomizer;
import org.springframework.boot.web.reactive.function.client.WebClientCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.reactive.function.client.ExchangeStrategies;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * {@link AutoConfiguration Auto-configuration} that adds the {@link InvokeExchangeFilter} to Spring Boot's
 * {@code WebClient.Builder}.
 */
@AutoConfiguration(
        afterName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration",
        beforeName = "dev.inlay.spring.internal.invoke.InlayInvokeExchangeAutoConfiguration")
@ConditionalOnClass({WebClient.class, WebClientCustomizer.class})
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayWebClientAutoConfiguration {

    /** Creates the filter with the codecs of the application's {@code WebClient}s. */
    @Bean
    @ConditionalOnMissingBean
    InvokeExchangeFilter inlayInvokeExchangeFilter(@Lazy InvokeClient invoke, ObjectProvider<CodecCustomizer> codecs) {
        ExchangeStrategies strategies = ExchangeStrategies.builder()
                .codecs(configurer -> codecs.orderedStream().forEach(codec -> codec.customize(configurer)))
                .build();
        return new InvokeExchangeFilter(invoke, strategies);
    }

    /** Has the lowest precedence, so that the filter runs after all filters that modify requests. */
    @Bean
    @ConditionalOnMissingBean(name = "inlayWebClientCustomizer")
    @Order(Ordered.LOWEST_PRECEDENCE)
    WebClientCustomizer inlayWebClientCustomizer(InvokeExchangeFilter filter) {
        return builder -> builder.filter(filter);
    }
}
