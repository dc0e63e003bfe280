package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code ./mvnw deploy} of a chosen version into a folder, the other things that this build makes, and the application of the README
 * built from that folder alone.
 */
class DeployedLibrariesTests {

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(15);

    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-starter-parent</artifactId>
                <version>%s</version>
              </parent>
              <groupId>example</groupId>
              <artifactId>shop</artifactId>
              <repositories>
                <repository><id>inlay</id><url>%s</url></repository>
              </repositories>
              <dependencies>
                <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
                %s
              </dependencies>
              <build>
                <finalName>shop</finalName>
                <plugins>
                  <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId></plugin>
                </plugins>
              </build>
            </project>
            """;

    private static final String APPLICATION = """
            package shop;

            @org.springframework.boot.autoconfigure.SpringBootApplication
            public class Shop {
                public static void main(String[] arguments) {
                    org.springframework.boot.SpringApplication.run(Shop.class, arguments);
                }
            }
            """;

    private static final String REVISION = "1.2.3-rc.1";

    private static Path checkout;
    private static Path repository;

    @BeforeAll
    static void deploy(@TempDir Path home) throws IOException {
        repository = home.resolve("repository");
        checkout = CheckoutCopy.create(home.resolve("checkout"));
        // Nothing is compiled or shaded again, and the user's local repository stays as it is.
        maven(
                home,
                checkout,
                "deploy",
                "-Drevision=" + REVISION,
                "-Dmaven.main.skip=true",
                "-Dprograms.linked=true",
                "-Dspring-boot.repackage.skip=true",
                "-Darchive.skip=false",
                "-Pjavadoc",
                "-DaltDeploymentRepository=folder::file:" + repository,
                "-Dmaven.test.skip=true",
                "-Dmaven.install.skip=true");
    }

    @Test
    void allLibrariesAreDeployedAndNothingElse() {
        assertThat(repository.resolve("dev/inlay").toFile().list())
                .containsExactlyInAnyOrder(
                        "inlay-parent",
                        "inlay-bom",
                        "inlay-protocol",
                        "inlay-runtime",
                        "inlay-api",
                        "inlay-network",
                        "inlay-component-http",
                        "inlay-testkit",
                        "inlay-process-support",
                        "inlay-spring",
                        "inlay-spring-boot-starter",
                        "inlay-spring-boot-starter-slim",
                        "inlay-spring-boot4-starter",
                        "inlay-spring-boot4-starter-slim",
                        "inlay-spring-boot-test",
                        "inlay-dashboard",
                        "inlay-dashboard-pages",
                        "inlay-sqlite-driver",
                        "inlay-components",
                        "inlay-component-crypto",
                        "inlay-component-kafka",
                        "inlay-component-kubernetes",
                        "inlay-component-local",
                        "inlay-component-mdns",
                        "inlay-component-middleware",
                        "inlay-component-mongodb",
                        "inlay-component-mqtt",
                        "inlay-component-mysql",
                        "inlay-component-pluggable",
                        "inlay-component-postgres",
                        "inlay-component-rabbitmq",
                        "inlay-component-redis",
                        "inlay-component-s3",
                        "inlay-aws-support",
                        "inlay-component-dynamodb",
                        "inlay-component-snssqs",
                        "inlay-component-secretsmanager",
                        "inlay-azure-support",
                        "inlay-component-azure-blobs",
                        "inlay-component-azure-queues",
                        "inlay-component-azure-tables",
                        "inlay-component-openai",
                        "inlay-component-anthropic",
                        "inlay-component-smtp",
                        "inlay-component-sqlite",
                        "inlay-component-vault");
    }

    @Test
    void theBomHasEveryLibraryAndNoVersionOfAnybodyElse() throws IOException {
        String bom = Files.readString(deployed("inlay-bom", ".pom"));

        assertThat(bom).doesNotContain("<parent>");
        assertThat(elements("groupId", bom)).containsOnly("dev.inlay");
        assertThat(Stream.concat(elements("artifactId", bom), Stream.of("inlay-parent", "inlay-components")))
                .containsExactlyInAnyOrder(
                        repository.resolve("dev/inlay").toFile().list());
    }

    @Test
    void eachPomNamesTheChosenVersionAndSourcesAreDeployedToo() throws IOException {
        for (String artifact : repository.resolve("dev/inlay").toFile().list()) {
            String files = "dev/inlay/%1$s/%2$s/%1$s-%2$s".formatted(artifact, REVISION);
            String pom = Files.readString(repository.resolve(files + ".pom"));

            assertThat(pom)
                    .as(artifact)
                    .contains("<version>" + REVISION + "<")
                    .doesNotContain("${revision}", "SNAPSHOT</version>");
        }
        assertThat(deployed("inlay-runtime", REVISION + "-sources.jar")).isNotEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cli", "sidecar"})
    void eachProgramReportsTheChosenVersion(String module, @TempDir Path home) {
        try (Program program = Program.jar(jarOf(module), "--version").start(home)) {
            assertThat(program.awaitExit()).as(program::output).isZero();
            assertThat(program.output()).contains(REVISION);
        }
    }

    @Test
    void theControlPlaneLogsTheChosenVersion(@TempDir Path home) {
        try (Program placement = Program.jar(
                        jarOf("control-plane"),
                        "--role=placement",
                        "--listen-address=127.0.0.1",
                        "--port=" + OrderServiceClient.freePort(),
                        "--healthz-listen-address=127.0.0.1",
                        "--healthz-port=0",
                        "--enable-metrics=false")
                .start(home)) {
            placement.awaitLine("-- version " + REVISION + " ");
        }
    }

    @Test
    void theChartsOfTheArchiveAndOfTheCommandInstallTheImagesOfTheChosenVersion(@TempDir Path home) throws IOException {
        Path archive = checkout.resolve("distribution/target/inlay-" + REVISION + ".tar.gz");
        try (Program tar =
                Program.command(List.of("tar", "-xzf", archive.toString())).start(home)) {
            assertThat(tar.awaitExit()).as(tar::output).isZero();
        }

        for (String chart : List.of("inlay", "order-demo")) {
            assertHasTheChosenVersion(home.resolve("inlay-" + REVISION + "/charts/" + chart), chart);
        }
        try (FileSystem jar = FileSystems.newFileSystem(jarOf("cli"))) {
            assertHasTheChosenVersion(jar.getPath("kubernetes/chart"), "inlay");
        }
    }

    private static void assertHasTheChosenVersion(Path chart, String name) throws IOException {
        Path source = checkout.resolve("k8s/charts").resolve(name);
        assertThat(Files.readAllLines(chart.resolve("Chart.yaml")))
                .contains("version: " + REVISION, "appVersion: " + REVISION);
        assertThat(Files.readString(chart.resolve("values.yaml")))
                .contains("tag: " + REVISION)
                .isEqualTo(Files.readString(source.resolve("values.yaml")).replace("0.1.0-SNAPSHOT", REVISION));
        assertThat(source.resolve("Chart.yaml")).content().doesNotContain(REVISION);
        assertThat(source.resolve("values.yaml")).content().doesNotContain(REVISION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "1.2.3+build.4"})
    void aVersionThatChartsOrImagesCannotHaveIsRejectedBeforeAnythingIsBuilt(String revision, @TempDir Path home) {
        try (Program maven = startMaven(home, checkout, "package", "--non-recursive", "-Drevision=" + revision)) {
            assertThat(maven.awaitExit(BUILD_TIMEOUT)).as(maven::output).isOne();
            assertThat(maven.output()).contains("-Drevision: '" + revision + "' cannot be", "such as 1.2.3");
        }
    }

    @Test
    void theJavadocHasApiAndSpiButNoPlumbing() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(deployed("inlay-api", "-javadoc.jar"))) {
            assertThat(Files.readString(jar.getPath("allclasses-index.html")))
                    .contains("StateClient.html", "StateStore.html")
                    .doesNotContain("Durations.html", "/internal/");
        }
        try (FileSystem jar = FileSystems.newFileSystem(deployed("inlay-runtime", "-javadoc.jar"))) {
            assertThat(Files.readString(jar.getPath("dev/inlay/InlayRuntimes.Builder.html")))
                    .contains("id=\"defaultStore(")
                    .doesNotContain("id=\"telemetry(");
        }
    }

    @Test
    void theWrapperAcceptsTheFolderOfTheStarterThatReleasesDocument(@TempDir Path home) {
        maven(home, BuildArtifacts.root(), "validate", "-pl", "testkit,complete-starter", "-am");
    }

    @Test
    void theApplicationOfTheReadmeStoresAnOrder(@TempDir Path home) throws IOException {
        Path sources = Files.createDirectories(home.resolve("src/main/java/shop"));
        Files.writeString(
                home.resolve("pom.xml"),
                POM.formatted(
                        System.getProperty("spring-boot.version"),
                        repository.toUri(),
                        readme("<dependency>").replaceFirst("<version>.*<", "<version>" + REVISION + "<")));
        Files.writeString(sources.resolve("Shop.java"), APPLICATION);
        Files.writeString(sources.resolve("Orders.java"), "package shop;\n" + readme("@RestController"));
        maven(
                home,
                home,
                "package",
                "-Dmaven.repo.local=" + home.resolve("local"),
                "-Dmaven.repo.local.tail=" + downloadsWithoutInlay(home.resolve("downloads")));

        int port = OrderServiceClient.freePort();
        String order = "{\"product\":\"tea\",\"amount\":2}";
        try (Program shop = Program.jar(home.resolve("target/shop.jar"), "--server.port=" + port)
                .start(home)) {
            shop.awaitLine("Started Shop");
            OrderServiceClient client = new OrderServiceClient(port);

            assertThat(client.put("/orders/1", order).statusCode()).isEqualTo(200);
            assertThat(client.get("/orders/1").body()).isEqualTo(order);
        }
    }

    private static Path jarOf(String module) {
        return checkout.resolve(module + "/target/inlay-" + module + ".jar");
    }

    private static Path deployed(String artifact, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(repository.resolve("dev/inlay").resolve(artifact))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static Stream<String> elements(String name, String xml) {
        return Pattern.compile("<" + name + ">(.*?)<").matcher(xml).results().map(element -> element.group(1));
    }

    /** Returns the first block of code in the README that contains the text. */
    private static String readme(String text) throws IOException {
        Matcher blocks = Pattern.compile("(?s)```\\w+\\n(.*?)```")
                .matcher(Files.readString(BuildArtifacts.root().resolve("README.md")));
        return blocks.results()
                .map(block -> block.group(1))
                .filter(code -> code.contains(text))
                .findFirst()
                .orElseThrow();
    }

    /** A view of the local repository that saves downloads, and hides an Inlay that was installed there. */
    private static Path downloadsWithoutInlay(Path view) throws IOException {
        Files.createDirectory(view);
        try (Stream<Path> groups = Files.list(Path.of(System.getProperty("localRepository")))) {
            for (Path group : groups.filter(group -> !group.endsWith("dev")).toList()) {
                Files.createSymbolicLink(view.resolve(group.getFileName()), group);
            }
        }
        return view;
    }

    private static void maven(Path home, Path project, String... arguments) {
        try (Program maven = startMaven(home, project, arguments)) {
            assertThat(maven.awaitExit(BUILD_TIMEOUT)).as(maven::output).isZero();
        }
    }

    private static Program startMaven(Path home, Path project, String... arguments) {
        List<String> command = Stream.concat(
                        Stream.of(BuildArtifacts.root().resolve("mvnw").toString(), "-B", "-f", project.toString()),
                        Stream.of(arguments))
                .toList();
        return Program.command(command)
                .with("MAVEN_USER_HOME", SampleProject.MAVEN_HOME)
                .with("MAVEN_OPTS", "-XX:TieredStopAtLevel=1")
                .start(home);
    }
}
