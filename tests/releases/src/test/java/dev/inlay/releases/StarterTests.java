package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Spring Boot acts on the class path, so a library that is added to a starter can change the applications that use it. */
class StarterTests {

    @TempDir
    Path folder;

    /** The starter of the first release brought a web server, as its exceptions say. */
    static Stream<Arguments> starters() {
        return Release.all().stream()
                .filter(release -> !release.equals(Release.named("002a84f9")))
                .flatMap(release -> Stream.of("inlay-spring-boot-starter", "inlay-spring-boot4-starter")
                        .map(starter -> Arguments.of(release, starter)));
    }

    @ParameterizedTest
    @MethodSource("starters")
    void anApplicationWithOnlyTheStarterBehavesAsWithARelease(Release commit, String starter) throws IOException {
        Repository release = commit.repository();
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
