package dev.inlay.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.BootClasses;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.boot.InlayClientDefaultsAutoConfiguration;
import dev.inlay.spring.internal.invoke.InlayInvokeExchangeAutoConfiguration;
import dev.inlay.spring.invoke.InvokeExchange;
import dev.inlay.spring.invoke.InvokeExchangeClients;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/** An application of Spring Boot 4 has no builder for a client unless it has that client's starter. */
class ClientDefaultsTests {

    record Parcel(String streetName) {}

    @InvokeExchange("shipping")
    interface Shipping {
        @PostExchange("/parcels")
        Parcel send(@RequestBody Parcel parcel);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "org.springframework.web.reactive"})
    void anInterfaceUsesTheMapperOfTheApplication(String absent) {
        List<String> sent = new CopyOnWriteArrayList<>();
        InvokeClient echo = mock(
                InvokeClient.class,
                call -> call.<InvokeRequest>getArgument(0).body().toBytes(100).map(body -> {
                    sent.add(new String(body, StandardCharsets.UTF_8));
                    return new InvokeResponse(
                            200,
                            MessageHeaders.builder()
                                    .add("content-type", "application/json")
                                    .build(),
                            MessageBody.of(body));
                }));
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        BootClasses.JACKSON,
                        InlayClientDefaultsAutoConfiguration.class,
                        InlayInvokeExchangeAutoConfiguration.class))
                .withClassLoader(new FilteredClassLoader(absent))
                .withUserConfiguration(Properties.class)
                .withBean(InvokeClient.class, () -> echo)
                .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE")
                .run(context -> assertThat(context.getBean(InvokeExchangeClients.class)
                                .create(Shipping.class)
                                .send(new Parcel("Oak")))
                        .isEqualTo(new Parcel("Oak")));

        assertThat(sent).containsExactly("{\"street_name\":\"Oak\"}");
    }

    @EnableConfigurationProperties(InlayProperties.class)
    static class Properties {}
}
