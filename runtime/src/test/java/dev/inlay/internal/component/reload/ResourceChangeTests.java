package dev.inlay.internal.component.reload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.reload.ResourceChange.Type;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Differences between two readings of the manifests. */
class ResourceChangeTests {

    @Test
    void reportsCreatedUpdatedAndDeletedResources() {
        List<Resource> before = List.of(
                resource(ResourceKind.COMPONENT, "kept", 1),
                resource(ResourceKind.COMPONENT, "edited", 1),
                resource(ResourceKind.COMPONENT, "gone", 1));
        List<Resource> after = List.of(
                resource(ResourceKind.COMPONENT, "edited", 2),
                resource(ResourceKind.COMPONENT, "kept", 1),
                resource(ResourceKind.RESILIENCY, "new", 1));

        assertThat(ResourceChange.between(before, after))
                .containsExactly(
                        new ResourceChange(ResourceKind.COMPONENT, "edited", Type.UPDATED),
                        new ResourceChange(ResourceKind.COMPONENT, "gone", Type.DELETED),
                        new ResourceChange(ResourceKind.RESILIENCY, "new", Type.CREATED));
    }

    @Test
    void movingAResourceToAnotherFileIsNotAChange() {
        Resource moved = new Resource(
                ResourceKind.COMPONENT, "a", "", List.of(), Map.of("value", 1), ResourceSource.of("elsewhere.yaml"));

        assertThat(ResourceChange.between(List.of(resource(ResourceKind.COMPONENT, "a", 1)), List.of(moved)))
                .isEmpty();
    }

    @Test
    void resourcesOfDifferentKindsMayHaveTheSameName() {
        assertThat(ResourceChange.between(
                        List.of(resource(ResourceKind.COMPONENT, "a", 1)),
                        List.of(
                                resource(ResourceKind.COMPONENT, "a", 1),
                                resource(ResourceKind.HTTP_ENDPOINT, "a", 1))))
                .containsExactly(new ResourceChange(ResourceKind.HTTP_ENDPOINT, "a", Type.CREATED));
    }

    @Test
    void theOrderOfMergedConfigurationsMatters() {
        Resource first = resource(ResourceKind.CONFIGURATION, "config", 1);
        Resource second = resource(ResourceKind.CONFIGURATION, "config", 2);

        assertThat(ResourceChange.between(List.of(first, second), List.of(second, first)))
                .containsExactly(new ResourceChange(ResourceKind.CONFIGURATION, "config", Type.UPDATED));
    }

    private static Resource resource(ResourceKind kind, String name, int value) {
        return new Resource(kind, name, "", List.of(), Map.of("value", value), ResourceSource.of("file.yaml"));
    }
}
