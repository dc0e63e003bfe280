package dev.inlay.hosts;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a module beside this one needs at run time, as the build has recorded it. */
record ClassPath(List<Path> entries) {

    /** The profiles of the build have folders of their own. */
    private static final Path BUILD_FOLDER =
            Path.of("").toAbsolutePath().relativize(testClasses().getParent());

    static ClassPath of(String module) throws IOException {
        Path built = Path.of("..", module).resolve(BUILD_FOLDER).toAbsolutePath();
        Stream<Path> libraries = Stream.of(
                        Files.readString(built.resolve("runtime.classpath")).split(File.pathSeparator))
                .map(Path::of);
        return new ClassPath(
                Stream.concat(Stream.of(built.resolve("classes")), libraries).toList());
    }

    /** The libraries of this module, without its classes. */
    static ClassPath ofTheStarter() throws IOException {
        return new ClassPath(of("comparison").entries.stream().skip(1).toList());
    }

    static Path testClasses() {
        try {
            return Path.of(ClassPath.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** As in Maven, an artifact that both have keeps the version of the first. */
    ClassPath and(ClassPath other) {
        Set<Path> artifacts = entries.stream().map(ClassPath::artifact).collect(Collectors.toSet());
        return new ClassPath(Stream.concat(
                        entries.stream(), other.entries.stream().filter(entry -> !artifacts.contains(artifact(entry))))
                .toList());
    }

    /** In a Maven repository, the folder of all versions. */
    private static Path artifact(Path entry) {
        return entry.toString().endsWith(".jar") ? entry.getParent().getParent() : entry;
    }

    @Override
    public String toString() {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
