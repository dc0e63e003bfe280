package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.network.identity.IdentityUnavailableException;
import dev.inlay.internal.network.operator.OperatorUnavailableException;
import dev.inlay.spring.BootClasses;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.actuator.ComponentHealth;
import dev.inlay.spring.internal.boot.InlayHealthAutoConfiguration;
import dev.inlay.spring.internal.kubernetes.InlayKubernetesAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.internal.controlplane.FakeControlPlane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** An application in a cluster gets its identity and its manifests from the control plane. */
@Tag("slow")
class KubernetesAutoConfigurationTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String STORE = """
            {"metadata":{"name":"%s"},"spec":{"type":"state.in-memory","version":"v1"}}""";

    private final FakeControlPlane controlPlane = FakeControlPlane.start();

    @AfterEach
    void close() {
        controlPlane.close();
    }

    private ApplicationContextRunner application(String... additional) {
        List<String> properties = new ArrayList<>();
        controlPlane.environment().forEach((name, value) -> properties.add(name + "=" + value));
        properties.addAll(List.of(
                "APP_ID=orders",
                "spring.application.name=something-else",
                "inlay.kubernetes.enabled=true",
                "inlay.kubernetes.control-plane-address=" + controlPlane.operatorAddress(),
                "inlay.kubernetes.sentry-address=" + controlPlane.sentryAddress(),
                "inlay.kubernetes.secret-store=false",
                "inlay.internal-grpc-port=0"));
        properties.addAll(List.of(additional));
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        InlayAutoConfiguration.class,
                        InlayKubernetesAutoConfiguration.class,
                        InlayHealthAutoConfiguration.class))
                .withPropertyValues(properties.toArray(String[]::new));
    }

    private static List<String> components(InlayRuntime runtime) {
        return runtime.components().stream().map(ComponentStatus::displayName).toList();
    }

    @Test
    void loadsComponentsFromTheClusterAndAppliesChanges() {
        controlPlane.put("Component", "statestore", STORE.formatted("statestore"));

        application().run(context -> {
            InlayRuntime runtime = context.getBean(InlayRuntime.class);
            assertThat(components(runtime))
                    .containsExactly(
                            "statestore (state.in-memory/v1)",
                            "nameresolution.kubernetes (nameresolution.kubernetes/v1)");

            await().atMost(LIMIT).until(() -> controlPlane.watchers("Component") > 0);
            controlPlane.put("Component", "other", STORE.formatted("other"));
            await().atMost(LIMIT).until(() -> components(runtime).contains("other (state.in-memory/v1)"));
        });
    }

    @Test
    void anInvalidUpdateKeepsTheComponentAndIsReportedByTheHealthEndpoint() {
        controlPlane.put("Component", "statestore", STORE.formatted("statestore"));

        application().run(context -> {
            StateClient state = context.getBean(StateClient.class);
            state.save("order", "1").block(LIMIT);
            await().atMost(LIMIT).until(() -> controlPlane.watchers("Component") > 0);

            controlPlane.put(
                    "Component", "statestore", STORE.formatted("statestore").replace("memory", "memroy"));

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(
                                    health(context, "statestore").details())
                            .hasEntrySatisfying(
                                    "problem",
                                    problem -> assertThat(problem.toString())
                                            .contains(
                                                    "'state.in-memroy' is not known (did you mean state.in-memory?)")));
            assertThat(health(context, "statestore").status()).isEqualTo("UP");
            assertThat(state.get("order", String.class).block(LIMIT)).isNotNull();
        });
    }

    @Test
    void theHealthEndpointReflectsAddedAndRemovedComponents() {
        controlPlane.put("Component", "old", STORE.formatted("old"));

        application().run(context -> {
            await().atMost(LIMIT).until(() -> controlPlane.watchers("Component") > 0);
            assertThat(health(context, "old").status()).isEqualTo("UP");

            controlPlane.put("Component", "new", STORE.formatted("new"));
            controlPlane.remove("Component", "old");

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(BootClasses.health(context))
                            .containsKey("new")
                            .doesNotContainKey("old"));
            assertThat(health(context, "new").status()).isEqualTo("UP");
        });
    }

    private static ComponentHealth health(ApplicationContext context, String component) {
        return Objects.requireNonNull(BootClasses.health(context).get(component));
    }

    @Test
    void theAppIdAndTheNamespaceAreThoseOfThePod() {
        application()
                .run(context ->
                        assertThat(context.getBean(AppIdentity.class)).isEqualTo(new AppIdentity("orders", "shop")));
    }

    @Test
    void aConfiguredNameResolverIsKeptAndNoEmbeddedStoreIsUsed() {
        application("inlay.name-resolution.type=mdns")
                .run(context -> assertThat(components(context.getBean(InlayRuntime.class)))
                        .containsExactly("nameresolution.mdns (nameresolution.mdns/v1)"));
    }

    @Test
    void failsWithoutTrustAnchors() {
        application("DAPR_TRUST_ANCHORS=")
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .isInstanceOf(InvalidConfigurationPropertyValueException.class)
                        .hasMessageContaining("inlay.kubernetes.enabled"));
    }

    @Test
    void failsIfSentryIsUnavailable() {
        controlPlane.stopSentry();

        application()
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining(IdentityUnavailableException.class.getName())
                        .hasStackTraceContaining(controlPlane.sentryAddress()));
    }

    @Test
    void failsIfTheConfigurationDoesNotExist() {
        application("inlay.kubernetes.configuration=none")
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining(OperatorUnavailableException.class.getName())
                        .hasStackTraceContaining("error getting configuration shop/none"));
    }

    @Test
    void bindsTheEnvironmentVariablesThatTheInjectorSets() {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                        Map.of(
                                "INLAY_KUBERNETES_ENABLED", "true",
                                "INLAY_KUBERNETES_CONTROL_PLANE_ADDRESS",
                                        "dapr-api.dapr-system.svc.controlPlane.local:443",
                                "INLAY_KUBERNETES_SENTRY_ADDRESS", "dapr-sentry.dapr-system.svc.controlPlane.local:443",
                                "INLAY_KUBERNETES_MTLS_ENABLED", "false",
                                "INLAY_KUBERNETES_CONFIGURATION", "tracing")));
        ConfigurationPropertySources.attach(environment);

        InlayProperties.Kubernetes settings = Binder.get(environment)
                .bind("inlay", InlayProperties.class)
                .get()
                .kubernetes();

        assertThat(settings)
                .isEqualTo(new InlayProperties.Kubernetes(
                        true,
                        "dapr-api.dapr-system.svc.controlPlane.local:443",
                        "dapr-sentry.dapr-system.svc.controlPlane.local:443",
                        "default",
                        "localhost",
                        false,
                        "tracing",
                        true));
    }
}
