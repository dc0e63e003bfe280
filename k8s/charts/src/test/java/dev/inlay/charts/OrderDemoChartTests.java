package dev.inlay.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.LintResult;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OrderDemoChartTests {

    private static final String INGRESS = "ingress.yaml";

    private static final Chart CHART = Chart.load("order-demo");

    @Test
    void hasNoLintErrors() {
        LintResult result = CHART.lint();

        assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
    }

    @Test
    void servicesUseTheEmbeddedRuntimeByDefault() {
        Resources resources = CHART.render();

        assertThat(resources.pod("order-service").getMetadata().getAnnotations())
                .containsEntry("dapr.io/enabled", "true")
                .containsEntry("dapr.io/app-id", "order-service")
                .containsEntry("dapr.io/app-port", "3000")
                .containsEntry("inlay.dev/runtime", "embedded");
        assertThat(resources.environment("order-service"))
                .containsEntry("INLAY_API_ENABLED", "true")
                .doesNotContainKey("INLAY_RESOURCES_PATHS");
        assertThat(resources.names()).noneMatch(name -> name.startsWith("ConfigMap"));
    }

    @Test
    void servicesCanCommunicateThroughSidecars() {
        Resources resources = CHART.render("runtime=sidecar");

        for (String service : List.of("order-service", "client-service")) {
            PodTemplateSpec pod = resources.pod(service);
            assertThat(pod.getMetadata().getAnnotations())
                    .doesNotContainKey("inlay.dev/runtime")
                    .containsEntry("dapr.io/config", "traces");
            assertThat(resources.environment(service)).containsEntry("INLAY_INVOKE_SERVE", "false");
            assertThat(pod.getSpec().getVolumes())
                    .anyMatch(volume -> volume.getConfigMap() != null
                            && volume.getConfigMap().getName().equals(service));
        }
        assertThat(CHART.renderFiles("runtime=sidecar").get("client-service.yaml"))
                .contains("baseUrl: http://127.0.0.1:3500/v1.0/invoke/order-service/method");
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "sidecar"})
    void containersHaveARestrictiveSecurityContext(String runtime) {
        Resources resources = CHART.render("runtime=" + runtime);

        List<PodTemplateSpec> pods = new ArrayList<>();
        resources.list(Deployment.class).forEach(each -> pods.add(each.getSpec().getTemplate()));
        resources
                .list(StatefulSet.class)
                .forEach(each -> pods.add(each.getSpec().getTemplate()));
        assertThat(pods)
                .hasSize(3)
                .flatExtracting(pod -> pod.getSpec().getContainers())
                .allSatisfy(container -> {
                    assertThat(container.getSecurityContext().getRunAsNonRoot()).isTrue();
                    assertThat(container.getSecurityContext().getReadOnlyRootFilesystem())
                            .isTrue();
                    assertThat(container.getSecurityContext().getAllowPrivilegeEscalation())
                            .isFalse();
                    assertThat(container.getSecurityContext().getCapabilities().getDrop())
                            .containsExactly("ALL");
                });
    }

    @Test
    void thePasswordOfRedisIsOnlyInASecret() {
        String rendered = CHART.renderText("redis.password=s3cret", "runtime=sidecar");

        assertThat(rendered.lines().filter(line -> line.contains("s3cret"))).hasSize(1);
        assertThat(CHART.render("redis.password=s3cret")
                        .get(Secret.class, "redis")
                        .getStringData())
                .containsEntry("redis-password", "s3cret");
    }

    @Test
    void supportsAnExistingRedis() {
        String[] values = {"redis.enabled=false", "redis.host=redis.data:6380"};

        assertThat(CHART.render(values).list(StatefulSet.class)).isEmpty();
        assertThat(CHART.renderText(values)).contains("value: redis.data:6380", "redis-password: \"order-demo\"");
    }

    @Test
    void canStoreOrdersOnAPersistentVolume() {
        StatefulSet redis = CHART.render("redis.storage=1Gi").get(StatefulSet.class, "redis-master");

        assertThat(redis.getSpec().getVolumeClaimTemplates())
                .singleElement()
                .satisfies(claim -> assertThat(
                                claim.getSpec().getResources().getRequests().get("storage"))
                        .hasToString("1Gi"));
        assertThat(redis.getSpec().getTemplate().getSpec().getVolumes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "sidecar"})
    void exposesTheApiOnlyIfTheIngressIsEnabled(String runtime) {
        assertThat(CHART.renderText("runtime=" + runtime)).doesNotContain("0.0.0.0\n", "enable-ingress");

        Resources resources = CHART.render("runtime=" + runtime, "ingress.enabled=true", "ingress.host=orders.example");
        assertThat(resources.get(Ingress.class, "order-service").getSpec().getRules())
                .singleElement()
                .satisfies(rule -> {
                    assertThat(rule.getHost()).isEqualTo("orders.example");
                    assertThat(rule.getHttp().getPaths())
                            .allMatch(path ->
                                    path.getBackend().getService().getName().equals("order-service-dapr"))
                            .extracting(path -> path.getPath())
                            .doesNotContain("/", "/v1.0", "/v1.0/state");
                });
        assertThat(resources.pod("order-service").getMetadata().getAnnotations())
                .containsEntry("inlay.dev/enable-ingress", "true")
                .doesNotContainKey("dapr.io/sidecar-listen-addresses");
        assertThat(resources.environment("order-service")).doesNotContainKey("INLAY_API_LISTEN_ADDRESSES");
    }

    @ParameterizedTest
    @CsvSource({
        "image.tag=1,Never",
        "image.registry=registry.example/inlay,IfNotPresent",
        "image.pullPolicy=Always,Always"
    })
    void byDefaultImagesArePulledFromAnyRegistryExceptTheDefault(String value, String policy) {
        Resources resources = CHART.render(value);

        assertThat(resources.container("order-service").getImagePullPolicy()).isEqualTo(policy);
        assertThat(resources.container("client-service").getImagePullPolicy()).isEqualTo(policy);
        assertThat(resources.container("redis-master").getImagePullPolicy()).isEqualTo("IfNotPresent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis.password=", "redis.password=order-demo"})
    void theClusterGeneratesThePasswordOfRedisUnlessItIsASecretOne(String value) {
        assertThat(CHART.render(value).list(Secret.class)).singleElement().satisfies(secret -> {
            assertThat(secret.getType()).isEqualTo("kubernetes.io/service-account-token");
            assertThat(secret.getStringData()).isEmpty();
        });
        assertThat(CHART.renderText(value, "runtime=sidecar")).doesNotContain("key: redis-password");
    }

    @Test
    void redisHasAVolumeThatCanBeAddedToAnExistingStatefulSet() {
        Resources resources = CHART.render();

        assertThat(resources.names()).contains("PersistentVolumeClaim redis-data");
        assertThat(resources.get(StatefulSet.class, "redis-master").getSpec().getVolumeClaimTemplates())
                .isEmpty();
        assertThat(resources.pod("redis-master").getSpec().getVolumes())
                .extracting(volume -> volume.getPersistentVolumeClaim().getClaimName())
                .containsExactly("redis-data");
        assertThat(CHART.renderText("redis.ephemeral=true")).doesNotContain("redis-data");
    }

    @Test
    void setsImagesAndPullSecrets() {
        Resources resources = CHART.render(
                "image.registry=registry.example/orders",
                "image.tag=2",
                "image.pullPolicy=Always",
                "image.pullSecrets[0]=one",
                "image.pullSecrets[1]=two");

        var pod = resources
                .get(Deployment.class, "client-service")
                .getSpec()
                .getTemplate()
                .getSpec();
        assertThat(pod.getContainers()).singleElement().satisfies(container -> {
            assertThat(container.getImage()).isEqualTo("registry.example/orders/client-service:2");
            assertThat(container.getImagePullPolicy()).isEqualTo("Always");
        });
        assertThat(pod.getImagePullSecrets()).extracting(each -> each.getName()).containsExactly("one", "two");
    }

    @Test
    void tracesAndTheClientCanBeDisabled() {
        assertThat(CHART.render("traces.endpoint=", "clientService.enabled=false", "runtime=sidecar")
                        .names())
                .noneMatch(name -> name.contains("client") || name.contains("traces"));
        assertThat(CHART.renderText("traces.endpoint=", "runtime=sidecar"))
                .doesNotContain("spans", "dapr.io/config: traces");
    }

    @ParameterizedTest
    @CsvSource({"runtime=both,runtime", "redis.host=nowhere,host", "ingres.enabled=true,ingres"})
    void rejectsInvalidValues(String value, String name) {
        assertThatThrownBy(() -> CHART.render(value)).hasMessageContaining(name);
    }

    @Test
    void theManifestsInK8sAreUpToDate() throws IOException {
        Map<String, String> embedded = CHART.renderFiles("ingress.enabled=true");
        Map<String, String> sidecar = CHART.renderFiles("ingress.enabled=true", "runtime=sidecar");
        Path folder = Chart.ROOT.resolve("k8s");

        for (Map.Entry<String, String> file : embedded.entrySet()) {
            // kubectl apply -f k8s/ must not publish the sample, which has no login.
            verify(
                    folder.resolve(file.getKey().equals(INGRESS) ? "ingress" : "")
                            .resolve(file.getKey()),
                    file.getValue());
        }
        for (Map.Entry<String, String> file : sidecar.entrySet()) {
            if (!file.getValue().equals(embedded.get(file.getKey()))) {
                verify(folder.resolve("sidecar").resolve(file.getKey()), file.getValue());
            }
        }
        try (var files = Files.walk(folder, 1)) {
            assertThat(files.filter(file -> file.toString().endsWith(".yaml"))
                            .map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(embedded.keySet().stream()
                            .filter(name -> !name.equals(INGRESS))
                            .toList());
        }
    }

    private static void verify(Path file, String expected) throws IOException {
        String generated = "# Generated from the chart order-demo. To update this file, run:\n"
                + "# ./mvnw -pl k8s/charts test -Dtest=OrderDemoChartTests -Dinlay.rewrite=true\n" + expected;
        if (Boolean.getBoolean("inlay.rewrite")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, generated);
        }
        assertThat(file)
                .as("up to date (run with -Dinlay.rewrite=true to update)")
                .hasContent(generated);
    }
}
