package dev.inlay.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script takes the place of java: it extracts, lists a class, or writes an archive, as its options say. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "java is a script of a shell")
@SuppressWarnings("NullAway.Init")
class CachingStarterTests {

    private static final String JAVA = """
            #!/bin/sh
            for argument in "$@"; do
              case $argument in
                -Djarmode=tools) mode=extract ;;
                -Xshare:dump) mode=dump ;;
                -XX:DumpLoadedClassList=*) printf 'A\\n@lambda-form-invoker B\\n' >"${argument#*=}" ;;
                -XX:SharedClassListFile=*) classes=${argument#*=} ;;
                -XX:SharedArchiveFile=*) archive=${argument#*=} ;;
              esac
              last=$argument
            done
            case $mode in
              extract) echo extracted >"$last/shop.jar" ;;
              dump) cp "$classes" "$archive" ;;
              *) exec tail -f /dev/null ;;
            esac
            """;

    @TempDir
    Path temporary;

    private final List<ProcessHandle> started = new ArrayList<>();
    private Path directory;
    private Path java;
    private Path cache;
    private Instant now = Instant.parse("2026-11-01T10:00:00Z");

    @BeforeEach
    void prepare() throws IOException {
        directory = temporary.toRealPath();
        cache = directory.resolve("cache");
        java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, JAVA);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        writeJar("first");
    }

    @AfterEach
    void stop() {
        started.forEach(process -> {
            process.destroyForcibly();
            process.onExit().join();
        });
    }

    @Test
    void theFirstStartMakesTheArchiveThatTheSecondUses() throws Exception {
        JarCache jars = cache();
        List<String> first = start(jars, "-Xmx1g", "-jar", "shop.jar", "an argument");
        Path copy = Path.of(first.get(4));

        assertThat(first.get(1)).startsWith("-XX:DumpLoadedClassList=" + cache);
        assertThat(copy).startsWith(cache).hasFileName("shop.jar").hasContent("extracted");
        assertThat(first)
                .containsExactly(java.toString(), first.get(1), "-Xmx1g", "-jar", copy.toString(), "an argument");

        Path archive = Objects.requireNonNull(copy.getParent()).resolveSibling("classes.jsa");
        await().untilAsserted(() -> assertThat(archive).hasContent("A"));
        assertThat(start(jars, "-Xmx1g", "-jar", "shop.jar"))
                .containsExactly(
                        java.toString(),
                        "-XX:SharedArchiveFile=" + archive,
                        "-Xlog:cds=off",
                        "-Xmx1g",
                        "-jar",
                        copy.toString());
    }

    @Test
    void copiesOfChangedJarsAreRemovedExceptThoseOfThisRun() throws Exception {
        JarCache jars = cache();
        Path stale = copyMadeBefore("stale", "contents of another build");
        start(jars, "-jar", "shop.jar");
        assertThat(stale).doesNotExist();

        writeJar("second");
        start(jars, "-jar", "shop.jar");
        assertThat(cache.toFile().list()).hasSize(2);
    }

    @Test
    void aCopyThatWasNotUsedForAMonthIsRemoved() throws Exception {
        Path unused = copyMadeBefore(
                "unused",
                BootJar.read(directory.resolve("shop.jar")).orElseThrow().contents());
        Files.setLastModifiedTime(unused.resolve("origin"), FileTime.from(now.minus(Duration.ofDays(29))));
        start("-jar", "shop.jar");
        assertThat(unused).exists();

        now = now.plus(Duration.ofDays(2));
        start("-Xmx2g", "-jar", "shop.jar");
        assertThat(unused).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-version",
                "-jar missing.jar",
                "-jar plain.jar",
                "-cp shop.jar Main -jar shop.jar",
                "-XX:SharedArchiveFile=own.jsa -jar shop.jar",
                "-XX:AOTCache=own.aot -jar shop.jar",
                "-jar"
            })
    void otherCommandsAreStartedAsTheyAre(String arguments) throws Exception {
        writeJar(directory.resolve("plain.jar"), Map.of("Main.class", ""));

        assertThat(start(arguments.split(" "))).isEqualTo(command(arguments.split(" ")));
        assertThat(cache).doesNotExist();
    }

    @Test
    void aFailureOfTheCacheDoesNotPreventTheStart() throws Exception {
        Files.writeString(cache, "a file instead of a folder");

        assertThat(start("-jar", "shop.jar")).isEqualTo(command("-jar", "shop.jar"));
    }

    private List<String> start(String... arguments) throws IOException {
        return start(cache(), arguments);
    }

    /** Starts an application and returns its command. */
    private List<String> start(JarCache jars, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        AppStarter recording = (plan, index, listener) -> {
            command.addAll(plan.command());
            RunningApp app = AppStarter.inheriting().start(plan, index, listener);
            started.add(app.process());
            return app;
        };
        AppPlan plan = new AppPlan("shop", directory, command(arguments), Map.of(), LogDestination.console);
        new CachingStarter(recording, jars, Duration.ofMillis(50)).start(plan, 0, (processId, logFile) -> {});
        return command;
    }

    private List<String> command(String... arguments) {
        return Stream.concat(Stream.of(java.toString()), Stream.of(arguments)).toList();
    }

    private JarCache cache() {
        return new JarCache(cache, Clock.fixed(now, ZoneOffset.UTC));
    }

    private Path copyMadeBefore(String name, String contents) throws IOException {
        Path copy = Files.createDirectories(cache.resolve(name));
        Files.writeString(copy.resolve("origin"), directory.resolve("shop.jar") + "\n" + contents);
        return copy;
    }

    private void writeJar(String version) throws IOException {
        writeJar(
                directory.resolve("shop.jar"),
                Map.of("BOOT-INF/classes/version", version, "BOOT-INF/lib/spring-boot-jarmode-tools-3.5.0.jar", ""));
    }

    private static void writeJar(Path file, Map<String, String> contents) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Spring-Boot-Classes", "BOOT-INF/classes/");
        try (OutputStream output = Files.newOutputStream(file);
                JarOutputStream jar = new JarOutputStream(output, manifest)) {
            for (Map.Entry<String, String> content : contents.entrySet()) {
                jar.putNextEntry(new ZipEntry(content.getKey()));
                jar.write(content.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
