package dev.inlay.spring.actuator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.InlayRuntime;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.invoke.InvokeException;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.apps.ActuatorClient;
import dev.inlay.spring.apps.TestApplications;
import dev.inlay.spring.internal.actuator.InlayDashboardEndpoint;
import dev.inlay.spring.internal.actuator.InlayEndpoint;
import dev.inlay.spring.internal.actuator.InlayEndpointAutoConfiguration;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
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
        new ActuatorClient(application).get(404, "/inlaydashboard?path=/v1.0/metadata");
        InvokeClient invoke = applications.caller().getBean(InvokeClient.class);
        assertThatExceptionOfType(InvokeException.class)
                .isThrownBy(
                        () -> invoke.get(appId, "/actuator/inlay", String.class).block(Duration.ofSeconds(20)))
                .satisfies(error -> assertThat(error.status()).isEqualTo(404));
    }

    private static ApplicationContextRunner withDashboard(TestApplications applications, String property) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayEndpointAutoConfiguration.class))
                .withBean(InlayRuntime.class, () -> applications.caller().getBean(InlayRuntime.class))
                .withBean(InlayProperties.class, () -> applications.caller().getBean(InlayProperties.class))
                .withPropertyValues("management.endpoints.web.exposure.include=*", property);
    }

    @Test
    void aDefaultForAllEndpointsDoesNotTurnTheDashboardOn(TestApplications applications) {
        withDashboard(applications, "management.endpoints.access.default=UNRESTRICTED")
                .run(context -> assertThat(context).doesNotHaveBean(InlayDashboardEndpoint.class));
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /v1.0/metadata, 200",
        "GET, /v1.0-alpha1/jobs, 200",
        "GET, /v1.0-alpha1/jobs/-/search, 200",
        "GET, /v1.0-alpha1/workflows/queues, 200",
        "POST, /v1.0-alpha1/jobs/report, 403",
        "GET, /v1.0/%zz, 400",
        "GET, /v1.0/secrets/vault/password, 403",
        "GET, /v1.0/state/statestore/../../secrets/vault/password, 403",
        "GET, /v1.0/actors/Cart/1/method/total, 403",
        "GET, /v1.0/invoke/callee/method/orders, 403",
        "POST, /v1.0/state/statestore, 403",
        "DELETE, /v1.0/state/statestore/key, 403",
        "POST, /v1.0/publish/pubsub/orders, 403",
        "POST, /v1.0/shutdown, 403"
    })
    void theDashboardGetsOnlyItsOwnRoutes(String method, String path, int status, TestApplications applications) {
        assertThat(endpoint(applications, true)
                        .change(SecurityContext.NONE, method, path, "[]")
                        .block(Duration.ofSeconds(20)))
                .containsEntry("status", status);
    }

    private static InlayDashboardEndpoint endpoint(TestApplications applications, boolean allowsAnonymous) {
        return new InlayDashboardEndpoint(
                applications.caller().getBean(InlayRuntime.class), null, 1024, allowsAnonymous, TimeSource.system());
    }

    @Test
    void theDashboardNeedsALogin(TestApplications applications) {
        withDashboard(applications, "management.endpoint.inlaydashboard.access=READ_ONLY")
                .withClassLoader(new FilteredClassLoader("org.springframework.security"))
                .run(context ->
                        assertThat(context).getFailure().rootCause().hasMessageContaining("add Spring Security"));

        InlayDashboardEndpoint endpoint = endpoint(applications, false);
        assertThatExceptionOfType(InvalidEndpointRequestException.class)
                .isThrownBy(() -> endpoint.read(SecurityContext.NONE, "/v1.0/metadata"));
        assertThatExceptionOfType(InvalidEndpointRequestException.class)
                .isThrownBy(() -> endpoint.change(SecurityContext.NONE, "GET", "/v1.0/metadata", ""));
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
