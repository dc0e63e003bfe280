package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Maven repository with the libraries of one source tree, and what Maven resolves from it for a user's project. Each
 * tree has its own, because their versions are the same.
 */
final class Repository {

    /** @param name {@code group:artifact} */
    record Dependency(String name, String scope, Path jar) {

        boolean isInlay() {
            return name.startsWith(GROUP);
        }
    }

    private static final String GROUP = "dev.inlay:";

    private static final String LIST = "dependencies.txt";
    private static final Pattern LISTED = Pattern.compile("\\s+([^:]+:[^:]+):\\S+?:(compile|runtime):(.+?\\.jar)");

    private static final String PROJECT = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.example</groupId>
              <artifactId>%s</artifactId>
              <version>1</version>
              %s
            </project>
            """;

    /** A user who upgrades Inlay keeps the versions of the frameworks. The properties are those of the release. */
    private static final String VERSIONS = """
            <dependencyManagement>
              <dependencies>
                <dependency>
                  <groupId>org.springframework.boot</groupId>
                  <artifactId>spring-boot-dependencies</artifactId>
                  <version>${application.spring-boot.version}</version>
                  <type>pom</type>
                  <scope>import</scope>
                </dependency>
                <dependency>
                  <groupId>io.github.resilience4j</groupId>
                  <artifactId>resilience4j-bom</artifactId>
                  <version>${resilience4j.version}</version>
                  <type>pom</type>
                  <scope>import</scope>
                </dependency>
                <dependency>
                  <groupId>org.springframework.ai</groupId>
                  <artifactId>spring-ai-client-chat</artifactId>
                  <version>${spring-ai.version}</version>
                </dependency>
              </dependencies>
            </dependencyManagement>
            """;

    private static @Nullable Repository current;

    private final SourceTree tree;
    private final Path artifacts;
    private final Path projects;

    private Repository(SourceTree tree, Path folder) {
        this.tree = tree;
        this.artifacts = folder.resolve("repository");
        this.projects = folder.resolve("projects");
    }

    /** That of the working tree. */
    static Repository current() throws IOException {
        if (current == null) {
            current = of(new SourceTree(SourceTree.ROOT), Release.MODULE.resolve("target/current"));
        }
        return current;
    }

    /** Resolves a project for each application. */
    static Repository of(SourceTree tree, Path folder) throws IOException {
        Repository repository = new Repository(tree, folder);
        repository.publish();
        repository.resolve();
        return repository;
    }

    /** What the project of an application gets. */
    List<Dependency> dependencies(Application application) throws IOException {
        List<Dependency> dependencies = Files.readAllLines(
                        projects.resolve(application.name()).resolve(LIST))
                .stream()
                .map(LISTED::matcher)
                .filter(Matcher::lookingAt)
                .map(line -> new Dependency(line.group(1), line.group(2), Path.of(line.group(3))))
                .toList();
        assertThat(dependencies)
                .filteredOn(Dependency::isInlay)
                .as("Inlay's jars for %s, none of which may be an installed one", application)
                .isNotEmpty()
                .allMatch(dependency -> dependency.jar().startsWith(artifacts));
        return dependencies;
    }

    private Path file(String artifactId, String extension) {
        String version = tree.parent().version();
        return artifacts.resolve(Path.of("dev", "inlay", artifactId, version, artifactId + "-" + version + extension));
    }

    private void publish() throws IOException {
        Folders.recreate(artifacts.resolve("dev/inlay"));
        for (Pom module : tree.published()) {
            Path pom = file(module.artifactId(), ".pom");
            Files.createDirectories(pom.getParent());
            // As the phase install does.
            Files.writeString(
                    pom,
                    Files.readString(module.folder().resolve("pom.xml"))
                            .replace(Pom.REVISION, tree.parent().version()));
            if (module.hasJar()) {
                Path jar = file(module.artifactId(), ".jar");
                Path packaged = module.folder().resolve("target").resolve(jar.getFileName());
                assertThat(packaged)
                        .as("a library must be a dependency of tests/releases, so that -am packages it")
                        .exists();
                Files.copy(packaged, jar);
            }
        }
    }

    private String pom(Application application) throws IOException {
        String managed = Release.NEWEST.sources().interpolate(VERSIONS);
        String version = "<version>" + tree.parent().version() + "</version>";
        return PROJECT.formatted(
                application.name(),
                managed
                        + application.dependencies().stream()
                                .map(name -> dependency(name, name.startsWith(GROUP) ? version : ""))
                                .collect(Collectors.joining("", "<dependencies>", "</dependencies>")));
    }

    private static String dependency(String name, String details) {
        String[] parts = name.split(":");
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>"
                .formatted(parts[0], parts[1], details);
    }

    private void resolve() throws IOException {
        Folders.recreate(projects);
        for (Application application : Application.values()) {
            Files.writeString(
                    Files.createDirectory(projects.resolve(application.name())).resolve("pom.xml"), pom(application));
        }
        String modules = Stream.of(Application.values())
                .map(application -> "<module>" + application.name() + "</module>")
                .collect(Collectors.joining("", "<packaging>pom</packaging><modules>", "</modules>"));
        Files.writeString(projects.resolve("pom.xml"), PROJECT.formatted("projects", modules));
        Commands.maven(
                projects,
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:list",
                "-DoutputFile=" + LIST,
                "-DoutputAbsoluteArtifactFilename",
                "-Dmaven.repo.local=" + artifacts,
                // Read only, to save downloads.
                "-Dmaven.repo.local.tail=" + System.getProperty("localRepository"));
    }
}
