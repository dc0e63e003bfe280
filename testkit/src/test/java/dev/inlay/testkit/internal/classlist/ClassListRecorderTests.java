package dev.inlay.testkit.internal.classlist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassListRecorderTests {

    private static final String LIST_OPTION = "-XX:DumpLoadedClassList=";

    @Test
    void theMergedListHasEachClassOnceAndNothingThatHoldsOnlyForOneRun(@TempDir Path folder) throws IOException {
        ClassListRecorder recorder = new ClassListRecorder(folder.resolve("program.jar"), folder);
        Files.writeString(listOf(recorder.command()), """
                java/lang/Object id: 0
                a/First id: 1
                a/Shared id: 2
                @lambda-proxy a/Shared run ()Ljava/lang/Runnable;
                @cp a/Shared 3 7
                """);
        Files.writeString(listOf(recorder.command()), """
                java/lang/Object id: 0
                a/Shared id: 1
                a/Second id: 2
                a/OfModule id: 3 super: 2 source: /build/modules/a.jar
                """);

        recorder.writeTo(folder.resolve("merged"));

        assertThat(Files.readAllLines(folder.resolve("merged")))
                .containsExactly(
                        "java/lang/Object",
                        "a/First",
                        "a/Shared",
                        "@lambda-proxy a/Shared run ()Ljava/lang/Runnable;",
                        "a/Second");
    }

    private static Path listOf(List<String> command) {
        return command.stream()
                .filter(option -> option.startsWith(LIST_OPTION))
                .map(option -> Path.of(option.substring(LIST_OPTION.length())))
                .findFirst()
                .orElseThrow();
    }
}
