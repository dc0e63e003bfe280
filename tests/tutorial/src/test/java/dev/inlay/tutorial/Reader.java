package dev.inlay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.process.FreePorts;
import dev.inlay.tutorial.Tutorial.Commands;
import dev.inlay.tutorial.Tutorial.Instruction;
import dev.inlay.tutorial.Tutorial.Log;
import dev.inlay.tutorial.Tutorial.SourceFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/**
 * Follows the tutorial in an empty folder: writes its files, types its commands, and compares their output with the page. Ports, names
 * and the home folder are its own, so that it leaves a developer's machine alone.
 */
final class Reader implements AutoCloseable {

    /** Long enough for the first build, which downloads libraries. */
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(10);

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String START = "mvn spring-boot:run";
    private static final String READY = "Registered: ";

    /** The page tells the reader to repeat this request while the workflow is still at work. */
    private static final Pattern REPEATABLE = Pattern.compile("curl \\S+/status");

    private final Tutorial tutorial = new Tutorial();
    private final String name = "shop-" + UUID.randomUUID().toString().substring(0, 8);
    private final Map<String, String> replacements = new LinkedHashMap<>();
    private final Map<String, String> variables = new HashMap<>();
    private final Path folder;
    private final Path project;
    private @Nullable Process application;

    Reader(Path folder) throws IOException {
        this.folder = folder;
        project = Files.createDirectory(folder.resolve("shop"));
        Path libraries = folder.resolve("libraries");
        Libraries.install(libraries);
        replace(Libraries.BUILT_VERSION, Libraries.VERSION);
        useFreePorts();

        variables.put("HOME", Files.createDirectory(folder.resolve("home")).toString());
        variables.put("DOCKER_CONFIG", setting("DOCKER_CONFIG", ".docker"));
        variables.put("KUBECONFIG", setting("KUBECONFIG", ".kube/config"));
        variables.put("COMPOSE_PROJECT_NAME", name);
        variables.put("JAVA_HOME", Tutorial.property("java.home"));
        variables.put(
                "PATH",
                "%s/bin:%s/bin:%s"
                        .formatted(
                                Tutorial.property("maven.home"),
                                Tutorial.property("java.home"),
                                System.getenv("PATH")));
        variables.put(
                "MAVEN_ARGS",
                "%s -B -Dmaven.repo.local=%s -Dmaven.repo.local.tail=%s"
                        .formatted(
                                System.getenv().getOrDefault("MAVEN_ARGS", ""),
                                Tutorial.property("localRepository"),
                                libraries));
        // A daemon would be the parent of the application, and outlive the test.
        variables.put("GRADLE_OPTS", "-Dorg.gradle.daemon=false -Dmaven.repo.local=" + libraries);
        // Short-lived JVMs start faster without the optimizing compiler.
        variables.put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    }

    private static String setting(String variable, String inHome) {
        return System.getenv().getOrDefault(variable, Tutorial.property("user.home") + "/" + inHome);
    }

    /** Changes the ports of this machine, and not those inside of containers. */
    private void useFreePorts() {
        int first = FreePorts.find();
        Map.of(8080, first, 8081, FreePorts.find(), 5432, FreePorts.find()).forEach((port, free) -> {
            for (String before : List.of("localhost:", "127.0.0.1:", "--server.port=", "service/shop ")) {
                replace(before + port, before + free);
            }
        });
        variables.put("SERVER_PORT", String.valueOf(first));
    }

    /** A name that no other container, image or namespace has. */
    String name() {
        return name;
    }

    /** Replaces a text in all files and commands, after the earlier replacements. */
    void replace(String text, String replacement) {
        replacements.put(text, replacement);
    }

    void useSpringBoot3() {
        tutorial.springBoot3Texts().forEach(this::replace);
    }

    void useGradle() {
        tutorial.gradleCommands().forEach(this::replace);
        replace("[INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0", "> Task :test");
        replace("[INFO] BUILD SUCCESS", "BUILD SUCCESSFUL ...");
    }

    /** Follows these steps, both included. */
    void follow(int first, int last) throws IOException {
        for (Instruction instruction : tutorial.steps(first, last)) {
            if (instruction instanceof SourceFile file) {
                write(file);
            } else if (instruction instanceof Commands commands) {
                type(commands);
            } else if (instruction instanceof Log log) {
                eventually(() -> assertMatches("the log", linesOfTheShop(), log.lines()));
            }
        }
    }

    /** Leaves the files of the steps before the one with two instances, and the data that it moves. */
    void prepareTwoInstances() throws IOException {
        follow(1, 5);
        stopApplication();
        skipThrough(7);
    }

    /** Writes the files of the steps up to this one, and runs none of their commands. */
    void skipThrough(int last) throws IOException {
        for (Instruction instruction : tutorial.steps(1, last)) {
            if (instruction instanceof SourceFile file) {
                write(file);
            }
        }
    }

    private void write(SourceFile file) throws IOException {
        Path path = project.resolve(file.path());
        Files.createDirectories(path.getParent());
        Files.writeString(path, adapt(file.content()));
    }

    private void type(Commands commands) throws IOException {
        String script = commands.script();
        if (script.startsWith("mvn ")) {
            stopApplication();
        }
        if (script.equals(START)) {
            startApplication();
        } else if (REPEATABLE.matcher(script).matches()) {
            eventually(() -> check(commands));
        } else {
            check(commands);
        }
    }

    private void check(Commands commands) throws IOException {
        String output = run(commands.script());
        String expected = commands.output();
        if (expected != null) {
            assertMatches(commands.script(), output, adapt(expected));
        } else if (commands.script().contains("curl ")) {
            assertThat(output)
                    .as("a response that the page does not show, to %s", commands.script())
                    .isEmpty();
        }
    }

    private static void assertMatches(String source, String actual, String expected) {
        String pattern = Stream.of(expected.strip().split("\\.\\.\\.", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(expected.startsWith("...\n") ? "(?s:.*)" : ".*"));
        assertThat(actual.strip())
                .withFailMessage("%s%nThe page shows:%n%s%nThe reader sees:%n%s", source, expected, actual)
                .matches(pattern);
    }

    private static void eventually(ThrowingRunnable assertions) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(200)).untilAsserted(assertions);
    }

    /** Runs commands that must all succeed, and returns their standard output. */
    String run(String script) throws IOException {
        Path output = folder.resolve("output.txt");
        Path errors = folder.resolve("errors.txt");
        Process process = shell(script)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertThat(process.onExit()).as(script).succeedsWithin(COMMAND_LIMIT);
        } finally {
            kill(process.toHandle());
        }
        assertThat(process.exitValue())
                .as("%s%n%s%s", script, Files.readString(output), Files.readString(errors))
                .isZero();
        return Files.readString(output);
    }

    private ProcessBuilder shell(String script) {
        ProcessBuilder builder = new ProcessBuilder("bash", "-e", "-o", "pipefail", "-c", adapt(script))
                .directory(project.toFile())
                .redirectInput(new File("/dev/null"));
        // Maven's script exports it, and the project's own build would take the options of this repository.
        builder.environment().remove("MAVEN_PROJECTBASEDIR");
        builder.environment().remove("MAVEN_OPTS");
        builder.environment().putAll(variables);
        return builder;
    }

    private String adapt(String text) {
        String adapted = text;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            adapted = adapted.replace(replacement.getKey(), replacement.getValue());
        }
        return adapted;
    }

    private Path log() {
        return project.resolve("application.log");
    }

    private String linesOfTheShop() throws IOException {
        return Files.readAllLines(log()).stream()
                .filter(line -> line.contains(" com.example.shop.") && !line.contains("ShopApplication"))
                .collect(Collectors.joining("\n"));
    }

    private void startApplication() throws IOException {
        Process started = shell(START)
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
        application = started;
        await().atMost(COMMAND_LIMIT)
                .until(() -> !started.isAlive() || Files.readString(log()).contains(READY));
        assertThat(log()).content().contains(READY);
    }

    /** Waits until the log of the running application has lines that match these patterns. */
    void awaitLog(String... patterns) {
        eventually(() -> Stream.of(patterns)
                .forEach(pattern -> assertThat(log()).content().containsPattern(pattern)));
    }

    /** As Ctrl-C does, this lets the application shut down. */
    void stopApplication() {
        if (application != null) {
            List<ProcessHandle> processes = withDescendants(application.toHandle());
            processes.forEach(ProcessHandle::destroy);
            await().atMost(LIMIT).until(() -> processes.stream().noneMatch(Reader::isRunning));
            application = null;
        }
    }

    /** An orphan that nobody reaps, as in a container without an init process, stays alive but has no command. */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    private static List<ProcessHandle> withDescendants(ProcessHandle process) {
        return Stream.concat(process.descendants(), Stream.of(process)).toList();
    }

    private static void kill(ProcessHandle process) {
        withDescendants(process).forEach(ProcessHandle::destroyForcibly);
    }

    private List<Path> files(String ending) throws IOException {
        try (Stream<Path> files = Files.list(project)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }

    /** Ends what still runs, and prints the logs, which the build shows if the test has failed. */
    @Override
    public void close() throws IOException {
        if (application != null) {
            kill(application.toHandle());
        }
        for (Path file : files(".pid")) {
            // The id of a process that has ended may belong to another one by now.
            Instant written = Files.getLastModifiedTime(file).toInstant();
            ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                    .filter(process -> process.info()
                            .startInstant()
                            .filter(start -> start.isBefore(written.plusSeconds(2)))
                            .isPresent())
                    .ifPresent(Reader::kill);
        }
        for (Path file : files(".log")) {
            System.out.println("== " + file.getFileName() + "\n" + Files.readString(file));
        }
    }
}
