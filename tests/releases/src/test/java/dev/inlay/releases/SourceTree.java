package dev.inlay.releases;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The modules of a release or of the working tree. They are found by artifact id, because folders move. */
final class SourceTree {

    static final Path ROOT = Path.of(System.getProperty("test.root"));

    private final Pom parent;
    private final List<Pom> modules;

    SourceTree(Path root) {
        parent = Pom.of(root);
        modules = parent.withModules().toList();
    }

    Pom parent() {
        return parent;
    }

    Pom module(String artifactId) {
        return modules.stream()
                .filter(module -> module.artifactId().equals(artifactId))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(parent.folder() + " has no module " + artifactId));
    }

    /** The modules that users get from a Maven repository, including parents. */
    List<Pom> published() {
        return modules.stream()
                .filter(module -> !module.folder().startsWith(parent.folder().resolve("tests")))
                .filter(module -> !module.property("maven.deploy.skip").equals("true"))
                .toList();
    }

    /** The artifact ids of the published jars. */
    List<String> libraries() {
        return published().stream().filter(Pom::hasJar).map(Pom::artifactId).toList();
    }

    /** Replaces the properties of the parent, also those in their values. */
    String interpolate(String text) {
        return Pattern.compile("\\$\\{(.+?)}")
                .matcher(text)
                .replaceAll(name -> interpolate(parent.property(name.group(1))));
    }
}
