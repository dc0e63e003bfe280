package dev.inlay.internal.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.boot.GeneratedPage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ObservationReferenceTests {

    private static final Path PAGE = GeneratedPage.GUIDE.resolve("reference/observations.md");

    @Test
    void theReferencePageIsUpToDate() throws IOException {
        GeneratedPage.check(ObservationReferenceTests.class, PAGE, ObservationReference.markdown());
    }

    @Test
    void everyObservationAndKeyIsDescribed() {
        for (DescribedObservation observation : ObservationReference.all()) {
            assertThat(observation.description()).isNotBlank();
            assertThat(observation.getLowCardinalityKeyNames())
                    .allSatisfy(key -> assertThat(key.description()).isNotBlank());
            assertThat(observation.getHighCardinalityKeyNames())
                    .allSatisfy(key -> assertThat(key.description()).isNotBlank());
        }
    }
}
