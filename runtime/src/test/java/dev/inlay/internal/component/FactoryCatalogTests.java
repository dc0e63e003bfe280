package dev.inlay.internal.component;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentFactorySource;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FactoryCatalogTests {

    private final FactoryCatalog catalog = FactoryCatalog.of(List.of(new Factory("greek.beta", "v2")));

    @Test
    void factorySourcesAreUsedForTypesWithoutAFactory() {
        assertThat(catalog.find("greek.alpha", "")).isEqualTo(new Factory("greek.alpha", "v1"));
        assertThat(catalog.find("greek.alpha", "v3")).isNull();
        assertThat(catalog.find("greek.beta", "v2")).isEqualTo(new Factory("greek.beta", "v2"));
        assertThat(catalog.find("greek.beta", "v1"))
                .as("a version that the factory of this type does not serve")
                .isNull();
        assertThat(catalog.find("latin.a", "")).isNull();
    }

    @Test
    void theErrorForAnUnknownTypeContainsTheRequirementsOfFactorySources() {
        ComponentManifest manifest =
                ComponentManifest.of("letter", "greek.aleph", "v1", Map.of(), ResourceSource.of("letter.yaml"));
        assertThat(catalog.unknownTypeFault(manifest).problem())
                .isEqualTo("'greek.aleph' is not known (expected: greek.beta; or a letter of the Greek alphabet)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            state.azure.cosmosdb | a type of Dapr that Inlay does not have (expected: a similar type, as state.mongodb; or ignoreErrors
            pubsub.GCP.pubsub    | a similar type, as pubsub.rabbitmq; or ignoreErrors: true or scopes
            bindings.wasm        | (expected: ignoreErrors: true or scopes, if the application can do without it; or Dapr's own daprd
            nameresolution.consul | nameresolution.kubernetes; or none, for the default; or Dapr
            pubsub.natsstreaming | has been removed from Dapr
            state.mongodb        | not on the class path (expected: the dependency dev.inlay:inlay-component-mongodb)
            bindings.aws.s3      | dev.inlay:inlay-component-s3
            state.mongo          | is not known (did you mean state.mongodb?)
            """)
    void theErrorForATypeOfDaprNamesTheWaysOut(String type, String problem) {
        ComponentManifest manifest = ComponentManifest.of("a", type, "v1", Map.of(), ResourceSource.of("a.yaml"));
        assertThat(catalog.unknownTypeFault(manifest).problem()).contains(problem);
    }

    @Test
    void theErrorForAnotherVersionOfATypeOfASourceNamesItsVersions() {
        ComponentManifest manifest =
                ComponentManifest.of("a", "greek.alpha", "v3", Map.of(), ResourceSource.of("a.yaml"));
        assertThat(catalog.unknownTypeFault(manifest).problem()).endsWith("does not have this version (expected: v1)");
    }

    private record Factory(String type, String version) implements ComponentFactory {

        @Override
        public Set<String> versions() {
            return Set.of(version);
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            throw new UnsupportedOperationException();
        }
    }

    /** Found by the service loader. */
    public static final class GreekLetters implements ComponentFactorySource {

        private static final List<String> TYPES = List.of("greek.alpha", "greek.beta");

        @Override
        public @Nullable ComponentFactory find(String type) {
            return TYPES.contains(type) ? new Factory(type, "v1") : null;
        }

        @Override
        public @Nullable String requirement(String type) {
            return type.startsWith("greek.") ? "a letter of the Greek alphabet" : null;
        }
    }
}
