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

/** {@code ./mvnw deploy} into a folder, and the application of the README built from that folder alone. */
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
                <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId></dependency>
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

    private static Path repository;

    @BeforeAll
    static void deploy(@TempDir Path home) {
        repository = home.resolve("repository");
        // The classes of this test are not compiled again under it, and the user's local repository stays as it is.
        maven(
                home,
                BuildArtifacts.root(),
                "deploy",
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
                        "inlay-testkit",
                        "inlay-process-support",
                        "inlay-spring",
                        "inlay-spring-boot-starter",
                        "inlay-spring-boot-starter-slim",
                        "inlay-spring-boot4-starter",
                        "inlay-spring-boot4-starter-slim",
                        "inlay-spring-boot-test",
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
    void theJavadocHasApiAndSpiButNoPlumbing() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(deployed("inlay-runtime", "-javadoc.jar"))) {
            assertThat(Files.readString(jar.getPath("allclasses-index.html")))
                    .contains("StateClient.html", "StateStore.html")
                    .doesNotContain("StateBlock.html", "/internal/");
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
                POM.formatted(System.getProperty("spring-boot.version"), repository.toUri(), readme("<dependency>")));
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
        List<String> command = Stream.concat(
                        Stream.of(BuildArtifacts.root().resolve("mvnw").toString(), "-B", "-f", project.toString()),
                        Stream.of(arguments))
                .toList();
        try (Program maven = Program.command(command)
                .with("MAVEN_USER_HOME", SampleProject.MAVEN_HOME)
                .with("MAVEN_OPTS", "-XX:TieredStopAtLevel=1")
                .start(home)) {
            assertThat(maven.awaitExit(BUILD_TIMEOUT)).as(maven::output).isZero();
        }
    }
}
