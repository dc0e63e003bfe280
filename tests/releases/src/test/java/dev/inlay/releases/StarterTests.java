package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Spring Boot acts on the class path, so a library that is added to a starter can change the applications that use it. */
class StarterTests {

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"inlay-spring-boot-starter", "inlay-spring-boot4-starter"})
    void anApplicationWithOnlyTheStarterBehavesAsWithTheLastRelease(String starter) throws IOException {
        Repository release = Release.all().get(Release.all().size() - 1).repository();
        Application.compile(
                Release.PROGRAMS.resolve("worker"), release.dependencies(starter), folder.resolve("classes"));

        List<String> before = run(release.classPath(starter));

        assertThat(before).contains("> stored {productName=tea, amount=2}", "> component nameresolution.sqlite");
        // The default lock store is the only addition. It opens nothing until it is used.
        List<String> expected = new ArrayList<>(before);
        if (!expected.contains("> component lockstore")) {
            expected.add("> component lockstore");
        }
        assertThat(run(Repository.current().classPath(starter))).containsExactlyInAnyOrderElementsOf(expected);
    }

    private List<String> run(List<Path> libraries) throws IOException {
        Path home = Files.createTempDirectory(folder, "home");
        List<Path> classPath = new ArrayList<>(libraries);
        classPath.add(0, folder.resolve("classes"));
        return Commands.run(home, Commands.java(home, classPath, "worker.Worker", "--spring.application.name=worker"))
                .successful()
                .lines()
                .filter(line -> line.startsWith("> "))
                .toList();
    }
}
