package dev.inlay.tutorial;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of {@link MavenTests} with the page's build for Gradle. Needs {@code gradle} on the PATH. */
class GradleTests {

    @Test
    void theShopIsBuiltTestedAndPackagedWithGradle(@TempDir Path folder) throws IOException {
        try (Reader reader = new Reader(folder)) {
            reader.useGradle();
            reader.follow(1, 7);
            DashboardStep.follow(reader);
            reader.run("mvn package -DskipTests && test -f target/shop.jar");
        }
    }
}
