package dev.inlay.benchmarks.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PredecessorClassPathTests {

    private static String classPath(Path root, String... entries) {
        return Stream.of(entries)
                .map(entry -> root.resolve(entry).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    @Test
    void noModuleOfThisBuildRemainsButTheBenchmarkItself(@TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("old/runtime/target/classes"));
        Files.createDirectories(root.resolve("old/tests/benchmarks/target/classes"));
        String current = classPath(
                root,
                "new/tests/benchmarks/target/classes",
                "new/runtime/target/inlay-runtime-2.jar",
                "new/components/added/target/classes",
                "library.jar");

        assertThat(new PredecessorClassPath(root.resolve("new"), root.resolve("old")).of(current))
                .isEqualTo(classPath(
                        root, "new/tests/benchmarks/target/classes", "old/runtime/target/classes", "library.jar"));
    }

    @Test
    void aRuntimeThatCannotBeReplacedIsNotMeasuredAsThePredecessor(@TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("old/runtime/target/classes"));

        assertThatThrownBy(() -> new PredecessorClassPath(root.resolve("new"), root.resolve("old"))
                        .of(classPath(root, "installed/inlay-runtime-2.jar")))
                .hasMessageContaining("-am");
    }
}
