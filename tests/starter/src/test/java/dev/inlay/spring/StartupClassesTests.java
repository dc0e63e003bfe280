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
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;

/** The time of a start grows with the classes that it loads, and unlike the time, their number is the same on a busy machine. */
@Tag("slow")
class StartupClassesTests {

    private static final boolean IS_BOOT_3 = SpringBootVersion.getVersion().startsWith("3.");

    /** Lambdas count. The JDK's classes do not, so that the budget holds for each version of Java. */
    private static final long BUDGET = IS_BOOT_3 ? 2_360 : 2_315;

    /** Up to three parts of the package of a class in the JVM's log, unless it is the JDK's. */
    private static final Pattern LOADED_PACKAGE =
            Pattern.compile("] (?!(?:javax?|jdk|sun|com\\.sun)\\.)(\\w+(?:\\.[a-z]\\w*){0,2})\\.\\S+ source: ");

    private static final Pattern VERIFIED_CLASS =
            Pattern.compile("Start class verification for: (?!(?:javax?|jdk|sun|com\\.sun)\\.)(\\S+)");

    /** The share of the classes of a start that a list must have, and the share of a list that the start must need. */
    private static final double MIN_AGREEMENT = 0.7;

    private static final Path STARTERS = Path.of("../../platform-starter");

    private static Start plain;
    private static Start slim;
    private static Start completeWithoutPort;
    private static Start complete;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        try (Application withoutStarter = Application.start("plain", folder, withPort());
                Application withSlim = Application.start("slim", folder, "--inlay.start.port=when-needed")) {
            plain = withoutStarter.awaitStart();
            slim = withSlim.awaitStart();
        }
        try (Application withComplete = Application.start("complete", folder, withPort());
                Application withoutPort = Application.start("complete", folder, "--inlay.start.port=when-needed")) {
            completeWithoutPort = withoutPort.awaitStart();
            complete = withComplete.awaitStart();
        }
    }

    /** A port that the system chooses may have belonged to another test, whose clients would load classes here. */
    private static String withPort() {
        return "--inlay.internal-grpc-port=" + FreePorts.find();
    }

    @Test
    void theSlimStarterKeepsItsBudgetOfClasses() {
        Map<String, Long> added = slim.classesByPackage();
        plain.classesByPackage().forEach((name, count) -> added.merge(name, -count, Long::sum));
        added.values().removeIf(count -> count == 0);

        assertThat(added).containsKey("dev.inlay.internal").doesNotContainKey("io.grpc");
        assertThat(added.values().stream().mapToLong(Long::longValue).sum())
                .as("""
                        Classes that the slim starter adds to the start of a web application. Load the new ones on first use, or, if \
                        every start needs them, set BUDGET in StartupClassesTests to 3 %% above the count, also for -Pboot3. \
                        By package: %s
                        """, added)
                .isLessThanOrEqualTo(BUDGET);
    }

    @Test
    void anApplicationWithoutTheDashboardHasNothingOfIt() throws IOException {
        assertThat(Application.libraries("complete")).doesNotContain("inlay-dashboard", "thymeleaf", "ognl");
        assertThat(complete.verifiedBeyond(plain))
                .contains("dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
                .filteredOn(name -> name.contains(".dashboard."))
                .as("Only the properties, so that the application can say which dependency they need")
                .isSubsetOf("dev.inlay.spring.internal.dashboard.DashboardProperties");
    }

    /** Both generations of Spring Boot share these lists, so they have no class of Spring. */
    @Test
    void theClassesThatTheSlimStarterAddsAreListedForPreloading() throws IOException {
        Path lists = STARTERS.resolve("autoconfigure/src/main/resources/META-INF/inlay");

        checkList(lists.resolve("startup-classes"), withoutSpring(slim.verifiedBeyond(plain)), !IS_BOOT_3);
        checkList(
                lists.resolve("startup-classes-port"),
                withoutSpring(complete.verifiedBeyond(completeWithoutPort)),
                !IS_BOOT_3);
    }

    private static List<String> withoutSpring(List<String> classes) {
        return classes.stream()
                .filter(name -> !name.startsWith("org.springframework."))
                .toList();
    }

    @Test
    void theClassesThatTheCompleteStarterAddsAreListedForPreloading() throws IOException {
        Path starter = STARTERS.resolve(IS_BOOT_3 ? "boot3" : "boot4");

        checkList(
                starter.resolve("src/main/resources/META-INF/inlay/startup-classes-complete"),
                completeWithoutPort.verifiedBeyond(slim),
                true);
    }

    private static void checkList(Path file, List<String> needed, boolean mayRewrite) throws IOException {
        if (mayRewrite && Boolean.getBoolean("inlay.rewrite")) {
            Files.writeString(
                    file,
                    "# For ClassPreloadListener. StartupClassesTests writes this file.\n" + String.join("\n", needed)
                            + "\n");
        }
        Set<String> listed = Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.toSet());

        assertThat(needed).isNotEmpty();
        assertThat((double) needed.stream().filter(listed::contains).count())
                .as(
                        "Classes that are among the %d of a start and the %d of %s. To write the file, run this test with -Dinlay.rewrite=true.",
                        needed.size(), listed.size(), file)
                .isGreaterThanOrEqualTo(MIN_AGREEMENT * Math.max(needed.size(), listed.size()));
    }

    /** Each class is looked for in all jars before its own. */
    @ParameterizedTest
    @ValueSource(
            strings = {"spring-boot-actuator-autoconfigure", "reactor-core", "netty-common", "resilience4j-spring6"})
    void aJarWithManyClassesOfAStartPrecedesTheLibrariesOfTheRuntime(String artifact) throws IOException {
        String classPath = Application.libraries("complete");

        assertThat(classPath).containsSubsequence(File.separator + artifact + "-", File.separator + "grpc-protobuf-");
    }

    /** The JVM's log of the classes that a start has loaded and verified. */
    private record Start(String log) {

        Map<String, Long> classesByPackage() {
            return LOADED_PACKAGE
                    .matcher(log)
                    .results()
                    .collect(Collectors.groupingBy(match -> match.group(1), TreeMap::new, Collectors.counting()));
        }

        /** In the order of their first use. */
        List<String> verifiedBeyond(Start other) {
            Set<String> shared = other.verified().collect(Collectors.toSet());
            return verified().filter(name -> !shared.contains(name)).toList();
        }

        /** Without lambdas and proxies, which no jar has. */
        private Stream<String> verified() {
            return VERIFIED_CLASS
                    .matcher(log)
                    .results()
                    .map(match -> match.group(1))
                    .filter(name -> !name.contains("$$") && !name.contains("$Proxy") && !name.contains("/"))
                    .distinct();
        }
    }

    /** An application of {@code tests/startup-applications} in a JVM of its own. */
    private record Application(ChildProcess process, int port, Path classLog) implements AutoCloseable {

        private static Path built(String name) {
            return Path.of("../startup-applications", name, "target", IS_BOOT_3 ? "boot3" : "");
        }

        static String libraries(String name) throws IOException {
            return Files.readString(built(name).resolve("runtime.classpath"));
        }

        static Application start(String name, Path folder, String portProperty) throws IOException {
            Path home = Files.createTempDirectory(folder, name);
            Path classLog = home.resolve("classes.log");
            int port = FreePorts.find();
            List<String> command = List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-Xlog:class+load,class+init:file=" + classLog + "::filecount=0",
                    "-Duser.home=" + home,
                    "-cp",
                    built(name).resolve("classes").toAbsolutePath() + File.pathSeparator + libraries(name),
                    "dev.inlay.benchmarks.startup.StartupApplication",
                    "--server.address=127.0.0.1",
                    "--server.port=" + port,
                    portProperty,
                    // Otherwise a class would be in the log only because it is in a list.
                    "--spring.backgroundpreinitializer.ignore=true",
                    "--logging.level.org.springframework.boot.availability=debug");
            return new Application(
                    ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve("output.log")),
                    port,
                    classLog);
        }

        /** Waits until the application is ready and has responded to a request. */
        Start awaitStart() throws IOException {
            process.awaitReady(() -> process.lines().stream().anyMatch(line -> line.endsWith("ACCEPTING_TRAFFIC")));
            try (InputStream response =
                    URI.create("http://127.0.0.1:" + port + "/").toURL().openStream()) {
                assertThat(response).hasContent("ready");
            }
            return new Start(Files.readString(classLog));
        }

        @Override
        public void close() {
            process.close();
        }
    }
}
