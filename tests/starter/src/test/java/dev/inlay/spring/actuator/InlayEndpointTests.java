package dev.inlay.spring.actuator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.InlayRuntime;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.invoke.InvokeException;
import dev.inlay.spring.apps.ActuatorClient;
import dev.inlay.spring.apps.TestApplications;
import dev.inlay.spring.internal.actuator.InlayEndpoint;
import dev.inlay.spring.internal.actuator.InlayEndpointAutoConfiguration;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;

/** Who gets the endpoint. */
@ExtendWith(TestApplications.Provider.class)
class InlayEndpointTests {

    @Endpoint(id = "inlay")
    static class OwnEndpoint {}

    @ParameterizedTest
    @ValueSource(strings = {"callee", "servlet-callee"})
    void theWebServerHasItButOtherApplicationsCannotInvokeIt(String appId, TestApplications applications) {
        ConfigurableApplicationContext application =
                appId.equals("callee") ? applications.reactive() : applications.servlet();
        String address = Objects.requireNonNull(
                        application.getBean(InlayRuntime.class).internalAddress())
                .toString();

        new ActuatorClient(application).get(200, "/inlay").json("""
                {"appId": "%1$s", "members": {"total": 1, "items": [{"appId": "%1$s", "address": "%2$s", "self": true}]},
                 "actors": {"total": 0}, "subscriptions": {"total": 0}, "jobs": {"total": 0, "due": 0, "items": []}}
                """.formatted(appId, address));
        InvokeClient invoke = applications.caller().getBean(InvokeClient.class);
        assertThatExceptionOfType(InvokeException.class)
                .isThrownBy(
                        () -> invoke.get(appId, "/actuator/inlay", String.class).block(Duration.ofSeconds(20)))
                .satisfies(error -> assertThat(error.status()).isEqualTo(404));
    }

    @Test
    void itExistsOnlyIfActuatorExposesItAndItsIdIsFree(TestApplications applications) {
        ApplicationContextRunner hidden = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayEndpointAutoConfiguration.class))
                .withBean(InlayRuntime.class, () -> applications.caller().getBean(InlayRuntime.class));
        ApplicationContextRunner exposed = hidden.withPropertyValues("management.endpoints.web.exposure.include=inlay");

        exposed.run(context -> assertThat(context).hasSingleBean(InlayEndpoint.class));
        for (ApplicationContextRunner without : new ApplicationContextRunner[] {
            hidden,
            exposed.withPropertyValues("management.endpoint.inlay.access=NONE"),
            exposed.withBean(OwnEndpoint.class),
            exposed.withClassLoader(new FilteredClassLoader("org.springframework.boot.actuate"))
        }) {
            without.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(InlayEndpoint.class));
        }
    }
}
