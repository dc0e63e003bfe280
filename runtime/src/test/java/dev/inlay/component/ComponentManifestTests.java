package dev.inlay.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class ComponentManifestTests {

    private static ComponentManifest read(String spec) {
        Map<String, Object> body = new Yaml().load("spec: " + spec);
        return ComponentResources.allOf(List.of(
                        new Resource(ResourceKind.COMPONENT, "c", "", List.of(), body, ResourceSource.of("c.yaml"))))
                .get(0);
    }

    @Test
    void aSecretReferenceWithoutNameAndKeyIsIgnored() {
        assertThat(read("{type: state.x, metadata: [{name: a, value: b, secretKeyRef: {name: '', key: ''}}]}")
                        .metadata())
                .containsExactly(new MetadataItem.Value("a", "b"));
    }

    @Test
    void aSecretReferenceWithoutNameIsAFault() {
        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(() -> read("{type: state.x, metadata: [{name: a, secretKeyRef: {key: k}}]}"))
                .withMessageContaining("secretKeyRef.name");
    }

    @Test
    void fieldNamesAreCaseInsensitive() {
        assertThat(read("{Type: state.x, VERSION: v2, ignoreerrors: true}"))
                .extracting(ComponentManifest::type, ComponentManifest::version, ComponentManifest::ignoreErrors)
                .containsExactly("state.x", "v2", true);
    }
}
