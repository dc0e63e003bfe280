package dev.inlay.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.marcnuri.helm.LintResult;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InlayChartTests {

    private static final Chart CHART = Chart.load("inlay");
    private static final List<String> ROLES = List.of("dapr-sentry", "dapr-operator", "dapr-sidecar-injector");

    @Test
    void hasNoLintErrors() {
        LintResult result = CHART.lint();

        assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
    }

    @Test
    void createsTheResourcesOfDaprsChart() {
        assertThat(CHART.render().names())
                .contains(
                        "Configuration daprsystem",
                        "Secret dapr-trust-bundle",
                        "ConfigMap dapr-trust-bundle",
                        "ServiceAccount dapr-sentry",
                        "ServiceAccount dapr-operator",
                        "ServiceAccount dapr-injector",
                        "ServiceAccount dapr-placement",
                        "StatefulSet dapr-placement-server",
                        "ClusterRole dapr-operator-admin",
                        "MutatingWebhookConfiguration dapr-sidecar-injector")
                .containsAll(ROLES.stream().map(role -> "Deployment " + role).toList())
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"global.singleProcess.enabled=false", "global.singleProcess.enabled=true"})
    void servicesHaveTheNamesAndPortsOfDapr(String value) {
        Resources resources = CHART.render(value);

        Map<String, Map<Integer, Object>> ports = new HashMap<>();
        for (Service service : resources.list(Service.class)) {
            Map<Integer, Object> targets = new HashMap<>();
            service.getSpec()
                    .getPorts()
                    .forEach(port ->
                            targets.put(port.getPort(), port.getTargetPort().getValue()));
            ports.put(service.getMetadata().getName(), targets);
            assertThat(resources.pods().values())
                    .anyMatch(pod -> pod.getMetadata()
                            .getLabels()
                            .entrySet()
                            .containsAll(service.getSpec().getSelector().entrySet()));
        }
        assertThat(ports)
                .containsOnly(
                        entry("dapr-api", Map.of(443, 6500, 80, 6500, 9090, 9090)),
                        entry("dapr-webhook", Map.of(443, 19443)),
                        entry("dapr-sentry", Map.of(443, 50001, 9090, 9090)),
                        entry("dapr-placement-server", Map.of(50005, 50005, 9090, 9090)),
                        entry("dapr-sidecar-injector", Map.of(443, 4000, 9090, 9090)),
                        entry("dapr-dashboard", Map.of(8080, 8080, 9411, 9411, 9090, 9090)),
                        entry("dapr-scheduler-server-a", Map.of(443, 50006, 9090, 9090)),
                        entry("dapr-scheduler-server", Map.of(50006, 50006, 9090, 9090)));
    }

    @Test
    void acceptsAValuesFileForDaprsChart() {
        Resources resources = CHART.renderWithFile(
                Path.of("src/test/resources/dapr-values.yaml").toAbsolutePath());

        assertThat(resources.names()).containsAll(CHART.render().names());
        assertThat(resources.container("dapr-sentry").getImage()).isEqualTo("ghcr.io/dapr/sentry:edge");
        assertThat(resources.webhook().getFailurePolicy()).isEqualTo("Ignore");
        assertThat(resources
                        .get(Deployment.class, "dapr-operator")
                        .getMetadata()
                        .getLabels())
                .contains(
                        entry("app.kubernetes.io/name", "dapr"),
                        entry("app.kubernetes.io/version", "edge"),
                        entry("app.kubernetes.io/part-of", "dapr"),
                        entry("app.kubernetes.io/managed-by", "Helm"),
                        entry("app.kubernetes.io/component", "operator"));
    }

    @Test
    void anUpgradeKeepsTheTrustBundleOfSentry() {
        Resources resources = CHART.render();

        assertThat(resources.get(Secret.class, "dapr-trust-bundle").getData()).isEmpty();
        assertThat(resources.get(ConfigMap.class, "dapr-trust-bundle").getData())
                .isEmpty();
        assertThat(resources.webhook().getClientConfig().getCaBundle()).isNull();
    }

    @Test
    void uninstallingTheReleaseKeepsTheTrustBundle() {
        Resources resources = CHART.render();

        assertThat(List.of(
                        resources.get(Secret.class, "dapr-trust-bundle"),
                        resources.get(ConfigMap.class, "dapr-trust-bundle")))
                .allSatisfy(resource -> assertThat(resource.getMetadata().getAnnotations())
                        .containsEntry("helm.sh/resource-policy", "keep"));
    }

    @Test
    void aCustomCertificateAuthorityMustBeComplete() {
        String[] authority = {
            "dapr_sentry.tls.root.certPEM=root",
            "dapr_sentry.tls.issuer.certPEM=issuer",
            "dapr_sentry.tls.issuer.keyPEM=key"
        };

        assertThat(CHART.render(authority)
                        .get(Secret.class, "dapr-trust-bundle")
                        .getData())
                .containsOnlyKeys("ca.crt", "issuer.crt", "issuer.key");
        assertThat(CHART.render(authority)
                        .get(ConfigMap.class, "dapr-trust-bundle")
                        .getData())
                .containsOnlyKeys("ca.crt");
        assertThatThrownBy(() -> CHART.render(authority[0])).hasMessageContaining("issuer.keyPEM");
    }

    @Test
    void theControlPlaneUsesMtlsEvenIfItIsDisabledForInstances() {
        Resources resources = CHART.render("global.mtls.enabled=false");

        GenericKubernetesResource configuration = resources.get(GenericKubernetesResource.class, "daprsystem");
        assertThat(configuration.<Boolean>get("spec", "mtls", "enabled")).isFalse();
        assertThat(configuration.<String>get("spec", "mtls", "sentryAddress"))
                .isEqualTo("dapr-sentry.dapr-system.svc.cluster.local:443");
        assertThat(resources.container("dapr-operator").getVolumeMounts())
                .anyMatch(mount -> mount.getMountPath().endsWith("/sentrytoken"));
    }

    @Test
    void aSingleProcessCanRunAllRoles() {
        Resources resources = CHART.render("global.singleProcess.enabled=true");

        assertThat(resources.list(Deployment.class))
                .extracting(each ->
                        each.getMetadata().getName() + " " + each.getSpec().getReplicas())
                .containsExactlyInAnyOrder("dapr-control-plane 1", "dapr-dashboard 1");
        Container container = resources.container("dapr-control-plane");
        assertThat(container.getCommand()).containsExactly("/control-plane");
        assertThat(container.getArgs()).startsWith("--role", "sentry,operator,injector,placement");
        assertThat(resources.environment("dapr-control-plane")).containsKey("SIDECAR_IMAGE");
        assertThat(Permissions.of(resources, "dapr-control-plane"))
                .containsAll(Permissions.of(CHART.render(), "dapr-sentry"))
                .containsAll(Permissions.of(CHART.render(), "dapr-operator"))
                .containsAll(Permissions.of(CHART.render(), "dapr-injector"))
                .containsAll(Permissions.of(CHART.render(), "dapr-placement"));
    }

    @Test
    void withoutActorsThereIsNoPlacement() {
        for (String value : List.of("global.actors.enabled=false", "global.actors.serviceName=mine")) {
            assertThat(CHART.render(value, "global.ha.enabled=true").names())
                    .noneMatch(name -> name.contains("placement"));
            assertThat(CHART.render(value, "global.singleProcess.enabled=true").names())
                    .noneMatch(name -> name.contains("placement"));
        }
    }

    @Test
    void runtimesFindPlacementByItsService() {
        Resources resources = CHART.render("dapr_placement.ports.apiPort=50015");

        assertThat(resources.environment("dapr-sidecar-injector"))
                .containsEntry("ACTORS_ENABLED", "true")
                .containsEntry("ACTORS_SERVICE_ADDRESS", "dapr-placement-server.dapr-system.svc.cluster.local:50015");
        assertThat(resources.get(Service.class, "dapr-placement-server").getSpec())
                .satisfies(service -> assertThat(service.getClusterIP()).isEqualTo("None"))
                .satisfies(service ->
                        assertThat(service.getPorts().get(0).getPort()).isEqualTo(50015));
        assertThat(resources.container("dapr-placement-server").getArgs()).containsSequence("--port", "50015");
    }

    @Test
    void theInjectorCanBeDisabled() {
        assertThat(CHART.render("dapr_sidecar_injector.enabled=false").names())
                .noneMatch(name -> name.contains("injector"));
        assertThat(CHART.render("dapr_sidecar_injector.enabled=false", "global.singleProcess.enabled=true")
                        .container("dapr-control-plane")
                        .getArgs())
                .startsWith("--role", "sentry,operator,placement");
    }

    @Test
    void addsCustomLabelsToAllResources() {
        assertThat(CHART.render("global.labels.team=platform").all())
                .allSatisfy(each -> assertThat(each.getMetadata().getLabels()).containsEntry("team", "platform"));
    }

    @Test
    void enablesOpenIdDiscovery() {
        Resources resources = CHART.render(
                "dapr_sentry.jwt.enabled=true",
                "dapr_sentry.jwt.issuer=https://issuer.example",
                "dapr_sentry.oidc.enabled=true",
                "dapr_sentry.oidc.server.port=9443",
                "dapr_sentry.oidc.allowedHosts[0]=issuer.example");

        assertThat(resources.container("dapr-sentry").getArgs())
                .contains("--jwt-enabled", "--oidc-enabled")
                .containsSequence("--jwt-issuer", "https://issuer.example")
                .containsSequence("--oidc-server-listen-port", "9443")
                .containsSequence("--oidc-allowed-hosts", "issuer.example");
        assertThat(resources.get(Service.class, "dapr-sentry").getSpec().getPorts())
                .anyMatch(port -> port.getPort() == 9443);
    }

    @Test
    void setsTheConfigurationAndThePortsOfTheRoles() {
        Resources resources = CHART.render(
                "dapr_config.dapr_default_system_config_name=custom",
                "dapr_sentry.ports.targetPort=50002",
                "dapr_config.dapr_config_chart_included=false");

        assertThat(resources.names()).noneMatch(name -> name.startsWith("Configuration"));
        assertThat(resources.container("dapr-sentry").getArgs())
                .containsSequence("--config", "custom")
                .containsSequence("--port", "50002");
        assertThat(resources.container("dapr-operator").getArgs())
                .containsSequence("--config", "custom")
                .doesNotContain("--port");
        assertThat(CHART.render("dapr_sentry.ports.targetPort=50002", "global.singleProcess.enabled=true")
                        .container("dapr-control-plane")
                        .getArgs())
                .containsSequence("--sentry-port", "50002");
    }

    @ParameterizedTest
    @CsvSource({
        "dapr_operator.logLevel=loud,logLevel",
        "dapr_operator.watchInterval=often,watchInterval",
        "dapr_sidecar_injector.webhookFailurePolicy=Perhaps,webhookFailurePolicy",
        "global.mtls.workloadCertTTL=1day,workloadCertTTL",
        "global.ha.replicas=3,replicas",
        "dapr_placement.keepAliveTime=often,keepAliveTime",
        "dapr_dashboard.ingress.enabled=true,tlsSecretName",
        "dapr_setry.replicaCount=3,dapr_setry"
    })
    void rejectsInvalidValues(String value, String name) {
        assertThatThrownBy(() -> CHART.render(value)).hasMessageContaining(name);
    }
}
