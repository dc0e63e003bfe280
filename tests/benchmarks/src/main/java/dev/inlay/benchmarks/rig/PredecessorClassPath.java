package dev.inlay.benchmarks.rig;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces Inlay's modules in a class path by those of another build. The benchmark's own code and all other libraries stay. */
record PredecessorClassPath(Path repository, Path predecessor) {

    private static final Set<Path> OWN_MODULES = Set.of(Path.of("tests/benchmarks"), Path.of("testkit"));

    String of(String classPath) {
        String replaced = Stream.of(classPath.split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .flatMap(this::replacement)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        if (!replaced.contains(predecessor.resolve("runtime/target").toString())) {
            throw new IllegalStateException("the runtime is not built in " + predecessor
                    + ", or the class path does not have that of " + repository + " (Maven needs -am)");
        }
        return replaced;
    }

    /** Returns nothing for a module that the predecessor does not have. */
    private Stream<Path> replacement(Path entry) {
        if (!entry.startsWith(repository)) {
            return Stream.of(entry);
        }
        Path file = repository.relativize(entry);
        Path module = file;
        while (module != null && !module.endsWith("target")) {
            module = module.getParent();
        }
        if (module == null || OWN_MODULES.stream().anyMatch(file::startsWith)) {
            return Stream.of(entry);
        }
        // The name of a jar has the version in it.
        return Stream.of(file, module.resolve("classes"))
                .map(predecessor::resolve)
                .filter(Files::exists)
                .limit(1);
    }
}
