package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples in the guides of the newest release compile and run with the libraries of the working tree. */
class GuideExampleTests {

    @TempDir
    Path folder;

    @Test
    void theExamplesPassTheirTests() throws IOException {
        for (Path classes : Application.GUIDE_EXAMPLES.builds(folder)) {
            assertThat(run(classes)).contains("GuideTests", "CallTests", " 0 tests skipped");
        }
    }

    private String run(Path classes) throws IOException {
        Path home = Files.createTempDirectory(folder, "home");
        // The tests read manifests from the pages, and ignore all pages below a folder named target.
        Path module = home.resolve("tree/tests/documentation");
        Path root = Release.NEWEST.sources().parent().folder();
        for (String pages : List.of("docs", "README.md", "CONTRIBUTING.md")) {
            Folders.copy(root.resolve(pages), home.resolve("tree").resolve(pages));
        }
        Folders.copy(Application.GUIDE_EXAMPLES.sources(), module.resolve("src/test"));
        Files.createDirectory(module.resolve("target"));
        Files.copy(root.resolve("tests/documentation/inlay-contract.yaml"), module.resolve("inlay-contract.yaml"));

        List<String> command = Commands.java(
                home,
                Application.GUIDE_EXAMPLES.classPath(classes, Repository.current()),
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--scan-class-path=" + classes,
                "--exclude-tag=slow",
                "--fail-if-no-tests",
                "--disable-ansi-colors");
        return Commands.run(module, command).successful();
    }
}
