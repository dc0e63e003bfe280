package dev.inlay.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades from the charts of the newest release, whose values and rendered objects are in {@code release}. */
class ReleasedChartsTests {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Path RELEASE = Path.of("src/test/resources/release").toAbsolutePath();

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
        "inlay, default, ''",
        "inlay, single-process, global.singleProcess.enabled=true",
        "order-demo, default, redis.password=mine",
        "order-demo, storage, redis.password=mine redis.storage=2Gi runtime=sidecar ingress.enabled=true"
    })
    void theValuesOfTheReleaseKeepItsObjectsAndTheirImmutableFields(String chart, String variant, String values)
            throws IOException {
        Resources upgraded = Chart.load(chart)
                .renderRelease(
                        "inlay",
                        RELEASE.resolve(chart + "-values.yaml"),
                        values.isEmpty() ? new String[0] : values.split(" "));
        Map<String, Map<String, JsonNode>> current = new TreeMap<>();
        for (HasMetadata object : upgraded.all()) {
            JsonNode tree = YAML.convertValue(object, JsonNode.class);
            current.put(identity(tree), immutableFields(tree));
        }

        JsonNode installed =
                YAML.unmarshal(Files.readString(RELEASE.resolve(chart + "-" + variant + ".yaml")), JsonNode.class);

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
}
