package dev.inlay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps that need only a JDK. */
class MavenTests {

    @Test
    void theShopGetsStateAnEventAnActorAWorkflowATestAndTheDashboard(@TempDir Path folder) throws IOException {
        try (Reader reader = new Reader(folder)) {
            reader.follow(1, 7);
            DashboardStep.follow(reader);
            reader.stopApplication();
            // Downloads the plugins that the other steps need, which may run without a network.
            reader.run("mvn package -DskipTests");
        }
    }

    @Test
    void bothBuildFilesHaveTheSpringBootOfThisBuild() throws IOException {
        assertThat(new Tutorial().steps(1, 1))
                .filteredOn(instruction -> instruction instanceof Tutorial.SourceFile file
                        && file.content().contains(Tutorial.property("spring-boot.version")))
                .extracting("path")
                .containsExactly("pom.xml", "build.gradle.kts");
    }
}
