package dev.inlay.controlplane.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The CustomResourceDefinitions of the chart match the kinds that the operator reads. */
class CustomResourceDefinitionTests {

    private static final Path DEFINITIONS = Path.of("..", "k8s", "crds");

    private static CustomResourceDefinition definition(ServedKind kind) throws IOException {
        try (InputStream file = Files.newInputStream(DEFINITIONS.resolve(kind.plural() + ".yaml"))) {
            return Serialization.unmarshal(file, CustomResourceDefinition.class);
        }
    }

    @ParameterizedTest
    @EnumSource(ServedKind.class)
    void theDefinitionMatchesTheKind(ServedKind kind) throws IOException {
        ResourceDefinitionContext read = kind.context();
        CustomResourceDefinition definition = definition(kind);

        assertThat(definition.getMetadata().getName()).isEqualTo(read.getPlural() + "." + read.getGroup());
        assertThat(definition.getSpec().getGroup()).isEqualTo(read.getGroup());
        assertThat(definition.getSpec().getScope()).isEqualTo("Namespaced");
        assertThat(definition.getSpec().getNames().getKind()).isEqualTo(read.getKind());
        assertThat(definition.getSpec().getNames().getPlural()).isEqualTo(read.getPlural());
    }

    @ParameterizedTest
    @EnumSource(ServedKind.class)
    void theOperatorReadsTheStoredVersion(ServedKind kind) throws IOException {
        assertThat(definition(kind).getSpec().getVersions())
                .filteredOn(CustomResourceDefinitionVersion::getStorage)
                .singleElement()
                .satisfies(stored -> {
                    assertThat(stored.getName()).isEqualTo(kind.version());
                    assertThat(stored.getServed()).isTrue();
                });
    }

    @Test
    void versionsOfSubscriptionsAreConvertedByTheOperator() throws IOException {
        CustomResourceDefinition subscriptions = definition(ServedKind.SUBSCRIPTION);
        assertThat(subscriptions.getSpec().getVersions())
                .extracting(CustomResourceDefinitionVersion::getName)
                .containsExactly("v1alpha1", "v2alpha1");
        assertThat(subscriptions.getSpec().getConversion().getStrategy()).isEqualTo("Webhook");
    }

    /** Kubernetes drops a field that the schema lacks, and the entry would then allow its calls without a condition. */
    @ParameterizedTest
    @ValueSource(strings = {"workflows", "activities"})
    void theConditionsOfAnAccessPolicyAreStored(String entries) throws IOException {
        JSONSchemaProps schema = definition(ServedKind.WORKFLOW_ACCESS_POLICY)
                .getSpec()
                .getVersions()
                .get(0)
                .getSchema()
                .getOpenAPIV3Schema()
                .getProperties()
                .get("spec");
        for (String list : List.of("rules", entries, "requires")) {
            schema = schema.getProperties().get(list).getItems().getSchema();
        }

        assertThat(schema.getProperties()).containsOnlyKeys("appID", "eventType", "name");
    }

    @Test
    void eachDefinitionBelongsToAKind() throws IOException {
        try (Stream<Path> files = Files.list(DEFINITIONS)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(Arrays.stream(ServedKind.values())
                            .map(kind -> kind.plural() + ".yaml")
                            .toList());
        }
    }
}
