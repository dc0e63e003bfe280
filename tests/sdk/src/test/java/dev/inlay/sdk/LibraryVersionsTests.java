package dev.inlay.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application with the starter has the versions of Dapr's SDK, gRPC and protobuf that its build chooses. */
class LibraryVersionsTests {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** What Maven takes from the SDKs 1.14 to 1.16, which are nearer than Inlay's libraries. Only 1.16.1 also has grpc-netty. */
    private static final String[] GRPC_OF_SDK = {"api", "core", "protobuf", "protobuf-lite", "stub", "util"};

    private final List<String> classPath =
            new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)));

    @TempDir
    Path folder;

    @Test
    void theStarterWorksWithSdk116AndItsGrpc() throws IOException {
        use("1.16.1", "dapr-sdk", "dapr-sdk-autogen");
        useGrpcOfSdk();
        use("1.69.0", "grpc-netty");

        assertEverythingWorks();
    }

    @Test
    void theStarterWorksWithSdk114AndOneVersionOfGrpc() throws IOException {
        use("1.14.2", "dapr-sdk", "dapr-sdk-autogen");

        assertEverythingWorks();
    }

    @Test
    void aFailedStartNamesMixedVersionsOfGrpcAndTheCure() throws IOException {
        use("1.14.2", "dapr-sdk", "dapr-sdk-autogen");
        useGrpcOfSdk();

        assertThat(failureReport())
                .contains("io.grpc:grpc-core:1.69.0", "io.grpc:grpc-netty:1.", "import io.grpc:grpc-bom:1.")
                .doesNotContain("grpc-bom:1.69.0");
    }

    @Test
    void aFailedStartNamesAnOldProtobuf() throws IOException {
        use("3.21.12", "protobuf-java");

        assertThat(failureReport())
                .contains("com.google.protobuf:protobuf-java:3.21.12", "Inlay needs protobuf 3.25.0 or later");
    }

    private void assertEverythingWorks() {
        try (ScriptProcess application = start()) {
            application.awaitSuccess(LIMIT);

            assertThat(application.lines()).contains("state: tea", "call: tea", "job: tea");
            assertThat(application.linesWith("libraries conflict")).isEmpty();
        }
    }

    private String failureReport() {
        try (ScriptProcess application = start()) {
            // The report is written at once.
            application.awaitLine("Action:");
            String output = application.output();
            return output.substring(output.indexOf("APPLICATION FAILED TO START"));
        }
    }

    private void useGrpcOfSdk() throws IOException {
        for (String part : GRPC_OF_SDK) {
            use("1.69.0", "grpc-" + part);
        }
    }

    /** Replaces jars by those that the profile {@code sdk} has copied. */
    private void use(String version, String... artifacts) throws IOException {
        for (String artifact : artifacts) {
            Path jar = Toolchain.target("libraries").resolve(artifact + "-" + version + ".jar");
            assertThat(jar).exists();
            assertThat(remove(artifact)).as(artifact).isTrue();
            classPath.add(jar.toString());
        }
    }

    private boolean remove(String artifact) {
        return classPath.removeIf(entry -> new File(entry).getName().matches(artifact + "-\\d.*\\.jar"));
    }

    private ScriptProcess start() {
        remove("dapr-sdk-actors");
        remove("dapr-sdk-springboot");
        return ScriptProcess.start(
                folder,
                folder,
                Map.of("HOME", folder),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Duser.home=" + folder,
                        "-Dreactor.netty.ioShutdownQuietPeriod=0",
                        "-Dinlay.api.enabled=true",
                        "-cp",
                        String.join(File.pathSeparator, classPath),
                        LibraryUser.class.getName()));
    }
}
