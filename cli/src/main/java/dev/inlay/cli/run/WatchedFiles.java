package dev.inlay.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * The files whose change concerns an application: the jar of {@code java -jar}, otherwise the sources in its folder.
 *
 * @param root the folder that contains them
 * @param jar null if the application has no jar
 * @param isBootJar whether the jar is one of Spring Boot, which a build writes in two steps
 */
record WatchedFiles(String appId, Path root, @Nullable Path jar, boolean isBootJar) {

    /** Made by builds and package managers. */
    private static final Set<String> GENERATED =
            Set.of("target", "build", "dist", "node_modules", "__pycache__", "venv");

    /** Applications write other files into their folder, such as logs, which must not start them again. */
    private static final Set<String> SOURCES = Set.of(
            "java",
            "kt",
            "kts",
            "groovy",
            "scala",
            "js",
            "mjs",
            "cjs",
            "ts",
            "jsx",
            "tsx",
            "py",
            "rb",
            "php",
            "go",
            "rs",
            "cs",
            "fs",
            "ex",
            "exs",
            "properties",
            "yaml",
            "yml",
            "toml",
            "xml",
            "html",
            "css",
            "graphql",
            "proto",
            "sql");

    static WatchedFiles of(AppPlan plan) {
        List<String> command = plan.command();
        int option = command.indexOf("-jar");
        if (option < 1 || option + 1 == command.size()) {
            return new WatchedFiles(plan.appId(), plan.directory(), null, false);
        }
        Path jar = plan.directory()
                .resolve(command.get(option + 1))
                .toAbsolutePath()
                .normalize();
        Path folder = jar.resolveSibling("");
        // A build can delete the folder of the jar, too.
        Path root = folder.getParent() == null ? folder : folder.getParent();
        return new WatchedFiles(plan.appId(), root, jar, isBootJar(jar));
    }

    private static boolean isBootJar(Path jar) {
        try {
            return BootJar.read(jar).isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    boolean containsFolder(Path folder) {
        if (jar != null) {
            return folder.equals(root) || folder.equals(jar.getParent());
        }
        return folder.equals(root)
                || folder.startsWith(root)
                        && !GENERATED.contains(name(folder))
                        && !name(folder).startsWith(".");
    }

    boolean contains(Path file) {
        if (jar != null) {
            return file.equals(jar);
        }
        String name = name(file);
        return file.startsWith(root)
                && !name.startsWith(".")
                && SOURCES.contains(name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** Whether the application can be started: its jar is whole. */
    boolean isComplete() {
        if (jar == null) {
            return true;
        }
        if (isBootJar) {
            return isBootJar(jar);
        }
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            return file.size() > 0;
        } catch (IOException e) {
            return false;
        }
    }
}
