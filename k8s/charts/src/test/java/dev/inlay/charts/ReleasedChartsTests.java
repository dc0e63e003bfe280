package dev.inlay.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades from the charts of the releases, whose values and rendered objects are in {@code releases}. */
class ReleasedChartsTests {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Path RELEASES = Path.of("src/test/resources/releases").toAbsolutePath();
    private static final Chart DEMO = Chart.load("order-demo");

    private static final String ENDPOINT = "MANAGEMENT_ZIPKIN_TRACING_ENDPOINT";
    private static final String ZIPKIN = "http://zipkin:9411/api/v2/spans";

    private static final List<String> IMMUTABLE = List.of(
            "/roleRef",
            "/type",
            "/spec/clusterIP",
            "/spec/serviceName",
            "/spec/podManagementPolicy",
            "/spec/volumeClaimTemplates");

    /** The values of the release are set, so that everything that it has installed is asked for. */
    @ParameterizedTest
    @CsvSource({
        "002a84f9, inlay, default, ''",
        "9b05492e, inlay, default, ''",
        "cedbf669, inlay, default, ''",
        "89d4ba38, inlay, default, ''",
        "29c4e4d7, inlay, default, ''",
        "002a84f9, inlay, single-process, global.singleProcess.enabled=true",
        "9b05492e, inlay, single-process, global.singleProcess.enabled=true",
        "cedbf669, inlay, single-process, global.singleProcess.enabled=true",
        "89d4ba38, inlay, single-process, global.singleProcess.enabled=true",
        "29c4e4d7, inlay, single-process, global.singleProcess.enabled=true",
        "002a84f9, order-demo, default, redis.password=mine",
        "9b05492e, order-demo, default, redis.password=mine",
        "cedbf669, order-demo, default, redis.password=mine",
        "89d4ba38, order-demo, default, redis.password=mine",
        "29c4e4d7, order-demo, default, redis.password=mine",
        "002a84f9, order-demo, storage, redis.password=mine redis.storage=2Gi runtime=sidecar ingress.enabled=true",
        "9b05492e, order-demo, storage, redis.password=mine redis.storage=2Gi runtime=sidecar ingress.enabled=true",
        "cedbf669, order-demo, storage, redis.password=mine redis.storage=2Gi runtime=sidecar ingress.enabled=true",
        "89d4ba38, order-demo, storage, redis.password=mine redis.storage=2Gi runtime=sidecar ingress.enabled=true",
        "29c4e4d7, order-demo, storage, redis.password=mine redis.storage=2Gi runtime=sidecar ingress.enabled=true"
    })
    void theValuesOfAReleaseKeepItsObjectsAndTheirImmutableFields(
            String release, String chart, String variant, String values) throws IOException {
        Path folder = RELEASES.resolve(release);
        Resources upgraded = Chart.load(chart)
                .renderRelease(
                        "inlay",
                        folder.resolve(chart + "-values.yaml"),
                        values.isEmpty() ? new String[0] : values.split(" "));
        Map<String, Map<String, JsonNode>> current = new TreeMap<>();
        for (HasMetadata object : upgraded.all()) {
            JsonNode tree = YAML.convertValue(object, JsonNode.class);
            current.put(identity(tree), immutableFields(tree));
        }

        JsonNode installed =
                YAML.unmarshal(Files.readString(folder.resolve(chart + "-" + variant + ".yaml")), JsonNode.class);

        assertThat(installed).isNotEmpty();
        for (JsonNode object : installed) {
            assertThat(current.get(identity(object))).as(identity(object)).isEqualTo(immutableFields(object));
        }
    }

    private static String identity(JsonNode object) {
        return object.path("kind").asText() + " "
                + object.at("/metadata/namespace").asText() + "/"
                + object.at("/metadata/name").asText();
    }

    private static Map<String, JsonNode> immutableFields(JsonNode object) {
        List<String> paths = new ArrayList<>(IMMUTABLE);
        if (List.of("Deployment", "StatefulSet").contains(object.path("kind").asText())) {
            paths.add("/spec/selector");
        }
        Map<String, JsonNode> fields = new TreeMap<>();
        paths.forEach(path -> fields.put(path, object.at(path)));
        // fabric8 adds these to the claims that it reads.
        object.at("/spec/volumeClaimTemplates")
                .forEach(claim -> ((ObjectNode) claim).remove(List.of("apiVersion", "kind")));
        return fields;
    }

    @Test
    void zipkinIsDeployedAndGetsTheSpansIfItIsEnabled() {
        Resources resources = DEMO.render("zipkin.enabled=true", "zipkin.image=mine:1", "zipkin.pullPolicy=Always");

        assertThat(resources.container("zipkin").getImage()).isEqualTo("mine:1");
        assertThat(resources.container("zipkin").getImagePullPolicy()).isEqualTo("Always");
        assertThat(resources.environment("order-service")).containsEntry(ENDPOINT, ZIPKIN);
        assertThat(DEMO.renderFiles("zipkin.enabled=true", "runtime=sidecar").get("traces.yaml"))
                .contains(ZIPKIN);
    }

    @Test
    void noSpansAreSentIfZipkinIsDisabled() {
        Resources resources = DEMO.render("zipkin.enabled=false", "runtime=sidecar");

        assertThat(resources.names()).doesNotContain("Deployment zipkin", "Configuration traces");
        assertThat(resources.environment("order-service")).doesNotContainKey(ENDPOINT);
    }

    @ParameterizedTest
    @CsvSource({
        "002a84f9, order-demo, Deployment zipkin",
        "9b05492e, order-demo, Deployment order-service",
        "9b05492e, inlay, Deployment dapr-dashboard",
        "cedbf669, order-demo, Deployment order-service",
        "cedbf669, inlay, Deployment dapr-dashboard",
        "89d4ba38, order-demo, Deployment order-service",
        "89d4ba38, inlay, Deployment dapr-dashboard",
        "29c4e4d7, order-demo, Deployment order-service",
        "29c4e4d7, inlay, Deployment dapr-dashboard"
    })
    void anUpgradeCanReuseTheValues(String release, String chart, String object) throws IOException {
        assertThat(withReusedValues(release, chart).render().names()).contains(object);
    }

    @Test
    void reusedValuesWithoutTheNewerServicesAreRejectedWithTheCure() throws IOException {
        Chart chart = withReusedValues("002a84f9", "inlay");

        assertThatThrownBy(chart::render).hasMessageContaining("--reset-then-reuse-values");
    }

    @Test
    void daprsValueForPlacementInTheSchedulerIsRejectedWithTheCure() {
        assertThatThrownBy(() -> Chart.load("inlay").render("global.scheduler.placement.enabled=true"))
                .hasMessageContaining("so that the placement service does");
    }

    /** With {@code --reuse-values}, Helm replaces the defaults of the new chart by those of the installed one. */
    private static Chart withReusedValues(String release, String name) throws IOException {
        Chart chart = Chart.load(name);
        Files.copy(
                RELEASES.resolve(release).resolve(name + "-values.yaml"),
                chart.folder().resolve("values.yaml"),
                StandardCopyOption.REPLACE_EXISTING);
        return chart;
    }
}
