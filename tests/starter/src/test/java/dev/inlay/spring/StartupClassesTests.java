package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;

/** The time of a start grows with the classes that it loads, and unlike the time, their number is the same on a busy machine. */
@Tag("slow")
class StartupClassesTests {

    private static final boolean IS_BOOT_3 = SpringBootVersion.getVersion().startsWith("3.");

    /** Lambdas count. The JDK's classes do not, so that the budget holds for each version of Java. */
    private static final long BUDGET = IS_BOOT_3 ? 3_265 : 3_190;

    /** Up to three parts of the package of a class in the JVM's log, unless it is the JDK's. */
    private static final Pattern LOADED_PACKAGE =
            Pattern.compile("] (?!(?:javax?|jdk|sun|com\\.sun)\\.)(\\w+(?:\\.[a-z]\\w*){0,2})\\.\\S+ source: ");

    @Test
    void theSlimStarterKeepsItsBudgetOfClasses(@TempDir Path folder) throws IOException {
        Map<String, Long> added;
        try (Application plain = Application.start("plain", folder);
                Application slim = Application.start("slim", folder)) {
            added = slim.classesByPackage();
            plain.classesByPackage().forEach((name, count) -> added.merge(name, -count, Long::sum));
        }
        added.values().removeIf(count -> count == 0);

        assertThat(added).containsKey("dev.inlay.peer");
        assertThat(added.values().stream().mapToLong(Long::longValue).sum())
                .as("""
                        Classes that the slim starter adds to the start of a web application. Load the new ones on first use, or, if \
                        every start needs them, set BUDGET in StartupClassesTests to 3 %% above the count, also for -Pboot4. \
                        By package: %s
                        """, added)
                .isLessThanOrEqualTo(BUDGET);
    }

    /** An application of {@code tests/startup-applications} in a JVM of its own. */
    private record Application(ChildProcess process, int port, Path classLog) implements AutoCloseable {

        static Application start(String name, Path folder) throws IOException {
            Path built = Path.of("../startup-applications", name, "target", IS_BOOT_3 ? "" : "boot4");
            Path home = Files.createDirectory(folder.resolve(name));
            Path classLog = home.resolve("classes.log");
            int port = FreePorts.find();
            List<String> command = List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-Xlog:class+load:file=" + classLog,
                    "-Duser.home=" + home,
                    "-cp",
                    built.resolve("classes").toAbsolutePath()
                            + File.pathSeparator
                            + Files.readString(built.resolve("runtime.classpath")),
                    "dev.inlay.benchmarks.startup.StartupApplication",
                    "--server.address=127.0.0.1",
                    "--server.port=" + port,
                    // A port that the system chooses may have belonged to another test, whose clients would load
                    // classes here.
                    "--inlay.internal-grpc-port=" + FreePorts.find(),
                    "--logging.level.org.springframework.boot.availability=debug");
            return new Application(
                    ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve("output.log")),
                    port,
                    classLog);
        }

        /** Counts when the application is ready and has responded to a request. */
        Map<String, Long> classesByPackage() throws IOException {
            process.awaitReady(() -> process.lines().stream().anyMatch(line -> line.endsWith("ACCEPTING_TRAFFIC")));
            try (InputStream response =
                    URI.create("http://127.0.0.1:" + port + "/").toURL().openStream()) {
                assertThat(response).hasContent("ready");
            }
            return LOADED_PACKAGE
                    .matcher(Files.readString(classLog))
                    .results()
                    .collect(Collectors.groupingBy(match -> match.group(1), TreeMap::new, Collectors.counting()));
        }

        @Override
        public void close() {
            process.close();
        }
    }
}
