package dev.inlay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The launcher scripts find their jar files from any working directory. A fake java prints its arguments. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "they are scripts of a shell")
@SuppressWarnings("NullAway.Init")
class LauncherTests {

    private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    Path temporary;

    private Path folder;
    private Path java;

    @BeforeEach
    void prepare() throws IOException {
        folder = temporary.toRealPath().resolve("with a blank");
        java = folder.resolve("jdk");
        write("jdk/release", "JAVA_VERSION=\"25.0.1\"\n");
        script("jdk/bin/javac", "");
        script("jdk/bin/java", "for argument in \"$@\"; do echo \"$argument\"; done\n");
    }

    @Test
    void theScriptFindsItsOwnFolderDespiteCdpath() throws Exception {
        Path home = repository("work/inlay");
        Path other = repository("other/inlay");

        assertThat(javaArguments(
                        folder.resolve("work"), Map.of("CDPATH", folder.resolve("other") + ":."), "sh", "inlay/inlay"))
                .containsSequence("-jar", home + "/cli/target/inlay-cli.jar", "an argument")
                .noneMatch(argument -> argument.contains(other.toString()));
    }

    @Test
    void theScriptFindsItsFolderThroughSymbolicLinks() throws Exception {
        Path home = repository("work/inlay");
        Files.createDirectories(folder.resolve("bin"));
        Files.createSymbolicLink(folder.resolve("bin/first"), Path.of("../work/inlay/inlay"));
        Files.createSymbolicLink(folder.resolve("second"), Path.of("bin/first"));

        assertThat(javaArguments(folder, Map.of("CDPATH", folder.resolve("work").toString()), "sh", "second"))
                .containsSequence("-jar", home + "/cli/target/inlay-cli.jar", "an argument");
    }

    @Test
    void theProgramsStartFromAFolderWithASpaceAndThroughASymbolicLink() throws Exception {
        for (List<String> program : List.of(
                List.of("sidecar/src/main/launcher/daprd", "inlay-sidecar.jar", "dev.inlay.sidecar.Daprd"),
                List.of(
                        "control-plane/src/main/launcher/control-plane",
                        "inlay-control-plane.jar",
                        "dev.inlay.controlplane.ControlPlane"))) {
            Path script =
                    folder.resolve("opt/bin").resolve(Path.of(program.get(0)).getFileName());
            Files.createDirectories(script.getParent());
            Files.createDirectories(folder.resolve("opt/lib"));
            Files.copy(REPOSITORY.resolve(program.get(0)), script);
            Path link = folder.resolve("link to " + script.getFileName());
            Files.createSymbolicLink(link, folder.relativize(script));

            List<String> arguments = javaArguments(folder, Map.of("CDPATH", "/"), "sh", link.toString());

            assertThat(arguments)
                    .containsSequence(
                            "-cp",
                            folder.resolve("opt").resolve(program.get(1)).toString(),
                            program.get(2),
                            "an argument")
                    .allMatch(argument -> argument.startsWith("-")
                            || argument.startsWith(folder.toString())
                            || argument.startsWith("dev.inlay.")
                            || argument.equals("an argument"));
        }
    }

    @Test
    void anOlderJdkIsRefusedWithItsVersion() throws Exception {
        write("jdk/release", "JAVA_VERSION=\"24.0.2\"\n");
        // Without the JDK that macOS would find.
        Path launcher = repository("inlay").resolve("cli/src/main/launcher/launcher.sh");
        Files.writeString(launcher, Files.readString(launcher).replace("/usr/libexec/", "/absent/"));
        ProcessBuilder builder = new ProcessBuilder("sh", folder + "/inlay/inlay").redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", java.toString());
        builder.environment().merge("PATH", java + "/bin", (path, first) -> first + ":" + path);
        Process process = builder.start();

        assertThat(process.inputReader().readAllAsString())
                .contains("Inlay needs a JDK 25 or later", "JAVA_HOME  " + java + ": Java 24");
        assertThat(process.waitFor()).isOne();
    }

    private Path repository(String place) throws IOException {
        script(place + "/mvnw", "");
        return FakeCheckout.create(folder.resolve(place));
    }

    private void script(String file, String text) throws IOException {
        write(file, "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(folder.resolve(file), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }

    /** Runs a script with one argument and returns the arguments of java. */
    private List<String> javaArguments(Path from, Map<String, String> environment, String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(List.of(command)))
                .directory(from.toFile())
                .redirectErrorStream(true);
        builder.command().add("an argument");
        builder.environment().putAll(environment);
        builder.environment().put("JAVA_HOME", java.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
