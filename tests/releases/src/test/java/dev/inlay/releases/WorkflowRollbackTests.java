package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** 89d4ba38 continues a run of today's executor, or stalls it without a loss. */
class WorkflowRollbackTests {

    private static final String STARTER = "inlay-spring-boot-starter";

    @TempDir
    Path folder;

    private Repository release;

    @BeforeEach
    void compileAgainstTheRelease() throws IOException {
        release = Release.named("89d4ba38").repository();
        Application.compile(
                Release.PROGRAMS.resolve("rollback"), release.dependencies(STARTER), folder.resolve("classes"));
    }

    @Test
    void aRunThatReliesOnACorrectionWaitsForTheNextUpgrade() throws IOException {
        assertThat(run(Repository.current(), "start")).containsExactly("> RUNNING RUNNING RUNNING");
        assertThat(run(release, "pay")).containsExactly("> COMPLETED STALLED STALLED");
        assertThat(run(Repository.current(), "read")).containsExactly("> 500 1500 500");
    }

    @Test
    void aCompactHistoryWaitsForTheNextUpgrade() throws IOException {
        assertThat(run(Repository.current(), "start", "--inlay.workflows.compact-history=true"))
                .containsExactly("> RUNNING RUNNING RUNNING");
        assertThat(run(release, "try-to-pay")).containsExactly("> unreadable unreadable unreadable");
        assertThat(run(Repository.current(), "pay")).containsExactly("> COMPLETED COMPLETED COMPLETED");
        assertThat(run(Repository.current(), "read")).containsExactly("> 500 1500 500");
    }

    private List<String> run(Repository libraries, String action, String... properties) throws IOException {
        List<Path> classPath = new ArrayList<>(libraries.classPath(STARTER));
        classPath.add(0, folder.resolve("classes"));
        List<String> command = new ArrayList<>(
                Commands.java(folder, classPath, "till.Till", action, "--spring.application.name=till"));
        command.addAll(List.of(properties));
        try (ChildProcess till = ChildProcess.start(command, Map.of(), folder.resolve(action + ".log"))) {
            till.awaitReady(() -> !report(till).isEmpty());
            return report(till);
        }
    }

    private static List<String> report(ChildProcess till) {
        return till.lines().stream().filter(line -> line.startsWith("> ")).toList();
    }
}
