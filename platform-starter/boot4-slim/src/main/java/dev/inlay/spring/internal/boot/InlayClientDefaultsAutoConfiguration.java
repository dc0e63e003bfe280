package dev.inlay.spring.internal.boot;

import dev.inlay.spring.internal.invoke.ClientDefaults;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.http.codec.json.JacksonJsonDecoder;
import org.springframework.http.codec.json.JacksonJsonEncoder;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@link AutoConfiguration Auto-configuration} that gives HTTP interfaces the application's {@code JsonMapper}. Spring Boot 4 does that only with
 * its starters for {@code RestClient} and {@code WebClient}.
 */
@AutoConfiguration(after = JacksonAutoConfiguration.class)
@ConditionalOnClass({JsonMapper.class, JacksonAutoConfiguration.class, RestClient.class})
@ConditionalOnSingleCandidate(JsonMapper.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayClientDefaultsAutoConfiguration {

    @Bean
    @Lazy
    ClientDefaults<RestClient.Builder> inlayRestClientDefaults(JsonMapper mapper) {
        return builder -> builder.configureMessageConverters(converters ->
                converters.registerDefaults().withJsonConverter(new JacksonJsonHttpMessageConverter(mapper)));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebClient.class)
    static class WebClientConfiguration {

        @Bean
        @Lazy
        ClientDefaults<WebClient.Builder> inlayWebClientDefaults(JsonMapper mapper) {
            return builder -> builder.codecs(codecs -> {
                codecs.defaultCodecs().jacksonJsonEncoder(new JacksonJsonEncoder(mapper));
                codecs.defaultCodecs().jacksonJsonDecoder(new JacksonJsonDecoder(mapper));
            });
        }
    }
}
