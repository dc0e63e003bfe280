package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.dashboard.internal.manifest.MaskedManifest;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** The dashboard runs without the component types, so it knows secrets by their names only. */
class SecretFieldsTests {

    @Test
    void theDashboardLeavesOutWhatComponentTypesDeclareAsSensitive() {
        List<String> sensitive = ServiceLoader.load(ComponentFactory.class).stream()
                .flatMap(factory -> factory.get().fields().stream())
                .filter(MetadataField::sensitive)
                .map(MetadataField::name)
                // An address is shown unless its form says that it has credentials.
                .filter(name -> !List.of("url", "host").contains(name))
                .toList();

        assertThat(sensitive).contains("redisPassword", "clientSecret").allMatch(MaskedManifest::isSecret);
    }
}
