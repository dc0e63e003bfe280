package dev.inlay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the script {@code inlay} and the commands have built, with a stand-in for Maven that records its arguments. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "they are scripts of a shell")
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class CheckoutBuildTests {

    private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
    private static final String BUILD = "cli/src/main/checkout/build.sh";
    private static final String[] ALL = {"cli", "control-plane", "sidecar", "order-service", "client-service"};

    /** Its programs only say that they run. */
    private static final String MAVEN = """
            echo "$*" >>builds
            [ ! -f broken ] || { echo '[ERROR] Order.java: cannot find symbol'; exit 1; }
            echo '[INFO] Building Inlay 0.1.0-SNAPSHOT                [1/2]'
            echo '[INFO] Building Inlay :: control plane 0.1.0-SNAPSHOT       [2/2]'
            until [ "$1" = -pl ]; do shift; done
            for program in $(echo "$2" | tr , ' '); do
              mkdir -p $program/target/bin
              cd $program/target
              echo new >$program.jar
              touch inlay-$program.jar inlay-$program.jsa inlay-$program.inputs inlay-build.stamp
              for name in daprd control-plane; do
                [ -f bin/$name ] || printf '#!/bin/sh\\necho %s runs >&2\\n' $name >bin/$name
              done
              chmod +x bin/*
              cd ../..
            done
            """;

    @TempDir
    Path temporary;

    private Path root;
    private String output = "";

    @BeforeEach
    void createCheckout() throws IOException {
        root = temporary.toRealPath().resolve("with a blank");
        for (String script : List.of("inlay", BUILD, "cli/src/main/launcher/launcher.sh")) {
            write(script, Files.readString(REPOSITORY.resolve(script)));
        }
        script("mvnw", MAVEN);
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        script("jdk/bin/javac", "");
        script("jdk/bin/java", "echo \"java $*\"");
    }

    @Test
    void helpNeedsOnlyTheCommandLineProgramAndNothingOfTheTests() throws IOException {
        assertThat(sh("inlay", "--help")).isZero();

        assertThat(builds()).containsExactly("cli");
        assertThat(root.resolve("builds")).content().contains("-DwithoutTests");
        assertThat(output).contains("-Dinlay.checkout=" + root + " ");
    }

    @Test
    void theSamplesNeedOneBuildWithoutTheSidecar() throws IOException {
        sh("inlay", "run", "-f", ".");
        sh("inlay", "run", "-f", ".");

        assertThat(builds()).containsExactly("cli,control-plane,order-service,client-service");
        assertThat(output).doesNotContain("Building");
    }

    @Test
    void progressIsShownWithoutATerminal() throws IOException {
        sh(BUILD, "control-plane");

        assertThat(output.lines())
                .containsExactly(
                        "Building Inlay: control-plane (first use, which may need downloads)…",
                        "  1/2 Inlay",
                        "  2/2 control plane");
    }

    @Test
    void onlyProgramsThatAreOlderThanTheirOwnSourcesAreBuiltAgain() throws IOException {
        sh(BUILD, ALL);

        assertThat(builtAfterAChangeOf("components/kafka/src/main/java/A.java")).containsExactly("sidecar");
        assertThat(output).contains("Building Inlay: sidecar (sources have changed)…");
        assertThat(builtAfterAChangeOf("order-service/src/main/java/A.java")).containsExactly("order-service");
        assertThat(builtAfterAChangeOf("k8s/charts/inlay/values.yaml")).containsExactly("cli");
        assertThat(builtAfterAChangeOf("runtime/src/test/java/ATests.java")).isEmpty();
        assertThat(builtAfterAChangeOf("pom.xml")).containsExactly(ALL);
    }

    @Test
    void aChangeOfAnyModuleThatAProgramContainsBuildsItAgain() throws IOException {
        Map<String, Path> modules = modules();
        sh(BUILD, ALL);
        Map<Path, List<String>> built = new HashMap<>();
        for (Path module : modules.values()) {
            built.put(module, builtAfterAChangeOf(REPOSITORY.relativize(module) + "/src/main/java/A.java"));
        }

        assertThat(contents("inlay-order-service", modules)).contains("inlay-protocol");
        for (String program : ALL) {
            assertThat(contents("inlay-" + program, modules))
                    .allSatisfy(artifact -> assertThat(built.get(modules.get(artifact)))
                            .as("built after a change of %s; see sources_of in %s", artifact, BUILD)
                            .contains(program));
        }
    }

    @Test
    void aChangeOfASourceThatItSharesWithTheRuntimeBuildsTheCommandLineProgramAgain() throws IOException {
        List<String> shared = Pattern.compile("<include>(.+\\.java)</include>")
                .matcher(Files.readString(REPOSITORY.resolve("cli/pom.xml")))
                .results()
                .map(include -> "runtime/src/main/java/dev/inlay/" + include.group(1))
                .toList();
        sh(BUILD, ALL);

        assertThat(shared)
                .isNotEmpty()
                .allSatisfy(source -> assertThat(builtAfterAChangeOf(source)).contains("cli"));
        assertThat(builtAfterAChangeOf("runtime/src/main/java/dev/inlay/state/A.java"))
                .doesNotContain("cli");
    }

    @Test
    void aRunningSampleKeepsItsJarWhenItIsBuiltAgain() throws IOException {
        write("order-service/target/order-service.jar", "old");
        Path opened = Files.createLink(root.resolve("opened"), root.resolve("order-service/target/order-service.jar"));

        assertThat(sh(BUILD, "order-service")).isZero();

        assertThat(root.resolve("order-service/target/order-service.jar")).hasContent("new");
        assertThat(opened).hasContent("old");
    }

    @Test
    void aRunBuildsTheControlPlaneAndOnlyTheSamplesThatItStarts() throws IOException {
        int exitCode = inlay("run", "--sidecar=false", "--", "sh", "-c", "cat order-service/target/order-service.jar");

        assertThat(exitCode).as(output).isZero();
        assertThat(builds()).containsExactly("control-plane,order-service");
        assertThat(output.lines()).contains("new");
    }

    @Test
    void theSidecarIsBuiltBeforeTheFirstApplicationThatNeedsItStarts() throws IOException {
        sh(BUILD, "control-plane");

        inlay("run", "--app-id", "shop", "--", "true");

        assertThat(builds()).containsExactly("control-plane", "sidecar");
        assertThat(output).containsSubsequence("Building Inlay: sidecar", "daprd runs");
    }

    @Test
    void anInvalidRunFailsWithoutABuild() throws IOException {
        assertThat(inlay("run", "--app-id", "shop", "--", "no-such-program")).isOne();

        assertThat(output).contains("'no-such-program' is not a program");
        assertThat(builds()).isEmpty();
    }

    @Test
    void aFailedBuildShowsItsErrorsAndNothingStarts() throws IOException {
        write("broken", "");

        assertThat(inlay("run", "--sidecar=false", "--", "touch", "started")).isOne();

        assertThat(output).contains("Order.java: cannot find symbol", root + "/cli/target/inlay-build.log");
        assertThat(root.resolve("started")).doesNotExist();
        assertThat(root.resolve("cli/target/inlay-build.lock")).doesNotExist();
    }

    @Test
    void otherCommandsBuildTheProgramThatTheyStart() throws IOException {
        inlay("scheduler", "list");
        inlay("doctor", "jdk");

        assertThat(builds()).containsExactly("control-plane", "sidecar");
    }

    @Test
    void theSidecarThatVerifyLeavesGetsItsClassArchive() throws IOException {
        sh(BUILD, "sidecar");
        Files.delete(root.resolve("sidecar/target/inlay-sidecar.jsa"));

        sh(BUILD, "sidecar");

        assertThat(builds()).containsExactly("sidecar", "sidecar");
        assertThat(root.resolve("builds")).content().doesNotContain("-DwithoutTests", "-Dprograms.linked");
    }

    private List<String> builtAfterAChangeOf(String source) throws IOException {
        write(source, "");
        Files.setLastModifiedTime(
                root.resolve(source), FileTime.from(Instant.now().plus(Duration.ofHours(1))));
        Files.deleteIfExists(root.resolve("builds"));
        assertThat(sh(BUILD, ALL)).as(output).isZero();
        Files.setLastModifiedTime(root.resolve(source), FileTime.fromMillis(0));
        // The folders of a new file are new, too.
        for (Path folder = root.resolve(source).getParent(); !root.equals(folder); folder = folder.getParent()) {
            Files.setLastModifiedTime(folder, FileTime.fromMillis(0));
        }
        return builds().stream().flatMap(list -> Stream.of(list.split(","))).toList();
    }

    /** The folders of the modules, by artifact id. */
    private static Map<String, Path> modules() throws IOException {
        Map<String, Path> modules = new HashMap<>();
        for (String parent : List.of("", "components", "dashboard", "platform-starter")) {
            try (Stream<Path> folders = Files.list(REPOSITORY.resolve(parent))) {
                for (Path folder : folders.toList()) {
                    if (Files.exists(folder.resolve("pom.xml"))) {
                        String pom = Files.readString(folder.resolve("pom.xml"));
                        modules.put(pom.replaceFirst("(?s).*?</parent>\\s*<artifactId>(.*?)<.*", "$1"), folder);
                    }
                }
            }
        }
        return modules;
    }

    /** An artifact and those of Inlay that it depends on, except for tests. */
    private static Set<String> contents(String artifact, Map<String, Path> modules) throws IOException {
        String pom = Files.readString(modules.get(artifact).resolve("pom.xml"))
                .replace("${application.starter}", "inlay-spring-boot-starter");
        Set<String> contents = new TreeSet<>(Set.of(artifact));
        for (var dependency : Pattern.compile("(?s)<dependency>(.*?)</dependency>")
                .matcher(pom)
                .results()
                .toList()) {
            String name = dependency.group(1).replaceFirst("(?s).*?<artifactId>(.*?)<.*", "$1");
            if (name.startsWith("inlay-") && !dependency.group(1).contains("<scope>test")) {
                contents.addAll(contents(name, modules));
            }
        }
        return contents;
    }

    /** The programs of each build. */
    private List<String> builds() throws IOException {
        Path file = root.resolve("builds");
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .map(line -> line.replaceFirst(".* -pl (\\S+) -am package", "$1"))
                        .toList()
                : List.of();
    }

    private int sh(String script, String... arguments) throws IOException {
        return run(List.of("sh", script), arguments);
    }

    /** The real command, with the properties that the script gives it. */
    private int inlay(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(InlayProcess.javaCommand(Inlay.class));
        command.addAll(
                1,
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-Dinlay.checkout=" + root,
                        "-Dinlay.control-plane=" + root.resolve("control-plane/target/bin/control-plane"),
                        "-Dinlay.sidecar=" + root.resolve("sidecar/target/bin/daprd")));
        return run(command, arguments);
    }

    private int run(List<String> program, String... arguments) throws IOException {
        Path file = temporary.resolve("output");
        ProcessBuilder builder = InlayProcess.builder(root, file)
                .command(Stream.concat(program.stream(), Stream.of(arguments)).toList());
        builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());
        Process process = builder.start();
        assertThat(process.onExit()).succeedsWithin(Duration.ofSeconds(60));
        output = Files.readString(file);
        return process.exitValue();
    }

    private void script(String file, String text) throws IOException {
        write(file, "#!/bin/sh\n" + text);
        assertThat(root.resolve(file).toFile().setExecutable(true)).isTrue();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
