package com.example.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class GreetingApplicationTests {

    @Test
    void printsAGreeting(CapturedOutput output) {
        GreetingApplication.main(new String[] {"--name=Ada"});

        assertThat(withoutWarningsOfMachine(output.getAll()))
                .contains("Hello Ada")
                .doesNotContain("Netty", "Tomcat", "WARN", "ERROR");
    }

    /**
     * Runs the application in its own process, because a test on the call stack changes the defaults of the starter.
     */
    @Test
    void exitsAfterTheGreeting(@TempDir Path folder) throws Exception {
        File output = folder.resolve("output.txt").toFile();
        ProcessBuilder builder = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        // Java 25 would warn about the library of SQLite.
                        "--enable-native-access=ALL-UNNAMED",
                        // With Spring Boot 3.5, Netty and protobuf call Unsafe.
                        "--sun-misc-unsafe-memory-access="
                                + (SpringBootVersion.getVersion().startsWith("3.") ? "allow" : "warn"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        GreetingApplication.class.getName()))
                .redirectErrorStream(true)
                .redirectOutput(output);
        builder.environment().put("HOME", folder.toString());

        Process application = builder.start();
        try {
            assertThat(application.waitFor(120, TimeUnit.SECONDS)).isTrue();
        } finally {
            application.destroyForcibly();
        }

        assertThat(application.exitValue()).isZero();
        assertThat(withoutWarningsOfMachine(Files.readString(output.toPath(), StandardCharsets.UTF_8)))
                .contains("Hello world")
                .doesNotContain("WARN", "ERROR", "Netty");
    }

    /** These warnings depend on the load of the machine, and on whether it is a container. */
    private static String withoutWarningsOfMachine(String log) {
        return log.replaceAll(".*( is not ready yet: |Set inlay.cluster.store to ).*", "");
    }
}
