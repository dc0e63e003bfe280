package dev.inlay.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.metadata.MetadataClient;
import dev.inlay.time.TimeSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefaultMetadataTests {

    private static final AppIdentity APP = new AppIdentity("app", "");

    private final MetadataClient metadata = new DefaultMetadata(
            APP,
            "1.2.3",
            ComponentRegistry.builder(APP, TimeSource.system(), JsonCodec.standard())
                    .build(),
            () -> new DefaultMetadata.Resources(List.of(), List.of()),
            () -> null);

    @Test
    void librariesThatCheckDaprsVersionGetThatOfTheApiBesideInlaysOwn() {
        assertThat(metadata.get().extended()).containsEntry("daprRuntimeVersion", "1.18.1");
        assertThat(metadata.get().runtimeVersion()).isEqualTo("1.2.3");
    }

    @Test
    void theNumberOfAttributesIsLimited() {
        for (int i = 0; i < 256; i++) {
            metadata.put("key" + i, "value");
        }

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> metadata.put("more", "value"))
                .withMessageContaining("'more' would be one key too many (expected: at most 256)");
        metadata.put("key7", "other");
        assertThat(metadata.get().extended()).hasSize(257).containsEntry("key7", "other");
    }

    @Test
    void theSizeOfAttributesIsLimited() {
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> metadata.put("k".repeat(257), "value"))
                .withMessageContaining("the key 'kkkk", "257 characters (expected: at most 256)");
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> metadata.put("big", "v".repeat(16_385)))
                .withMessageContaining("the value of 'big' has 16385 characters (expected: at most 16384)");
    }
}
