package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    static final String GROUP = "dev.inlay:";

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

    private static @Nullable Repository current;

    private final SourceTree tree;
    private final Path artifacts;
    private final Path projects;

    private Repository(SourceTree tree, Path folder) {
        this.tree = tree;
        this.artifacts = folder.resolve("repository");
        this.projects = folder.resolve("projects");
    }

    /** That of the working tree, with the applications of all releases. */
    static Repository current() throws IOException {
        if (current == null) {
            List<Application> applications = new ArrayList<>();
            for (Release release : Release.all()) {
                applications.addAll(Application.of(release, true));
            }
            current = of(new SourceTree(SourceTree.ROOT), Release.MODULE.resolve("target/current"), applications);
        }
        return current;
    }

    /** Resolves a project for each library and for each application. */
    static Repository of(SourceTree tree, Path folder, List<Application> applications) throws IOException {
        Repository repository = new Repository(tree, folder);
        Map<String, String> poms = new TreeMap<>();
        tree.libraries().forEach(library -> poms.put(library, repository.pom(library, List.of(GROUP + library))));
        applications.forEach(app -> poms.put(app.id(), repository.pom(app.id(), app.dependencies())));
        repository.publish();
        repository.resolve(poms);
        return repository;
    }

    List<String> libraries() {
        return tree.libraries();
    }

    Path jar(String library) {
        return file(library, ".jar");
    }

    /** What a project gets that has only this library, or is this application. */
    List<Dependency> dependencies(String project) throws IOException {
        List<Dependency> dependencies = Files.readAllLines(
                        projects.resolve(project).resolve(LIST))
                .stream()
                .map(LISTED::matcher)
                .filter(Matcher::lookingAt)
                .map(line -> new Dependency(line.group(1), line.group(2), Path.of(line.group(3))))
                .toList();
        assertThat(dependencies)
                .filteredOn(Dependency::isInlay)
                .as("Inlay's jars for %s, none of which may be an installed one", project)
                .isNotEmpty()
                .allMatch(dependency -> dependency.jar().startsWith(artifacts));
        return dependencies;
    }

    List<Path> classPath(String project) throws IOException {
        return dependencies(project).stream().map(Dependency::jar).toList();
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
                Path jar = jar(module.artifactId());
                Path packaged = module.folder().resolve("target").resolve(jar.getFileName());
                assertThat(packaged)
                        .as("a library must be a dependency of tests/releases, so that -am packages it")
                        .exists();
                Files.copy(packaged, jar);
            }
        }
    }

    private String pom(String id, List<String> dependencies) {
        String imported = "<version>%s</version><type>pom</type><scope>import</scope>";
        String versions = dependency(
                GROUP + tree.parent().artifactId(),
                imported.formatted(tree.parent().version()));
        if (id.contains("boot4")) {
            String boot4 = imported.formatted(tree.parent().property("spring-boot4.version"));
            versions = dependency("org.springframework.boot:spring-boot-dependencies", boot4) + versions;
        }
        String version = "<version>" + tree.parent().version() + "</version>";
        return PROJECT.formatted(
                id,
                "<dependencyManagement><dependencies>" + versions + "</dependencies></dependencyManagement>"
                        + dependencies.stream()
                                .distinct()
                                .map(name -> dependency(name, name.startsWith(GROUP) ? version : ""))
                                .collect(Collectors.joining("", "<dependencies>", "</dependencies>")));
    }

    private static String dependency(String name, String details) {
        String[] parts = name.split(":");
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>"
                .formatted(parts[0], parts[1], details);
    }

    private void resolve(Map<String, String> poms) throws IOException {
        Folders.recreate(projects);
        for (Map.Entry<String, String> pom : poms.entrySet()) {
            Files.writeString(
                    Files.createDirectory(projects.resolve(pom.getKey())).resolve("pom.xml"), pom.getValue());
        }
        String modules = poms.keySet().stream()
                .map(id -> "<module>" + id + "</module>")
                .collect(Collectors.joining("", "<packaging>pom</packaging><modules>", "</modules>"));
        Files.writeString(projects.resolve("pom.xml"), PROJECT.formatted("projects", modules));
        Commands.maven(
                projects,
                "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:list",
                "-DoutputFile=" + LIST,
                "-DoutputAbsoluteArtifactFilename",
                "-Dmaven.repo.local=" + artifacts,
                // Read only, to save downloads.
                "-Dmaven.repo.local.tail=" + System.getProperty("localRepository"));
    }
}
