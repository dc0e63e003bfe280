package dev.inlay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.cli.CommandLineCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTests {

    @TempDir
    private Path folder;

    private CommandLineCase.Result doctor(String... arguments) {
        return CommandLineCase.run(Map.of("PATH", System.getenv("PATH"), "HOME", folder.toString()), folder, arguments);
    }

    @Test
    void withoutAProblemItEndsWithZero() {
        assertThat(doctor("doctor").exitCode()).isZero();
        assertThat(doctor("doctor").output()).contains("✅  Java ", " MB are free for ", "✅  No application is running");
    }

    @Test
    void aProjectThatCannotBeCheckedEndsWithThree() {
        CommandLineCase.Result withoutSidecar = doctor("doctor", ".");

        assertThat(withoutSidecar.exitCode()).isEqualTo(3);
        assertThat(withoutSidecar.output()).contains("the sidecar has not been built");
        assertThat(doctor("doctor", "nowhere").exitCode()).isEqualTo(1);
        assertThat(doctor("doctor", ".", "-f", ".").exitCode()).isEqualTo(2);
    }

    @Test
    void aProblemIsPrintedWithItsCureAndTheExitCodeIsOne() throws IOException {
        Files.writeString(folder.resolve("dapr.yaml"), "version: 1\napps: []\n");

        assertThat(doctor("doctor").exitCode()).isEqualTo(1);
        assertThat(doctor("doctor").output()).endsWith("""
                ❌  dapr.yaml:2  apps: No apps to run
                    Expected: at least one application
                """);
        assertThat(doctor("doctor", "-o", "json").output())
                .endsWith(",{\"ok\":false,\"text\":\"dapr.yaml:2  apps: No apps to run\","
                        + "\"cure\":\"Expected: at least one application\",\"level\":\"error\"}]"
                        + System.lineSeparator());
    }
}
