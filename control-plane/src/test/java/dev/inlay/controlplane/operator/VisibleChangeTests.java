package dev.inlay.controlplane.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.controlplane.operator.VisibleChange.Type;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How changes are converted for applications in and out of scope. */
class VisibleChangeTests {

    @Test
    void withoutScopesAllApplicationsAreInScope() {
        assertThat(VisibleChange.creation(component("1"), "app")).isNotNull();
        assertThat(VisibleChange.update(component("1"), component("2"), "app"))
                .extracting(VisibleChange::type)
                .isEqualTo(Type.UPDATED);
        assertThat(VisibleChange.deletion(component("1"), "app")).isNotNull();
    }

    @Test
    void applicationsOutOfScopeGetNoChange() {
        assertThat(VisibleChange.creation(component("1", "other"), "app")).isNull();
        assertThat(VisibleChange.update(component("1", "other"), component("2", "other"), "app"))
                .isNull();
        assertThat(VisibleChange.deletion(component("1", "other"), "app")).isNull();
    }

    @Test
    void leavingTheScopeIsADeletionOfThePreviousResource() {
        GenericKubernetesResource before = component("1", "app", "other");

        VisibleChange change = VisibleChange.update(before, component("2", "other"), "app");

        assertThat(change).isEqualTo(new VisibleChange(Type.DELETED, before));
    }

    @Test
    void enteringTheScopeIsACreation() {
        GenericKubernetesResource after = component("2", "other", "app");

        assertThat(VisibleChange.update(component("1", "other"), after, "app"))
                .isEqualTo(new VisibleChange(Type.CREATED, after));
    }

    @Test
    void aResyncIsNoChange() {
        assertThat(VisibleChange.update(component("1"), component("1"), "app")).isNull();
    }

    private static GenericKubernetesResource component(String version, String... scopes) {
        GenericKubernetesResource component = new GenericKubernetesResourceBuilder()
                .withNewMetadata()
                .withName("c")
                .withResourceVersion(version)
                .endMetadata()
                .build();
        component.setAdditionalProperty("scopes", List.of(scopes));
        return component;
    }
}
