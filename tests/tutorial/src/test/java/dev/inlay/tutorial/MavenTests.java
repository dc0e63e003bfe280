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
            reader.awaitLog(
                    "Data: state of 'statestore' in the SQLite file .*\\.inlay/state/shop\\.db",
                    "Cluster: none, so this instance",
                    "Registered: workflows Order; actors Product; jobs Invoices\\.write; topics orders");
            DashboardStep.follow(reader);
            reader.stopApplication();
            // Downloads the plugins that the other steps need, which may run without a network.
            reader.run("mvn package -DskipTests");
        }
    }

    @Test
    void theSameStepsWorkOnSpringBoot3(@TempDir Path folder) throws IOException {
        assertThat(new Tutorial().springBoot3Texts()).containsValue(Tutorial.property("spring-boot3.version"));
        try (Reader reader = new Reader(folder)) {
            reader.useSpringBoot3();
            reader.follow(1, 7);
            DashboardStep.follow(reader);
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
